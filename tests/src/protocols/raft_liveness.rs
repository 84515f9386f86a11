//! Once Raft is left alone it serves again: within a bounded number of election timeouts there is a
//! leader, and what clients ask is committed.

use crate::parallel::on_all_cores;
use crate::support::iterations::{iterations, print_result};
use faultline_analysis::chaos::{ALL_FAULTS, RAPID_FAULTS, chaos_with, random_scenario};
use faultline_kernel::{KeyedRng, NodeId, RngPurpose, Span, Time};
use faultline_scenario::{Scenario, library_scenario, link};
use faultline_session::HeadlessRun;
use faultline_sim::{EventKind, Log, Record, Workload};
use serde_json::json;

/// Six seconds of faults, three in which everything is whole: ten of the longest timeouts.
const UNTIL: Time = Time(9_000_000);
const FAULTS_END: Time = Time(6_000_000);
const ELECTION_TIMEOUT_MAX: Span = Span::millis(300);

fn seed_count() -> u64 {
    iterations("FAULTLINE_SEEDS", 1_000) / 2
}

fn first_violation(recording: &HeadlessRun) -> Option<(&'static str, Time)> {
    let properties = recording.about().properties;
    let mut records = recording.log().iter_from(0);
    let found = records.find(|record| record.kind() == EventKind::Broken)?;
    Some((properties[usize::from(found.subkind())].id, found.time))
}

fn failure_link(scenario: &Scenario) -> String {
    format!("#{}", link::encode(scenario))
}

/// The records of remarks of this kind.
fn notes_of_kind<'a>(recording: &'a HeadlessRun, id: &str) -> impl Iterator<Item = &'a Record> {
    let notes = recording.about().notes;
    let kind = notes.iter().position(|note| note.id == id).expect("there is such a remark");
    let said = move |record: &&Record| {
        record.kind() == EventKind::Note && usize::from(record.subkind()) == kind
    };
    log_of(recording).iter_from(0).filter(said)
}

fn log_of(recording: &HeadlessRun) -> &Log {
    recording.log()
}

/// How long it took until something was committed after everything was whole.
fn time_to_commit(recording: &HeadlessRun) -> Option<Span> {
    let mut commits = notes_of_kind(recording, "commits").map(|record| record.time);
    commits.find(|time| *time >= FAULTS_END).map(|time| time.since(FAULTS_END))
}

/// A cluster with a client that never stops asking.
fn raft_under_faults(servers: u64, seed: u64) -> Scenario {
    let mut scenario = Scenario::plain("raft", seed).expect("the protocol exists");
    scenario.config.insert("servers".into(), servers);
    scenario.workload = Some(Workload::new(Span::millis(35), Time(200_000), u32::MAX));
    let mix = if seed % 2 == 1 { RAPID_FAULTS } else { ALL_FAULTS };
    chaos_with(&scenario, &mix, seed, UNTIL).expect("the scenario is sound")
}

#[test]
fn after_all_faults_raft_commits_within_a_bounded_number_of_timeouts() {
    for servers in [3, 5] {
        let took = on_all_cores(seed_count(), |seed| {
            let scenario = raft_under_faults(servers, seed);
            let recording = HeadlessRun::of(&scenario, UNTIL).expect("chaos is a sound scenario");
            assert_eq!(first_violation(&recording), None, "{}", failure_link(&scenario));
            time_to_commit(&recording)
                .unwrap_or_else(|| panic!("no progress: {}", failure_link(&scenario)))
        });
        let timeouts = |span: Span| span.0.div_ceil(ELECTION_TIMEOUT_MAX.0);
        let longest = took.iter().copied().max().expect("there are seeds");
        let within = |most: u64| took.iter().filter(|span| timeouts(**span) <= most).count();
        print_result(&format!(
            "liveness: {servers} servers, {} seeds: {} commit within one timeout, {} within two, \
             {} within three, the slowest after {longest}",
            took.len(),
            within(1),
            within(2),
            within(3),
        ));
        assert!(timeouts(longest) <= 8, "{longest}");
    }
}

