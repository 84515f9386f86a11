//! A link with a capacity transmits one message at a time, and drops what its queue cannot hold.

use super::step_by_step::{act, apply, assert_is_shared, sandbox, wait};
use crate::support::iterations::iterations;
use crate::support::random_commands::open;
use faultline_analysis::chaos::chaos;
use faultline_explain::playground;
use faultline_explain::settings::{self, SettingScope};
use faultline_kernel::{KeyedRng, NodeId, RngPurpose, Time};
use faultline_lab::log_export;
use faultline_picture::{Point, Subject};
use faultline_scenario::{Input, Scenario, library_scenario};
use faultline_session::picture::Figures;
use faultline_session::{Command, DisplayState, HeadlessRun, describe};
use faultline_sim::{Bandwidth, EventKind, Record};
use serde_json::{Value, json};

fn read(inputs: &[Value]) -> Result<Scenario, String> {
    let file = json!({
        "format": 1, "protocol": "video", "version": 1, "seed": 1,
        "network": { "latency_us": [10_000, 10_000] }, "inputs": inputs,
    });
    Scenario::from_json(&file.to_string()).map_err(|error| error.to_string())
}

fn limit(at_ms: u64, kbps: u32) -> Value {
    json!({ "at_us": at_ms * 1_000, "do": "bandwidth", "node": "n1", "kbps": kbps, "queue": 2 })
}

/// At 11, 12, 13 and 14 ms, the server sends 500 kbit over a link of 1000 kbit/s with a queue of
/// two. Returns the milliseconds at which these messages arrive, and at which they overflow.
fn burst(later: &[Value]) -> [Vec<u64>; 2] {
    let retry =
        |ms: u64| json!({ "at_us": ms * 1_000, "do": "fire", "node": "n2", "timer": "retry" });
    let inputs = [&[limit(0, 1_000), retry(1), retry(2), retry(3)], later].concat();
    let run = HeadlessRun::of(&read(&inputs).expect("it is valid"), Time(4_000_000));
    let run = run.expect("it runs");
    let times = |test: fn(&Record) -> bool| {
        let is_of_burst = |record: &&Record| {
            run.log().get(record.cause).is_some_and(|sent| sent.node == 0 && sent.time.0 < 20_000)
        };
        let records = run.log().iter_from(0).filter(|record| test(record)).filter(is_of_burst);
        records.map(|record| record.time.0 / 1_000).collect()
    };
    [times(|record| record.kind() == EventKind::Deliver), times(Record::is_overflow)]
}

#[test]
fn messages_take_turns_and_one_too_many_is_dropped() {
    assert_eq!(burst(&[]), [vec![521, 1_021, 1_521], vec![14]]);
}

#[test]
fn a_new_capacity_applies_to_what_is_left_in_the_queue() {
    assert_eq!(burst(&[limit(261, 500)])[0], [771, 1_771, 2_771]);
    let off = json!({ "at_us": 600_000, "do": "bandwidth", "node": "n1", "on": false });
    assert_eq!(burst(&[off])[0], [521, 610, 610]);
}

#[test]
fn the_queue_moves_up_when_a_message_is_taken_out() {
    let take = |word: &str, sent_us: u64| {
        let message = json!({ "from": "n1", "to": "n2", "sent_us": sent_us });
        json!({ "at_us": 100_000, "do": word, "message": message })
    };
    assert_eq!(burst(&[take("drop", 12_000)])[0], [521, 1_021]);
    assert_eq!(burst(&[take("deliver", 11_000)])[0], [100, 610, 1_110]);
}

#[test]
fn step_by_step_a_link_transmits_nothing() {
    let stop = json!({ "at_us": 100_000, "do": "step-by-step" });
    let go_on = json!({ "at_us": 1_100_000, "do": "hold", "on": false });
    assert_eq!(burst(&[stop, go_on])[0], [1_521, 2_021, 2_521]);
}

