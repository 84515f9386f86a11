//! Who a receipt belongs to: student ids, the teacher's roster, and the names that learning
//! platforms give to submitted files.

mod id;
mod name;
mod ownership;
mod roster;
mod roster_table;
mod submitter;

pub use id::{STUDENT_ID_CHARS_MAX, StudentId};
pub(super) use ownership::check_owners;
pub use roster::Roster;
pub use submitter::is_submitted_file;
