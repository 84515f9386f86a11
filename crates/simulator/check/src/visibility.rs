//! Which writes an operation can have seen, and which appends a read must have seen.
//!
//! A write is *hidden* if no operation can find anything of it, wherever it takes effect. It only
//! has to be overwritten, so the search need not try its place among the other writes. Without this
//! the states double with each write that a stalled server answers late.

use crate::fixed_hasher::FixedMap;
use crate::operation::Transition;
use crate::timeline::Timeline;
use crate::value_interner::{PieceId, ValueId, ValueInterner};
use std::collections::{BTreeMap, BTreeSet};

/// How much work may go into dividing the texts that are found into pieces, in comparisons. With
/// more, nothing is known about them.
const COMPARISONS_MAX: usize = 4_000_000;

/// What is known of the writes of one history. The default knows nothing.
#[derive(Debug, Default)]
pub(crate) struct Visibility {
    /// By operation: whether it has a response and is hidden.
    hidden: Vec<bool>,
    /// By piece: the operations that append it, in order.
    appends: FixedMap<PieceId, Vec<u32>>,
    /// By append: the last read that must contain its piece and ends before that is appended again.
    needed_by: FixedMap<u32, u32>,
}

impl Visibility {
    /// Looks through a history in which nothing is appended.
    ///
    /// A write whose value is never found may still be what makes a compare-and-set fail. It is not
    /// hidden if one of them ends after its call and expects a value that may be there by its end.
    pub(crate) fn of_register(timeline: &Timeline, values: usize, initial: ValueId) -> Self {
        let (mut is_found, mut first_set) = (vec![false; values], vec![u32::MAX; values]);
        first_set[initial as usize] = 0;
        for (number, operation) in (0..).zip(&timeline.operations) {
            if let Some(value) = operation.action.finds() {
                is_found[value as usize] = true;
            }
            if let Some(value) = operation.action.sets() {
                first_set[value as usize] = first_set[value as usize].min(number);
            }
        }
        // By response: the first operation that sets what one from there on must not find.
        let mut first_refuted = vec![u32::MAX; timeline.responses.len() + 1];
        for (at, response) in timeline.responses.iter().enumerate().rev() {
            let own = match timeline.operations[response.operation as usize].action {
                Transition::FindsOther(value) => first_set[value as usize],
                _ => u32::MAX,
            };
            first_refuted[at] = own.min(first_refuted[at + 1]);
        }
        let hidden = by_response(timeline, |number, called| {
            let Transition::Sets(value) = timeline.operations[number as usize].action else {
                return false;
            };
            let after_call = timeline.responses.partition_point(|other| other.called <= number);
            !is_found[value as usize] && first_refuted[after_call] >= called
        });
        Self { hidden, ..Self::default() }
    }

    /// Looks through a history in which something is appended.
    pub(crate) fn of_texts(
        timeline: &Timeline,
        values: &ValueInterner,
        initial: ValueId,
    ) -> Option<Self> {
        let mut texts = Texts::new(timeline, values, initial)?;
        let mut ends = vec![u32::MAX; timeline.operations.len()];
        timeline.responses.iter().for_each(|it| ends[it.operation as usize] = it.called);
        let mut needed_by = FixedMap::default();
        let mut found_puts = BTreeSet::new();
        // By piece and the first put that may begin a text with it: until when that is found.
        let mut found_pieces: BTreeMap<(PieceId, u32), u32> = BTreeMap::new();
        for ((read, operation), end) in (0..).zip(&timeline.operations).zip(ends) {
            let Some(found) = operation.action.finds() else { continue };
            let Division { starts, pieces, is_unique } = texts.divide(found, end)?;
            let Some(first) = starts.iter().map(|(number, _)| *number).min() else { continue };
            found_puts.extend(starts.iter().map(|(_, value)| *value));
            for piece in pieces {
                let until = found_pieces.entry((piece, first)).or_default();
                *until = end.max(*until);
                let appends = &texts.appends[&piece];
                let last = appends[..appends.partition_point(|number| *number < end)].last();
                if let Some(last) = last.filter(|_| is_unique && operation.answered) {
                    needed_by.insert(*last, read);
                }
            }
        }
        let hidden = by_response(timeline, |number, called| {
            match timeline.operations[number as usize].action {
                Transition::Sets(value) => !found_puts.contains(&value),
                // An empty piece is in every text, though no division names it.
                Transition::Appends(piece) if !values.piece_text(piece).is_empty() => {
                    let mut found = found_pieces.range((piece, 0)..(piece, called));
                    found.all(|(_, until)| *until <= number)
                }
                _ => false,
            }
        });
        Some(Self { hidden, appends: texts.appends, needed_by })
    }

