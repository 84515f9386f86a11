//! A setting that cannot matter gets a warning, and no other setting does.

use super::conditions::{complaint, holds};
use super::run;
use faultline_kernel::{Knob, Unit};
use faultline_scenario::{Scenario, protocols, script};
use faultline_script::RemarkKind;
use faultline_sim::EventKind;

const IDLE: &str = "makes no difference here";

/// The second line gets a warning with this advice, which ends once that is followed.
#[track_caller]
fn warns(text: &str, advice: &str, repaired: &str) {
    let remark = complaint(text);
    assert_eq!((remark.line, remark.kind), (2, RemarkKind::Warning), "{remark}");
    assert!(remark.text.contains(IDLE) && remark.text.contains(advice), "{remark}");
    holds(&format!("{text}; {repaired}"));
}

#[test]
fn a_knob_about_saving_needs_a_slow_disk() {
    for start in [
        "raft A B C; set answer_before_saving",
        "2pc T A B; set vote_unsaved",
        "multipaxos A B C; set parallel_writes = on",
        "from mail/sandbox; set accept_early",
    ] {
        warns(
            start,
            "writes to disk take no time; add “set disk = 50ms” below this line",
            "set disk = 50ms",
        );
        holds(&format!("{start}; the disk of all takes 1ms"));
    }
}

#[test]
fn a_knob_can_need_another_one_or_a_restart() {
    warns("raft A B C; set chunk = 1", "“set snapshot_every = 4”", "set snapshot_every = 9");
    warns("multicast A B C; set ignore_causes", "“set order = causal”", "set order = causal");
    warns("locks L S A B; set ignore_changes", "“set compare_and_set = on”", "set compare_and_set");
    warns("paxos A B C; set forget_promise", "no node restarts", "crash A; restart A");
    holds("raft A B C; set answer_before_saving = off");
}

#[test]
fn a_knob_that_only_sets_a_timer_needs_a_wait() {
    warns("raft A B C; set heartbeat_ms = 20; A times out", "the heartbeat timer", "wait 21ms");
    warns("mail A B; set retry_ms = 30; crash B; send hi to B at A", "“wait 31ms”", "wait 31ms");
    holds("raft A B C; set heartbeat_ms = 20; A times out; > A reader can start the timers.");
    holds("rpc caller Shop, server Bank; set work_ms = 77; Shop calls Bank");
}

#[test]
fn of_two_values_for_a_knob_only_the_last_counts() {
    let remark =
        complaint("gossip 5; set fanout = 2; set fanout = 3; spread a rumour at n1; round");
    assert!(remark.line == 2 && remark.text.contains("line 3 sets it again"), "{remark}");
}

/// Requests, lost messages and crashes, with or without restarts.
fn faults(has_restarts: bool) -> String {
    let crash = |(node, at)| match has_restarts {
        true => format!("at {at}ms crash n{node}\nat {}ms restart n{node}\n", at + 100),
        false if node == 2 => format!("at {at}ms crash n{node}\n"),
        false => String::new(),
    };
    let crashes = String::from_iter([(1, 400), (2, 700)].map(crash));
    format!("at 1ms load every 60ms\nat 1ms loss 10%\n{crashes}at 1200ms")
}

/// What the nodes send to each other and to clients, and what breaks.
fn deeds(scenario: &Scenario) -> Vec<(u64, u8, u32, u8)> {
    let run = run(scenario);
    let deeds = run.log().iter_from(0).filter(|record| match record.kind() {
        EventKind::Send => record.node != record.other,
        kind => matches!(kind, EventKind::Answer | EventKind::Broken),
    });
    let mut all =
        Vec::from_iter(deeds.map(|it| (it.time.0, it.kind() as u8, it.node, it.subkind())));
    all.sort_unstable();
    all
}

/// The settings with which one of a knob's needs may be unmet.
fn other_settings(needs: &str) -> Vec<String> {
    let names = needs.split("; ").filter_map(|need| Some(need.split_once(" = ")?.0));
    let values = names.flat_map(|name| (0..5).map(move |value| format!("set {name} = {value}\n")));
    values.chain([String::new()]).collect()
}

#[test]
fn whatever_is_declared_not_to_matter_changes_no_run_with_faults() {
    let mut wrong = Vec::new();
    for (about, knobs) in protocols() {
        for (id, needs) in script::glossary(about.id).expect(about.id).vocabulary.needs {
            let &Knob { unit, min, default, .. } = knobs.iter().find(|it| it.id == *id).expect(id);
            let value = match unit {
                Unit::Switch => 1 - default,
                _ if default > min => default.midpoint(min),
                _ => default + 1,
            };
            let (line, mut is_checked) = (format!("set {id} = {value}\n"), false);
            let mut known = Vec::new();
            for others in other_settings(needs) {
                let (start, end) =
                    (format!("{}\n{others}", about.id), faults(!needs.contains("restart")));
                let quick = script::play(&[&*start, &line].concat());
                let is_idle = |it: &faultline_script::Remark| {
                    it.text.starts_with(&format!("{id} {IDLE}")) && !it.text.contains("timer")
                };
                if !quick.remarks.iter().any(is_idle)
                    || known.contains(&quick.scenario.as_ref().map(|it| it.config.clone()))
                {
                    continue;
                }
                known.push(quick.scenario.map(|it| it.config));
                let [with, without] = [&*line, ""].map(|line| {
                    script::play(&[&*start, line, &end].concat()).into_scenario().expect(id)
                });
                is_checked = true;
                wrong.extend((deeds(&with) != deeds(&without)).then(|| format!("{start}{line}")));
            }
            wrong.extend((!is_checked).then(|| format!("{}: {id} gets no warning", about.id)));
        }
    }
    assert_eq!(wrong, [""; 0]);
}
