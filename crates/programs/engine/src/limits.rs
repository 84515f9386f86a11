//! What a program may use. A node that needs more crashes, and the reason names the limit.
//!
//! Its memory is limited by the module, and what it does over time by the protocol `code`.

/// How much fuel one call may use. A unit is a call or a turn of a loop inside of QuickJS.
pub(crate) const FUEL_MAX: u32 = 10_000_000;

/// How many bytes a node's disk holds, in keys and values.
pub(crate) const DISK_BYTES_MAX: usize = 512 << 10;

/// How many messages, entries of the log, timers and writes one call may make.
pub(crate) const EFFECTS_MAX: usize = 2_000;

/// How many bytes they may have together.
pub(crate) const EFFECT_BYTES_MAX: usize = 1 << 20;

/// How many timers of a node may run at once.
pub(crate) const TIMERS_MAX: usize = 4_096;
