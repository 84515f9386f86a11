//! With broken rules and lost disks, a stale read in the clients' history has a live violation.

use crate::parallel::on_all_cores;
use crate::support::iterations::{all_iterations, print_result};
use crate::support::run_outcome::{failure_link, violations};
use faultline_analysis::chaos::{ALL_FAULTS, RAPID_FAULTS, chaos_with, with_clients};
use faultline_analysis::client_history;
use faultline_kernel::{OpKind, Operation, Outcome, Time, Value};
use faultline_scenario::{Input, Scenario};
use faultline_session::HeadlessRun;
use faultline_sim::{ClientEvent, ScheduledInput};
use std::collections::BTreeMap;

const UNTIL: Time = Time(2_400_000);

/// How long the linearizability checker may search.
const STEPS: u64 = 1_000_000;

/// Clients write no number from here on twice.
const UNIQUE_MIN: u64 = 100;

type Knobs = &'static [(&'static str, u64)];

/// Random faults and clients. Under two seeds of three, many nodes restart without their disks.
fn scenario(protocol: &str, knobs: Knobs, seed: u64) -> Scenario {
    let plain = |protocol| Scenario::plain(protocol, seed).expect("the protocol exists");
    let mut scenario = plain(protocol);
    scenario.config.extend(knobs.iter().map(|(knob, value)| ((*knob).to_owned(), *value)));
    // A chain gets only crashes, so it borrows the faults of a protocol with the same nodes.
    let victim = if protocol == "chain" { plain("primarybackup") } else { scenario.clone() };
    let mix = if seed % 2 == 1 { RAPID_FAULTS } else { ALL_FAULTS };
    let faults = chaos_with(&victim, &mix, seed, UNTIL).expect("the scenario is sound");
    for (number, scheduled) in (seed..).zip(faults.inputs) {
        if let Input::Restart { node } = scheduled.input
            && (number % 2 + 1) <= seed % 3
        {
            let input = Input::LoseDisk { node };
            scenario.inputs.push(ScheduledInput { at: scheduled.at, after: None, input });
        }
        scenario.inputs.push(scheduled);
    }
    with_clients(&scenario, seed, UNTIL).expect("its clients share variables")
}

/// An operation that a client knows to be done, with the events of its call and its answer.
struct Finished {
    operation: Operation,
    outcome: Outcome,
    began: u32,
    ended: u32,
}

/// In the order of their ends. A write that was repeated counts from its first call.
fn finished_operations(run: &HeadlessRun) -> Vec<Finished> {
    let (mut calls, mut first_calls) = (BTreeMap::new(), BTreeMap::new());
    let mut finished = Vec::new();
    for record in run.log().client_history() {
        let request = (record.caller, record.request);
        match record.client_event {
            ClientEvent::Call(operation) => {
                let first = operation.name.map(|it| *first_calls.entry(it).or_insert(record.event));
                calls.entry(request).or_insert((operation, first.unwrap_or(record.event)));
            }
            ClientEvent::Response(outcome) => {
                if let Some((operation, began)) = calls.remove(&request)
                    && matches!(outcome, Outcome::Done | Outcome::Found(_))
                {
                    finished.push(Finished { operation, outcome, began, ended: record.event });
                }
            }
        }
    }
    finished
}

/// When a read first returned a value that a confirmed write had replaced before the read began.
/// Only the values that a single operation writes are checked.
fn first_stale_read(run: &HeadlessRun) -> Option<Time> {
    let all = finished_operations(run);
    let is_stale = |read: &&Finished| {
        let Outcome::Found(value) = read.outcome else { return false };
        if matches!(value, Value::Number(..UNIQUE_MIN)) {
            return false;
        }
        let writes = all.iter().filter(|write| {
            write.operation.key == read.operation.key
                && matches!(write.operation.kind, OpKind::Write(_))
        });
        let source = writes.clone().find(|write| write.operation.kind == OpKind::Write(value));
        let written = source.map(|write| write.ended);
        (written.is_some() || value == Value::Nothing)
            && writes.clone().any(|newer| written < Some(newer.began) && newer.ended < read.began)
    };
    Some(run.log().get(all.iter().find(is_stale)?.ended)?.time)
}

/// Whether the run has a stale read, and what the live properties have missed.
fn check(scenario: &Scenario, property: &str) -> (bool, Option<String>) {
    let mut run = HeadlessRun::begin(scenario, true).expect("it is sound");
    run.record_clients();
    assert!(run.play_until(UNTIL));
    let (broken, stale) = (violations(&run), first_stale_read(&run));
    let is_reported = |at| broken.iter().any(|(id, time)| *id == property && *time <= at);
    // With quorums, two reads that overlap may disagree about the order of finished writes. That
    // is not linearizable, but neither read is stale, and neither comes after the other.
    let implies_linearizable = scenario.protocol != "leaderless";
    let missed = match stale {
        Some(at) => (!is_reported(at)).then_some(at),
        None if broken.is_empty() && implies_linearizable => {
            client_history::check_clients(&run, STEPS).ok().flatten().map(|it| it.at)
        }
        None => None,
    };
    (stale.is_some(), missed.map(|at| failure_link(scenario, Some(at))))
}

/// The variants take turns.
fn assert_reported(protocol: &str, property: &str, variants: &[Knobs]) {
    let runs = on_all_cores(all_iterations("FAULTLINE_SEEDS", 120), |seed| {
        let knobs = variants[usize::try_from(seed / 6).expect("small") % variants.len()];
        check(&scenario(protocol, knobs, seed), property)
    });
    let stale = runs.iter().filter(|(is_stale, _)| *is_stale).count();
    let missed: Vec<&String> = runs.iter().filter_map(|(_, missed)| missed.as_ref()).collect();
    let (all, count) = (runs.len(), missed.len());
    print_result(&format!("stale reads: {protocol}, in {stale} of {all} runs, {count} missed"));
    assert_eq!(missed.first(), None);
    assert!(stale > 0, "no run has a stale read");
}

#[test]
fn every_stale_read_of_primary_and_backups_is_reported() {
    let variants: [Knobs; 5] = [
        &[("asynchronous", 1)],
        &[("local_reads", 1)],
        &[("asynchronous", 1), ("local_reads", 1)],
        &[("obey_old_views", 1)],
        &[("servers", 2), ("timeout_ms", 150)],
    ];
    assert_reported("primarybackup", "fresh-reads", &variants);
}

#[test]
fn every_stale_read_of_a_chain_is_reported() {
    let variants: [Knobs; 5] = [
        &[("answer_early", 1)],
        &[("dirty_reads", 1)],
        &[("no_resend", 1)],
        &[("read_anywhere", 1), ("timeout_ms", 150)],
        &[("timeout_ms", 150)],
    ];
    assert_reported("chain", "fresh-reads", &variants);
}

#[test]
fn every_stale_read_of_quorums_is_reported() {
    let variants: [Knobs; 5] = [
        &[("quorums_may_miss", 1), ("read_quorum", 1), ("write_quorum", 2)],
        &[("clock_versions", 1)],
        &[("sloppy", 1)],
        &[("early_reads", 1)],
        &[],
    ];
    assert_reported("leaderless", "fresh-reads", &variants);
}

#[test]
fn every_stale_read_of_pbft_is_reported() {
    let variants: [Knobs; 4] = [
        &[("too_many_traitors", 1), ("traitor", 1), ("second_traitor", 2)],
        &[("small_quorums", 1), ("traitor", 1)],
        &[("believe_first", 1), ("traitor", 2)],
        &[("checkpoint_every", 2)],
    ];
    assert_reported("pbft", "right-answers", &variants);
}
