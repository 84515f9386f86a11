//! Ranges of names, as people write them: `S1-S5`, `S1 - S5`, `S1-5`, `S1, ..., S5` or `A-E`.

use super::words::Word;
use crate::base::limits::NODES_MAX;

/// What can stand between the two ends, once or repeated. Dots come first: names may have hyphens.
const MARKS: [&str; 5] = ["..", "…", "⋯", "~", "-"];

/// Words that have the form of a range. Its ends may still have nothing in common.
pub(super) struct Range {
    pub(super) first: String,
    pub(super) last: String,
    /// How many words it takes.
    pub(super) length: usize,
    /// Whether its end is only a number, as in `S1-5`.
    is_short: bool,
}

impl Range {
    /// The range with which these words begin.
    pub(super) fn at_start(words: &[Word]) -> Option<Self> {
        let text = |index: usize| words.get(index).and_then(Word::unquoted).unwrap_or_default();
        let (one, two) = (text(0), text(1));
        if !two.is_empty() && two.chars().all(is_mark) {
            Self::new(one, text(2), 3)
        } else if MARKS.iter().any(|mark| one.ends_with(mark) || two.starts_with(mark)) {
            Self::new(one, two, 2)
        } else {
            // The middle one, for `node-1-node-3`.
            let middle = |mark| one.match_indices(mark).nth(one.matches(mark).count() / 2);
            let (first, last) = one.split_at(MARKS.into_iter().find_map(middle)?.0);
            Self::new(first, last, 1)
        }
    }

    fn new(first: &str, last: &str, length: usize) -> Option<Self> {
        let (first, last) = (first.trim_end_matches(is_mark), last.trim_start_matches(is_mark));
        if first.is_empty() || last.is_empty() {
            return None;
        }
        let omitted = match (numbered(first), numbered(last)) {
            (Some((stem, _)), Some(("", _))) => stem,
            _ => "",
        };
        let (first, last) = (first.to_owned(), [omitted, last].concat());
        Some(Self { first, last, length, is_short: !omitted.is_empty() })
    }

    /// The names from the first to the last, if they can be counted through.
    fn names(&self) -> Option<Vec<String>> {
        if let (&[first], &[last]) = (self.first.as_bytes(), self.last.as_bytes())
            && first < last
            && (first..=last).all(|letter| letter.is_ascii_alphabetic())
        {
            return Some((first..=last).map(|letter| char::from(letter).into()).collect());
        }
        let ((stem, first), (other, last)) = (numbered(&self.first)?, numbered(&self.last)?);
        let digits = self.first.len() - stem.len();
        let name = |number: u32| {
            let number = number.to_string();
            [stem, &"0".repeat(digits.saturating_sub(number.len())), &number].concat()
        };
        (stem.eq_ignore_ascii_case(other) && first < last)
            .then(|| (first..=last).take(NODES_MAX + 1).map(name).collect())
    }
}

fn is_mark(letter: char) -> bool {
    MARKS.iter().any(|mark| mark.contains(letter))
}

/// What comes before the number at the end of a name, and that number.
pub(crate) fn numbered(name: &str) -> Option<(&str, u32)> {
    let stem = name.trim_end_matches(|letter: char| letter.is_ascii_digit());
    Some((stem, name[stem.len()..].parse().ok()?))
}

/// A list of new names, with each range replaced by its names.
pub(super) fn expanded(mut words: &[Word]) -> Vec<Word> {
    // In `dc1-1 dc1-2 dc2-1`, the second word is a name like the others.
    let is_name_like = |range: &Range| range.is_short && range.length == 1;
    let alike = words.chunks(1).filter_map(Range::at_start).filter(is_name_like).count();
    let mut all = Vec::new();
    while let Some(word) = words.first() {
        let range = match words {
            [first, mark, last, ..] if mark.is("to") || mark.is("through") => {
                Range::new(&first.text, &last.text, 3)
            }
            _ => Range::at_start(words).filter(|range| alike < 2 || !is_name_like(range)),
        };
        if let Some((names, length)) = range.and_then(|it| Some((it.names()?, it.length))) {
            all.extend(names.into_iter().map(Word::plain));
            words = &words[length..];
        } else {
            all.push(word.clone());
            words = &words[1..];
        }
    }
    all
}
