//! What a reader has achieved in a story, and the digests under which courses store it.

#[doc(hidden)]
pub mod achievements;
#[doc(hidden)]
pub mod outline;
#[doc(hidden)]
pub mod identity;
#[doc(hidden)]
pub mod listed_story;
#[doc(hidden)]
pub mod recognition;
pub mod story_result;

pub use crate::session::story::results::Solution;
