//! What a protocol declares itself with: its groups of nodes, traitors and deadlines.
//! It never knows the data that nodes keep or the rules that they follow.

pub(crate) mod progress_deadlines;
pub(crate) mod role_groups;
pub(crate) mod traitors;
