//! Numbers of the papers on failure detection, out of runs.

use crate::parallel::on_all_cores;
use crate::support::iterations::print_result;
use faultline_analysis::metrics::measure;
use faultline_kernel::{NodeId, Time};
use faultline_scenario::{Input, Scenario};
use faultline_session::HeadlessRun;
use faultline_sim::{EventKind, Record, ScheduledInput};

/// A group with the usual period, and nothing else.
fn swim_group(members: u64, seed: u64) -> Scenario {
    let mut scenario = Scenario::plain("swim", seed).expect("the protocol exists");
    scenario.config.insert("members".into(), members);
    scenario
}

const PERIOD: u64 = 200_000;

/// In which period after a crash the first ping to the crashed member fails, counted from 1.
fn periods_until_detected(members: u64, seed: u64) -> f64 {
    // By then the first period of every member has begun; the time of the crash differs by run.
    let crash = PERIOD * 3 / 2 + seed % 997 * 100;
    let mut scenario = swim_group(members, seed);
    scenario.config.insert("random_probes".into(), 1);
    // A member that had a ping under way must not confirm the crash before another one is sent.
    scenario.config.insert("suspicion_multiplier".into(), 20);
    let node = NodeId((seed % members) as u32);
    scenario.inputs.push(ScheduledInput {
        at: Time(crash),
        after: None,
        input: Input::Crash { node },
    });
    let wanted = ["first_failed_ping".to_owned(), "first_detection".to_owned()];
    // Nearly always a few periods are enough.
    let found = [8, 80].into_iter().find_map(|periods| {
        let until = Time(crash + PERIOD * periods);
        let measured = measure(&scenario, until, &wanted).expect("a sound scenario");
        Some((measured["first_failed_ping"]?, measured["first_detection"]?))
    });
    let (failed_ping, suspicion) = found.expect("80 periods are enough");
    // The ping fails in its period, and the suspicion follows at the end of that.
    assert!(failed_ping - 1.0 < suspicion, "{node}: {suspicion} after {failed_ping}");
    failed_ping
}

/// SWIM §3.1: the first period in which at least one of n − 1 others pings the crashed member comes
/// after 1 / (1 − (1 − 1/(n − 1))^(n − 1)) periods on average, towards e / (e − 1).
#[test]
fn a_crash_is_found_after_as_many_periods_as_the_paper_says() {
    const SEEDS: u64 = 3_000;
    for members in [5, 20] {
        let found = on_all_cores(SEEDS, |seed| periods_until_detected(members, seed));
        let mean = found.iter().sum::<f64>() / SEEDS as f64;
        let others = (members - 1) as f64;
        let chance = 1.0 - (1.0 - 1.0 / others).powf(others);
        let expected = 1.0 / chance;
        print_result(&format!(
            "swim, {members} members: found in period {mean:.3}, paper {expected:.3}"
        ));
        // Five standard errors of a geometric distribution.
        let error = 5.0 * (1.0 - chance).sqrt() / chance / (SEEDS as f64).sqrt();
        assert!((mean - expected).abs() < error, "{members}: {mean}, not {expected} ± {error}");
    }
}

/// SWIM §3.1: each member sends and answers one ping in a period, however large the group is.
#[test]
fn the_load_of_a_member_does_not_grow_with_the_group() {
    for members in [4, 16, 64, 256] {
        let mut recording = HeadlessRun::begin(&swim_group(members, 1), false).expect("sound");
        recording.play_until(Time(PERIOD * 11));
        let log = recording.log();
        let sent = log.iter_from(log.count_until(Time(PERIOD)));
        let sent = sent.filter(|record| record.kind() == EventKind::Send).count() as u64;
        let most = members * 10 * 2;
        assert!((most - members..=most + members).contains(&sent), "{members}: {sent}");
    }
}

/// How many suspicions fall in eight seconds in which no node crashes, out of so many heartbeats.
fn false_suspicions(threshold: u64, seed: u64) -> (u64, u64) {
    let mut scenario = Scenario::plain("detector", seed).expect("the protocol exists");
    scenario.config.insert("accrual".into(), 1);
    scenario.config.insert("window".into(), 200);
    scenario.config.insert("phi_thousandths".into(), threshold);
    scenario.network.latency_us = [1_000, 150_000];
    let mut recording = HeadlessRun::begin(&scenario, false).expect("a sound scenario");
    recording.play_until(Time(10_000_000));
    // In the first two seconds it learns.
    let log = recording.log();
    let all = |kind| {
        log.iter_from(log.count_until(Time(2_000_000))).filter(move |one| one.kind() == kind)
    };
    let about = recording.about();
    let wrong = |note: &&Record| about.notes[usize::from(note.subkind())].id == "suspects-by-phi";
    (all(EventKind::Note).filter(wrong).count() as u64, all(EventKind::Deliver).count() as u64)
}

/// The φ accrual failure detector: at a threshold Φ about one heartbeat in 10^Φ is too late, if
/// intervals are as they were. Here they are no normal distribution, so it is the order that
/// counts: each step up makes fewer mistakes, and the last one none.
#[test]
fn a_higher_threshold_makes_fewer_mistakes() {
    let mut before = u64::MAX;
    for threshold in [500, 1_000, 1_500, 2_000, 3_000, 8_000] {
        let runs = on_all_cores(20, |seed| false_suspicions(threshold, seed));
        let wrong: u64 = runs.iter().map(|(wrong, _)| wrong).sum();
        let heartbeats: u64 = runs.iter().map(|(_, heartbeats)| heartbeats).sum();
        let phi = threshold as f64 / 1_000.0;
        print_result(&format!("φ {phi}: {wrong} false suspicions out of {heartbeats} heartbeats"));
        assert!(wrong < before, "{threshold}: {wrong}");
        before = wrong.max(1);
    }
    assert_eq!(before, 1, "none at the last");
}
