//! Where scenarios come from: the library, links, and the files that users bring.
//! It never plays one.

pub mod edits;
pub mod library;
pub mod link;
pub(crate) mod scenario_file;
pub mod script;
pub mod outline;
pub mod listed_story;
