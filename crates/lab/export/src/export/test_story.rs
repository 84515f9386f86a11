//! The story that the tests export.

/// A story of Raft that stops, asks and sets a task.
pub(super) const STORY: &str = include_str!("../../../session/src/session/story/test_story.json");
