//! Finds stale reads in what clients ask and are told.
//!
//! It looks at no node, so no crash or lost disk can make it forget a write. It knows no versions
//! or indices either, which servers with different logs give to different values. Only real time
//! decides (Herlihy and Wing 1990): a change is older than another if it ended before the other
//! one began.

use crate::shared::collections::number_set::NumberSet;
use crate::shared::collections::shared_map::SharedMap;
use crate::shared::kv::kv_store::{Command, CommandId, Key, Operation, append_digits};
use alloc::collections::{BTreeMap, VecDeque};
use faultline_kernel::{Outcome, RequestId};

/// How many changes of a variable are remembered one by one.
const CHANGES_MAX: usize = 256;
/// How many requests may wait for their answers. The answer to an older one is ignored.
const OPEN_MAX: usize = 1_024;

/// Requests and answers are counted, because several may happen at the same time.
type Tick = u64;

/// What clients have asked and been told.
#[derive(Clone, Hash, Debug, Default)]
pub(crate) struct StaleReads {
    now: Tick,
    open: BTreeMap<RequestId, OpenRequest>,
    variables: BTreeMap<Key, Variable>,
    /// The changes that clients have numbered, so that a repeat is not taken for a new change.
    numbered: SharedMap<CommandId, NumberedChange>,
}

/// What is wrong with the value that a read returns.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(crate) struct Staleness {
    /// A newer change was confirmed before the read began.
    pub(crate) misses_write: bool,
    /// Before the read began, another one had returned a newer value, or had returned this one
    /// before it was replaced.
    pub(crate) goes_back: bool,
}

#[derive(Clone, Copy, Hash, Debug)]
enum OpenRequest {
    Read { key: Key, began: Tick, known: Knowledge },
    Change { key: Key, began: Tick, command_id: Option<CommandId> },
}

#[derive(Clone, Copy, Hash, Debug)]
struct NumberedChange {
    operation: Operation,
    began: Tick,
    /// Whether another operation has the same number. Servers confirm both, and apply one.
    is_ambiguous: bool,
}

/// What clients know of a variable.
#[derive(Clone, Copy, Hash, Debug, Default)]
struct Knowledge {
    /// The latest beginning of a confirmed change. What had ended before that is replaced.
    written: Tick,
    /// The last two values that reads have returned, the later one first. The variable had each at
    /// its tick or after it.
    read: [(Option<u32>, Tick); 2],
}

#[derive(Clone, Hash, Debug, Default)]
struct Variable {
    known: Knowledge,
    /// The latest changes that may have an effect, in the order in which they began.
    changes: VecDeque<Change>,
    /// The latest end of an earlier change.
    forgotten_end: Option<Tick>,
    /// The values of earlier changes that had not ended.
    forgotten_values: NumberSet,
}

#[derive(Clone, Copy, Hash, Debug)]
struct Change {
    operation: Operation,
    began: Tick,
    /// [`Knowledge::written`] at that moment.
    written_before: Tick,
    /// How many requests for it were not refused.
    attempts: u32,
    /// When a client learned that it had taken effect. Until then it may do so at any time.
    ended: Option<Tick>,
    /// When a read first returned its value.
    read: Option<Tick>,
    /// When a read showed that an append had followed it.
    extended: Option<Tick>,
}

impl StaleReads {
    /// A node takes the request of a client.
    pub(crate) fn begin(&mut self, id: RequestId, command: Command) {
        self.now += 1;
        let request = match command.operation {
            Operation::NoOp => return,
            Operation::Get { key } => {
                let known = self.variables.entry(key).or_default().known;
                OpenRequest::Read { key, began: self.now, known }
            }
            Operation::Put { key, .. }
            | Operation::Append { key, .. }
            | Operation::CompareAndSet { key, .. } => {
                let began = self.first_attempt(command);
                self.variables.entry(key).or_default().attempt(command.operation, began, self.now);
                OpenRequest::Change { key, began, command_id: command.command_id }
            }
        };
        self.open.insert(id, request);
        if self.open.len() > OPEN_MAX {
            self.open.pop_first();
        }
    }