    /// Whether this operation has a response, and is a write of which nothing can be found.
    pub(crate) fn is_hidden(&self, number: u32) -> bool {
        self.hidden.get(number as usize).is_some_and(|hidden| *hidden)
    }

    /// A read that must contain this piece, though no operation from number `called` on appends it
    /// in time.
    pub(crate) fn read_that_needs(&self, piece: PieceId, called: u32) -> Option<u32> {
        let appends = self.appends.get(&piece)?;
        let last = appends[..appends.partition_point(|number| *number < called)].last()?;
        self.needed_by.get(last).copied()
    }
}

/// By operation: `false` without a response, and otherwise the result for its number and for the
/// number of operations that are called before its response.
fn by_response(timeline: &Timeline, test: impl Fn(u32, u32) -> bool) -> Vec<bool> {
    let mut results = vec![false; timeline.operations.len()];
    for response in &timeline.responses {
        results[response.operation as usize] = test(response.operation, response.called);
    }
    results
}

/// What the texts of a history can be made of.
struct Texts<'a> {
    values: &'a ValueInterner,
    /// What a text may begin with, and the operation that puts it; 0 for the initial value.
    starts: Vec<(u32, ValueId)>,
    appends: FixedMap<PieceId, Vec<u32>>,
    /// The pieces that are appended and not empty, and their lengths.
    pieces: FixedMap<&'a [u8], PieceId>,
    lengths: BTreeSet<usize>,
    comparisons_left: usize,
}

/// All ways in which a text can have been made.
struct Division {
    /// What it may begin with, as in [`Texts::starts`].
    starts: Vec<(u32, ValueId)>,
    /// What may have been appended.
    pieces: Vec<PieceId>,
    /// Whether there is only one way, so that all these pieces were appended.
    is_unique: bool,
}

impl<'a> Texts<'a> {
    /// `None` if nothing is ever overwritten, or if a compare-and-set finds another text than the
    /// expected one: then any change of the text can matter.
    fn new(timeline: &Timeline, values: &'a ValueInterner, initial: ValueId) -> Option<Self> {
        let mut starts = vec![(0, initial)];
        let mut appends: FixedMap<PieceId, Vec<u32>> = FixedMap::default();
        let (mut pieces, mut lengths) = (FixedMap::default(), BTreeSet::new());
        for (number, operation) in (0..).zip(&timeline.operations) {
            starts.extend(operation.action.sets().map(|value| (number, value)));
            match operation.action {
                Transition::FindsOther(_) => return None,
                Transition::Appends(piece) if !values.piece_text(piece).is_empty() => {
                    appends.entry(piece).or_default().push(number);
                    pieces.insert(values.piece_text(piece), piece);
                    lengths.insert(values.piece_text(piece).len());
                }
                _ => {}
            }
        }
        let comparisons_left = COMPARISONS_MAX;
        (starts.len() > 1).then_some(Self {
            values,
            starts,
            appends,
            pieces,
            lengths,
            comparisons_left,
        })
    }

    /// Divides a text that is found before operation `called` is. `None` if that is too much work.
    fn divide(&mut self, found: ValueId, called: u32) -> Option<Division> {
        let values = self.values;
        let text = values.named_text(found);
        // By each position from which pieces lead to the end: those pieces, and where they end.
        let mut ways: BTreeMap<usize, Vec<(PieceId, usize)>> = [(text.len(), Vec::new())].into();
        let mut next = Some(text.len());
        while let Some(end) = next {
            self.comparisons_left = self.comparisons_left.checked_sub(self.lengths.len())?;
            for begin in self.lengths.iter().filter_map(|length| end.checked_sub(*length)) {
                if let Some(piece) = self.pieces.get(&text[begin..end]) {
                    ways.entry(begin).or_default().push((*piece, end));
                }
            }
            next = ways.range(..end).next_back().map(|(begin, _)| *begin);
        }
        self.comparisons_left = self.comparisons_left.checked_sub(self.starts.len())?;
        let length = |value| usize::try_from(values.length_and_hash(value).0).unwrap_or(usize::MAX);
        let fits = |(number, value): &(u32, ValueId)| {
            *number < called
                && values.starts_with(found, *value)
                && ways.contains_key(&length(*value))
        };
        let starts: Vec<(u32, ValueId)> = self.starts.iter().copied().filter(fits).collect();
        let mut reached: BTreeSet<usize> = starts.iter().map(|(_, value)| length(*value)).collect();
        let (mut pieces, mut is_unique) = (Vec::new(), true);
        while let Some(begin) = reached.pop_first() {
            is_unique &= reached.is_empty() && ways[&begin].len() <= 1;
            pieces.extend(ways[&begin].iter().map(|(piece, _)| *piece));
            reached.extend(ways[&begin].iter().map(|(_, end)| *end));
        }
        Some(Division { starts, pieces, is_unique })
    }
}
