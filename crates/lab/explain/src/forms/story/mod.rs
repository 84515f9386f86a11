//! Opens the drafts of stories that the form editor has stored.

pub mod authoring;
mod finished;
mod opened_draft;
mod unfinished;

#[cfg(test)]
mod test_story;
