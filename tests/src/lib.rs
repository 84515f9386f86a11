//! Tests of the whole workspace. Each module says which property it tests.
//!
//! `cargo xtask nightly` uses a part of them: the same runs under more seeds.
//! `cargo xtask test --protocol NAME` has the feature `selection`, and no other protocol: tests
//! that name one, or count over all, are left out of it.

#![cfg_attr(feature = "selection", allow(unused, reason = "it serves tests that are left out"))]

// A group imports only `support` and `parallel`: see “Layers” in the README.
pub mod parallel;
mod support;
mod nightly;
#[cfg(test)]
mod library;
#[cfg(all(test, not(feature = "selection")))]
mod languages;
#[cfg(test)]
mod engine;
#[cfg(test)]
mod explore;
#[cfg(all(test, not(feature = "selection")))]
mod ask_raft;
#[cfg(all(test, not(feature = "selection")))]
mod problems;
#[cfg(all(test, not(feature = "selection")))]
mod protocols;
#[cfg(all(test, not(feature = "selection")))]
mod situations;
#[cfg(test)]
mod scripts;
#[cfg(all(test, not(feature = "selection")))]
mod swarm;
#[cfg(all(test, not(feature = "selection")))]
mod hostile_input;
#[cfg(test)]
mod manual;

#[cfg(not(feature = "selection"))]
pub use nightly::second_checker;
pub use nightly::{extreme_runs, nightly_runs};

// The program `nightly` needs it. `cargo test` does not build that, and would report it as unused.
use lexopt as _;
pub use support::{chaos_scenarios, folders, run_outcome};
