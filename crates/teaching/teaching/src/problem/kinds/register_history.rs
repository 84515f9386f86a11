//! Histories of a register in which no value is written twice, and why they are linearizable or
//! not. The checker gives only a verdict, but a student needs a reason.
//!
//! A write and the reads of its value follow one another in any linearization. So there is one
//! unless two values each have to come before the other.

use crate::problem::random::Random;

pub(super) const CLIENTS: usize = 2;
/// The writes have the values from 1 to this. The register starts with 0.
pub(super) const WRITES: u64 = 4;
const READS: usize = 3;
/// The time from one call or response to the next.
const TICK_MS: u64 = 10;

#[derive(Clone, Copy)]
pub(super) struct Operation {
    pub(super) client: usize,
    pub(super) is_write: bool,
    pub(super) value: u64,
    pub(super) start: u64,
    /// When it takes effect in the run. The student is not told.
    pub(super) effect: u64,
    pub(super) end: u64,
}

/// Two operations by their indices, of which the first ends before the second starts.
pub(super) type InOrder = (usize, usize);

/// Why a read cannot return its value.
pub(super) enum Conflict {
    /// This write of the value starts only after the read has ended.
    NotYetWritten(usize),
    /// The read returns 0, although this earlier operation has another value.
    NoLongerInitial(usize),
    /// This later read still returns 0.
    StillInitial(usize),
    /// The first pair puts the value before another one, and the second pair puts it after that.
    Cycle(InOrder, InOrder),
}

/// A linearizable history, in the order of the calls.
pub(super) fn draw(random: &mut Random) -> Vec<Operation> {
    let mut planned = random.shuffled((1..=WRITES).map(Some).chain([None; READS]));
    let mut history: Vec<Operation> = Vec::new();
    let mut open: [Option<usize>; CLIENTS] = [None; CLIENTS];
    let (mut now, mut register, mut client) = (0, 0, 0);
    while !planned.is_empty() || open.iter().any(Option::is_some) {
        let next_tick = (now / TICK_MS + 1) * TICK_MS;
        match open[client].map(|index| &mut history[index]) {
            None => {
                if let Some(written) = planned.pop() {
                    (now, open[client]) = (next_tick, Some(history.len()));
                    let (is_write, value) = (written.is_some(), written.unwrap_or(0));
                    history.push(Operation {
                        client,
                        is_write,
                        value,
                        start: now,
                        effect: 0,
                        end: 0,
                    });
                }
            }
            Some(operation) if operation.effect == 0 => {
                now += 3;
                if operation.is_write {
                    register = operation.value;
                }
                (operation.effect, operation.value) = (now, register);
            }
            Some(operation) => (now, operation.end, open[client]) = (next_tick, next_tick, None),
        }
        // A client is seldom idle, so that most operations overlap.
        if random.percent(if open[client].is_some() { 45 } else { 10 }) {
            client = (client + 1) % CLIENTS;
        }
    }
    history
}

/// The largest number of operations that follow one another without overlapping.
pub(super) fn longest_sequence(history: &[Operation]) -> usize {
    let next_end = |now: &u64| history.iter().filter(|it| it.start > *now).map(|it| it.end).min();
    std::iter::successors(next_end(&0), next_end).count()
}

/// The history in which a read returns this value instead.
pub(super) fn with_result(history: &[Operation], read: usize, value: u64) -> Vec<Operation> {
    let mut history = history.to_vec();
    history[read].value = value;
    history
}

/// Two operations which show that the value `earlier` was written before the value `later`.
fn evidence(history: &[Operation], earlier: u64, later: u64) -> Option<InOrder> {
    let with = |value: u64| (0..history.len()).filter(move |index| history[*index].value == value);
    let first = with(earlier).min_by_key(|index| history[*index].end)?;
    let second = with(later).find(|index| history[*index].start > history[first].end)?;
    (earlier != later).then_some((first, second))
}

/// What is wrong with a read, in a history that is linearizable without it.
pub(super) fn conflict(history: &[Operation], read: usize) -> Option<Conflict> {
    let Operation { value, start, end, .. } = history[read];
    if let Some(write) =
        history.iter().position(|it| it.is_write && it.value == value && it.start > end)
    {
        return Some(Conflict::NotYetWritten(write));
    }
    if value == 0 {
        let earlier = history.iter().position(|it| it.value != 0 && it.end < start);
        return earlier.map(Conflict::NoLongerInitial);
    }
    if let Some((_, later)) = evidence(history, value, 0) {
        return Some(Conflict::StillInitial(later));
    }
    (1..=WRITES).find_map(|other| {
        Some(Conflict::Cycle(evidence(history, value, other)?, evidence(history, other, value)?))
    })
}

/// An order of all operations that explains a history without a conflict.
pub(super) fn linearization(history: &[Operation]) -> Vec<usize> {
    let (mut values, mut order): (Vec<u64>, Vec<usize>) = ((0..=WRITES).collect(), Vec::new());
    let is_next = |value: u64, values: &[u64]| {
        values.iter().all(|other| evidence(history, *other, value).is_none())
    };
    while let Some(next) = values.iter().position(|value| is_next(*value, &values)) {
        let value = values.remove(next);
        let (write, reads): (Vec<usize>, Vec<usize>) = (0..history.len())
            .filter(|index| history[*index].value == value)
            .partition(|index| history[*index].is_write);
        order.extend(write.into_iter().chain(reads));
    }
    order
}
