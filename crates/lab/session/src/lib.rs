//! A scenario that is played: its run, what its picture shows, and the session that takes the
//! reader's commands and follows a story.
//!
//! It **never** knows a form, a metric or the DOM.

#![forbid(unsafe_code)]

// A folder imports only those before it: see “Layers” in the README of the lab.
pub mod run;
pub mod picture;
pub mod session;
pub mod results;

pub use run::broken_properties::BrokenProperty;
pub use run::headless_run::HeadlessRun;
pub use run::node_table::NodeTable;
pub use run::positions::difference_to_saved_run;
pub use session::command::{Command, Tempo};
pub use session::continuity::Continuity;
pub use session::describe::RequestRow;
pub use session::display_state::DisplayState;
pub use session::playback::Playback;
pub use session::run_until::StopCondition;
pub use session::story::task::{TaskState, TaskView};
pub use session::story::view::{QuestionView, StepView, StoryPhase, StoryView, TaskSummary};
pub use session::story::{Story, captions, moves, open_task};
pub use session::timeline::Timeline;
pub use session::{Bookmark, Session, describe, saved};