/// Raft with all its features, and every property checked, liveness too.
#[test]
fn with_random_knobs_and_all_kinds_of_requests_no_property_breaks() {
    let everything = |seed: u64| {
        let first = library_scenario("raft", "first-leader").expect("the scenario exists");
        random_scenario(&first, seed, UNTIL).expect("the scenario is sound")
    };
    let failed = on_all_cores(seed_count(), |seed| {
        let scenario = everything(seed);
        let recording = HeadlessRun::of(&scenario, UNTIL).expect("chaos is a sound scenario");
        first_violation(&recording)
            .map(|(property, at)| format!("{property} at {at}: {}", failure_link(&scenario)))
    });
    let failed: Vec<String> = failed.into_iter().flatten().collect();
    assert!(failed.is_empty(), "{} failed:\n{}", failed.len(), failed.join("\n"));
}

/// Five servers, three of which can all reach one another. Of the other links most are cut, some in
/// one direction only. Any server may be the leader before that.
fn with_constant_cuts(knobs: &[(&str, u64)], seed: u64) -> Scenario {
    let mut rng = KeyedRng::new(seed, RngPurpose::Chaos, &[]);
    let mut servers = [0, 1, 2, 3, 4].map(NodeId);
    for place in (1..servers.len()).rev() {
        servers.swap(place, rng.below(place as u64 + 1) as usize);
    }
    let connected = &servers[..3];
    let leader = servers[rng.below(5) as usize];
    let mut inputs =
        vec![json!({ "at_us": 20_000, "do": "fire", "node": leader, "timer": "election" })];
    let pairs = servers.iter().flat_map(|from| servers.iter().map(move |to| (from, to)));
    for (from, to) in pairs.filter(|(from, to)| from != to) {
        let is_kept = connected.contains(from) && connected.contains(to);
        if !is_kept && rng.chance(400_000) {
            inputs.push(json!({
                "at_us": 500_000, "do": "cut-link", "from": from, "to": to,
                "both": rng.chance(800_000),
            }));
        }
    }
    let mut scenario = Scenario::plain("raft", seed).expect("the protocol exists");
    scenario.inputs = serde_json::from_value(inputs.into()).expect("the inputs are valid");
    scenario.config = knobs.iter().map(|(knob, value)| ((*knob).to_owned(), *value)).collect();
    scenario.workload = Some(Workload::new(Span::millis(100), Time(200_000), u32::MAX));
    scenario
}

#[test]
fn a_majority_that_can_communicate_commits_while_other_links_are_cut() {
    let play = |knobs: &[(&str, u64)], seed| {
        let scenario = with_constant_cuts(knobs, seed);
        let recording = HeadlessRun::of(&scenario, UNTIL).expect("the scenario is valid");
        (first_violation(&recording), time_to_commit(&recording).is_some(), failure_link(&scenario))
    };
    let check_quorum = [("check_quorum", 1)];
    let both = [("check_quorum", 1), ("pre_vote", 1)];
    for knobs in [&check_quorum[..], &both, &[("read_mode", 2)]] {
        on_all_cores(seed_count() / 5, |seed| {
            let (violation, commits, link) = play(knobs, seed);
            assert_eq!((violation, commits), (None, true), "{knobs:?}: {link}");
        });
    }
    let stuck = on_all_cores(seed_count() / 5, |seed| {
        let (violation, commits, link) = play(&[("pre_vote", 1)], seed);
        let violation = violation.map(|(property, _)| property);
        assert_eq!(violation, (!commits).then_some("progress"), "PreVote alone: {link}");
        !commits
    });
    let count = stuck.iter().filter(|stuck| **stuck).count();
    print_result(&format!("PreVote alone: {count} of {} clusters commit nothing", stuck.len()));
    assert!(count > 0, "PreVote alone is not enough (Raft diss. §6.2)");
}

/// "To prevent split votes": of two servers that wait, seldom do both run out before one hears of
/// the other (§5.2).
#[test]
fn few_first_elections_have_two_candidates() {
    for servers in [3, 5] {
        let contested = on_all_cores(seed_count(), |seed| {
            let mut scenario = Scenario::plain("raft", seed).expect("the protocol exists");
            scenario.config.insert("servers".into(), servers);
            let recording = HeadlessRun::of(&scenario, Time(1_000_000)).expect("it is sound");
            let first = notes_of_kind(&recording, "leads").next().expect("there is a leader").time;
            notes_of_kind(&recording, "stands").filter(|record| record.time <= first).count() > 1
        });
        let count = contested.iter().filter(|contested| **contested).count();
        print_result(&format!(
            "first elections: {count} of {} of {servers} servers are contested",
            contested.len()
        ));
        assert!(count * 100 < contested.len() * 45, "too many");
    }
}
