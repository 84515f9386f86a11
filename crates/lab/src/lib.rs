//! The interface to the simulator: scenarios, sessions, commands, scenes, texts, links.
//!
//! This crate knows both the simulator and the protocols. The crates above it see protocols as
//! data, never as types. It **never** knows the DOM or a value of JavaScript.

#![forbid(unsafe_code)]

mod former_names;
mod input_validation;
mod protocol_catalogue;
pub mod chaos;
mod causes;
mod client_history;
mod client_operations;
mod command;
mod comparison;
mod contradicting_entries;
pub mod swarm;
pub mod drawing;
pub mod export_text;
mod error;
mod json_export;
mod broken_properties;
mod interventions;
mod library;
pub mod many_runs;
mod node_table;
mod scoped_network;
pub mod link;
mod catalogue_listing;
pub mod metrics;
mod session_link;
mod scenario_export;
mod long_tasks;
mod inspector;
mod scene_builder;
mod scenario_run;
mod session_views;
mod headless_run;
mod log_export;
mod protocol_entry;
mod panels_and_rows;
mod event_text;
mod input_sentences;
mod expectation;
mod faults_at_leader;
mod other_protocol;
mod unknown_names;
mod read_json;
mod request_form;
mod run_until;
pub mod scenario;
mod scenario_file;
mod scenario_validation;
mod scene;
mod scene_clients;
mod session;
pub mod settings;
mod shrink;
pub mod space_time;
mod stored_positions;
mod stored_values;
mod story;
mod navigation;
mod swarm_validation;
mod text_encoding;
mod typography;
mod playback_clock;
mod branch_run;
pub mod violation_search;
pub mod words;

/// An input whose request, if it has one, is still JSON.
pub type Input = faultline_sim::Input<serde_json::Value>;

pub use broken_properties::BrokenProperty;
pub use catalogue_listing::{
    KnobListing, PropertyListing, ProtocolListing, ScenarioListing, SwarmSupport, listing,
};
pub use client_history::ClientLine;
pub use client_operations::{ClientOperation, Linearizability, OperationResult};
pub use command::{Command, Tempo};
pub use comparison::{Cost, UnlikeEntry};
pub use error::{Error, PathStep};
pub use faultline_check as check;
pub use faultline_kernel::{
    CellState, ExchangeRole, MessageKind, MessageShape, NodeId, RoleKind, RoleShape, Span,
    StoredIn, StripCell, Time, VoteCount,
};
pub use faultline_sim::swarm::TimeModel;
pub use faultline_sim::{ClientId, Counting, Party, ScheduledInput};
#[doc(hidden)]
pub use former_names::*;
pub use headless_run::HeadlessRun;
pub use json_export::{ExportedEvent, Exporter, NodeState};
pub use library::{
    find as find_scenario, first as default_scenario, missing_protocol, missing_protocol_in_json,
    protocol_title, protocols, rows as library, scenario as library_scenario,
};
pub use log_export::{ARROWS_MAX, EXPORTED_EVENTS_MAX};
pub use node_table::NodeTable;
pub use other_protocol::UnderOtherProtocol;
pub use panels_and_rows::{
    Action, BranchRow, EventRow, FieldRow, LibraryRow, MarkLevel, MessagePanel, NodePanel,
    PropertyRow, TimelineMark, Violation,
};
pub use protocol_catalogue::load as load_protocol;
pub use read_json::read_json;
pub use request_form::{RequestField, RequestForm};
pub use run_until::StopCondition;
pub use scenario::{Expectation, OpenView, Scenario};
pub use scenario_file::ScenarioFile;
pub use scenario_file::values::{read_knob, read_span};
pub use scene::{
    Condition, Countdown, CutLink, LinkKind, MessageId, MessageState, Moment, Scene, SceneMessage,
    SceneNode,
};
pub use scene_clients::{RequestRow, RequestState, SceneClient};
pub use scoped_network::{OVERRIDES_MAX, ScopedNetwork};
pub use session::Session;
pub use shrink::Shrinker;
pub use story::draft_store::{DraftProblem, DraftRow, DraftStorage, DraftStore, RunOfDraft};
pub use story::editor::{Fact, StoryDraft};
pub use story::exercise::{Exercise, Goal};
pub use story::view::{ExerciseView, QuestionView, StepView, StoryPhase, StoryView};
pub use story::{PossibleOutcome, Question, Step};
pub use text_encoding::decode_text;
pub use unknown_names::nearest_first;
