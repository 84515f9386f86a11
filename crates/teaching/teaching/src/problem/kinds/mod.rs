//! The kinds of problem. Each has its texts in a `.ftl` file of this folder, and a solver in
//! `tests/src/problems/`.

mod clock_diagram;
mod clocks;
mod paxos_value;
mod snapshot_state;
mod delivery_order;
mod total_order;
mod raft_election;
mod raft_commit;
mod raft_repair;
mod raft_possible_logs;
mod raft_lost_entry;
mod raft_changed_rule;
mod commit_timeout;
mod stale_read;
mod linearizable_history;
mod crdt_counter;
mod crdt_set;
mod moved_keys;
mod chord;

// What the kinds build on
mod chord_ring;
mod crdt_events;
mod raft_counterexamples;
mod raft_logs;
mod register_history;
mod run_values;
mod writing;

use super::Kind;

/// Every released version of every kind, in the order of a typical course.
pub(super) const KINDS: &[Kind] = &[
    // Clocks
    clocks::LAMPORT,
    clocks::VECTOR,
    clocks::CONCURRENT,
    clocks::CUT,
    // Snapshots and multicast
    snapshot_state::KIND,
    delivery_order::FIFO,
    delivery_order::CAUSAL,
    total_order::KIND,
    // Consensus
    paxos_value::KIND,
    raft_election::KIND,
    raft_commit::KIND,
    raft_repair::KIND,
    raft_possible_logs::KIND,
    raft_lost_entry::KIND,
    raft_changed_rule::KIND,
    commit_timeout::KIND,
    // Replication and partitioning
    stale_read::KIND,
    linearizable_history::KIND,
    crdt_counter::KIND,
    crdt_set::KIND,
    moved_keys::KIND,
    chord::FINGERS,
    chord::LOOKUP,
];
