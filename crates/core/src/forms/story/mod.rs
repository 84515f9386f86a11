//! Writing a story about a run, and keeping it until it is finished.

pub mod authoring;
pub(crate) mod draft_steps;
pub(crate) mod draft_store;
pub(crate) mod editor;
mod opened_draft;
mod unfinished;
