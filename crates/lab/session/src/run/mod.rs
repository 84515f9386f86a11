//! A scenario that is played, and what can be read from it: sentences, scenes, causes, tables.
//! It never knows a user: no commands, no tempo, no undo.

mod answer_check;
pub(crate) mod branch_run;
pub(crate) mod broken_properties;
pub mod causes;
mod client_waits;
pub mod contradicting_entries;
pub mod event_text;
pub(crate) mod expectation_check;
pub(crate) mod headless_run;
pub mod input_sentences;
pub mod inspector;
mod log_index;
mod past_messages;
pub mod past_of_run;
pub(crate) mod news;
pub(crate) mod node_table;
pub(crate) mod timeouts;
pub(crate) mod positions;
mod recorded_lines;
pub mod scenario_run;
mod sendings;
pub mod scene_builder;
pub mod scene_clients;
pub mod space_time;
pub mod stored_values;
pub mod view_subject;
