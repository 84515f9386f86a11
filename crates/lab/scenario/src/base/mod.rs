//! Errors, reading and escaping text, and the plain data that pictures and panels show.
//! It never knows a protocol, a scenario or a run.

pub mod client_operation;
pub mod diagram_text;
pub(crate) mod draft_storage;
pub(crate) mod error;
pub mod export_text;
pub mod json_values;
pub mod markup;
pub mod metric_description;
pub mod panels_and_rows;
pub mod read_json;
pub(crate) mod scene;
pub mod spread_metrics;
pub(crate) mod text_encoding;
pub(crate) mod truncate;
pub mod typography;
pub(crate) mod unknown_names;
