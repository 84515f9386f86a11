//! Opens the drafts of stories that the form editor has stored.

pub mod authoring;
pub(crate) mod draft;
pub(crate) mod draft_store;
mod finished;
mod opened_draft;
mod unfinished;
