//! The three protocols of the Paxos family under random faults that end: no safety or liveness
//! property breaks, and what clients of Multi-Paxos see is linearizable.

use crate::parallel::{first_number, on_all_cores};
use crate::support::iterations::{all_iterations, iterations, print_result};
use faultline_analysis::chaos::{ALL_FAULTS, RAPID_FAULTS, chaos_with, with_clients};
use faultline_analysis::client_history;
use faultline_kernel::{KeyedRng, NodeId, RngPurpose, Span, Time};
use faultline_scenario::{Error, Input, Scenario, link};
use faultline_session::{BrokenProperty, HeadlessRun};
use faultline_sim::{EventKind, ScheduledInput, Workload};

/// Faults for three seconds; after that, and after the last requests of chaos, there is time for
/// every deadline to pass.
const FAULTS_SPAN: Time = Time(4_500_000);
const UNTIL: Time = Time(13_000_000);

/// When clients stop whose histories are checked.
const CLIENTS_END: Time = Time(4_500_000);

/// More steps than the checker needs for any such history.
const STEPS: u64 = 100_000_000;

/// As many as it takes to see that many a history is wrong; some others stay undecided.
const STEPS_FOR_VIOLATION: u64 = 100_000;

fn seed_count() -> u64 {
    iterations("FAULTLINE_SEEDS", 1_000)
}

/// The seeds of a test that must find a rare event.
fn all_seeds() -> u64 {
    all_iterations("FAULTLINE_SEEDS", 1_000)
}

type KnobSettings = &'static [(&'static str, u64)];

/// A protocol with these knobs, clients with so many requests, and the faults of this seed.
fn scenario_with_faults(
    protocol: &str,
    knobs: KnobSettings,
    (every_ms, count): (u64, u32),
    seed: u64,
) -> Scenario {
    let mut scenario = Scenario::plain(protocol, seed).expect("the protocol exists");
    scenario.config.extend(knobs.iter().map(|(knob, value)| ((*knob).to_owned(), *value)));
    scenario.workload = Some(Workload::new(Span::millis(every_ms), Time(1_000), count));
    let mix = if seed % 2 == 1 { RAPID_FAULTS } else { ALL_FAULTS };
    chaos_with(&scenario, &mix, seed, FAULTS_SPAN).expect("the scenario is sound")
}

fn failure_link(scenario: &Scenario, at: Option<Time>) -> String {
    let scenario = Scenario { open_us: at, until_us: Some(UNTIL), ..scenario.clone() };
    format!("#{}", link::encode(&scenario))
}

/// Plays all cases; nothing may break, and each of these remarks must fall somewhere.
fn assert_nothing_breaks(cases: u64, remarks: &[&str], case: impl Fn(u64) -> Scenario + Sync) {
    let outcomes = on_all_cores(cases, |number| {
        let scenario = case(number);
        let recording = HeadlessRun::of(&scenario, UNTIL).expect("chaos is a sound scenario");
        let broken = recording.log().iter_from(0).find(|record| record.kind() == EventKind::Broken);
        let fault = broken.map(|record| {
            let property = recording.about().properties[usize::from(record.subkind())].id;
            format!("case {number}: {property} {}", failure_link(&scenario, Some(record.time)))
        });
        (remarks.iter().map(|remark| count_notes(&recording, remark)).collect::<Vec<_>>(), fault)
    });
    let mut seen = vec![0; remarks.len()];
    for (counts, _) in &outcomes {
        seen.iter_mut().zip(counts).for_each(|(all, count)| *all += count);
    }
    let protocol = case(0).protocol;
    let counts: Vec<String> =
        remarks.iter().zip(&seen).map(|(remark, count)| format!("{remark} {count}")).collect();
    print_result(&format!("chaos of {protocol}: {cases} runs, {}", counts.join(", ")));
    let failed: Vec<String> = outcomes.into_iter().filter_map(|(_, fault)| fault).collect();
    assert!(failed.is_empty(), "{} failed:\n{}", failed.len(), failed.join("\n"));
    assert!(seen.iter().all(|count| *count > 0), "too tame: {counts:?}");
}

/// How often something was remarked.
fn count_notes(recording: &HeadlessRun, kind: &str) -> usize {
    let notes = recording.about().notes;
    let place = notes.iter().position(|note| note.id == kind).expect("there is such a remark");
    let log = recording.log();
    let notes = log.iter_from(0).filter(|record| record.kind() == EventKind::Note);
    notes
        .filter(|record| log.note(record).is_some_and(|note| usize::from(note.kind) == place))
        .count()
}

