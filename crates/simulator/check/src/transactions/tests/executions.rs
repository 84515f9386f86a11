//! A search that knows no graph: it tries every order of the transactions, and runs them.

use super::super::ConsistencyModel::{self, *};
use super::super::{Anomaly, DataType, Doubt, MicroOp, Order, Outcome, Report, Transaction};
use super::{check_as, random};
use std::collections::BTreeMap;

const SEEDS: u64 = 1_200;

type State = BTreeMap<u64, Vec<u64>>;

/// What a transaction may read.
#[derive(Clone, Copy, PartialEq)]
enum Isolation {
    /// The latest state.
    Serial,
    /// One earlier state, if nobody has written since then to a key that it writes.
    Snapshot,
    /// For each read any earlier state, or the latest with some of its own earlier writes.
    Committed,
}

const MODELS: [(ConsistencyModel, Isolation, Order); 9] = [
    (Serializable, Isolation::Serial, Order::None),
    (StrongSessionSerializable, Isolation::Serial, Order::Process),
    (StrictSerializable, Isolation::Serial, Order::RealTime),
    (SnapshotIsolation, Isolation::Snapshot, Order::None),
    (StrongSessionSnapshotIsolation, Isolation::Snapshot, Order::Process),
    (StrongSnapshotIsolation, Isolation::Snapshot, Order::RealTime),
    (ReadCommitted, Isolation::Committed, Order::None),
    (StrongSessionReadCommitted, Isolation::Committed, Order::Process),
    (StrongReadCommitted, Isolation::Committed, Order::RealTime),
];

#[test]
fn lists_are_valid_exactly_if_some_execution_gives_their_reads() {
    let histories = (0..SEEDS).map(|seed| random::history(seed, DataType::List));
    let (counts, _) = compare(DataType::List, histories);
    assert!(counts.as_flattened().iter().all(|count| *count > SEEDS / 10), "{counts:?}");
}

#[test]
fn registers_are_valid_exactly_if_some_execution_gives_their_reads() {
    let histories = (0..2 * SEEDS).map(|seed| random::history(seed, DataType::Register));
    let (counts, _) = compare(DataType::Register, histories);
    assert!(counts.as_flattened().iter().all(|count| *count > SEEDS / 10), "{counts:?}");
}

#[test]
fn blind_writes_are_valid_exactly_if_some_execution_gives_their_reads() {
    let (_, searched) = compare(DataType::Register, (0..SEEDS / 2).map(random::blind_writes));
    assert!(searched > SEEDS / 20, "only {searched} were refuted by the search");
}

/// Returns for each model how many histories fail and how many pass, and how often only the search
/// for an order of the writes has refuted one.
fn compare(
    data_type: DataType,
    histories: impl Iterator<Item = Vec<Transaction>>,
) -> ([[u64; 2]; MODELS.len()], u64) {
    let (mut counts, mut searched) = ([[0; 2]; MODELS.len()], 0);
    for (seed, history) in histories.enumerate() {
        for (counts, (model, isolation, order)) in counts.iter_mut().zip(MODELS) {
            let search = Search { history: &history, data_type, isolation, order };
            let Report { forbidden, doubt, .. } = check_as(&history, data_type, model);
            let passes = forbidden.is_empty();
            assert_eq!(passes, search.finds_execution(), "seed {seed}, {model:?}: {history:?}");
            assert!(matches!(doubt, None | Some(Doubt::NoDependencies)), "seed {seed}, {model:?}");
            counts[usize::from(passes)] += 1;
            searched += u64::from(matches!(forbidden[..], [Anomaly::NoVersionOrder { .. }]));
        }
    }
    (counts, searched)
}

struct Search<'a> {
    history: &'a [Transaction],
    data_type: DataType,
    isolation: Isolation,
    order: Order,
}

impl Search<'_> {
    fn finds_execution(&self) -> bool {
        self.continues(&mut Vec::new(), &mut vec![State::new()])
    }

    /// Whether the rest can run after those in `done`. `states[n]` is the state after `n` of them.
    fn continues(&self, done: &mut Vec<usize>, states: &mut Vec<State>) -> bool {
        let left: Vec<usize> = (0..self.history.len()).filter(|it| !done.contains(it)).collect();
        let outcome = |index: usize| self.history[index].outcome;
        if left.iter().all(|index| outcome(*index) != Outcome::Committed) {
            return true;
        }
        left.iter().filter(|next| outcome(**next) != Outcome::Aborted).any(|&next| {
            if left.iter().any(|other| self.precedes(*other, next)) {
                return false;
            }
            let oldest =
                done.iter().rposition(|it| self.precedes(*it, next)).map_or(0, |it| it + 1);
            let transaction = &self.history[next];
            if outcome(next) == Outcome::Committed && !self.can_run(transaction, states, oldest) {
                return false;
            }
            states.push(self.after(&states[done.len()], &transaction.ops));
            done.push(next);
            let is_found = self.continues(done, states);
            done.pop();
            states.pop();
            is_found
        })
    }

    fn precedes(&self, first: usize, second: usize) -> bool {
        let (first, second) = (&self.history[first], &self.history[second]);
        let in_process = first.process == second.process
            && second.outcome == Outcome::Committed
            && first.end <= second.start;
        let in_time = first.end < second.start;
        first.outcome == Outcome::Committed
            && (in_process && self.order >= Order::Process
                || in_time && self.order == Order::RealTime)
    }

    /// Whether its reads are possible now. A snapshot is `states[oldest]` or a later one.
    fn can_run(&self, transaction: &Transaction, states: &[State], oldest: usize) -> bool {
        let (ops, latest) = (&transaction.ops, &states[states.len() - 1]);
        let shows = |state: &State, index: usize| match &ops[index] {
            MicroOp::Read { key, values } => state.get(key).map_or(&[][..], |it| it) == values,
            MicroOp::Write { .. } => true,
        };
        let runs_on = |state: &State| {
            (0..ops.len()).all(|index| shows(&self.after(state, &ops[..index]), index))
        };
        let has_no_conflict = |snapshot: &State| {
            let mut writes = ops.iter().filter(|op| matches!(op, MicroOp::Write { .. }));
            writes.all(|op| snapshot.get(&op.key()) == latest.get(&op.key()))
        };
        match self.isolation {
            Isolation::Serial => runs_on(latest),
            Isolation::Snapshot => {
                states[oldest..].iter().any(|it| has_no_conflict(it) && runs_on(it))
            }
            Isolation::Committed => (0..ops.len()).all(|index| {
                states.iter().any(|state| shows(state, index))
                    || (0..=index).any(|own| shows(&self.after(latest, &ops[..own]), index))
            }),
        }
    }

    fn after(&self, state: &State, ops: &[MicroOp]) -> State {
        let mut state = state.clone();
        for op in ops {
            if let MicroOp::Write { key, value } = op {
                let values = state.entry(*key).or_default();
                if self.data_type == DataType::Register {
                    values.clear();
                }
                values.push(*value);
            }
        }
        state
    }
}
