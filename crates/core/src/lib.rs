//! The interface to the simulator: scenarios, sessions, commands, scenes, texts, links.
//!
//! This crate knows both the simulator and the protocols. The crates above it see protocols as
//! data, never as types. It **never** knows the DOM or a value of JavaScript.
//! Programs use it through `faultline-lab`.

#![forbid(unsafe_code)]

// A folder imports only those before it: see “Layers” in the README.
pub mod base;
mod catalogue;
pub mod scenario;
pub mod sources;
mod guests;
pub mod run;
pub mod picture;
mod session;
pub mod results;
mod forms;
pub mod playground;
pub mod why;
pub mod cards;
pub mod swarm;
mod analysis;
pub mod lower_views;
mod search;
pub mod explore;
mod export;
pub mod code;
pub mod recording;
pub mod writing;

pub use analysis::before_and_after;
pub use analysis::compare;
pub use analysis::metrics;
pub use analysis::space_time;
pub use analysis::{client_history, client_operations, comparison, other_protocol};
pub use base::export_text;
pub use base::markup;
pub use catalogue::listings;
pub use catalogue::words;
pub use export::{drawing, single_file};
pub use export::{film, handout, log_export};
pub use forms::settings;
pub use forms::story::authoring;
pub use forms::{damage_form, data_centres, link_form, request_form};
pub use guests::diagram;
pub use playground::retelling;
pub use search::chaos;
pub use search::random_question;
pub use search::violation_search;
pub use sources::{link, script};

pub use analysis::client_history::ClientLine;
pub use analysis::comparison::{Cost, UnlikeEntry};
pub use analysis::other_protocol::UnderOtherProtocol;
pub use base::client_operation::{ClientOperation, Linearizability, OperationResult};
pub use base::draft_storage::DraftStorage;
pub use base::error::{Error, PathStep, quoted};
pub use base::json_values::Input;
pub use base::panels_and_rows::{
    Action, BranchRow, EventRow, FieldRow, LibraryRow, MarkLevel, MessagePanel, NodePanel,
    PropertyRow, TimelineMark, Violation,
};
pub use base::read_json::read_json;
pub use base::scene::{
    Condition, Countdown, CutLink, LinkKind, MessageId, MessageState, Moment, Scene, SceneMessage,
    SceneNode,
};
pub use base::text_encoding::{decode_text, likely_encoding};
pub use base::typography::{find_name, is_dash, is_invisible, is_same_name};
pub use base::unknown_names::nearest_first;
pub use catalogue::protocol_catalogue::{known_protocol, load as load_protocol};
pub use export::catalogue_listing::{
    KnobListing, PropertyListing, ProtocolListing, ScenarioListing, SwarmSupport, listing,
};
pub use export::json_export::{ExportedEvent, Exporter, NodeState};
pub use export::log_export::{ARROWS_MAX, EXPORTED_EVENTS_MAX};
pub use faultline_check as check;
pub use faultline_foreign::TimeScale;
pub use faultline_kernel::{
    CellState, Damage, DamageRefusal, DamageValue, ExchangeRole, MessageKind, MessageShape, NodeId,
    RoleKind, RoleShape, Span, StoredIn, StripCell, Time, VoteCount,
};
pub use faultline_script::amounts;
pub use faultline_sim::swarm::TimeModel;
pub use faultline_sim::{Bandwidth, LINK_KBPS_MAX, LINK_QUEUE_MAX};
pub use faultline_sim::{ClientId, Counting, Party, ScheduledInput};
pub use forms::damage_form::DamageForm;
pub use forms::request_form::{RequestField, RequestForm};
pub use playground::first_screen::{news as first_screen_news, scenario as first_screen_scenario};
pub use run::broken_properties::BrokenProperty;
pub use run::headless_run::HeadlessRun;
pub use run::node_table::NodeTable;
pub use run::positions::difference_to_saved_run;
pub use run::scene_clients::{RequestState, SceneClient};
pub use scenario::migrations::draft_store::{DraftContent, DraftRow, stored_drafts};
pub use scenario::migrations::stored_positions::{read_step_keys, write_step_keys};
pub use scenario::migrations::story_draft::StoryDraft;
pub use scenario::scoped_network::{OVERRIDES_MAX, ScopedNetwork};
pub use scenario::staging::Staging;
pub use scenario::story::pointer::Pointer;
pub use scenario::story::task::{Goal, Task};
pub use scenario::story::{PossibleOutcome, Question, Step};
pub use scenario::{Expectation, OpenView, Scenario};
pub use search::shrink::Shrinker;
pub use session::Session;
pub use session::command::{Command, Tempo};
pub use session::continuity::Continuity;
pub use session::describe::RequestRow;
pub use session::display_state::DisplayState;
pub use session::playback::Playback;
pub use session::run_until::StopCondition;
pub use session::story::Story;
pub use session::story::captions;
pub use session::story::task::{TaskState, TaskView};
pub use session::story::view::{QuestionView, StepView, StoryPhase, StoryView, TaskSummary};
pub use session::story::{moves, open_task};
pub use session::timeline::Timeline;
pub use session::{describe, saved};
pub use sources::library::first_protocol;
pub use sources::library::{
    choices, find as find_scenario, first as default_scenario, is_listed, library_with_summaries,
    library_with_takeaways, missing_protocol, protocol_count, protocol_title, protocols,
    rows as library, scenario as library_scenario,
};
pub use sources::scenario_file::values::{read_knob, read_span, switch, whole_number};
pub use sources::scenario_file::{ScenarioFile, plain_key};
