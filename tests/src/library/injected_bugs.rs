//! Each bug injected on purpose, in every protocol, is found by the random runs of the command
//! line: `faultline check raft --seeds 1..1000 --chaos --set early_change=on`.

use crate::parallel::first_number;
use crate::support::iterations::{IS_FULL, all_iterations, print_result};
use faultline_analysis::chaos::random_scenario;
use faultline_kernel::Time;
use faultline_scenario::{Scenario, link, protocols};
use faultline_session::HeadlessRun;
use faultline_sim::EventKind;

/// As far as the terminal plays them.
const UNTIL: Time = Time(9_000_000);

/// Plain `cargo test` finds the bugs of all other protocols only in the runs of
/// `consensus_under_faults.rs`.
const ALWAYS_TESTED: [&str; 3] = ["queue", "pubsub", "supervision"];

fn seed_count() -> u64 {
    all_iterations("FAULTLINE_SEEDS", 1_000)
}

fn scenario(protocol: &str, knob: &str, seed: u64) -> Scenario {
    let mut first = link::decode(&format!("p={protocol}")).expect("the protocol has a scenario");
    first.config.insert(knob.to_owned(), 1);
    random_scenario(&first, seed, UNTIL).expect("the scenario is sound")
}

/// When this property breaks.
fn violation_time(scenario: &Scenario, property: &str) -> Option<Time> {
    let recording = HeadlessRun::of(scenario, UNTIL).expect("chaos is a sound scenario");
    let properties = recording.about().properties;
    let mut records = recording.log().iter_from(0);
    let found = records.find(|record| {
        record.kind() == EventKind::Broken
            && properties[usize::from(record.subkind())].id == property
    })?;
    Some(found.time)
}

/// The first seed under which it does.
fn first_failing_seed(protocol: &str, knob: &str, property: &str) -> Option<u64> {
    let breaks = |before| violation_time(&scenario(protocol, knob, before + 1), property).is_some();
    Some(first_number(seed_count(), breaks)? + 1)
}

#[test]
fn every_injected_bug_of_every_protocol_is_found_from_the_terminal() {
    let mut held = Vec::new();
    let tested = protocols().filter(|(about, _)| IS_FULL || ALWAYS_TESTED.contains(&about.id));
    for (about, knobs) in tested {
        for (knob, property) in knobs.iter().filter_map(|knob| Some((knob.id, knob.breaks?))) {
            let protocol = about.id;
            let Some(seed) = first_failing_seed(protocol, knob, property) else {
                held.push(format!("{protocol}: {property} held with {knob}"));
                continue;
            };
            let scenario = scenario(protocol, knob, seed);
            let link = link::encode(&Scenario {
                open_us: violation_time(&scenario, property),
                ..scenario
            });
            print_result(&format!(
                "switch: {protocol}, {knob} breaks {property} first under seed {seed}: #{link}"
            ));
        }
    }
    assert!(held.is_empty(), "{}", held.join("\n"));
}
