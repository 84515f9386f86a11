//! Compares people's names. `Østby, Ann` in a roster is `Ann Østby` in Moodle's file names, and
//! `ostbyann` in those of Canvas.

use crate::course::NAME_CHARS_MAX;
use unicode_normalization::UnicodeNormalization;

/// How many words of a name are compared.
const WORDS_MAX: usize = 8;

/// Latin letters that have no accent to drop, after what a platform or a keyboard writes for them.
const ACCENTED: &str = "d:đð i:ı l:ł o:ø ae:æ oe:œ ss:ß th:þ";

/// The words of a name, in lower case and without accents.
pub(super) struct Name(Vec<String>);

impl Name {
    pub(super) fn new(written: &str) -> Self {
        let words = written.split(|it: char| it.is_whitespace() || matches!(it, ',' | '，' | '_'));
        Self(words.map(plain_word).filter(|word| !word.is_empty()).take(WORDS_MAX).collect())
    }

    /// Its words, joined in their order.
    pub(super) fn letters(&self) -> String {
        self.0.concat()
    }

    /// The letters of the name, beginning with each of its words in turn. Two names are the same if
    /// they share a spelling.
    pub(super) fn spellings(&self) -> impl Iterator<Item = String> {
        (0..self.0.len()).map(|first| self.0[first..].concat() + &self.0[..first].concat())
    }

    pub(super) fn is_same(&self, other: &Self) -> bool {
        self.spellings().any(|own| other.spellings().any(|spelling| spelling == own))
    }

    /// Whether both names are known, and no word of this one occurs in the other. A nickname or a
    /// missing middle name does not make two names unrelated.
    pub(super) fn is_unrelated(&self, other: &Self) -> bool {
        let letters = other.letters();
        !letters.is_empty() && !self.0.iter().any(|word| word.len() > 1 && letters.contains(word))
    }
}

fn plain_word(word: &str) -> String {
    let mut plain = String::new();
    // Decomposing separates the accents, and makes the file names of macOS equal to typed text.
    let letters = word.chars().take(NAME_CHARS_MAX).nfkd().flat_map(char::to_lowercase);
    for letter in letters.filter(|it| it.is_alphanumeric()) {
        let mut groups = ACCENTED.split(' ').filter_map(|group| group.split_once(':'));
        let find_group = || groups.find(|(_, accented)| accented.contains(letter));
        match (!letter.is_ascii()).then(find_group).flatten() {
            Some((replacement, _)) => plain += replacement,
            None => plain.push(letter),
        }
    }
    plain
}
