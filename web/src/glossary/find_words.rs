//! Finds the words in a text that the glossary explains.

use super::MAP;
use faultline_concepts::{ConceptSummary, Map};
use faultline_picture::is_ideographic;
use std::cmp::Reverse;
use std::sync::OnceLock;

/// A word of the glossary.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(crate) struct GlossaryEntry {
    word: &'static str,
    /// What it means.
    pub(crate) sentence: &'static str,
    /// The concept whose page says more.
    pub(crate) concept: &'static ConceptSummary,
}

/// A piece of a text.
#[derive(PartialEq, Debug)]
pub(crate) enum Piece<'a> {
    Plain(&'a str),
    /// A word as it is written here, and its entry in the glossary.
    Explained(&'a str, &'static GlossaryEntry),
}

/// The glossary, once the map is there.
pub(crate) fn entries() -> &'static [GlossaryEntry] {
    static WORDS: OnceLock<Vec<GlossaryEntry>> = OnceLock::new();
    MAP.get().map_or(&[], |map| WORDS.get_or_init(|| words_of(map)))
}

/// All words that readers may not know, the longest first: "quorum" is part of "read quorum".
fn words_of(map: &'static Map) -> Vec<GlossaryEntry> {
    let mut words = Vec::new();
    for concept in &map.concepts {
        let terms = concept.terms.iter().filter(|term| !term.everyday);
        let terms = terms.map(|term| (&term.words, &term.sentence));
        for (forms, sentence) in terms.chain([(&concept.words, &concept.sentence)]) {
            words.extend(forms.iter().map(|word| GlossaryEntry { word, sentence, concept }));
        }
    }
    words.sort_by_key(|word| Reverse(word.word.len()));
    words
}

/// Splits a text at the words of the glossary. Words that mean what is in `explained` are left out,
/// so each is explained only where it is first used.
pub(crate) fn split<'a>(
    text: &'a str,
    glossary: &'static [GlossaryEntry],
    explained: &mut Vec<&'static str>,
) -> Vec<Piece<'a>> {
    let mut pieces = Vec::new();
    let (mut start, mut place) = (0, 0);
    while let Some(letter) = text[place..].chars().next() {
        let begins_word = is_ideographic(letter) || !text[..place].ends_with(is_in_word);
        let found = glossary.iter().find(|word| begins_word && begins_with(&text[place..], word));
        let length = found.map_or(letter.len_utf8(), |word| word.word.len());
        if let Some(word) = found
            && !explained.contains(&word.sentence)
        {
            explained.push(word.sentence);
            pieces.push(Piece::Plain(&text[start..place]));
            pieces.push(Piece::Explained(&text[place..place + length], word));
            start = place + length;
        }
        place += length;
    }
    pieces.push(Piece::Plain(&text[start..]));
    pieces.retain(|piece| *piece != Piece::Plain(""));
    pieces
}

/// Whether a text begins with a word. Its first letter may be a capital.
fn begins_with(text: &str, GlossaryEntry { word, .. }: &GlossaryEntry) -> bool {
    let Some((found, rest)) = text.split_at_checked(word.len()) else { return false };
    let (mut letters, mut wanted) = (found.chars(), word.chars());
    let same_first = letters.next().map(|first| first.to_ascii_lowercase()) == wanted.next();
    let same = found == *word || same_first && letters.as_str() == wanted.as_str();
    same && !rest.starts_with(is_in_word)
}

pub(super) fn is_in_word(letter: char) -> bool {
    // Chinese has no spaces, so a word may begin and end at any character.
    (letter.is_alphanumeric() && !is_ideographic(letter)) || letter == '-'
}

#[cfg(test)]
mod tests {
    use super::*;

    fn map() -> &'static Map {
        static MAP: OnceLock<Map> = OnceLock::new();
        let read =
            || faultline_concepts::compile_concepts::read().expect("all files are right").map;
        MAP.get_or_init(read)
    }

    fn explained(text: &str, own: &str) -> Vec<String> {
        let glossary = words_of(map()).leak();
        let own = map().get(own).map(|concept| concept.sentence.as_str());
        let pieces = split(text, glossary, &mut own.into_iter().collect());
        let joined = pieces.iter().map(|piece| match piece {
            Piece::Plain(text) | Piece::Explained(text, _) => *text,
        });
        assert_eq!(joined.collect::<String>(), text);
        let words = pieces.iter().filter_map(|piece| match piece {
            Piece::Plain(_) => None,
            Piece::Explained(text, word) => Some([*text, ":", &word.concept.id].concat()),
        });
        words.collect()
    }

    #[test]
    fn words_are_explained_where_they_are_first_used() {
        let text = "Leader n1 needs a majority. A leader with a majority wins the leader election.";
        assert_eq!(
            explained(text, ""),
            ["Leader:leader-election", "majority:quorum", "leader election:leader-election"]
        );
        assert_eq!(explained(text, "quorum").len(), 2, "a concept does not explain itself");
    }

    #[test]
    fn a_word_is_found_in_chinese_without_spaces_around_it() {
        assert_eq!(explained("这是quorum的例子", ""), ["quorum:quorum"]);
    }

    #[test]
    fn parts_of_words_and_everyday_words_are_not_explained() {
        assert_eq!(explained("Logging is in the long term no logbook.", ""), ["term:term"]);
        assert_eq!(explained("They swim, cut a cap and crash.", ""), [""; 0]);
        // It is as long as “φ accrual”.
        assert_eq!(explained("φ > 8 – Größe", ""), ["φ:suspicion"]);
        assert_eq!(explained("A φ accrual detector", ""), ["φ accrual:suspicion"]);
    }
}
