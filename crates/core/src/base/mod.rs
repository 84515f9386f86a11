//! Errors, reading and escaping text, and the plain data that pictures and panels show.
//! It never knows a protocol, a scenario or a run.

pub(crate) mod client_operation;
pub(crate) mod diagram_text;
pub(crate) mod draft_storage;
pub(crate) mod error;
pub mod export_text;
pub(crate) mod json_values;
pub mod markup;
pub(crate) mod metric_description;
pub(crate) mod panels_and_rows;
pub mod read_json;
pub(crate) mod scene;
pub(crate) mod spread_metrics;
pub(crate) mod text_encoding;
pub(crate) mod truncate;
pub(crate) mod typography;
pub(crate) mod unknown_names;
