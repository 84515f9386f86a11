//! What the simulator and a session promise, whichever protocol runs in them.
//! It never asks whether a protocol is right.

#[cfg(feature = "full")]
mod assignments;
#[cfg(not(feature = "selection"))]
mod bandwidth;
#[cfg(not(feature = "selection"))]
mod client_failover;
#[cfg(not(feature = "selection"))]
mod compare;
#[cfg(not(feature = "selection"))]
mod controls;
mod crash_keeps_only_disk;
#[cfg(not(feature = "selection"))]
mod damage;
#[cfg(not(feature = "selection"))]
mod edited_stories;
#[cfg(not(feature = "selection"))]
mod every_input;
#[cfg(feature = "full")]
mod exercises;
#[cfg(not(feature = "selection"))]
mod network_parts;
mod own_diagrams;
#[cfg(not(feature = "selection"))]
mod own_files;
#[cfg(feature = "full")]
mod own_program;
#[cfg(not(feature = "selection"))]
mod protocol_names;
pub(crate) mod random_sessions;
#[cfg(not(feature = "selection"))]
mod regressions;
mod replay_determinism;
#[cfg(not(feature = "selection"))]
mod rng_isolation;
mod seek_in_long_runs;
#[cfg(not(feature = "selection"))]
mod step_by_step;
#[cfg(not(feature = "selection"))]
mod unequal_balances;
#[cfg(not(feature = "selection"))]
mod unfinished_runs;
