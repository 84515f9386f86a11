//! A run that fails never gets a better number than one that succeeds.

use crate::support::random_commands::open;
use faultline_analysis::compare::{Choice, Comparison};
use faultline_analysis::metrics::measure;
use faultline_kernel::{NodeId, Time};
use faultline_scenario::{Input, Scenario, library_scenario};
use faultline_sim::ScheduledInput;
use faultline_sim::swarm::TimeModel;
use serde_json::json;

/// The scenario with more inputs, each at so many milliseconds.
fn with(mut scenario: Scenario, inputs: &[(u64, Input)]) -> Scenario {
    let scheduled = |(ms, input): &(u64, Input)| ScheduledInput {
        at: Time(ms * 1_000),
        after: None,
        input: input.clone(),
    };
    scenario.inputs.extend(inputs.iter().map(scheduled));
    scenario
}

fn plain(protocol: &str, knobs: &[(&str, u64)]) -> Scenario {
    let mut scenario = Scenario::plain(protocol, 1).expect("it exists");
    scenario.config.extend(knobs.iter().map(|(knob, value)| ((*knob).to_owned(), *value)));
    scenario
}

fn value(scenario: &Scenario, until_ms: u64, id: &str) -> Option<f64> {
    measure(scenario, Time(until_ms * 1_000), &[id.to_owned()]).expect("it is valid")[id]
}

fn crash(node: u32) -> Input {
    Input::Crash { node: NodeId(node) }
}

fn cut_off(nodes: impl IntoIterator<Item = u32>) -> Input {
    Input::cut(&[nodes.into_iter().map(NodeId).collect()])
}

#[test]
fn hidden_spares_are_no_voters() {
    let sandbox = library_scenario("raft", "sandbox").expect("it exists");
    let without_leader = |inputs: &[(u64, Input)]| {
        value(&with(sandbox.clone(), inputs), 3_000, "time_without_leader_ms").expect("it has one")
    };
    let first_election = without_leader(&[]);
    let two_of_five = without_leader(&[(500, crash(1)), (501, crash(2)), (502, crash(3))]);
    assert!((two_of_five - first_election - 2_498.0).abs() < 0.001, "{two_of_five}");
    // The leader keeps three of five voters, and the spares are on the other side.
    assert_eq!(without_leader(&[(500, cut_off(0..3))]), first_election);
}

#[test]
fn a_leader_needs_a_quorum_of_its_own_size() {
    let knobs = [("servers", 5), ("phase1_quorum", 2), ("phase2_quorum", 4)];
    let without_leader = |knobs: &[(&str, u64)]| {
        let run = with(plain("multipaxos", knobs), &[(0, crash(3)), (0, crash(4))]);
        value(&run, 2_000, "time_without_leader_ms")
    };
    assert_eq!(without_leader(&knobs), Some(2_000.0));
    assert!(without_leader(&knobs[..1]) < Some(1_000.0));
}

#[test]
fn paxos_needs_no_leader_once_its_value_is_known() {
    let story = library_scenario("paxos", "two-phases").expect("it exists");
    let without_leader = |until_ms| value(&story, until_ms, "time_without_leader_ms");
    assert!(without_leader(5_000) < value(&story, 5_000, "time_to_commit_ms"));
    assert_eq!(without_leader(5_000), without_leader(1_000));
}

#[test]
fn a_request_to_a_crashed_node_is_no_short_wait() {
    for protocol in ["raft", "leaderless"] {
        let story = library_scenario(protocol, "playground").expect("it exists");
        let ask = |ms, node| (ms, Input::request(NodeId(node), None));
        let crashed = with(story, &[(400, crash(2)), ask(500, 0)]);
        let asked_in_vain = with(crashed.clone(), &[ask(900, 2)]);
        let median = |run| value(run, 1_500, "median_latency_ms");
        assert!(median(&crashed) > Some(0.0), "{protocol}");
        assert_eq!(median(&asked_in_vain), median(&crashed), "{protocol}");
    }
}

/// A rumour that starts on one side of a partition, which heals late.
fn healed_late(nodes: u32) -> Scenario {
    let knobs = [("nodes", nodes.into()), ("k", 4), ("round_ms", 40), ("jitter_ms", 20)];
    let inputs =
        [(1, cut_off(0..nodes / 2)), (2, Input::request(NodeId(0), None)), (1_650, Input::Heal)];
    with(plain("rumour", &knobs), &inputs)
}