#[test]
fn paxos_under_faults_breaks_no_property_and_comes_to_an_end_in_time() {
    const SETTINGS: [KnobSettings; 6] = [
        &[],
        &[("leader_ms", 100)],
        &[("shared", 1), ("backoff_ms", 200)],
        &[("acceptors", 5), ("phase1_quorum", 4), ("phase2_quorum", 2), ("learners", 2)],
        &[("proposers", 3), ("backoff_ms", 200), ("leader_ms", 60)],
        &[("proposers", 3), ("backoff_ms", 200), ("acceptors", 4)],
    ];
    let remarks = ["adopts", "is-beaten", "defers", "takes-over", "has-promised", "asks"];
    assert_nothing_breaks(seed_count(), &remarks, |seed| {
        let knobs = SETTINGS[usize::try_from(seed % 6).expect("it is small")];
        scenario_with_faults("paxos", knobs, (35, 60), seed)
    });
}

#[test]
fn fast_paxos_with_one_to_three_coordinators_breaks_no_property_and_comes_to_an_end_in_time() {
    const SETTINGS: [KnobSettings; 5] = [
        &[("coordinators", 3), ("backoff_ms", 200)],
        &[("coordinators", 3), ("backoff_ms", 200), ("acceptors", 4), ("proposers", 3)],
        &[("coordinators", 3), ("backoff_ms", 200), ("acceptors", 7), ("learners", 2)],
        &[("coordinators", 2)],
        &[],
    ];
    let remarks = ["opens", "adopts", "adopts-the-only", "recovers", "learns-fast", "is-outbid"];
    // Four of five have more than one coordinator, three of five have three.
    assert_nothing_breaks(seed_count() * 4, &remarks, |seed| {
        let knobs = SETTINGS[usize::try_from(seed % 5).expect("it is small")];
        // Values collide only if clients ask in quick succession.
        let (every_ms, count) = if seed / 5 % 2 == 0 { (2, 100) } else { (35, 60) };
        scenario_with_faults("fastpaxos", knobs, (every_ms, count), seed)
    });
}

#[test]
fn multi_paxos_under_faults_goes_on_in_time() {
    const SETTINGS: [KnobSettings; 6] = [
        &[],
        &[("servers", 3), ("window", 64)],
        &[("servers", 3), ("lease_ms", 200), ("collect_after", 7)],
        &[("servers", 4), ("phase1_quorum", 3), ("phase2_quorum", 2), ("lease_ms", 100)],
        &[("insist", 1), ("backoff_ms", 200), ("collect_after", 3), ("window", 2)],
        &[("servers", 4), ("phase1_quorum", 4), ("phase2_quorum", 1), ("parallel_writes", 1)],
    ];
    let remarks = ["leads", "fills", "adopts", "installs", "reads-by-lease"];
    assert_nothing_breaks(seed_count(), &remarks, |seed| {
        let knobs = SETTINGS[usize::try_from(seed % 6).expect("it is small")];
        // So many that a server that was down misses more slots than a log holds.
        let load = if seed % 6 == 1 { (6, 500) } else { (35, 100) };
        scenario_with_faults("multipaxos", knobs, load, seed)
    });
}

/// Five servers with leases, of which some cannot reach one another from half a second on.
fn with_cut_links(seed: u64) -> Scenario {
    let mut scenario = Scenario::plain("multipaxos", seed).expect("the protocol exists");
    scenario.config.insert("lease_ms".into(), 100 + seed % 3 * 150);
    let mut rng = KeyedRng::new(seed, RngPurpose::Chaos, &[]);
    for from in 0..5 {
        for to in from + 1..5 {
            if rng.chance(350_000) {
                let input = Input::CutLink {
                    from: NodeId(from),
                    to: NodeId(to),
                    both: rng.chance(800_000),
                };
                scenario.inputs.push(ScheduledInput { at: Time(500_000), after: None, input });
            }
        }
    }
    scenario
}

#[test]
fn servers_that_can_all_reach_one_another_elect_a_leader_although_other_links_are_cut() {
    assert_nothing_breaks(seed_count(), &["loses-lease"], with_cut_links);
}

#[test]
fn a_single_node_chooses_a_value_although_the_network_loses_every_message() {
    const ALONE: [(&str, KnobSettings, &str); 3] = [
        ("paxos", &[("acceptors", 1), ("shared", 1)], "learns"),
        ("multipaxos", &[("servers", 1)], "is-chosen"),
        ("multipaxos", &[("servers", 1), ("lease_ms", 200)], "reads-by-lease"),
    ];
    for (protocol, knobs, remark) in ALONE {
        let mut scenario = Scenario::plain(protocol, 1).expect("the protocol exists");
        scenario.config.extend(knobs.iter().map(|(knob, value)| ((*knob).to_owned(), *value)));
        scenario.workload = Some(Workload::new(Span::millis(100), Time(1_000_000), 10));
        scenario.network.loss_ppm = 1_000_000;
        let recording = HeadlessRun::of(&scenario, UNTIL).expect("the scenario is sound");
        assert!(count_notes(&recording, remark) > 0, "{protocol}: {remark}");
    }
}

