//! The protocol `recording`, whose nodes do again what a recording of a test or a trace says.

pub(crate) mod entry;
pub mod script;
mod faults;
pub mod operations;
mod protocol;
mod log_prefix;
mod picture;

use crate::Scenario;
use script::Script;
use std::sync::Arc;

/// The id of the protocol.
pub const PROTOCOL: &str = "recording";

/// The script that a scenario plays, if it has a recording.
pub fn script_of(scenario: &Scenario) -> Option<Arc<Script>> {
    scenario.attachment.get()
}
