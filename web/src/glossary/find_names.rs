//! Finds the names of nodes in a text.

use super::find_words::is_in_word;
use crate::base::node_names::NodeNames;
use faultline_kernel::NodeId;

/// Splits a text into the names of nodes and what is between them. Of two names that begin at one
/// place the longer one counts: "org" is not meant in "org resolver", nor in "example.org".
pub(crate) fn split_at_names<'a>(
    text: &'a str,
    names: &NodeNames,
) -> Vec<(&'a str, Option<NodeId>)> {
    // A full stop joins the parts of a word, unless it ends the sentence.
    let goes_on = |rest: &str| rest.strip_prefix('.').unwrap_or(rest).starts_with(is_in_word);
    // Few words begin like a name, so few are compared with all names.
    let mut is_initial = [false; 256];
    for initial in names.0.iter().filter_map(|name| name.bytes().next()) {
        is_initial[usize::from(initial)] = true;
    }
    let (mut parts, mut start) = (Vec::new(), 0);
    for (place, _) in text.char_indices() {
        let before = &text[..place];
        if place < start
            || !is_initial[usize::from(text.as_bytes()[place])]
            || before.strip_suffix('.').unwrap_or(before).ends_with(is_in_word)
        {
            continue;
        }
        let is_here = |name: &str| text[place..].strip_prefix(name).is_some_and(|it| !goes_on(it));
        let found = (0..).zip(&names.0).filter(|(_, name)| !name.is_empty() && is_here(name));
        if let Some((node, name)) = found.max_by_key(|(_, name)| name.len()) {
            let end = place + name.len();
            parts.extend([(&text[start..place], None), (&text[place..end], Some(NodeId(node)))]);
            start = end;
        }
    }
    parts.push((&text[start..], None));
    parts
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_whole_names_are_found() {
        let names =
            NodeNames(["n1", "org", "example.org", "Server", "Server A"].map(String::from).into());
        let text = "n12 asks n1’s Server A for www.example.org, then org.";
        let parts = split_at_names(text, &names);
        assert_eq!(parts.iter().map(|part| part.0).collect::<String>(), text);
        let found: Vec<_> =
            parts.iter().filter_map(|(text, node)| Some((*text, (*node)?.0))).collect();
        assert_eq!(found, [("n1", 0), ("Server A", 4), ("org", 1)]);
    }
}
