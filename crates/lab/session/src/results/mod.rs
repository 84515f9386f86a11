//! What a reader has achieved in a story, and the digests under which courses store it.

pub mod achievements;
pub mod identity;
pub mod recognition;
pub mod story_result;

pub use crate::session::replay::{replay_solution, run_of_solution};
pub use crate::session::story::results::Solution;
