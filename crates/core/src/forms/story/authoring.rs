//! What the page needs of drafts and tasks. This module is not part of the compatibility promise.

pub use super::opened_draft::{OpenedDraft, open_draft};
pub use crate::scenario::story::task_rules::input_kind;
