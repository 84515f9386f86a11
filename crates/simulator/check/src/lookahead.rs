//! What a history tells in advance: when each value is found and set for the last time.
//!
//! Where nothing is appended, a value that must still be found and is not set again must not be
//! overwritten, and a value that was never set cannot be found.
//! Where something is appended, the text must be the beginning of the text that is found next,
//! unless another beginning is put before that. This ends a search early and loses no order.

use crate::fixed_hasher::FixedMap;
use crate::operation::Transition;
use crate::timeline::Timeline;
use crate::value_interner::{ValueId, ValueInterner};
use crate::visibility::Visibility;

/// When each value is found and set.
#[derive(Debug)]
pub(crate) struct Lookahead {
    /// By [`ValueId`]; empty where something is appended.
    uses: Vec<UseBounds>,
    /// By operation: whether it must take effect; empty where something is appended.
    required: Vec<bool>,
    texts: Option<TextReads>,
    pub(crate) visibility: Visibility,
    /// How many responses come before the first that no order can explain.
    pub(crate) passable: usize,
}

/// The reads of a history in which something is appended.
#[derive(Debug)]
struct TextReads {
    /// By operation: of the reads from this one on, the one with the first response.
    next: Vec<Option<u32>>,
    /// By read: the puts that may have begun the text it finds have numbers below this one.
    put: Vec<u32>,
    /// By beginnings of texts, as length and hash: the operations that find a text that begins so
    /// have numbers below this one. `None` if there are too many, or if a compare-and-set finds
    /// another text than the expected one: then any change of the text can matter.
    prefix_reads: Option<FixedMap<(u64, u64), u32>>,
}

/// How many pairs of a read and a put are compared. With more, the reads are not looked at.
const PAIRS_MAX: usize = 20_000_000;

/// How many beginnings of texts are kept.
const PREFIXES_MAX: usize = 1_000_000;

/// The operations that use one value, by their numbers.
#[derive(Clone, Copy, Debug, Default)]
struct UseBounds {
    /// Those that must find it have numbers below this one.
    found: u32,
    /// Those that may set it have numbers below this one.
    set: u32,
    /// The first operation that may set it.
    first_set: Option<u32>,
}

impl Lookahead {
    /// Looks through a history that begins with this value.
    pub(crate) fn new(timeline: &Timeline, values: &ValueInterner, initial: ValueId) -> Self {
        let passable = timeline.responses.len();
        let appends = |action| matches!(action, Transition::Appends(_));
        if timeline.operations.iter().any(|operation| appends(operation.action)) {
            let texts = TextReads::new(timeline, values);
            let visibility = Visibility::of_texts(timeline, values, initial).unwrap_or_default();
            return Self { uses: Vec::new(), required: Vec::new(), texts, visibility, passable };
        }
        let mut uses = vec![UseBounds::default(); values.count()];
        for (number, operation) in (0..).zip(&timeline.operations) {
            if let Some(value) = operation.action.sets() {
                let uses = &mut uses[value as usize];
                uses.set = number + 1;
                uses.first_set.get_or_insert(number);
            }
        }
        let required = find_required(timeline, &mut uses, initial);
        let possible = |number: u32, called: u32| {
            let value = timeline.operations[number as usize].action.finds();
            value.is_none_or(|value| {
                let first = uses[value as usize].first_set;
                value == initial || first.is_some_and(|first| first < called)
            })
        };
        let mut responses = timeline.responses.iter();
        let stuck = responses.position(|response| !possible(response.operation, response.called));
        let visibility = Visibility::of_register(timeline, values.count(), initial);
        Self { uses, required, texts: None, visibility, passable: stuck.unwrap_or(passable) }
    }

    /// Whether an operation from number `called` on must find this value.
    pub(crate) fn is_found_later(&self, value: ValueId, called: u32) -> bool {
        self.uses.get(value as usize).is_some_and(|uses| uses.found > called)
    }

    /// Whether this value may be there again after the operations before number `called`.
    pub(crate) fn may_be_set_later(&self, value: ValueId, called: u32) -> bool {
        self.uses.get(value as usize).is_none_or(|uses| uses.set > called)
    }

    /// Where nothing is appended: whether this operation takes effect in every order.
    pub(crate) fn is_required(&self, number: u32) -> bool {
        self.required[number as usize]
    }

    /// Where something is appended: of the reads from number `called` on, the one with the first
    /// response.
    pub(crate) fn next_read(&self, called: u32) -> Option<u32> {
        *self.texts.as_ref()?.next.get(called as usize)?
    }