#[test]
fn a_rumour_that_misses_some_nodes_has_no_time_to_spread() {
    for time in [None, Some(TimeModel::EventDriven)] {
        let run = Scenario { time, ..healed_late(100) };
        assert!(value(&run, 3_000, "residue") >= Some(0.5));
        assert_eq!(["t_last", "t_ave"].map(|id| value(&run, 3_000, id)), [None; 2]);
        assert!(value(&run, 3_000, "t_last_reached") > value(&run, 3_000, "t_ave_reached"));
    }
}

#[test]
fn an_update_or_a_file_that_misses_a_running_node_has_no_time() {
    let write = Input::request(NodeId(0), Some(json!({ "put": "a", "value": "red" })));
    for (protocol, start, id) in [
        ("antientropy", vec![(10, write)], "t_last"),
        ("bittorrent", Vec::new(), "last_download_ms"),
    ] {
        let time = |fault: Input, repair: &[(u64, Input)]| {
            let run = with(with(plain(protocol, &[]), &[(1, fault)]), &start);
            value(&with(run, repair), 12_000, id)
        };
        assert_eq!(time(cut_off([2]), &[]), None, "{protocol}");
        let (crashed, healed) = (time(crash(2), &[]), time(cut_off([2]), &[(6_000, Input::Heal)]));
        assert!(crashed.is_some() && crashed < healed, "{protocol}: {crashed:?}, {healed:?}");
    }
}

#[test]
fn a_crash_that_is_not_noticed_is_not_left_out() {
    for protocol in ["swim", "detector"] {
        let run = with(plain(protocol, &[]), &[(1_000, crash(1)), (5_000, crash(2))]);
        let noticed = [4_999, 5_001, 9_000].map(|ms| value(&run, ms, "detection_ms").is_some());
        assert_eq!(noticed, [true, false, true], "{protocol}");
    }
}

#[test]
fn the_crash_of_a_share_of_the_nodes_is_noticed_and_is_no_false_alarm() {
    let run =
        with(plain("swim", &[("members", 10)]), &[(1_000, Input::CrashSome { ppm: 300_000 })]);
    assert!(value(&run, 6_000, "detection_ms").is_some());
    assert_eq!(value(&run, 6_000, "false_suspicions"), Some(0.0));
}

fn compared(scenario: &Scenario, question: &str, seeds: usize) -> Comparison {
    let choice = Choice::parse(question).expect("it is well formed");
    let mut comparison = Comparison::begin(&open(scenario), &choice).expect("it is possible");
    while comparison.rounds() < seeds && !comparison.is_done() {
        comparison.step();
    }
    comparison
}

#[test]
fn the_variant_that_never_crosses_a_partition_does_not_win() {
    let mut run = healed_late(100);
    run.config.insert("k".into(), 8);
    let comparison = compared(&run, "compare.own-variants.t_last.3000", 2);
    let verdict = comparison.verdict();
    let [_, pull, both] = &comparison.chart().rows[..] else { panic!("there are three variants") };
    // With push and pull together, the first side loses interest before the network heals.
    assert!(both.mean.is_none() && both.dots.iter().all(|dot| dot.number.is_none()), "{both:?}");
    assert!(verdict.contains(&format!("2 of 2 with “{}”", both.label)), "{verdict}");
    assert!(verdict.contains(&format!("“{}” gives a result most often", pull.label)), "{verdict}");
}

#[test]
fn a_value_whose_slow_runs_do_not_finish_is_not_ranked_by_its_quick_ones() {
    let run = plain("raft", &[]);
    let comparison = compared(&run, "compare.election_max_ms.time_to_leader_ms.400.2000.only", 12);
    let [slow, usual] = &comparison.chart().rows[..] else { panic!("there are two values") };
    assert!(slow.dots.iter().any(|dot| dot.number.is_some()), "{slow:?}");
    assert!(slow.mean.is_none() && slow.remarks.contains("so there is no mean"), "{slow:?}");
    let verdict = comparison.verdict();
    assert!(usual.mean.is_some() && verdict.contains("“300 ms” gives a result most"), "{verdict}");
}
