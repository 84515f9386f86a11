//! Clients turn away from a leader that no longer answers: what an outage costs them is what the
//! cluster needs to elect another one, not their own patience with the old one.

use faultline_analysis::metrics::measure;
use faultline_kernel::{NodeId, Span, SpanRange, Time};
use faultline_scenario::{Input, Scenario};
use faultline_session::HeadlessRun;
use faultline_sim::{Override, ScheduledInput, Workload};
use std::collections::BTreeMap;

const FAULT: Time = Time(2_000_000);
const REPAIR: Time = Time(12_000_000);
const END: Time = Time(14_000_000);

/// A request every 100 ms to five servers.
fn loaded(protocol: &str, seed: u64) -> Scenario {
    let mut scenario = Scenario::plain(protocol, seed).expect("the protocol is there");
    scenario.config.insert("servers".into(), 5);
    scenario.workload = Some(Workload::new(Span::millis(100), Time(200_000), u32::MAX));
    scenario
}

/// The node that leads when the fault comes.
fn leader(scenario: &Scenario) -> NodeId {
    leader_at(scenario, FAULT).expect("two seconds are enough to elect one")
}

fn leader_at(scenario: &Scenario, time: Time) -> Option<NodeId> {
    let recording = HeadlessRun::of(scenario, time).expect("a sound scenario");
    let roles = recording.about().roles;
    let leads = |(_, view): &(NodeId, _)| {
        let view: &faultline_kernel::NodeView = view;
        roles[usize::from(view.role)].id == "leader"
    };
    (0..).map(NodeId).zip(recording.node_views()).find(leads).map(|(node, _)| node)
}

fn counts(scenario: &Scenario, metrics: &[&str]) -> BTreeMap<String, f64> {
    let wanted: Vec<String> = metrics.iter().map(|id| (*id).to_owned()).collect();
    let found = measure(scenario, END, &wanted).expect("a sound scenario");
    found.into_iter().map(|(id, count)| (id, count.expect("something was asked"))).collect()
}

fn at(at: Time, input: Input) -> ScheduledInput<serde_json::Value> {
    ScheduledInput { at, after: None, input }
}

#[test]
fn clients_find_the_next_leader_when_the_old_one_is_cut_off_or_paused() {
    for protocol in ["raft", "multipaxos"] {
        for seed in 1..=10 {
            let plain = loaded(protocol, seed);
            let node = leader(&plain);
            let cut = [Input::cut(&[vec![node]]), Input::Heal];
            let pause = [Input::Pause { node }, Input::Resume { node }];
            for [fault, repair] in [cut, pause] {
                let mut scenario = plain.clone();
                let label = format!("{protocol}, seed {seed}: {fault:?}");
                scenario.inputs = vec![at(FAULT, fault), at(REPAIR, repair)];
                let found = counts(&scenario, &["answered", "longest_without_answer_ms"]);
                // Two time-outs, and what an election takes.
                let longest = found["longest_without_answer_ms"];
                assert!(longest < 2_000.0, "{label}: no answer for {longest} ms");
                assert!(found["answered"] > 115.0, "{label}: {} of 138", found["answered"]);
            }
        }
    }
}

#[test]
fn a_slow_disk_costs_no_election_if_heartbeats_do_not_wait_for_it() {
    for protocol in ["raft", "multipaxos"] {
        for parallel_writes in [0, 1] {
            let mut scenario = loaded(protocol, 1);
            scenario.config.insert("parallel_writes".into(), parallel_writes);
            let old = leader(&scenario);
            let hangs = SpanRange::new(Span::millis(3_000), Span::millis(3_000));
            let hang = Input::Override(Override::Disk(old, Some(hangs)));
            scenario.inputs = vec![at(FAULT, hang)];
            let leads = leader_at(&scenario, FAULT + Span::millis(2_500)) == Some(old);
            assert_eq!(leads, parallel_writes == 1, "{protocol}, parallel = {parallel_writes}");
        }
    }
}

/// The old leader reaches one server of five, which reaches all others but one; and no server knows
/// it. With pre-votes none of them stands for election.
fn partly_connected(pre_vote: u64) -> Scenario {
    let mut scenario = loaded("raft", 1);
    scenario.config.insert("pre_vote".into(), pre_vote);
    let [first, .., last] = [0, 1, 2, 3, 4].map(NodeId);
    let connected = (0..4).map(NodeId).collect();
    let election =
        Input::Fire { node: first, timer: "election".into(), about: None, skips_wait: false };
    scenario.inputs = vec![
        at(Time(20_000), election),
        at(FAULT, Input::cut(&[vec![last], connected])),
        at(FAULT, Input::CutLink { from: first, to: NodeId(2), both: true }),
        at(FAULT, Input::CutLink { from: first, to: NodeId(3), both: true }),
    ];
    scenario
}

#[test]
fn elections_after_a_pre_vote_or_a_transfer_of_leadership_count() {
    for (scene, until) in [("transfer", 500_000), ("partial-partition", 1_500_000)] {
        let scenario = faultline_scenario::library_scenario("raft", scene).expect("it is there");
        let recording = HeadlessRun::of(&scenario, Time(until)).expect("it is valid");
        let leaders = recording.transcript().matches(" becomes the leader of term").count();
        assert!(leaders > 1, "{scene}: there was more than one leader");
        let ballots = measure(&scenario, Time(until), &["ballots".to_owned()]).expect("a metric");
        assert!(ballots["ballots"] >= Some(2.0), "{scene}: {ballots:?}");
    }
}

#[test]
fn a_cluster_that_commits_nothing_looks_worse_in_every_metric_of_service() {
    let metrics = ["answered", "longest_without_answer_ms", "time_without_leader_ms"];
    let [working, stuck] = [0, 1].map(|pre_vote| counts(&partly_connected(pre_vote), &metrics));
    assert!(stuck["answered"] < working["answered"] / 2.0, "{stuck:?} {working:?}");
    for metric in &metrics[1..] {
        assert!(stuck[*metric] > 2.0 * working[*metric], "{metric}: {stuck:?} {working:?}");
    }
    let wait = ["time_to_commit_ms".to_owned()];
    let has_wait = |pre_vote| {
        let found = measure(&partly_connected(pre_vote), END, &wait).expect("a sound scenario");
        found[&wait[0]].is_some()
    };
    assert_eq!([0, 1].map(has_wait), [true, false], "most requests of the stuck cluster fail");
}
