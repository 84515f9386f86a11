//! Who a receipt belongs to: student ids, the teacher's roster, and the names that learning
//! platforms give to submitted files.

mod copies;
mod fitting;
mod headings;
mod id;
mod import;
mod maximum;
mod name;
mod ownership;
mod platform;
mod roster;
mod roster_table;
mod submitter;

pub(super) use copies::{flag_copies, without_repeats};
pub(super) use id::accepted_ids;
pub use id::{STUDENT_ID_CHARS_MAX, StudentId};
pub use import::ImportTable;
pub(super) use ownership::check_owners;
pub use roster::Roster;
pub use submitter::is_submitted_file;
pub(super) use submitter::{AccountNames, is_companion_file, name_in_companion};
