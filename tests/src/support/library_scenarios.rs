//! The scenarios of the library, each with its id such as `raft/first-leader`.

use super::iterations::IS_FULL;
use faultline_kernel::Time;
use faultline_scenario::{Scenario, library, library_scenario};
use std::path::PathBuf;
use std::sync::OnceLock;

/// How long a scenario without an end is played.
pub(crate) const DEFAULT_END: Time = Time(5_000_000);

/// Every scenario in the library that is played event by event.
pub(crate) fn scenarios() -> Vec<(String, Scenario)> {
    all().into_iter().filter(|(_, scenario)| !scenario.is_swarm()).collect()
}

/// The [`scenarios`] for a slow test. Plain `cargo test` takes only the first of each protocol.
pub(crate) fn sampled_scenarios() -> Vec<(String, Scenario)> {
    let mut scenarios = scenarios();
    if !IS_FULL {
        scenarios.dedup_by(|(_, later), (_, first)| later.protocol == first.protocol);
    }
    scenarios
}

/// Every scenario in the library that is a swarm.
pub(crate) fn swarms() -> Vec<(String, Scenario)> {
    all().into_iter().filter(|(_, scenario)| scenario.is_swarm()).collect()
}

pub(crate) fn all() -> Vec<(String, Scenario)> {
    static ALL: OnceLock<Vec<(String, Scenario)>> = OnceLock::new();
    let read = |row: faultline_scenario::LibraryRow| {
        let scenario = library_scenario(row.protocol, row.id).expect("the library is sound");
        (format!("{}/{}", row.protocol, row.id), scenario)
    };
    ALL.get_or_init(|| library().into_iter().map(read).collect()).clone()
}

/// Where the golden log of a scenario is; the scenario itself is beside it.
pub(crate) fn golden_path(id: &str) -> PathBuf {
    let (protocol, scene) = id.split_once('/').expect("an id has two parts");
    let sources = PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("../crates/protocols/src");
    sources.join(protocol).join("scenarios").join(format!("{scene}.log"))
}

/// A scenario without its steps, in the view of its story.
pub(crate) fn without_steps(mut scenario: Scenario) -> Scenario {
    scenario.remove_steps(..);
    scenario
}
