//! Compares translations with today's English texts.

use crate::po::Entry;
use std::collections::BTreeMap;

/// Each English text with the translation that it has, in the order of `english`. A translation
/// whose English text has changed becomes fuzzy. The second list has the translations of texts that
/// are gone.
#[must_use]
pub fn merge(english: &[Entry], known: &[Entry]) -> (Vec<Entry>, Vec<Entry>) {
    // A message is known by its id, and any other text by its words, wherever it has moved to.
    fn identity(entry: &Entry) -> (&str, &str) {
        (if entry.is_message() { &entry.context } else { "" }, &entry.english)
    }
    let mut unused: BTreeMap<_, Vec<&Entry>> = BTreeMap::new();
    for entry in known.iter().filter(|it| !it.translation.is_empty() || !it.comments.is_empty()) {
        unused.entry(identity(entry)).or_default().push(entry);
    }
    let same: Vec<Option<&Entry>> =
        english.iter().map(|it| take_best(unused.get_mut(&identity(it))?, &it.context)).collect();
    let mut changed: BTreeMap<&str, Vec<&Entry>> = BTreeMap::new();
    for entry in unused.into_values().flatten() {
        changed.entry(&entry.context).or_default().push(entry);
    }
    let merged = english.iter().zip(same).map(|(today, same)| {
        let Entry { part, context, english, .. } = today.clone();
        if let Some(same) = same {
            let former = if same.is_fuzzy { same.former_english.clone() } else { String::new() };
            return Entry { part, context, former_english: former, ..same.clone() };
        }
        let Some(old) = changed.get_mut(&*context).and_then(Vec::pop) else { return today.clone() };
        let former_english = old.english.clone();
        Entry { part, context, english, former_english, is_fuzzy: true, ..old.clone() }
    });
    let merged = merged.collect();
    (merged, changed.into_values().flatten().cloned().collect())
}

/// Takes the translation that best fits a context out of several for one text, with its copies.
fn take_best<'a>(entries: &mut Vec<&'a Entry>, context: &str) -> Option<&'a Entry> {
    let best = *entries.iter().max_by_key(|entry| {
        (!entry.translation.is_empty(), entry.context == context, !entry.is_fuzzy)
    })?;
    entries.retain(|entry| !entry.translation.is_empty() && entry.translation != best.translation);
    Some(best)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_translation_follows_a_text_that_moves_and_needs_review_if_the_text_changes() {
        let entry = |context, english, translation: &str| Entry {
            translation: translation.to_owned(),
            ..Entry::new("", context, english)
        };
        let known = [
            entry("s.1", "One", "Uno"),
            entry("vote", "Vote", "Voto"),
            entry("old", "Old", "Viejo"),
        ];
        let english =
            [entry("s.1", "New", ""), entry("s.2", "One", ""), entry("vote", "A vote", "")];
        let (merged, gone) = merge(&english, &known);
        let mut changed = entry("vote", "A vote", "Voto");
        (changed.is_fuzzy, changed.former_english) = (true, "Vote".to_owned());
        assert_eq!(merged, [entry("s.1", "New", ""), entry("s.2", "One", "Uno"), changed]);
        assert_eq!(gone, known[2..]);
        assert_eq!(merge(&english, &merged), (merged, Vec::new()));
    }
}
