//! Every protocol under extreme runs: every property after every event, and the history of the
//! clients wherever linearizability is promised. The tests play a few seeds, `cargo xtask nightly`
//! many.

use crate::parallel::on_all_cores;
use faultline_analysis::chaos::{ExtremeRun, Finding};
use faultline_scenario::Scenario;
use std::fmt;
use std::panic::{self, AssertUnwindSafe};

/// How many failures of a protocol are told.
const FAILURES_SHOWN_MAX: usize = 5;

/// The head of the table.
pub const TABLE_HEADER: &str =
    "protocol          seeds       events  histories  not promised  failed";

/// What came of the runs of a protocol.
#[derive(Default, Debug, PartialEq, Eq)]
pub struct ProtocolCounts {
    /// The protocol.
    pub protocol: &'static str,
    /// How many seeds were tried.
    pub seeds: u64,
    /// How many events happened.
    pub events: u64,
    /// Runs whose history was checked.
    pub histories: u64,
    /// Runs in which a node lost its disk, and a property broke that needs that disk.
    pub not_promised: u64,
    /// Runs in which a promised property broke, that panicked, or that could not be decided.
    pub failed: u64,
    /// The first failures, each with the command that repeats it.
    pub failures: Vec<String>,
}

/// Plays `seeds` seeds from `first` on, on all cores. Even seeds begin with the protocol's first
/// story, whose knobs and disks stay; odd ones with nothing, so that all knobs vary.
///
/// # Panics
/// If there is no such protocol.
#[must_use]
pub fn play(protocol: &'static str, first: u64, seeds: u64) -> ProtocolCounts {
    let beginnings = [format!("p={protocol}"), format!("p={protocol}&scene=none")].map(|link| {
        let scenario = faultline_scenario::link::decode(&link).expect("the protocol is there");
        (link, scenario)
    });
    let run_seed = |number| {
        let seed = first + number;
        let (link, scenario) = &beginnings[usize::from(seed % 2 == 1)];
        let played = panic::catch_unwind(AssertUnwindSafe(|| play_seed(scenario, seed)));
        played.unwrap_or_else(|_| Err("it panics".to_owned())).unwrap_or_else(|what| {
            let again = format!("faultline check '{link}' --extremes --shrink --seeds {seed}");
            let failures = vec![format!("{what}\n  {again}")];
            ProtocolCounts { failed: 1, failures, ..ProtocolCounts::default() }
        })
    };
    let mut whole = ProtocolCounts { protocol, seeds, ..ProtocolCounts::default() };
    for one in on_all_cores(seeds, run_seed) {
        whole.events += one.events;
        whole.histories += one.histories;
        whole.not_promised += one.not_promised;
        whole.failed += one.failed;
        let space = FAILURES_SHOWN_MAX.saturating_sub(whole.failures.len());
        whole.failures.extend(one.failures.into_iter().take(space));
    }
    whole
}

fn play_seed(scenario: &Scenario, seed: u64) -> Result<ProtocolCounts, String> {
    let run = ExtremeRun::of(scenario, seed).map_err(|error| error.to_string())?;
    let extreme = run.extreme;
    let (finding, played) = run.check().map_err(|error| format!("{extreme:?}: {error}"))?;
    if let Finding::Violation(broken) = finding {
        return Err(format!("{extreme:?}: {} at {} s", broken.property, broken.at));
    }
    Ok(ProtocolCounts {
        events: played.log().len().into(),
        histories: u64::from(run.checks_history && finding == Finding::Nothing),
        not_promised: u64::from(finding != Finding::Nothing),
        ..ProtocolCounts::default()
    })
}

impl fmt::Display for ProtocolCounts {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { protocol, seeds, events, histories, not_promised, failed, .. } = self;
        write!(
            f,
            "{protocol:<15} {seeds:>7} {events:>12} {histories:>10} {not_promised:>13} {failed:>7}"
        )
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::support::iterations::iterations;
    use faultline_kernel::{NodeId, Protocol, ProtocolConfig};
    use faultline_scenario::{protocols, words};

    #[test]
    fn every_protocol_keeps_its_promises_in_extreme_runs() {
        let mut failures = Vec::new();
        for (about, _) in protocols() {
            let counts = play(about.id, 1, iterations("FAULTLINE_SEEDS", 48));
            assert!(counts.events > 0, "{}", about.id);
            assert_eq!(counts.to_string().len(), TABLE_HEADER.len());
            failures.extend(counts.failures);
        }
        assert!(failures.is_empty(), "{}", failures.join("\n"));
    }

    #[test]
    fn a_property_that_needs_a_disk_says_so_and_extreme_knobs_are_in_range() {
        fn law<P: Protocol>() {
            let (protocol, knobs) = (P::INFO.id, P::Config::KNOBS);
            let mut settings = vec![P::Config::defaults()];
            for (id, values) in P::Config::RANDOMIZED.iter().chain(P::Config::EXTREMES) {
                let place = knobs.iter().position(|knob| knob.id == *id);
                let place = place.unwrap_or_else(|| panic!("{protocol} has no knob {id}"));
                for value in *values {
                    let knob = knobs[place];
                    assert!((knob.min..=knob.max).contains(value), "{protocol}: {id}={value}");
                    let mut values = P::Config::defaults();
                    values[place] = *value;
                    settings.push(values);
                }
            }
            for config in settings.iter().filter_map(|values| P::Config::from_values(values).ok()) {
                let nodes = (0..).take(config.members().len()).map(NodeId);
                let needy = nodes.flat_map(|node| config.needs_disk(node));
                for property in needy.filter(|property| **property != "linearizable") {
                    let says = words::plain(&format!("{protocol}-property-{property}-says"));
                    assert!(says.contains("disk"), "{protocol}, {property}: {says}");
                }
            }
        }
        include!(concat!(env!("OUT_DIR"), "/protocols.rs"));
    }
}
