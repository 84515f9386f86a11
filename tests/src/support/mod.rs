//! What the groups of tests share: scenarios to run, and ways to read and compare runs.
//! It never knows a group, so that no group has to import another.

#[cfg(test)]
pub(crate) mod library_scenarios;
#[cfg(test)]
pub(crate) mod random_commands;

#[cfg(test)]
pub(crate) mod assert_same_scenario;
pub mod chaos_scenarios;
#[cfg(test)]
pub(crate) mod count_raft_events;
#[cfg(test)]
pub(crate) mod count_raft_features;
#[cfg(test)]
pub(crate) mod damaged_input;
pub mod folders;
#[cfg(test)]
pub(crate) mod in_language;
#[cfg(test)]
pub(crate) mod iterations;
pub mod run_outcome;
#[cfg(all(test, not(feature = "selection")))]
pub(crate) mod reading;
#[cfg(all(test, not(feature = "selection")))]
pub(crate) mod random_script;
#[cfg(all(test, not(feature = "selection")))]
pub(crate) mod random_timed_script;
