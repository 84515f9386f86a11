//! Long histories of correct databases, for which the search must find an order of the writes.

use super::super::ConsistencyModel::{self, *};
use super::super::{DataType, Doubt, MicroOp, Outcome, Transaction, check};
use super::random::Rng;
use std::collections::BTreeMap;

/// A database of registers, with Maelstrom's mix of transactions.
#[derive(Clone, Copy, Debug)]
struct Database {
    /// About so many transactions run at once.
    concurrency: usize,
    key_count: usize,
    /// After so many writes a key is given up for a new one.
    writes_per_key: usize,
    reads: Reads,
}

#[derive(Clone, Copy, PartialEq, Debug)]
enum Reads {
    /// A transaction reads when it commits.
    Latest,
    /// It reads when it starts, and aborts if another one has since written a key that it writes.
    Snapshot,
    /// One that only reads may get a state from before its start.
    Stale,
}

/// The values of each key, each with the moment at which it was written.
type Store = BTreeMap<u64, Vec<(u64, u64)>>;

impl Database {
    /// One transaction commits at each moment, and one in twenty gets no reply.
    fn history(self, len: u64, seed: u64) -> Vec<Transaction> {
        let (mut rng, mut store) = (Rng(seed), Store::new());
        let mut keys = Vec::from_iter(0..self.key_count as u64);
        let mut transaction = |index: u64| {
            let now = 1_000 + index;
            let [start, end] = [(); 2].map(|()| rng.below(self.concurrency) as u64);
            let (start, end) = (now - start, now + end);
            let mut ops = Vec::new();
            for op in 0..1 + rng.below(4) as u64 {
                let key = &mut keys[rng.below(self.key_count)];
                if store.get(key).is_some_and(|values| values.len() >= self.writes_per_key) {
                    *key += self.key_count as u64;
                }
                ops.push(match rng.chance(50) {
                    true => MicroOp::Write { key: *key, value: 4 * index + op },
                    false => MicroOp::Read { key: *key, values: Vec::new() },
                });
            }
            let only_reads = ops.iter().all(|op| matches!(op, MicroOp::Read { .. }));
            let snapshot = match self.reads {
                Reads::Snapshot => start,
                Reads::Stale if only_reads => start - rng.below(50) as u64,
                _ => now,
            };
            let outcome = run(&mut ops, &mut store, snapshot, now);
            let outcome = if rng.chance(5) { Outcome::Unknown } else { outcome };
            Transaction { process: index, start, end, outcome, ops }
        };
        (0..len).map(&mut transaction).collect()
    }
}

/// Fills in the reads with the values from before `snapshot`, and commits if nothing conflicts.
fn run(ops: &mut [MicroOp], store: &mut Store, snapshot: u64, now: u64) -> Outcome {
    let mut own = BTreeMap::new();
    for op in ops {
        match op {
            MicroOp::Write { key, value } => drop(own.insert(*key, *value)),
            MicroOp::Read { key, values } => {
                let stored = store.get(key).into_iter().flatten().rfind(|(at, _)| *at < snapshot);
                values.extend(own.get(key).or(stored.map(|(_, value)| value)));
            }
        }
    }
    let mut latest = own.keys().filter_map(|key| store.get(key)?.last());
    if latest.any(|(at, _)| *at >= snapshot) {
        return Outcome::Aborted;
    }
    for (key, value) in own {
        store.entry(key).or_default().push((now, value));
    }
    Outcome::Committed
}

const CASES: [(Reads, ConsistencyModel); 7] = [
    (Reads::Latest, StrictSerializable),
    (Reads::Latest, Serializable),
    (Reads::Latest, SnapshotIsolation),
    (Reads::Snapshot, StrongSnapshotIsolation),
    (Reads::Snapshot, SnapshotIsolation),
    (Reads::Snapshot, ConsistentView),
    (Reads::Stale, Serializable),
];

#[test]
fn a_correct_database_passes_with_the_steps_that_the_page_allows() {
    for (reads, model) in CASES {
        for (concurrency, key_count, writes_per_key) in [(4, 10, 16), (30, 3, 16), (10, 3, 5_000)] {
            let database = Database { concurrency, key_count, writes_per_key, reads };
            let report = check(&database.history(1_000, 1), DataType::Register, &[model], 500_000);
            assert_eq!((report.forbidden, report.doubt), (vec![], None), "{model:?}, {database:?}");
        }
    }
}

#[test]
fn a_search_for_an_order_that_runs_out_of_steps_is_undecided() {
    let database =
        Database { concurrency: 900, key_count: 40, writes_per_key: 900, reads: Reads::Latest };
    let report = check(&database.history(900, 1), DataType::Register, &[StrictSerializable], 0);
    assert_eq!((report.forbidden, report.doubt), (vec![], Some(Doubt::UnorderedWrites)));
}
