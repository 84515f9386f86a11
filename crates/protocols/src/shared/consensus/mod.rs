//! Ballots, quorums, and what the checkers of the Paxos protocols record of them.
//! They never know a knob or the messages of one variant.

pub(crate) mod ballot;
pub(crate) mod ballot_history;
pub(crate) mod ballot_picture;
pub(crate) mod quorum;