    /// When a change was first requested.
    fn first_attempt(&mut self, Command { operation, command_id }: Command) -> Tick {
        let Some(command_id) = command_id else { return self.now };
        let new = NumberedChange { operation, began: self.now, is_ambiguous: false };
        let mut first = self.numbered.get(command_id).copied().unwrap_or(new);
        first.is_ambiguous |= first.operation != operation;
        self.numbered.insert(command_id, first);
        if first.operation == operation { first.began } else { self.now }
    }

    /// A request is answered, but not with the value of a read.
    pub(crate) fn end(&mut self, id: RequestId, outcome: Outcome) {
        self.now += 1;
        let Some(OpenRequest::Change { key, began, command_id }) = self.open.remove(&id) else {
            return;
        };
        let numbered = command_id.and_then(|command_id| self.numbered.get(command_id));
        let variable = self.variables.entry(key).or_default();
        if outcome == Outcome::Done && !numbered.is_some_and(|first| first.is_ambiguous) {
            variable.known.written = variable.known.written.max(began);
        }
        let Some(change) = variable.change_mut(began) else { return };
        match outcome {
            Outcome::Done => change.ended = change.ended.or(Some(self.now)),
            Outcome::Mismatch => change.attempts = 0,
            Outcome::Refused => change.attempts = change.attempts.saturating_sub(1),
            Outcome::Found(_) | Outcome::Unknown => {}
        }
        if change.attempts == 0 && change.ended.is_none() {
            variable.changes.retain(|change| change.began != began);
        }
    }

    /// What would be wrong if an open read returned this value. `None` stands for the value with
    /// which the run began.
    pub(crate) fn staleness(&self, id: RequestId, value: Option<u32>) -> Staleness {
        let Some(OpenRequest::Read { key, began, known }) = self.open.get(&id) else {
            return Staleness::default();
        };
        let variable = &self.variables[key];
        let source = value.and_then(|value| variable.only_source(value, known.written));
        let is_replaced = source.is_some_and(|source| {
            source.extended.is_some_and(|at| at < *began)
                || source.read.is_some_and(|at| at < known.written)
        });
        Staleness {
            misses_write: !variable.may_have(value, known.written),
            goes_back: is_replaced || !variable.may_have(value, known.read_other_than(value)),
        }
    }

    /// A read returns this value. `confirms` says whether the change that it has found counts as
    /// confirmed from now on, even if the writer has no answer.
    pub(crate) fn end_read(
        &mut self,
        id: RequestId,
        value: Option<u32>,
        confirms: bool,
    ) -> Staleness {
        self.now += 1;
        let staleness = self.staleness(id, value);
        if let Some(OpenRequest::Read { key, began, known }) = self.open.remove(&id)
            && staleness == Staleness::default()
        {
            let variable = self.variables.entry(key).or_default();
            let source = value.and_then(|value| variable.only_source(value, known.written));
            variable.known.add_read(value, began.max(source.map_or(0, |source| source.began)));
            if let Some(change) = source.and_then(|source| variable.change_mut(source.began)) {
                change.read = change.read.or(Some(self.now));
            }
            if confirms && let Some((value, source)) = value.zip(source) {
                variable.confirm(value, source, self.now);
            }
        }
        staleness
    }
}

impl Knowledge {
    fn add_read(&mut self, value: Option<u32>, since: Tick) {
        let [last, earlier] = self.read;
        if last.0 == value {
            self.read[0].1 = last.1.max(since);
        } else if since > last.1 {
            self.read = [(value, since), last];
        } else if since > earlier.1 {
            self.read[1] = (value, since);
        }
    }

    /// The latest tick at or after which the variable had another value than this one.
    fn read_other_than(&self, value: Option<u32>) -> Tick {
        self.read.iter().find(|(other, _)| *other != value).map_or(0, |(_, since)| *since)
    }
}

