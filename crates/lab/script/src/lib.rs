//! Scripts: a run that is written as a few lines without times, played by the real protocol, and
//! checked. The manual's page on scripts has the grammar.
//!
//! This crate **never** knows a protocol by its type or its name.

#![forbid(unsafe_code)]

// A folder imports only those before it: see “Layers” in the README.
mod base;
mod reading;
mod playing;
mod helping;
mod story_writing;
mod advice;
mod beginnings;
mod editing;
mod spelling;
mod view_line;
mod timed_lines;

pub use advice::{play, play_plainly};
pub use base::fact::Fact;
pub use base::lab::{Lab, ProtocolFacts};
pub use base::limits::{BYTES_MAX, LINES_MAX, NODES_MAX, WORK_MAX};
pub use base::phrasebook::{Period, Phrasebook, Role};
pub use base::plan::{GESTURE, Plan, Slider};
pub use base::report::{Line, Remark, RemarkKind};
pub use base::vocabulary::{Ballots, Request, Vocabulary};
pub use base::wording::time_text;
pub use beginnings::{Beginning, beginnings};
pub use editing::{Glossary, glossary, line_for, line_forms};
pub use helping::completion::suggestions;
pub use playing::{Outcome, Watch, plan, watch_goal};
pub use playing::{Review, Verdict, goal_keys, review};
pub use reading::amounts;
pub use reading::origin::origin_in;
pub use reading::outline::{Continuation, LineKind, OutlineLine};
pub use reading::outline::{continuation, first_line, outline, title};
pub use reading::recognition::{is_script, protocol_name};
pub use reading::recognition_in_mail::is_in_mail;
pub use reading::solutions::with_setting;
pub use reading::substance::{Asked, Substance, substance};
pub use reading::variation::Variation;
pub use spelling::{Speller, latency_text, percent_text};
pub use story_writing::node_edits::{name_node, place_node};
pub use story_writing::title_edit::with_title;
pub use story_writing::{Lack, WrittenStory, write_story};
pub use timed_lines::{lines_at, timed_from};
pub use view_line::{LineEdit, view_line};
