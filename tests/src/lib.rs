//! Tests of the whole workspace. Each module says which property it tests.
//!
//! `cargo xtask nightly` uses a part of them: the same runs under more seeds.

mod parallel;
pub mod run_outcome;
pub mod nightly_runs;
pub mod extreme_runs;
pub mod chaos_scenarios;

#[cfg(test)]
mod protocol_declarations;
#[cfg(test)]
mod stories;
#[cfg(test)]
mod cases;
#[cfg(test)]
mod consensus_under_faults;
#[cfg(test)]
mod client_failover;
#[cfg(test)]
mod assert_same_scenario;
#[cfg(test)]
mod regressions;
#[cfg(test)]
mod crash_keeps_only_disk;
#[cfg(test)]
mod swarm_session;
#[cfg(test)]
mod detector_quality;
#[cfg(test)]
mod iterations;
#[cfg(test)]
mod rng_isolation;
#[cfg(test)]
mod count_raft_features;
#[cfg(test)]
mod goldens;
#[cfg(test)]
mod raft_linearizability;
#[cfg(test)]
mod hostile_input;
#[cfg(test)]
mod random_sessions;
#[cfg(test)]
mod replay_determinism;
#[cfg(test)]
mod raft_liveness;
#[cfg(test)]
mod damaged_input;
#[cfg(test)]
mod paxos_family;
#[cfg(test)]
mod network_parts;
#[cfg(test)]
#[cfg(test)]
mod gossip_under_faults;
#[cfg(test)]
mod seek_in_long_runs;
#[cfg(test)]
mod swarm_equals_world;
#[cfg(test)]
mod rumour_swarm;
#[cfg(test)]
mod injected_bugs;
#[cfg(test)]
mod count_raft_events;
