//! What the page needs of drafts and tasks.

pub use super::editor::{
    condition_text, facts_of, has_settings_of_story, impossible_condition, settings_of_story,
    with_story, written_story,
};
pub use super::opened_draft::{OpenedDraft, open_draft};
pub use super::unfinished::{tells, with_unfinished_story};
pub use crate::scenario::story::task_rules::input_kind;
