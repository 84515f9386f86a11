//! The words that an answer may have besides names and digits, in the reader's language and in
//! English.

use super::reading::normalised;
use super::texts::say;
use faultline_scenario::words::in_english;

/// What a word or phrase means in an answer.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Meaning {
    Nothing,
    All,
    Except,
    /// It may stand anywhere in a list: "and", "only".
    Joining,
    /// What the items are: "servers".
    Noun,
    /// It may follow "all" or "none": "of them".
    Filler,
    Number(usize),
}

/// The messages that list words, separated by commas.
const LISTS: [(&str, Meaning); 8] = [
    ("problem-words-for-none", Meaning::Nothing),
    ("problem-words-for-no", Meaning::Nothing),
    ("problem-words-for-all", Meaning::All),
    ("problem-words-for-except", Meaning::Except),
    ("problem-joining-words", Meaning::Joining),
    ("problem-words-for-only", Meaning::Joining),
    ("problem-words-for-items", Meaning::Noun),
    ("problem-filler-words", Meaning::Filler),
];

pub(super) struct Vocabulary(Vec<(String, Meaning)>);

impl Vocabulary {
    pub(super) fn of_reader() -> Self {
        let mut all = listed_words();
        if faultline_scenario::words::language().is_some() {
            all.extend(in_english(listed_words));
        }
        Self(all)
    }

    pub(super) fn meaning(&self, word: &str) -> Option<Meaning> {
        self.0.iter().find(|(known, _)| known == word).map(|(_, meaning)| *meaning)
    }

    pub(super) fn means(&self, word: &str, meaning: Meaning) -> bool {
        self.meaning(word) == Some(meaning)
    }

    /// The number that a word is, in digits or spelled out.
    pub(super) fn number(&self, word: &str) -> Option<i64> {
        match self.meaning(word) {
            Some(Meaning::Number(number)) => number.try_into().ok(),
            _ => word.trim_matches('$').parse().ok(),
        }
    }

    /// The words that matter in a phrase such as "all of the servers".
    pub(super) fn essential<'a>(&self, words: &[&'a str]) -> Vec<&'a str> {
        let matters =
            |it: &&str| !matches!(self.meaning(it), Some(Meaning::Noun | Meaning::Filler));
        words.iter().copied().filter(matters).collect()
    }

    /// Puts spaces around the known words of Chinese and Japanese, which are written without any.
    /// Numerals stay together, because 十二 is not 10 followed by 2.
    pub(super) fn spaced(&self, text: &str) -> String {
        let (mut rest, mut spaced) = (text, String::new());
        while let Some(letter) = rest.chars().next() {
            let is_unspaced = ('\u{3040}'..='\u{9fff}').contains(&letter);
            let known = if is_unspaced { self.longest_word_at(rest) } else { None };
            match known {
                Some(word) => spaced.extend([" ", word, " "]),
                None => spaced.push(letter),
            }
            rest = &rest[known.map_or(letter.len_utf8(), str::len)..];
        }
        spaced
    }

    fn longest_word_at(&self, text: &str) -> Option<&str> {
        let others = self.0.iter().filter(|(_, meaning)| !matches!(meaning, Meaning::Number(_)));
        let found = others.map(|(word, _)| word.as_str()).filter(|word| text.starts_with(word));
        found.max_by_key(|word| word.len())
    }
}

fn listed_words() -> Vec<(String, Meaning)> {
    let list = |id: &str| -> Vec<String> {
        normalised(&say(id, &[])).split(',').map(|word| word.trim().to_owned()).collect()
    };
    let mut all: Vec<_> =
        list("problem-number-words").into_iter().zip((0..).map(Meaning::Number)).collect();
    for (id, meaning) in LISTS {
        all.extend(list(id).into_iter().map(|word| (word, meaning)));
    }
    all.retain(|(word, _)| !word.is_empty());
    all
}