    /// Where something is appended: the last operation that finds a text which begins so.
    pub(crate) fn last_read_of(&self, value: ValueId, values: &ValueInterner) -> Option<u32> {
        let prefix_reads = self.texts.as_ref()?.prefix_reads.as_ref()?;
        prefix_reads.get(&values.length_and_hash(value)).map(|below| below - 1)
    }

    /// Whether something is appended.
    pub(crate) fn has_appends(&self) -> bool {
        self.uses.is_empty()
    }

    /// Whether something is appended and the reads were looked at.
    pub(crate) fn knows_texts(&self) -> bool {
        self.texts.is_some()
    }

    /// Whether an operation from number `called` on may find a text that begins so.
    pub(crate) fn may_be_extended(
        &self,
        value: ValueId,
        values: &ValueInterner,
        called: u32,
    ) -> bool {
        let prefix_reads = self.texts.as_ref().and_then(|texts| texts.prefix_reads.as_ref());
        prefix_reads.is_none_or(|prefix_reads| {
            prefix_reads.get(&values.length_and_hash(value)).is_some_and(|below| *below > called)
        })
    }

    /// Whether a put from number `called` on may begin what this read finds.
    pub(crate) fn may_be_put(&self, read: u32, called: u32) -> bool {
        self.texts.as_ref().is_none_or(|texts| texts.put[read as usize] > called)
    }
}

impl TextReads {
    fn new(timeline: &Timeline, values: &ValueInterner) -> Option<Self> {
        let count = timeline.operations.len();
        let numbered = || (0_u32..).zip(&timeline.operations);
        let puts: Vec<(u32, ValueId)> = numbered()
            .filter_map(|(number, operation)| Some((number, operation.action.sets()?)))
            .collect();
        if puts.len().saturating_mul(count) > PAIRS_MAX {
            return None;
        }
        let prefix_reads = prefixes(timeline, values);
        let mut texts = Self { next: vec![None; count], put: vec![0; count], prefix_reads };
        // By operation: the index of the response, for reads.
        let mut place = vec![usize::MAX; count];
        for (at, response) in timeline.responses.iter().enumerate() {
            let Some(found) = timeline.operations[response.operation as usize].action.finds()
            else {
                continue;
            };
            place[response.operation as usize] = at;
            let begins =
                |put: &&(u32, ValueId)| put.0 < response.called && values.starts_with(found, put.1);
            let last = puts.iter().rev().find(begins);
            texts.put[response.operation as usize] = last.map_or(0, |(number, _)| number + 1);
        }
        let mut next: Option<u32> = None;
        for number in
            (0..u32::try_from(count).expect("a history has at most a million lines")).rev()
        {
            let at = |read: u32| place[read as usize];
            if at(number) != usize::MAX && next.is_none_or(|next| at(number) < at(next)) {
                next = Some(number);
            }
            texts.next[number as usize] = next;
        }
        Some(texts)
    }
}

/// By operation: whether it has a response, or alone sets a value that such an operation finds, and
/// so on. Enters what they find in `uses`.
fn find_required(timeline: &Timeline, uses: &mut [UseBounds], initial: ValueId) -> Vec<bool> {
    let mut required = vec![false; timeline.operations.len()];
    let mut next: Vec<u32> = timeline.responses.iter().map(|response| response.operation).collect();
    while let Some(number) = next.pop() {
        let is_new = !std::mem::replace(&mut required[number as usize], true);
        let finds = timeline.operations[number as usize].action.finds();
        let Some(value) = finds.filter(|_| is_new) else { continue };
        let uses = &mut uses[value as usize];
        uses.found = uses.found.max(number + 1);
        next.extend(uses.first_set.filter(|first| value != initial && first + 1 == uses.set));
    }
    required
}

/// See [`TextReads::prefix_reads`].
fn prefixes(timeline: &Timeline, values: &ValueInterner) -> Option<FixedMap<(u64, u64), u32>> {
    let mut prefix_reads = FixedMap::default();
    for (number, operation) in (0..).zip(&timeline.operations) {
        if matches!(operation.action, Transition::FindsOther(_)) {
            return None;
        }
        let Some(found) = operation.action.finds() else { continue };
        prefix_reads.extend(values.prefixes(found).map(|beginning| (beginning, number + 1)));
        if prefix_reads.len() > PREFIXES_MAX {
            return None;
        }
    }
    Some(prefix_reads)
}
