//! The protocol `code`, which runs a user's program.

pub(crate) mod entry;
pub(crate) mod findings;
mod node_names;
pub(crate) mod random_faults;

/// The id of the protocol.
pub const PROTOCOL: &str = "code";
