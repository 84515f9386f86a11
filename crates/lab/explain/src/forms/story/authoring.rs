//! What the page needs of drafts and tasks.

pub use super::opened_draft::{OpenedDraft, has_settings_of_story, open_draft, settings_of_story};
