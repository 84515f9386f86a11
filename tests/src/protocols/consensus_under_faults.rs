//! Seeds of random faults in every consensus protocol, every property checked after
//! every event; and each rule broken on purpose is found by the same seeds.

use crate::parallel::{first_number, for_each_on_all_cores, on_all_cores};
use crate::support::chaos_scenarios::{self, CLUSTER_SIZES, UNTIL};
use crate::support::count_raft_events::RaftCounts;
use crate::support::count_raft_features::RaftFeatureCounts;
use crate::support::iterations::{all_iterations, iterations, print_result};
use crate::support::library_scenarios::scenarios;
use crate::support::run_outcome::{
    count_notes, failure_link, fault, has_leader_at_end, serves_after_faults, violations,
};
use faultline_analysis::Shrinker;
use faultline_analysis::chaos::{ALL_FAULTS, RAPID_FAULTS, chaos, chaos_with};
use faultline_kernel::{Knob, ProtocolInfo, Span, Time};
use faultline_scenario::{Scenario, link, protocols};
use faultline_session::HeadlessRun;
use faultline_sim::Workload;

/// How many seeds each size of cluster is run under; `FAULTLINE_SEEDS` asks for more.
pub(crate) fn seed_count() -> u64 {
    iterations("FAULTLINE_SEEDS", 1_000)
}

/// The seeds of a test that must find a rare event.
fn all_seeds() -> u64 {
    all_iterations("FAULTLINE_SEEDS", 1_000)
}

/// A run that is sound.
pub(crate) fn record_run(scenario: &Scenario) -> HeadlessRun {
    HeadlessRun::of(scenario, UNTIL).expect("chaos is a sound scenario")
}

/// Whether there is a leader in the end that serves requests.
fn serves(recording: &HeadlessRun) -> bool {
    has_leader_at_end(recording) && serves_after_faults(recording)
}

fn assert_none_failed(failed: &[String]) {
    assert!(failed.is_empty(), "{} failed:\n{}", failed.len(), failed.join("\n"));
}

#[test]
fn a_thousand_seeds_of_faults_break_no_property_and_the_cluster_always_serves_again() {
    let mut all = RaftCounts::default();
    let mut failed = Vec::new();
    for servers in CLUSTER_SIZES {
        let outcomes = on_all_cores(seed_count(), |seed| {
            let scenario = chaos_scenarios::raft(servers, None, seed);
            let recording = record_run(&scenario);
            let fault = fault(&scenario, &recording, serves(&recording));
            let fault = fault.map(|fault| format!("{servers} servers, seed {seed}: {fault}"));
            (RaftCounts::of(&scenario, &recording), fault)
        });
        let mut of_size = RaftCounts::default();
        for (tally, fault) in outcomes {
            of_size.add(&tally);
            failed.extend(fault);
        }
        print_result(&format!("chaos on {servers} servers: {of_size}"));
        assert!(of_size.missing().is_empty(), "{servers}: never seen: {:?}", of_size.missing());
        let half = of_size.two_leaders * 2 >= of_size.seeds;
        assert!(half, "too tame: few seeds on {servers} servers saw two leaders");
        all.add(&of_size);
    }
    print_result(&format!("chaos: {all}"));
    assert_none_failed(&failed);
}

#[test]
fn with_everything_switched_on_no_property_breaks_and_everything_happens() {
    let mut all = RaftFeatureCounts::default();
    let mut failed = Vec::new();
    for servers in CLUSTER_SIZES {
        let outcomes = on_all_cores(seed_count() / 2, |seed| {
            let scenario = chaos_scenarios::raft_all_features(servers, None, seed);
            let recording = record_run(&scenario);
            let fault = fault(&scenario, &recording, serves(&recording));
            let fault = fault.map(|fault| format!("{servers} servers, seed {seed}: {fault}"));
            (RaftFeatureCounts::of(&recording), fault)
        });
        for (features, fault) in outcomes {
            all.add(&features);
            failed.extend(fault);
        }
    }
    let broken_by_changes = |seed| {
        let scenario = chaos_scenarios::raft_membership_changes(None, seed);
        let fault = fault(&scenario, &record_run(&scenario), true);
        fault.map(|fault| format!("changes, seed {seed}: {fault}"))
    };
    failed.extend(on_all_cores(seed_count() / 2, broken_by_changes).into_iter().flatten());
    print_result(&format!("chaos with everything on: {all}"));
    assert_none_failed(&failed);
    assert!(all.missing().is_empty(), "never seen: {:?}", all.missing());
}

