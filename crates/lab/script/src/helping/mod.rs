//! What helps an author to find the right words: the lines that a protocol has, the one that is
//! nearest to a wrong line, and the words that can follow while typing.

pub(crate) mod completion;
pub(crate) mod forms;
pub(crate) mod idle_settings;
pub(crate) mod nearest_line;
mod likeness;
pub(crate) mod numbered_names;
mod numbers;
pub(crate) mod stopped_timers;
pub(crate) mod trying;