impl Variable {
    /// A change that first began at this tick is requested.
    fn attempt(&mut self, operation: Operation, began: Tick, now: Tick) {
        match self.changes.binary_search_by_key(&began, |change| change.began) {
            Ok(index) => self.changes[index].attempts += 1,
            Err(index) => {
                let written_before = if began == now { self.known.written } else { 0 };
                let (ended, read, extended) = (None, None, None);
                let change =
                    Change { operation, began, written_before, attempts: 1, ended, read, extended };
                self.changes.insert(index, change);
            }
        }
        if self.changes.len() > CHANGES_MAX
            && let Some(oldest) = self.changes.pop_front()
        {
            match oldest.new_value().filter(|_| oldest.ended.is_none()) {
                Some(value) => self.forgotten_values.extend([value]),
                None => self.forgotten_end = self.forgotten_end.max(oldest.ended.or(Some(now))),
            }
        }
    }

    fn change_mut(&mut self, began: Tick) -> Option<&mut Change> {
        let index = self.changes.binary_search_by_key(&began, |change| change.began).ok()?;
        self.changes.get_mut(index)
    }

    /// The changes that may have taken effect at this tick or later, the latest first.
    fn changes_since(&self, since: Tick) -> impl Iterator<Item = &Change> {
        self.changes.iter().rev().filter(move |change| change.ended.is_none_or(|end| end >= since))
    }

    fn may_be_forgotten(&self, value: u32, since: Tick) -> bool {
        self.forgotten_end >= Some(since) || self.forgotten_values.contains(value)
    }

    /// Whether the variable may have got this value at this tick or later.
    fn may_have(&self, value: Option<u32>, since: Tick) -> bool {
        let Some(value) = value else { return since == 0 };
        let is_appended = |(before, digits): (Option<u32>, u32)| {
            let appends = self.changes_since(since).filter(|it| it.digits() == Some(digits));
            let earliest = appends.map(|append| append.written_before).min();
            earliest.is_some_and(|since| self.may_have(before, since))
        };
        self.may_be_forgotten(value, since)
            || self.changes_since(since).any(|change| change.new_value() == Some(value))
            || splits(value).any(is_appended)
    }

    /// A read has returned the value that this change has made. If that is an append, the changes
    /// that made the earlier digits came before it.
    fn confirm(&mut self, mut value: u32, mut source: Change, now: Tick) {
        let mut extended = None;
        while let Some(change) = self.change_mut(source.began) {
            change.ended = change.ended.or(Some(now));
            change.extended = change.extended.or(extended.replace(now));
            let split = splits(value).find(|(_, digits)| source.digits() == Some(*digits));
            let Some((Some(before), _)) = split else { return };
            let Some(earlier) = self.only_source(before, source.written_before) else { return };
            (value, source) = (before, earlier);
        }
    }

    /// The change that has given the variable this value, if only one can have done so.
    fn only_source(&self, value: u32, since: Tick) -> Option<Change> {
        let appends = |change: &Change| {
            let split = |digits| splits(value).find(|split| split.1 == digits);
            let split = change.digits().and_then(split);
            split.is_some_and(|(before, _)| self.may_have(before, change.written_before))
        };
        let is_source = |change: &&Change| change.new_value() == Some(value) || appends(change);
        let mut sources = self.changes_since(since).filter(is_source);
        let source = sources.next()?;
        (sources.next().is_none() && !self.may_be_forgotten(value, since)).then_some(*source)
    }
}

impl Change {
    /// The value that it sets.
    fn new_value(&self) -> Option<u32> {
        match self.operation {
            Operation::Put { value, .. } | Operation::CompareAndSet { value, .. } => Some(value),
            Operation::Append { .. } | Operation::Get { .. } | Operation::NoOp => None,
        }
    }

    /// The digits that it appends.
    fn digits(&self) -> Option<u32> {
        if let Operation::Append { value, .. } = self.operation { Some(value) } else { None }
    }
}

/// The ways in which an append gives this value: the value before, and the digits.
fn splits(value: u32) -> impl Iterator<Item = (Option<u32>, u32)> {
    let powers = (1..=value.checked_ilog10().unwrap_or(0)).map(|exponent| 10_u32.pow(exponent));
    let splits = powers.map(move |power| (Some(value / power), value % power));
    splits.chain([(None, value)]).filter(move |it| append_digits(it.0, it.1) == Some(value))
}

#[cfg(test)]
mod tests;