/// What is wrong with what clients saw in a run of Multi-Paxos, as far as so many steps tell.
fn check_clients(scenario: &Scenario, steps: u64) -> Result<Option<BrokenProperty>, Error> {
    let mut recording = HeadlessRun::begin(scenario, false).expect("chaos is a sound scenario");
    recording.record_clients();
    recording.first_broken(CLIENTS_END).expect("it is short enough");
    client_history::check_clients(&recording, steps)
}

/// Clients that write and read the same two variables under faults.
fn contending_clients(knobs: &[(&str, u64)], seed: u64) -> Scenario {
    let mut scenario = Scenario::plain("multipaxos", seed).expect("the protocol exists");
    scenario.config.extend(knobs.iter().map(|(knob, value)| ((*knob).to_owned(), *value)));
    let mix = if seed % 2 == 1 { RAPID_FAULTS } else { ALL_FAULTS };
    let scenario_with_faults =
        chaos_with(&scenario, &mix, seed, CLIENTS_END).expect("the scenario is sound");
    with_clients(&scenario_with_faults, seed, CLIENTS_END)
        .expect("clients of Multi-Paxos share variables")
}

/// Clients with sessions: some commands are asked for again, everywhere and under the same number.
fn contending_clients_with_sessions(knobs: &[(&str, u64)], seed: u64) -> Scenario {
    let mut scenario = contending_clients(knobs, seed);
    let servers = u32::try_from(scenario.config["servers"]).expect("they are few");
    let mut again = Vec::new();
    for (serial, input) in (1..).zip(&mut scenario.inputs) {
        let Input::Request { request: Some(request), timeout, .. } = &mut input.input else {
            continue;
        };
        // The commands are repeated below, so no client has to give up.
        *timeout = None;
        if serial % 3 == 0 || request.get("put").or(request.get("append")).is_none() {
            continue;
        }
        // Clients of chaos with sessions have the first numbers.
        request["client"] = (9 + serial % 8).into();
        request["serial"] = serial.into();
        let at = input.at + Span::millis(20 + serial * 7 % 130);
        for node in (0..servers).map(NodeId) {
            let repeated = Input::request(node, Some(request.clone()));
            again.push(ScheduledInput { at, after: None, input: repeated });
        }
    }
    scenario.inputs.extend(again);
    scenario.inputs.sort_by_key(|input| input.at);
    scenario
}

#[test]
fn what_clients_of_multi_paxos_see_is_linearizable_also_with_leases() {
    const SETTINGS: [KnobSettings; 5] = [
        &[("servers", 3)],
        &[("servers", 3), ("lease_ms", 300)],
        &[("servers", 5), ("lease_ms", 200), ("collect_after", 4), ("parallel_writes", 1)],
        &[("servers", 4), ("phase1_quorum", 3), ("phase2_quorum", 2), ("lease_ms", 300)],
        &[("servers", 3), ("insist", 1), ("window", 2), ("collect_after", 3)],
    ];
    let wrong = on_all_cores(seed_count() / 2, |seed| {
        let knobs = SETTINGS[usize::try_from(seed % 5).expect("it is small")];
        let make =
            if seed / 5 % 2 == 0 { contending_clients } else { contending_clients_with_sessions };
        let scenario = make(knobs, seed);
        let wrong = check_clients(&scenario, STEPS).expect("the history is decided");
        wrong.map(|broken| format!("{} {}", broken.text, failure_link(&scenario, Some(broken.at))))
    });
    let wrong: Vec<String> = wrong.into_iter().flatten().collect();
    assert!(wrong.is_empty(), "{} wrong:\n{}", wrong.len(), wrong.join("\n"));
}

/// Each of these shows in what clients see; their seeds are few, because the checker need not
/// look further than the first.
#[test]
fn what_clients_of_multi_paxos_see_is_not_linearizable_if_a_rule_is_broken() {
    let rules: [&[(&str, u64)]; 4] = [
        &[("servers", 3), ("stale_reads", 1)],
        &[("servers", 3), ("lease_ms", 2_000), ("break_lease", 1)],
        &[("servers", 3), ("ignore_accepted", 1)],
        &[("servers", 3), ("apply_twice", 1)],
    ];
    for knobs in rules {
        let first = first_number(all_seeds() / 5, |seed| {
            matches!(
                check_clients(&contending_clients_with_sessions(knobs, seed), STEPS_FOR_VIOLATION),
                Ok(Some(_))
            )
        });
        let (rule, _) = knobs.last().expect("a rule is broken");
        assert!(first.is_some(), "{rule}: what clients saw was linearizable under every seed");
    }
}
