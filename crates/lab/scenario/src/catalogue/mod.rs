//! The protocols without their types, and the texts that come with them and with the lab.
//! Of `scenario/` it knows only the type of a protocol's entry, and it never knows a run.

pub mod compiled_lists;
pub mod decision_notes;
mod language;
pub mod listings;
pub mod node_knobs;
pub mod protocol_catalogue;
pub(crate) mod protocol_names;
pub mod words;
