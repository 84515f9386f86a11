//! Lists and paragraphs that stay short enough for a card.

use super::texts::say;
use faultline_scenario::words;

/// How many items a list in a sentence names. It counts the others.
const LISTED_MAX: usize = 5;

/// Joins the sentences that are not empty.
pub(super) fn paragraph(sentences: &[String]) -> String {
    let sentences = sentences.iter().map(String::as_str).filter(|text| !text.is_empty());
    let text = sentences.collect::<Vec<_>>().join(" ");
    match words::language() {
        Some(language) => language.finish(text),
        None => text,
    }
}

/// A list with "and" before its last item.
pub(super) fn list(items: &[String]) -> String {
    if items.len() > LISTED_MAX {
        return with_commas(items, LISTED_MAX - 1);
    }
    words::list(items)
}

/// At most `most` items, and the number of the others.
pub(super) fn with_commas(items: &[String], most: usize) -> String {
    if items.len() <= most {
        return items.join(", ");
    }
    let (first, count) = (items[..most].join(", "), items.len() - most);
    say("card-list-of-many", &[("first", first.into()), ("count", count.into())])
}

/// Collects the values of each key, in the order in which the keys first appear.
pub(super) fn grouped<K: PartialEq>(
    pairs: impl Iterator<Item = (K, String)>,
) -> Vec<(K, Vec<String>)> {
    let mut groups: Vec<(K, Vec<String>)> = Vec::new();
    for (key, value) in pairs {
        match groups.iter_mut().find(|(known, _)| *known == key) {
            Some((_, values)) => values.push(value),
            None => groups.push((key, vec![value])),
        }
    }
    groups
}
