//! Texts of any length that come from a run.

use alloc::string::String;
use core::any::Any;
use core::fmt;

/// What a message, a note or a violation says, where no table of its protocol can know that: in a
/// user's program or a recording. The log keeps it beside its event, and no checksum covers it.
pub trait Detail: Any {
    /// A few words, by which pictures and sentences call a message.
    fn brief(&self) -> String;
    /// All of it.
    fn full(&self) -> String;
    /// The line of the program from which it comes, counted from 1.
    fn line(&self) -> Option<u32> {
        None
    }
}

impl fmt::Debug for dyn Detail {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.brief())
    }
}
