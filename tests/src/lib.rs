//! Tests of the whole workspace. Each module says which property it tests.
//!
//! `cargo xtask nightly` uses a part of them: the same runs under more seeds.

// A group imports only `support` and `parallel`: see “Layers” in `docs/architecture.md`.
mod parallel;
mod support;
mod nightly;
#[cfg(test)]
mod library;
#[cfg(test)]
mod engine;
#[cfg(test)]
mod protocols;
#[cfg(test)]
mod swarm;
#[cfg(test)]
mod hostile_input;
#[cfg(test)]
mod manual;

pub use nightly::{extreme_runs, nightly_runs};
pub use support::{chaos_scenarios, run_outcome};