/// Runs a protocol under so many seeds: no property may break, the last requests must be served,
/// and each of these notes must occur at some time.
fn assert_withstands_faults(
    name: &str,
    count: u64,
    wild: impl Fn(u64) -> Scenario + Sync,
    progress: impl Fn(&HeadlessRun) -> bool + Sync,
    remarks: &[(&str, &[&str])],
) {
    let outcomes = on_all_cores(count, |seed| {
        let scenario = wild(seed);
        let recording = record_run(&scenario);
        let fault = fault(&scenario, &recording, progress(&recording));
        let seen: Vec<u64> = remarks.iter().map(|(_, ids)| count_notes(&recording, ids)).collect();
        (seen, fault.map(|fault| format!("seed {seed}: {fault}")))
    });
    let seen = |place: usize| outcomes.iter().map(|(seen, _)| seen[place]).sum::<u64>();
    let said = remarks.iter().enumerate().map(|(place, (what, _))| (seen(place), *what));
    let (never, said): (Vec<_>, Vec<_>) = said.partition(|(count, _)| *count == 0);
    let told: Vec<String> = said.iter().map(|(count, what)| format!("{count} {what}")).collect();
    print_result(&format!("chaos of {name}: {count} seeds, {}", told.join(", ")));
    assert_none_failed(&outcomes.into_iter().filter_map(|(_, fault)| fault).collect::<Vec<_>>());
    assert!(never.is_empty(), "too tame: {never:?}");
}

#[test]
fn multi_paxos_under_faults_breaks_no_property_and_always_serves_again() {
    assert_withstands_faults(
        "Multi-Paxos",
        seed_count(),
        chaos_scenarios::multipaxos,
        serves,
        &[
            ("leaders", &["leads"]),
            ("holes filled", &["fills"]),
            ("commands proposed again", &["adopts"]),
            ("snapshots taken", &["installs"]),
        ],
    );
}

#[test]
fn five_hundred_seeds_of_faults_break_no_property_of_paxos_and_something_is_always_chosen() {
    let chosen = |recording: &HeadlessRun| count_notes(recording, &["learns", "is-told"]) > 0;
    assert_withstands_faults(
        "Paxos",
        seed_count() / 2,
        chaos_scenarios::paxos,
        chosen,
        &[
            ("ballots", &["prepares"]),
            ("values adopted from earlier ballots", &["adopts"]),
            ("refusals", &["refuses-prepare", "refuses-accept"]),
            ("ballots that were beaten", &["is-beaten"]),
            ("acceptors back with what they accepted", &["has-accepted"]),
            ("learners that count a choice", &["learns"]),
        ],
    );
}

#[test]
fn five_hundred_seeds_of_faults_break_no_property_of_fast_paxos_and_something_is_always_chosen() {
    let chosen =
        |recording: &HeadlessRun| count_notes(recording, &["learns", "learns-fast", "is-told"]) > 0;
    assert_withstands_faults(
        "Fast Paxos",
        all_seeds() / 2,
        chaos_scenarios::fastpaxos,
        chosen,
        &[
            ("fast rounds opened", &["opens"]),
            ("choices in a fast round", &["learns-fast"]),
            ("choices in a classic round", &["learns"]),
            ("collisions settled", &["recovers"]),
            ("values adopted", &["adopts"]),
            ("refusals", &["refuses"]),
        ],
    );
}

#[test]
fn five_hundred_seeds_of_faults_break_no_property_of_atomic_commit_and_it_always_serves_again() {
    assert_withstands_faults(
        "atomic commit",
        all_seeds() / 2,
        chaos_scenarios::commit,
        serves_after_faults,
        &[
            ("outcomes", &["commits", "aborts"]),
            ("blocked participants", &["is-blocked"]),
            ("votes found at the acceptors", &["finds-all-votes"]),
            ("votes missing there", &["lacks-votes"]),
            ("participants that took over and committed", &["takes-over-to-commit"]),
            ("participants that took over and aborted", &["takes-over-to-abort"]),
        ],
    );
}

/// The switches that show only with everything else switched on.
const NEED_ALL_FEATURES: [&str; 3] = ["apply_duplicates", "stale_reads", "count_removed"];

/// Whether, and when, a property breaks.
fn violation_time(scenario: &Scenario, property: &str) -> Option<Time> {
    violations(&record_run(scenario))
        .into_iter()
        .find(|(found, _)| *found == property)
        .map(|(_, at)| at)
}

