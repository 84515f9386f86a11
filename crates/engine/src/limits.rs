//! What a program may use. A node that needs more crashes, and the reason names the limit.
//!
//! What it may do over a span of time is limited by the protocol `code`.

/// How much fuel one call may use. A unit is a call or a turn of a loop inside of QuickJS.
pub const FUEL_MAX: u32 = 10_000_000;

/// How much memory a node may have.
pub const MEMORY_BYTES_MAX: u32 = crate::abi::MEMORY_PAGES_MAX * crate::abi::PAGE_BYTES;

/// How many bytes a node's disk holds, in keys and values.
pub const DISK_BYTES_MAX: usize = 1 << 20;

/// How many messages, entries of the log, timers and writes one call may make.
pub const EFFECTS_MAX: usize = 5_000;

/// How many bytes they may have together.
pub const EFFECT_BYTES_MAX: usize = 2 << 20;

/// How many timers of a node may run at once.
pub const TIMERS_MAX: usize = 4_096;
