//! What determines a run, and where it comes from: scenarios and their checks, links, files,
//! scripts and the library. It also has the catalogue of protocols and the table of texts.
//!
//! The crates above it see protocols as data. It **never** knows a session.

#![forbid(unsafe_code)]

// A folder imports only those before it: see “Layers” in the README of the lab.
pub mod base;
pub mod catalogue;
pub mod scenario;
pub mod sources;
pub mod guests;

pub use base::client_operation::{ClientOperation, Linearizability, OperationResult};
pub use base::draft_storage::DraftStorage;
pub use base::error::{Error, PathStep, quoted};
pub use base::json_values::Input;
pub use base::panels_and_rows::{
    Action, BranchRow, EventRow, FieldRow, LibraryRow, MessagePanel, NodePanel, PropertyRow,
    TimelineMark, Violation,
};
pub use base::read_json::read_json;
pub use base::text_encoding::{decode_text, likely_encoding};
pub use base::typography::{find_name, is_dash, is_invisible, is_same_name};
pub use base::unknown_names::nearest_first;
pub use base::{export_text, markup};
pub use catalogue::protocol_catalogue::{known_protocol, load as load_protocol};
pub use catalogue::{listings, words};
pub use guests::diagram;
pub use scenario::migrations::draft_store::{DraftContent, DraftRow, stored_drafts};
pub use scenario::migrations::stored_positions::{read_step_keys, write_step_keys};
pub use scenario::migrations::story_draft::StoryDraft;
pub use scenario::scoped_network::ScopedNetwork;
pub use scenario::staging::Staging;
pub use scenario::story::pointer::Pointer;
pub use scenario::story::task::{Goal, Task};
pub use scenario::story::{PossibleOutcome, Question, Step};
pub use scenario::{Expectation, OpenView, Scenario};
pub use sources::library::{
    choices, find as find_scenario, first as default_scenario, first_protocol, is_listed,
    library_with_summaries, library_with_takeaways, missing_protocol, protocol_count,
    protocol_title, protocols, rows as library, scenario as library_scenario,
};
pub use sources::scenario_file::values::{read_knob, read_span, switch, whole_number};
pub use sources::scenario_file::{ScenarioFile, plain_key};
pub use sources::{link, script};
