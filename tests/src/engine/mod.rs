//! What the simulator and a session promise, whichever protocol runs in them.
//! It never asks whether a protocol is right.

mod client_failover;
mod crash_keeps_only_disk;
mod network_parts;
pub(crate) mod random_sessions;
mod regressions;
mod replay_determinism;
mod rng_isolation;
mod seek_in_long_runs;
