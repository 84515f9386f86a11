//! The rule that a list in the page does not shift the nodes before it.
//!
//! Yew matches the children of an element from the last to the first. When a `{ for … }` changes
//! its length, the nodes before it are made anew, and a field among them loses its focus and text.

use super::RepoFile;

/// Every `{ for … }` that follows a sibling.
pub(super) fn after_siblings(sources: &[RepoFile]) -> Vec<String> {
    let mut violations = Vec::new();
    for RepoFile { path, text } in sources.iter().filter(|it| it.path.starts_with("web/src/")) {
        for (at, _) in text.match_indices("{ for ").filter(|(at, _)| ends_a_node(&text[..*at])) {
            let line = text[..=at].lines().count();
            violations.push(format!("{path}:{line}: put the list between <> and </>"));
        }
    }
    violations
}

fn ends_a_node(text: &str) -> bool {
    let mut lines = text.lines().rev().map(str::trim);
    let last = lines.find(|line| !line.is_empty() && !line.starts_with("//")).unwrap_or_default();
    let closes = last.rsplit_once('<').is_some_and(|(_, tag)| tag.starts_with('/'));
    last.ends_with('}') || last.ends_with("/>") || (closes && last.ends_with('>'))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_list_after_a_sibling_is_reported() {
        let count = |before: &str| {
            let text = format!("{before}{{ for hint }}");
            after_siblings(&[RepoFile { path: "web/src/form.rs".into(), text }]).len()
        };
        assert_eq!(["<input />", "</label>\n// Why.\n", "{ field }\n  "].map(count), [1, 1, 1]);
        assert_eq!(["<ul>", "<input /><>", "</p><div {class}>\n"].map(count), [0, 0, 0]);
    }
}
