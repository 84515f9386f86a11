//! What a program may use. A node that goes beyond one of these crashes, so links depend on them.

use faultline_kernel::Span;

/// How many servers a run may have.
pub const NODES_MAX: u64 = 32;
/// How many requests its clients may make.
pub const REQUESTS_MAX: u64 = 2_000;
/// How many bytes the text of a program may have.
pub const PROGRAM_BYTES_MAX: usize = 256 << 10;
/// The time in which the calls, messages and log entries of a node are counted.
pub const WINDOW: Span = Span::millis(100);
/// How many messages and log entries a node may write in that time.
pub(crate) const LINES_PER_WINDOW_MAX: u32 = 2_000;
/// How many of its timers may run out in that time.
pub(crate) const TIMEOUTS_PER_WINDOW_MAX: u32 = 2_000;
/// How many timers it may have set.
pub const TIMERS_MAX: usize = 4_096;
/// A timer runs at least this long, and a message of a node to itself takes as long.
pub const DELAY_MIN: Span = Span::millis(1);
/// How many bytes the calls and effects of all servers may take. Each has an equal share from its
/// start to its crash.
pub(crate) const RUN_BYTES_MAX: usize = 256 << 20;
/// The same for all branches and restarts together.
pub(crate) const TRANSCRIPT_BYTES_MAX: usize = 512 << 20;
/// How many bytes the replies of a service may take. Beyond it, it refuses every request.
pub(crate) const SERVICE_REPLY_BYTES_MAX: usize = 32 << 20;
/// How much fuel a node may use in an exercise, from its start to its crash. It bounds grading.
pub(crate) const EXERCISE_FUEL_MAX: u64 = 15_000_000;
/// How many characters of a log entry or of an error are kept.
pub const TEXT_CHARS_MAX: usize = 2_000;
/// How many instances of programs are alive in one thread, over all its runs.
pub(crate) const INSTANCES_MAX: usize = 64;
