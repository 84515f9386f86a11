//! A language as the lab uses it.

use crate::key::{self, CATEGORIES, KEY_DIGITS, PLURAL_NUMBERS};
use faultline_picture::is_ideographic;
use faultline_scenario::markup;
use faultline_scenario::words::Language;
use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};

/// A text is known to be English by all its runs of so many words.
const RUN_WORDS: usize = 3;
/// Messages with ever new numbers must not fill the memory.
const RUNS_MAX: usize = 200_000;

/// The translations of one language.
#[derive(Debug)]
pub struct Pack<'a> {
    tag: &'a str,
    plurals: &'a [u8],
    entries: BTreeMap<u64, &'a str>,
    /// The entries of the parts that the page has loaded later.
    added: RefCell<BTreeMap<u64, &'static str>>,
    /// Digests of the texts that were shown in English, and of their runs of words.
    english: RefCell<BTreeSet<u64>>,
}

impl<'a> Pack<'a> {
    /// Reads what `compile::pack` has written; `None` if it is something else.
    #[must_use]
    pub fn read(text: &'a str) -> Option<Self> {
        let mut parts = text.split('\0');
        let (tag, plurals) = (parts.next()?, parts.next()?.as_bytes());
        let mut entries = BTreeMap::new();
        for part in parts {
            let (key, translation) = part.split_at_checked(KEY_DIGITS)?;
            entries.insert(u64::from_str_radix(key, 16).ok()?, translation);
        }
        Some(Self { tag, plurals, entries, added: RefCell::default(), english: RefCell::default() })
    }

    /// Adds the entries of another part of the same language.
    pub fn add_part(&self, part: Pack<'static>) {
        self.added.borrow_mut().extend(part.entries);
    }

    /// Whether this is a text that was shown in English, or some words of one. The page asks this
    /// of what is on the screen, in order to mark it for screen readers.
    #[must_use]
    pub fn was_english(&self, shown: &str) -> bool {
        let (english, words) = (self.english.borrow(), words_of(shown));
        let is_known = |words: &[&str]| english.contains(&digest(words));
        match words.len() {
            0 => false,
            1..RUN_WORDS => is_known(&words),
            _ => words.windows(RUN_WORDS).all(is_known),
        }
    }

    fn entry(&self, key: u64) -> Option<&'a str> {
        self.entries.get(&key).copied().or_else(|| self.added.borrow().get(&key).copied())
    }
}

impl Language for Pack<'_> {
    fn tag(&self) -> &str {
        self.tag
    }

    fn message(&self, id: &str, english: &str) -> Option<&str> {
        self.entry(key::of_message(id, english))
    }

    fn text(&self, english: &str) -> Option<&str> {
        let text = self.entry(key::of_text(english))?;
        if text.is_empty() {
            self.note_english(&markup::plain(english));
        }
        Some(text).filter(|text| !text.is_empty())
    }

    fn lacks(&self, english: &str) -> bool {
        self.entry(key::of_text(english)) == Some("")
    }

    fn plural(&self, number: &str) -> &'static str {
        let category = || {
            let number: u64 = number.parse().ok()?;
            let place = if number < PLURAL_NUMBERS { number } else { 100 + number % 100 };
            let digit = self.plurals.get(usize::try_from(place).ok()?)?;
            CATEGORIES.get(usize::from(digit.wrapping_sub(b'0'))).copied()
        };
        category().unwrap_or("other")
    }

    /// Chinese has a space beside an argument such as `n1`, but none between two of its own words.
    fn finish(&self, text: String) -> String {
        let mut parts = text.split(' ');
        let first = parts.next().unwrap_or_default().to_owned();
        parts.fold(first, |all, part| {
            let is_joined = all.ends_with(is_ideographic) && part.starts_with(is_ideographic);
            all + if is_joined { "" } else { " " } + part
        })
    }

    fn note_english(&self, shown: &str) {
        let (mut english, words) = (self.english.borrow_mut(), words_of(shown));
        if english.len() < RUNS_MAX && english.insert(digest(&words)) {
            english.extend(words.windows(RUN_WORDS).map(digest));
        }
    }
}

/// The words of a text, without numbers and single letters, which belong to no language.
fn words_of(text: &str) -> Vec<&str> {
    let words = text.split(|letter: char| letter.is_ascii() && !letter.is_ascii_alphabetic());
    let words = words.flat_map(|word| word.split(['’', '“', '”']));
    words.filter(|word| word.len() > 1).collect()
}

fn digest(words: &[&str]) -> u64 {
    key::digest(words.iter().flat_map(|word| word.bytes().chain(*b" ")))
}
