//! The kinds of problem. Each has its texts in a `.ftl` file of this folder, and a solver in
//! `tests/src/problems/`.

mod paxos_value;

use super::Kind;

/// Every released version of every kind, in the order of a typical course.
pub(super) const KINDS: &[Kind] = &[
    // Clocks

    // Snapshots and multicast

    // Consensus
    paxos_value::KIND,
    // Replication and partitioning
];
