//! The protocol `code`, which runs a user's program.

pub mod entry;
pub mod findings;
mod node_names;
pub mod random_faults;

/// The id of the protocol.
pub const PROTOCOL: &str = "code";
