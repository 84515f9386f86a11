//! The plan of a test: a workload with its options, and the requests that follow from them.
//!
//! ```text
//!   Plan ──requests(seed)──► request ──ClientState::prepare──► a node
//!                                              ▲                  │
//!                                              └── after ◄── reply┘
//! ```
//!
//! Links depend on it, so the requests of a seed never change.

mod client_state;
mod key_pool;
#[cfg(test)]
mod tests;

pub use client_state::{ClientState, FollowUp};

use crate::topology::Topology;
use crate::workload::Workload;
use faultline_check::transactions::ConsistencyModel;
use faultline_kernel::{KeyedRng, RngPurpose};
use key_pool::KeyPool;
use serde_json::{Map, Value, json};
use std::collections::BTreeSet;

/// Values of registers, and what is added to a counter that only grows, are below this.
const VALUES: u64 = 5;
/// How many keys a client of `kafka` is assigned at most when it catches up.
const CATCH_UP_KEYS_MAX: usize = 32;

/// A workload with its options. Begin with [`Plan::of`].
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Plan {
    /// The workload.
    pub workload: Workload,
    /// For `broadcast`: the neighbours that are suggested.
    pub topology: Topology,
    /// For `lin-kv`, `kafka` and transactions: how many keys are in use at a time.
    pub key_count: u64,
    /// For `lin-kv`: after about so many operations a key is given up for a new one. Operations
    /// without a reply stay open for good, and many of them on one key make the check slow.
    pub operations_per_key: u64,
    /// For `kafka` and transactions: after so many writes a key is given up for a new one.
    pub max_writes_per_key: u64,
    /// How many reads and writes a transaction has at most.
    pub max_txn_length: u64,
    /// The models that transactions must satisfy.
    pub consistency_models: Vec<ConsistencyModel>,
    /// For `kafka`: about one request in so many gives its client other keys to poll.
    pub requests_per_assignment: u64,
    /// For `kafka`: for how long the final polls go on while a message is missing.
    pub final_polls_us: u64,
}

impl Plan {
    /// A workload with Maelstrom's defaults.
    #[must_use]
    pub fn of(workload: Workload) -> Self {
        let has_key_pool = workload == Workload::Kafka || workload.has_transactions();
        Self {
            workload,
            topology: Topology::Grid,
            key_count: if has_key_pool { 10 } else { 1 },
            operations_per_key: 60,
            max_writes_per_key: 16,
            max_txn_length: 4,
            consistency_models: vec![ConsistencyModel::StrictSerializable],
            requests_per_assignment: 64,
            final_polls_us: 10_000_000,
        }
    }

    /// The request that each node gets after `init`. It is no operation of the history.
    #[must_use]
    pub fn setup(&self, nodes: &[String]) -> Option<Value> {
        let neighbours = |(place, name): (usize, &String)| {
            let others = self.topology.neighbours(place, nodes.len());
            (name.clone(), others.into_iter().map(|other| nodes[other].as_str()).collect())
        };
        (self.workload == Workload::Broadcast).then(|| {
            let topology: Map<String, Value> = nodes.iter().enumerate().map(neighbours).collect();
            json!({ "type": "topology", "topology": topology })
        })
    }

    /// The requests of all clients together, without end. Their bodies have no `msg_id` yet, and a
    /// client passes each through [`ClientState::prepare`].
    #[must_use]
    pub fn requests(&self, seed: u64) -> PlannedRequests {
        PlannedRequests {
            plan: self.clone(),
            seed,
            number: 0,
            keys: KeyPool::new(self.key_count, self.max_writes_per_key),
            recent_keys: BTreeSet::new(),
        }
    }
}

/// The requests of a [`Plan`] under one seed.
#[derive(Clone, Debug)]
pub struct PlannedRequests {
    plan: Plan,
    seed: u64,
    number: u64,
    keys: KeyPool,
    /// For `kafka`: the keys that were sent to since a client last caught up.
    recent_keys: BTreeSet<u64>,
}

impl PlannedRequests {
    /// The next request.
    pub fn next_request(&mut self) -> Value {
        let number = self.number;
        self.number += 1;
        let mut rng = KeyedRng::new(self.seed, RngPurpose::Request, &[number]);
        let read = || json!({ "type": "read" });
        match self.plan.workload {
            Workload::Echo => json!({ "type": "echo", "echo": format!("hello {number}") }),
            Workload::UniqueIds => json!({ "type": "generate" }),
            Workload::Broadcast | Workload::GCounter if rng.below(6) >= 3 => read(),
            Workload::Broadcast => json!({ "type": "broadcast", "message": number }),
            Workload::GCounter => json!({ "type": "add", "delta": rng.below(VALUES) }),
            Workload::LinKv => self.register_request(number, &mut rng),
            Workload::GSet | Workload::PnCounter if rng.below(2) == 0 => read(),
            Workload::GSet => json!({ "type": "add", "element": number }),
            Workload::PnCounter => json!({ "type": "add", "delta": rng.below(10) as i64 - 5 }),
            Workload::Kafka => self.log_request(&mut rng),
            Workload::TxnRwRegister => self.transaction("w", &mut rng),
            Workload::TxnListAppend => self.transaction("append", &mut rng),
        }
    }

    fn register_request(&self, number: u64, rng: &mut KeyedRng) -> Value {
        let (choice, value, other) = (rng.below(6), rng.below(VALUES), rng.below(VALUES));
        let keys = self.plan.key_count.max(1);
        let generation = number / self.plan.operations_per_key.max(1).saturating_mul(keys);
        let key = generation * keys + rng.below(keys);
        match choice {
            0..2 => json!({ "type": "write", "key": key, "value": value }),
            2 => json!({ "type": "cas", "key": key, "from": other, "to": value }),
            _ => json!({ "type": "read", "key": key }),
        }
    }

    fn transaction(&mut self, write: &str, rng: &mut KeyedRng) -> Value {
        let length = 1 + rng.below(self.plan.max_txn_length.max(1));
        let step = |_| {
            if rng.below(2) == 0 {
                return json!(["r", self.keys.read(rng), null]);
            }
            let (key, value) = self.keys.write(rng);
            json!([write, key, value])
        };
        json!({ "type": "txn", "txn": (0..length).map(step).collect::<Value>() })
    }

    /// As in Maelstrom, a client is assigned one key, and every third time also the keys whose
    /// messages it may have missed. It begins an assignment by asking for the committed offsets.
    fn log_request(&mut self, rng: &mut KeyedRng) -> Value {
        if rng.below(self.plan.requests_per_assignment.max(1)) == 0 {
            let mut keys = BTreeSet::from([self.keys.read(rng)]);
            if rng.below(3) == 0 {
                keys.append(&mut self.recent_keys);
            }
            let keys: Vec<String> = keys.iter().map(u64::to_string).collect();
            return json!({ "type": "list_committed_offsets", "keys": keys });
        }
        if rng.below(2) == 0 {
            return json!({ "type": "poll", "offsets": { self.keys.read(rng).to_string(): 0 } });
        }
        let (key, message) = self.keys.write(rng);
        self.recent_keys.insert(key);
        if self.recent_keys.len() > CATCH_UP_KEYS_MAX {
            self.recent_keys.pop_first();
        }
        json!({ "type": "send", "key": key.to_string(), "msg": message })
    }
}

impl Iterator for PlannedRequests {
    type Item = Value;

    fn next(&mut self) -> Option<Value> {
        Some(self.next_request())
    }
}
