//! Collects the texts that *Find* searches.

use super::Concepts;
use crate::search::{SearchText, SearchTexts};
use crate::{ConceptSummary, Text};

/// The texts of all concepts.
pub(super) fn texts(concepts: &Concepts) -> SearchTexts {
    let concepts = concepts.map.concepts.iter().zip(&concepts.texts);
    SearchTexts { concepts: concepts.map(whole_text).collect() }
}

/// All that a page says, a line for each paragraph. The definition is first, because the first
/// sentence that fits is shown.
fn whole_text((concept, text): (&ConceptSummary, &Text)) -> SearchText {
    let depths = [&text.definition, &text.intuition, &text.deep_dive, &text.child];
    let mut parts: Vec<String> = depths.map(|it| it.replace('*', "")).into();
    parts.extend(concept.terms.iter().map(|it| format!("{}: {}", it.words[0], it.sentence)));
    // A false claim is never shown without its correction: a sentence ends only before a space.
    parts.extend(text.misconceptions.iter().map(|it| format!("“{}” {}", it.claim, it.correction)));
    parts.extend(text.questions.iter().map(|it| format!("{} {}", it.question, it.answer)));
    parts.extend(text.systems.iter().map(|it| format!("{} {}", it.name, it.choice)));
    parts.extend(text.sources.iter().cloned());
    SearchText { id: concept.id.clone(), text: parts.join("\n") }
}

#[cfg(test)]
mod tests {
    use crate::compile_concepts::read;
    use crate::search::{Query, Searchable};

    #[test]
    fn formulas_questions_and_mistyped_words_find_their_concepts() {
        let concepts = read().expect("all files are right");
        let texts = super::texts(&concepts);
        let mut all = vec![Searchable::new("Settings", "Highest term", "", "")];
        all.extend(concepts.map.concepts.iter().map(|it| Searchable::concept(it, Some(&texts))));
        let first = |typed: &str, count: usize| {
            let found = Query::new(typed, &all).rank(&all).into_iter().take(count);
            let id = |place: usize| place.checked_sub(1).map(|it| &*concepts.map.concepts[it].id);
            found.map(|place| id(place).unwrap_or("a setting")).collect::<Vec<_>>()
        };
        assert_eq!(first("R+W>N", 9), ["leaderless-replication", "quorum"]);
        assert_eq!(first("R + W > N", 9), first("R+W>N", 9));
        assert_eq!(first("3f+1", 1), ["pbft"]);
        assert!(first("3f+1", 9).contains(&"byzantine-fault"));
        assert_eq!(first("why does two-phase commit block?", 1), ["two-phase-commit"]);
        assert_eq!(first("term", 2), ["term", "a setting"]);
        assert_eq!(first("qourum", 1), ["quorum"]);
        assert_eq!(first("linearisabilty", 1), ["linearizability"]);
        assert_eq!(first("vectr clocks", 1), ["vector-clock"]);
        assert_eq!(first("Kaminsky", 9), ["name-service"]);
        assert_eq!(first("CRDT", 1), ["replicated-data-type"]);
        assert_eq!(first("xylophone", 9), [""; 0]);
        for concept in &concepts.map.concepts {
            let title = Searchable::concept(concept, None);
            assert_eq!(Query::new(&concept.title, &[]).rank(&[title]), [0], "{}", concept.id);
        }
    }
}
