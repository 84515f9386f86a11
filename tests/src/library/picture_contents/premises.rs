//! A picture states the premise of its run.

use crate::library::pictures::{go_to, outlines, pointing, texts};
use crate::support::random_commands::{apply, open};
use faultline_kernel::{NodeId, Time};
use faultline_picture::{Picture, Point, Subject};
use faultline_scenario::catalogue::protocol_catalogue::PLAYGROUND;
use faultline_scenario::{Input, Scenario, library_scenario};
use faultline_session::picture::Figures;
use faultline_session::{Command, Session, describe};

const LAPTOP: Point = Point::new(900.0, 520.0);

/// Raft with these further keys.
fn raft(keys: &str) -> Result<Scenario, String> {
    let json = format!(r#"{{"format": 1, "protocol": "raft", "version": 3, "seed": 1, {keys}}}"#);
    Scenario::from_json(&json).map_err(|error| error.to_string())
}

fn session(keys: &str) -> Session {
    open(&raft(keys).expect("it is sound"))
}

fn premise(picture: &Picture) -> String {
    texts(picture, |it| it == Subject::Premise).join(" ")
}

#[test]
fn a_rule_that_is_broken_on_purpose_is_stated_whole_on_every_stage() {
    let session = session(r#""config": {"forget_vote": 1}"#);
    for size in [LAPTOP, Point::new(300.0, 400.0)] {
        let stated = premise(&describe::picture(&session, size));
        assert!(stated.contains("roken") && stated.contains(": servers forget"), "{stated}");
        assert!(stated.ends_with("restart"), "{stated}");
    }
}

#[test]
fn named_settings_are_stated_with_their_values_and_kept_in_json() {
    let keys = r#""config": {"heartbeat_ms": 1234}, "premise": ["heartbeat_ms", "latency"]"#;
    let scenario = raft(keys).expect("it is sound");
    let stated = premise(&describe::picture(&open(&scenario), LAPTOP));
    assert!(stated.contains("1234 ms") && stated.ends_with("take 10 ms to 15 ms"), "{stated}");
    let json = serde_json::to_string(&scenario).expect("it can be written");
    assert_eq!(Scenario::from_json(&json).ok(), Some(scenario));
}

#[test]
fn a_premise_names_only_what_there_is() {
    let read = raft(r#""premise": ["hartbeat_ms"]"#);
    let error = read.expect_err("there is no such knob");
    assert!(error.contains("premise") && error.contains("heartbeat_ms"), "{error}");
    let many = raft(r#""premise": ["disk", "disk", "disk", "disk", "disk"]"#);
    assert!(many.is_err());
}

#[test]
fn loss_is_stated_while_it_lasts_and_moves_no_node() {
    let inputs = r#""inputs": [{"at_us": 100000, "do": "loss", "ppm": 150000},
        {"at_us": 200000, "do": "loss", "ppm": 0}]"#;
    let mut session = session(inputs);
    let first = outlines(&describe::picture(&session, LAPTOP));
    for (time, stated) in [(50, ""), (150, "15 % of all messages are lost"), (250, ""), (50, "")] {
        go_to(&mut session, Time(time * 1_000));
        let picture = describe::picture(&session, LAPTOP);
        assert_eq!((premise(&picture).as_str(), &outlines(&picture)), (stated, &first));
    }
}

#[test]
fn loss_that_the_user_brings_about_moves_no_node_either() {
    let mut session = session(r#""config": {"servers": 3}"#);
    let before = describe::picture(&session, LAPTOP);
    apply(&mut session, Command::Intervene(Input::Loss { ppm: 200_000 }));
    let after = describe::picture(&session, LAPTOP);
    assert_eq!([&before, &after].map(premise), ["", "20 % of all messages are lost"]);
    assert_eq!(outlines(&before), outlines(&after));
}

#[test]
fn loss_in_a_playground_stays_stated_while_other_notes_come_and_go() {
    let scenario = library_scenario("rumour", PLAYGROUND).expect("it is in the library");
    let mut session = open(&scenario);
    apply(&mut session, Command::Intervene(Input::Loss { ppm: 400_000 }));
    for millis in (0..1_500).step_by(50) {
        go_to(&mut session, Time(millis * 1_000 + 1));
        if millis == 500 {
            apply(&mut session, Command::Intervene(Input::cut(&[vec![NodeId(0), NodeId(1)]])));
        }
        for size in [LAPTOP, Point::new(360.0, 320.0)] {
            let picture = describe::picture_with(&session, &pointing(&session), Figures::ALL, size);
            let stated = premise(&picture);
            assert!(stated.starts_with("40 % ") && stated.ends_with("lost"), "{millis}: {stated}");
        }
    }
}
