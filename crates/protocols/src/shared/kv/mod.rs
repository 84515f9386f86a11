//! A few variables as a state machine, and the requests that read and write them.
//! It never knows how the variables are replicated.

pub(crate) mod fresh_reads;
pub(crate) mod kv_picture;
pub(crate) mod kv_playground;
pub(crate) mod kv_requests;
pub(crate) mod kv_store;
pub(crate) mod scenario_commands;
pub(crate) mod stale_reads;