/// Finds the first case in which the property of a switch breaks, and what is enough for it.
fn assert_bug_is_found(
    knob: &str,
    property: &str,
    cases: u64,
    case: impl Fn(u64) -> Scenario + Sync,
) {
    let first = first_number(cases, |number| violation_time(&case(number), property).is_some());
    let first = first.unwrap_or_else(|| panic!("{knob}: {property} held under every seed"));
    let scenario = case(first);
    let mut shrinker = Shrinker::new(scenario.clone());
    while shrinker.step(|scenario| violation_time(scenario, property).is_some()) {}
    let short = shrinker.scenario().clone();
    let at = violation_time(&short, property);
    let link = failure_link(&short, at);
    let opened = link::decode(&link).expect("our own link");
    assert_eq!(violation_time(&opened, property), at, "{knob}: the link shows something else");
    print_result(&format!(
        "{knob} breaks {property} first in run {first} of {cases}, of {} with {:?} and seed {}; \
         {} of its {} inputs are enough: {link}",
        scenario.protocol,
        scenario.config,
        scenario.seed,
        short.inputs.len(),
        scenario.inputs.len(),
    ));
}

/// The switches of a protocol that break a rule, and the property that breaks with it.
fn injected_bugs(
    about: &ProtocolInfo,
    knobs: &[Knob],
) -> Vec<(&'static str, &'static str, &'static str)> {
    knobs.iter().filter_map(|knob| Some((about.id, knob.id, knob.breaks?))).collect()
}

#[test]
fn each_rule_broken_on_purpose_breaks_its_property_under_the_same_seeds() {
    let raft = protocols().filter(|(about, _)| about.id == "raft");
    for (_, knob, property) in raft.flat_map(|(about, knobs)| injected_bugs(about, knobs)) {
        assert_bug_is_found(knob, property, all_seeds() * CLUSTER_SIZES.len() as u64, |number| {
            let servers = CLUSTER_SIZES[usize::from(number >= all_seeds())];
            let seed = number % all_seeds();
            match knob {
                "early_change" => chaos_scenarios::raft_membership_changes(Some(knob), number),
                _ if NEED_ALL_FEATURES.contains(&knob) => {
                    chaos_scenarios::raft_all_features(servers, Some(knob), seed)
                }
                _ => chaos_scenarios::raft(servers, Some(knob), seed),
            }
        });
    }
}

/// Some of their broken rules show only under settings that are not the usual ones. They are found
/// in `injected_bugs.rs`, as those of all protocols are.
const NEED_RANDOM_SETTINGS: [&str; 3] = ["queue", "pubsub", "supervision"];

#[test]
fn each_rule_broken_in_another_protocol_breaks_its_property_too() {
    let is_meant = |id: &str| id != "raft" && !NEED_RANDOM_SETTINGS.contains(&id);
    let others = protocols().filter(|(about, _)| is_meant(about.id));
    for (protocol, knob, property) in others.flat_map(|(about, knobs)| injected_bugs(about, knobs))
    {
        // Some bugs show only with other knobs set; a scenario about one sets those.
        let scenarios = scenarios().into_iter().map(|(_, scenario)| scenario);
        let mut scenarios = scenarios.filter(|scenario| scenario.protocol == protocol);
        let example = scenarios.find(|scenario| scenario.config.contains_key(knob));
        let mut plain = Scenario::plain(protocol, 0).expect("the protocol exists");
        plain.config = example.map(|scenario| scenario.config).unwrap_or_default();
        plain.config.insert(knob.to_owned(), 1);
        // In a fast round values collide only if clients ask in quick succession.
        let (every, count) = if protocol == "fastpaxos" { (2, 100) } else { (35, u32::MAX) };
        plain.workload = Some(Workload::new(Span::millis(every), Time(1_000), count));
        assert_bug_is_found(knob, property, all_seeds(), |seed| {
            let mix = if seed % 2 == 1 { RAPID_FAULTS } else { ALL_FAULTS };
            chaos_with(&plain, &mix, seed, UNTIL).expect("the scenario is sound")
        });
    }
}

#[test]
fn every_scenario_of_the_library_survives_chaos() {
    let of_sabotage = |scenario: &Scenario| {
        let knobs = protocols().flat_map(|(_, knobs)| knobs).filter(|knob| knob.breaks.is_some());
        knobs.into_iter().any(|knob| scenario.config.contains_key(knob.id))
    };
    for_each_on_all_cores(&scenarios(), |(id, scenario)| {
        for seed in 0..iterations("FAULTLINE_STORY_SEEDS", 50) {
            let wild = chaos(scenario, seed, UNTIL).expect("the scenario is sound");
            let whole = violations(&record_run(&wild)).is_empty();
            assert!(
                whole || of_sabotage(scenario),
                "{id}, seed {seed}: {}",
                failure_link(&wild, None)
            );
        }
    });
}
