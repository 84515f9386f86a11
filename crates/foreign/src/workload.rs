//! The five workloads in which a request follows from its number alone. Links depend on it, so the
//! requests of a seed never change.

use crate::topology::Topology;
use crate::workload_kind::WorkloadKind;
use faultline_kernel::{KeyedRng, RngPurpose};
use serde_json::{Map, Value, json};

/// What the nodes have to provide: the first five of [`WorkloadKind`], which has all workloads.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Workload {
    /// A node returns what it is sent.
    Echo,
    /// No two replies have the same id.
    UniqueIds,
    /// A message that one node has accepted reaches all.
    Broadcast,
    /// A counter that only grows, on which all nodes agree at last.
    GCounter,
    /// Linearizable registers.
    LinKv,
}

/// Values of registers, and what is added to the counter, are below this.
const VALUES: u64 = 5;

impl Workload {
    /// All of them. Scenarios store a place in this list, so it only grows at its end.
    pub const ALL: [Self; 5] =
        [Self::Echo, Self::UniqueIds, Self::Broadcast, Self::GCounter, Self::LinKv];
    /// Their names, in the same order.
    pub const NAMES: [&str; 5] = ["echo", "unique-ids", "broadcast", "g-counter", "lin-kv"];

    /// The one with this name.
    ///
    /// # Errors
    /// That it is none of these five.
    pub fn named(name: &str) -> Result<Self, String> {
        let other = || format!("the workload {name} is a WorkloadKind, and no Workload");
        WorkloadKind::named(name)?.as_workload().ok_or_else(other)
    }

    /// Its name.
    #[must_use]
    pub fn name(self) -> &'static str {
        Self::NAMES[self as usize]
    }

    /// The types of its requests, after `init`. The reply to `x` is `x_ok` or `error`.
    #[must_use]
    pub fn request_kinds(self) -> &'static [&'static str] {
        WorkloadKind::from(self).request_kinds()
    }

    /// The request that every node gets at the end, once the faults have ended and the nodes have
    /// had time to agree.
    #[must_use]
    pub fn final_request(self) -> Option<Value> {
        matches!(self, Self::Broadcast | Self::GCounter).then(|| json!({ "type": "read" }))
    }
}

/// The requests of a test. Their bodies have no `msg_id` yet.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Requests {
    /// The workload.
    pub workload: Workload,
    /// For `broadcast`.
    pub topology: Topology,
    /// For `lin-kv`: how many keys are in use at a time.
    pub key_count: u64,
    /// For `lin-kv`: after about so many operations a key is given up for a new one. Operations
    /// without a reply stay open for good, and many of them on one key make the check slow.
    pub operations_per_key: u64,
}

impl Requests {
    /// The usual ones of a workload.
    #[must_use]
    pub fn of(workload: Workload) -> Self {
        Self { workload, topology: Topology::Grid, key_count: 1, operations_per_key: 60 }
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

    /// The request with this number. Numbers count from 0 over all clients, and none is used twice.
    #[must_use]
    pub fn nth(&self, seed: u64, number: u64) -> Value {
        let mut rng = KeyedRng::new(seed, RngPurpose::Request, &[number]);
        let (choice, value, other) = (rng.below(6), rng.below(VALUES), rng.below(VALUES));
        let keys = self.key_count.max(1);
        let generation = number / self.operations_per_key.max(1).saturating_mul(keys);
        let key = generation * keys + rng.below(keys);
        match (self.workload, choice) {
            (Workload::Echo, _) => json!({ "type": "echo", "echo": format!("hello {number}") }),
            (Workload::UniqueIds, _) => json!({ "type": "generate" }),
            (Workload::Broadcast, 0..3) => json!({ "type": "broadcast", "message": number }),
            (Workload::GCounter, 0..3) => json!({ "type": "add", "delta": value }),
            (Workload::Broadcast | Workload::GCounter, _) => json!({ "type": "read" }),
            (Workload::LinKv, 0..2) => json!({ "type": "write", "key": key, "value": value }),
            (Workload::LinKv, 2) => {
                json!({ "type": "cas", "key": key, "from": other, "to": value })
            }
            (Workload::LinKv, _) => json!({ "type": "read", "key": key }),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::message::kind_of;

    #[test]
    fn each_workload_asks_for_all_its_kinds_and_no_others() {
        for workload in Workload::ALL {
            let requests = Requests::of(workload);
            let all = (0..60).map(|number| requests.nth(1, number));
            let mut kinds: Vec<String> = all
                .chain(requests.setup(&["n0".to_owned()]))
                .map(|body| kind_of(&body).to_owned())
                .collect();
            kinds.sort();
            kinds.dedup();
            let mut wanted = workload.request_kinds().to_vec();
            wanted.sort_unstable();
            assert_eq!(kinds, wanted);
            assert_eq!(Workload::named(workload.name()), Ok(workload));
        }
    }

    #[test]
    fn keys_are_given_up_in_turn() {
        let requests = Requests { key_count: 2, ..Requests::of(Workload::LinKv) };
        let key = |number| requests.nth(1, number)["key"].as_u64().expect("a key");
        assert!((0..120).all(|number| key(number) < 2));
        assert!((120..240).all(|number| (2..4).contains(&key(number))));
    }

    #[test]
    fn a_workload_beyond_these_five_is_refused_by_name() {
        let error = Workload::named("kafka").expect_err("it is not there");
        assert!(error.starts_with("the workload kafka is a WorkloadKind"), "{error}");
    }
}
