//! What the pictures of services have in common: names with letters, and queues and logs as rows.

use alloc::vec::Vec;
use faultline_kernel::illustration::{Cell, Content, Phrase, Tint};
use faultline_kernel::{ShortText, Span, Value};

/// No row has space for more cells, or for more dots.
const CELLS_MAX: usize = 12;
const DOTS_MAX: usize = 48;
/// Among how many of the last entries of a log a repeated one is recognised.
const REPEATS_WITHIN: usize = 64;

/// The name of one of `count` nodes of a kind. Its argument `letter` is none for the only one, and
/// a number if the alphabet is too short.
pub(crate) fn lettered(id: &'static str, rank: u32, count: u32) -> Phrase {
    let letter = match ('A'..='Z').nth(rank as usize) {
        _ if count == 1 => Value::Nothing,
        Some(letter) if count <= 26 => ShortText::format(format_args!("{letter}")).into(),
        _ => (rank + 1).into(),
    };
    Phrase::new(id).with("letter", letter)
}

/// A phrase whose argument is `count`.
pub(crate) fn counted(id: &'static str, count: usize) -> Phrase {
    Phrase::new(id).with("count", count as u64)
}

/// A duration in whole milliseconds.
pub(crate) fn millis(span: Span) -> u64 {
    span.0 / Span::millis(1).0
}

/// The last entries of a list, of which there are at most `count`.
pub(crate) fn newest<T>(all: &[T], count: usize) -> &[T] {
    &all[all.len().saturating_sub(count)..]
}

/// The first of `len` things, as cells.
pub(crate) fn cells(all: impl Iterator<Item = Cell>, len: usize) -> Content {
    let first: Vec<Cell> = all.take(CELLS_MAX).collect();
    let more = len.saturating_sub(first.len());
    Content::Cells(first, more as u64)
}

/// A queue of `len` things, as dots.
pub(crate) fn dots(all: impl Iterator<Item = Tint>, len: usize) -> Content {
    let first: Vec<Tint> = all.take(len.min(DOTS_MAX)).collect();
    let more = len.saturating_sub(first.len());
    Content::Dots(first, more as u64)
}

/// Whether the entry at this place of a log is the same as one shortly before it.
fn is_repeated<T, K: PartialEq>(all: &[T], place: usize, key: impl Fn(&T) -> K) -> bool {
    let own = key(&all[place]);
    all[..place].iter().rev().take(REPEATS_WITHIN).any(|earlier| key(earlier) == own)
}

/// The last entries of a log. One that repeats an earlier one has the colour of a warning.
pub(crate) fn log<T, K: PartialEq>(
    all: &[T],
    key: impl Fn(&T) -> K,
    cell: impl Fn(&T) -> Cell,
) -> Content {
    let before = all.len().saturating_sub(CELLS_MAX);
    let marked = |place: usize| {
        let mut cell = cell(&all[place]);
        if is_repeated(all, place, &key) {
            cell.tint = Tint::Warning;
        }
        cell
    };
    Content::Log((before..all.len()).map(marked).collect(), before as u64)
}

/// The latest entry of those that [`log`] lists which repeats an earlier one.
pub(crate) fn last_repeated<T, K: PartialEq>(all: &[T], key: impl Fn(&T) -> K) -> Option<&T> {
    let mut places = (0..all.len()).rev().take(CELLS_MAX);
    places.find(|place| is_repeated(all, *place, &key)).map(|place| &all[place])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_differ_however_many_nodes_there_are() {
        for count in [1, 2, 26, 27, 100] {
            let names: Vec<Phrase> = (0..count).map(|rank| lettered("it", rank, count)).collect();
            assert!(names.iter().enumerate().all(|(place, name)| !names[..place].contains(name)));
        }
    }

    #[test]
    fn a_queue_has_as_many_dots_as_it_is_long() {
        for len in [0, 8, 100] {
            let content = dots(core::iter::repeat(Tint::Plain), len);
            let Content::Dots(shown, more) = content else { panic!("dots") };
            assert_eq!(shown.len() as u64 + more, len as u64);
        }
    }

    #[test]
    fn a_long_log_counts_its_beginning_and_marks_only_the_repetition() {
        let all: Vec<u32> = (0..20).chain([3, 20]).collect();
        let cell = |number: &u32| Cell::new(Phrase::of(*number), Tint::Plain, true);
        let Content::Log(shown, before) = log(&all, |it| *it, cell) else { panic!("a log") };
        assert_eq!(shown.len() as u64 + before, 22);
        let marked = shown.iter().filter(|cell| cell.tint == Tint::Warning);
        assert_eq!(marked.map(|cell| cell.text.clone()).collect::<Vec<_>>(), [Phrase::of(3_u32)]);
        assert_eq!(last_repeated(&all, |it| *it), Some(&3));
    }
}
