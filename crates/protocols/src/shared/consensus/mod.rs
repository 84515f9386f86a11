//! Ballots, quorums, and what the checkers and pictures of the Paxos protocols make of them.
//! They never know a knob or the messages of one variant.

pub(crate) mod ballot;
pub(crate) mod ballot_deeds;
pub(crate) mod ballot_history;
pub(crate) mod ballot_lanes;
pub(crate) mod ballot_picture;
pub(crate) mod ballot_regions;
pub(crate) mod ballot_table;
pub(crate) mod quorum;
