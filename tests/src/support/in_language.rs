//! Runs a part of a test in another language.

use faultline_languages::{CHINESE, Pack, SPANISH};
use faultline_scenario::words::{self, Language};
use std::cell::RefCell;
use std::collections::BTreeMap;

/// The tag of the pseudo-language: English in which every text is 40 % longer.
pub(crate) const LONGER: &str = "en-XL";

thread_local! {
    static READ: RefCell<BTreeMap<String, &'static dyn Language>> = RefCell::default();
}

/// Does something in the language with this tag, on this thread.
pub(crate) fn in_language<T>(tag: &str, work: impl FnOnce() -> T) -> T {
    let read = || -> &'static dyn Language {
        match tag {
            LONGER => Box::leak(Box::new(Longer::default())),
            "es" => Box::leak(Box::new(Pack::read(SPANISH).expect("it is a pack"))),
            "zh-Hans" => Box::leak(Box::new(Pack::read(CHINESE).expect("it is a pack"))),
            _ => panic!("there is no language {tag}"),
        }
    };
    words::set_language(Some(
        READ.with_borrow_mut(|all| *all.entry(tag.into()).or_insert_with(read)),
    ));
    let result = work();
    words::set_language(None);
    result
}

#[derive(Default)]
struct Longer(RefCell<BTreeMap<String, &'static str>>);

impl Language for Longer {
    fn tag(&self) -> &str {
        LONGER
    }

    fn message(&self, id: &str, english: &str) -> Option<&str> {
        // These are ids and keys of selections.
        self.text(english).filter(|_| !id.ends_with("-concept") && !id.ends_with("-article"))
    }

    fn text(&self, english: &str) -> Option<&str> {
        let mut known = self.0.borrow_mut();
        Some(known.entry(english.to_owned()).or_insert_with(|| lengthened(english, 1).leak()))
    }

    fn lacks(&self, _: &str) -> bool {
        false
    }

    fn plural(&self, number: &str) -> &'static str {
        if number == "1" { "one" } else { "other" }
    }
}

/// A compiled pattern whose arguments and keys are as before.
fn lengthened(pattern: &str, level: u8) -> String {
    let each = |text: &str, mark: u8, change: &dyn Fn(usize, &str) -> String| {
        let parts = text.split(char::from(mark)).enumerate().map(|(place, it)| change(place, it));
        parts.collect::<Vec<_>>().join(&char::from(mark).to_string())
    };
    let variant = |place: usize, text: &str| match place > 0 && place.is_multiple_of(2) {
        true => lengthened(text, level + 2),
        false => text.to_owned(),
    };
    each(pattern, level, &|place, part| match place % 2 {
        0 => stretched(part),
        _ => each(part, level + 1, &variant),
    })
}

/// Doubles letters until the text has seven characters for every five. Ids such as n1 stay.
fn stretched(text: &str) -> String {
    let mut longer = Vec::new();
    let mut letters = (1_usize..).zip(text.chars()).peekable();
    while let Some((count, letter)) = letters.next() {
        longer.push(letter);
        let is_id = letters.peek().is_some_and(|next| next.1.is_ascii_digit());
        if letter.is_ascii_lowercase() && !is_id {
            longer.resize(longer.len().max((count * 7 + 2) / 5), letter);
        }
    }
    longer.into_iter().collect()
}

#[test]
fn the_pseudo_language_is_two_fifths_longer() {
    let send = || words::say("event-send", &[("node", "n1".into()), ("message", "it".into())]);
    assert_eq!(in_language(LONGER, send), "n1 ssennds it tto other.");
    assert_eq!(stretched("a majority has n1 as its leader").len(), 43);
}
