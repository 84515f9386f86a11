//! A second computation of the general metrics, and of those of Raft, Paxos and gossip.
//!
//! It follows the meanings in the manual, reads only the log of events, and prefers being obvious
//! to being fast. It shares no code with the metrics that it checks.

mod clients;
mod events;
mod leaders;
mod rumours;
mod scenarios;

use crate::parallel::on_all_cores;
use crate::support::iterations::{iterations, print_result};
use clients::{Requests, percentile};
use events::Run;
use faultline_analysis::metrics::{measure, metrics};
use faultline_sim::EventKind;
use leaders::{PAXOS_PROPOSALS, RAFT_ELECTIONS};
use rumours::Spreading;
use std::collections::{BTreeMap, BTreeSet};

type Values = Vec<(&'static str, Option<f64>)>;

fn mean(numbers: &[f64]) -> f64 {
    numbers.iter().sum::<f64>() / numbers.len() as f64
}

fn general(run: &Run<'_>, requests: &Requests<'_>) -> Values {
    let count = |kind| Some(run.of_kind(kind).count() as f64);
    let broken = BTreeSet::from_iter(run.of_kind(EventKind::Broken).map(|it| it.record.subkind()));
    vec![
        ("events", Some(run.events.len() as f64)),
        ("messages", count(EventKind::Send)),
        ("lost", count(EventKind::Lost)),
        ("requests", Some(requests.attempts as f64)),
        ("answered", Some(requests.served() as f64)),
        ("given_up", count(EventKind::ClientTimeout)),
        ("median_latency_ms", requests.wait(|waits| percentile(waits, 50))),
        ("p99_latency_ms", requests.wait(|waits| percentile(waits, 99))),
        ("longest_without_answer_ms", requests.longest_without_answer()),
        ("broken", Some(broken.len() as f64)),
    ]
}

fn of_protocol(run: &Run<'_>, requests: &Requests<'_>) -> Values {
    let first_ms = |notes: &[&str]| run.times_of(notes).first().map(|at| *at as f64 / 1e3);
    let count = |notes: &[&str]| Some(run.times_of(notes).len() as f64);
    match run.scenario.protocol.as_str() {
        "raft" => vec![
            ("time_to_leader_ms", first_ms(&["leads"])),
            ("time_without_leader_ms", Some(leaders::raft(run))),
            ("time_to_commit_ms", requests.wait(mean)),
            ("ballots", count(&RAFT_ELECTIONS)),
        ],
        "paxos" => vec![
            ("time_to_leader_ms", first_ms(&PAXOS_PROPOSALS)),
            ("time_without_leader_ms", Some(leaders::paxos(run))),
            ("time_to_commit_ms", first_ms(&["learns"])),
            ("ballots", count(&["prepares"])),
        ],
        _ => of_rumour(&Spreading::of(run)),
    }
}

fn of_rumour(spreading: &Spreading<'_>) -> Values {
    let of_reached = spreading.last_and_mean();
    let of_all = if spreading.has_reached_all() { of_reached } else { None };
    let rounds = |percent| spreading.rounds_and_cost(percent).map(|[rounds, _]| rounds);
    vec![
        ("residue", Some(spreading.residue())),
        ("traffic", Some(spreading.traffic())),
        ("t_last", of_all.map(|[last, _]| last)),
        ("t_ave", of_all.map(|[_, mean]| mean)),
        ("t_last_reached", of_reached.map(|[last, _]| last)),
        ("t_ave_reached", of_reached.map(|[_, mean]| mean)),
        ("t_50", rounds(50)),
        ("t_90", rounds(90)),
        ("t_99", rounds(99)),
        ("cost_99", spreading.rounds_and_cost(99).map(|[_, cost]| cost)),
    ]
}

/// Each metric of the run under a seed: its id, its value, and what the second computation gives.
fn both_values(protocol: &str, seed: u64) -> Vec<(String, [Option<f64>; 2])> {
    let (scenario, until) = scenarios::random_run(protocol, seed);
    let ids = Vec::from_iter(metrics(protocol).iter().map(|metric| metric.id.to_owned()));
    let measured = measure(&scenario, until, &ids).expect("the scenario is sound");
    let run = Run::play(&scenario, until);
    let requests = Requests::of(&run);
    let second =
        BTreeMap::from_iter([general, of_protocol].iter().flat_map(|of| of(&run, &requests)));
    let both = |(id, value): (String, _)| {
        let other = second.get(&*id).unwrap_or_else(|| panic!("{id} has no second computation"));
        (id, [value, *other])
    };
    measured.into_iter().map(both).collect()
}

fn assert_agreement(protocol: &str) {
    let seeds = iterations("FAULTLINE_SEEDS", 200);
    let agree = |values: &[Option<f64>; 2]| match *values {
        [Some(one), Some(other)] => (one - other).abs() < 1e-6,
        [one, other] => one == other,
    };
    let runs = on_all_cores(seeds, |seed| both_values(protocol, seed));
    let mut differences: BTreeMap<&str, Vec<String>> = BTreeMap::new();
    for (seed, run) in runs.iter().enumerate() {
        for (id, values) in run.iter().filter(|(_, values)| !agree(values)) {
            differences.entry(id).or_default().push(format!("seed {seed}: {values:?}"));
        }
    }
    let wrong = runs.iter().filter(|run| !run.iter().all(|(_, values)| agree(values))).count();
    print_result(&format!("{protocol}: the metrics of {wrong} of {seeds} runs disagree"));
    let report = differences.iter().map(|(id, found)| {
        format!(
            "{id} in {} runs, such as {}\n",
            found.len(),
            found[..found.len().min(3)].join(", ")
        )
    });
    assert!(differences.is_empty(), "{}", report.collect::<String>());
    // Even the few runs of plain `cargo test` give every metric a value to compare.
    for (index, (id, _)) in runs[0].iter().enumerate() {
        assert!(
            runs.iter().take(20).any(|run| run[index].1[0].is_some()),
            "no run has a value for {id}"
        );
    }
}

#[test]
fn the_metrics_of_raft_agree_with_a_second_computation() {
    assert_agreement("raft");
}

#[test]
fn the_metrics_of_paxos_agree_with_a_second_computation() {
    assert_agreement("paxos");
}

#[test]
fn the_metrics_of_gossip_agree_with_a_second_computation() {
    assert_agreement("rumour");
}