#[test]
fn a_file_keeps_each_scope_and_is_told_what_is_wrong() {
    let with = |keys: &str| {
        let input = format!(r#"{{"at_us":0,"do":"bandwidth",{keys}}}"#);
        read(&[serde_json::from_str(&input).expect("it is JSON")])
    };
    for keys in [
        r#""on":false"#,
        r#""kbps":1,"queue":0,"groups":[["n2"],[],["n1"]]"#,
        r#""kbps":9,"from":"n2","to":"n1""#,
        r#""kbps":9,"from":"n2","to":"n1","both":true"#,
    ] {
        let scenario = with(keys).expect(keys);
        assert_eq!(Scenario::from_json(&scenario.to_json()).expect(keys).inputs, scenario.inputs);
    }
    for (keys, reason) in [
        (r#""queue":1"#, "it needs kbps"),
        (r#""kbps":0"#, "from 1 to 100000000"),
        (r#""kbps":1,"queue":1001"#, "from 0 to 1000"),
        (r#""kbps":1,"node":"n3""#, "there is no n3"),
        (r#""kbps":1,"from":"n1","to":"n1""#, "to itself"),
    ] {
        let error = with(keys).expect_err(keys);
        assert!(error.contains(reason), "{error}");
    }
}

#[test]
fn random_faults_keep_the_first_limits_and_a_swarm_refuses_them() {
    let scenario = read(&[limit(0, 900), limit(5, 7)]).expect("it is valid");
    let mut inputs = chaos(&scenario, 1, Time(1_000_000)).expect("it is sound").inputs;
    inputs.retain(|scheduled| scheduled.input.sets_bandwidth());
    assert_eq!(inputs, scenario.inputs[..1]);
    let refusal = faultline_sim::swarm::check_inputs(&inputs).expect_err("it has no queues");
    assert!(refusal.contains("bandwidth"), "{refusal}");
}

#[test]
fn the_journal_the_sentence_and_the_graph_tell_of_an_overflow() {
    let mut session = open(&library_scenario("video", "infinite-bandwidth").expect("it exists"));
    apply(&mut session, Command::RunTo(Time(6_200_000)));
    let mut display = DisplayState::default();
    let narration =
        playground::point_at_narration(&session, &mut display).expect("it has a playground");
    assert_eq!(narration.sentences[0].id, "link-overflows");
    let lines = narration.journal.iter().filter(|line| line.text.contains("queue is full"));
    assert_eq!(lines.map(|line| 1 + line.repeats).sum::<usize>(), 3, "{:?}", narration.journal);
    let picture =
        describe::picture_with(&session, &display, Figures::ALL, Point::new(900.0, 520.0));
    let at_link = picture.marks.iter().filter(|mark| matches!(mark.subject, Subject::Link(..)));
    let drawn = format!("{:?}", at_link.collect::<Vec<_>>());
    assert!(drawn.contains("kbit/s") && drawn.contains("3 dropped"), "{drawn}");
}

#[test]
fn any_moves_on_crowded_links_can_be_replayed_and_shared() {
    let mut overflows = 0;
    for seed in 0..iterations("FAULTLINE_BANDWIDTH_SEEDS", 6) {
        let mut scenario = sandbox("raft");
        (scenario.network.loss_ppm, scenario.network.duplicate_ppm) = (100_000, 200_000);
        let (mut session, mut seen) = (open(&scenario), Vec::new());
        let mut rng = KeyedRng::new(seed, RngPurpose::Choose, &[]);
        for _ in 0..60 {
            let limit = Bandwidth::new(1 + rng.below(20) as u32, rng.below(4) as u32);
            let messages = describe::scene(session.timeline()).messages;
            let message = messages.get(rng.below(8) as usize).map(|message| message.name);
            let input = match (rng.below(9), message) {
                (0, Some(message)) => Input::Drop { message },
                (1, Some(message)) => Input::Deliver { message },
                (2, Some(message)) => Input::Delay { message, by_us: 30_000 },
                (3, Some(message)) => Input::Duplicate { message },
                (4, _) => session.timeline().step_by_step_switch(),
                (5, _) => settings::bandwidth_input(&session, SettingScope::All, None),
                (6, _) => {
                    settings::bandwidth_input(&session, SettingScope::Node(NodeId(1)), Some(limit))
                }
                _ => settings::bandwidth_input(&session, SettingScope::All, Some(limit)),
            };
            act(&mut session, input);
            wait(&mut session, rng.below(80));
            seen.push((session.timeline().moment(), describe::scene(session.timeline()).messages));
        }
        assert_is_shared(&session);
        overflows += log_export::csv(&session).matches("queue is full").count();
        for (moment, messages) in seen.into_iter().rev().step_by(7) {
            apply(&mut session, Command::Seek(moment));
            assert_eq!(
                describe::scene(session.timeline()).messages,
                messages,
                "seed {seed} at {moment:?}"
            );
        }
    }
    assert!(overflows > 0);
}
