//! Names, places and pointers in files, links and the settings of a run.

use crate::forms::settings;
use faultline_kernel::{NodeId, Time};
use faultline_scenario::{Scenario, ScenarioFile, link};
use faultline_session::{Command, Session, saved};
use serde_json::{Value, json};

fn written() -> Value {
    json!({
        "format": 1, "protocol": "raft", "version": 3, "seed": 1,
        "names": { "n2": "Oslo" },
        "places": { "n3": [0, 1000] },
        "moved_from": { "n3": [] },
        "steps": [
            { "at_us": 1000, "text": "One.", "point": { "on": ["n1"] } },
            { "at_us": 1000, "text": "Two." },
            { "at_us": 9000, "text": "Three.", "point": { "on": ["n2>*"], "words": "Look" } },
        ],
    })
}

fn staged() -> Scenario {
    Scenario::from_value(&written()).expect("it is sound")
}

fn first_targets(scenario: &Scenario) -> Vec<&str> {
    let first = |step| scenario.pointer(step).map_or("", |pointer| &pointer.on[0]);
    (0..scenario.steps.len()).map(first).collect()
}

#[test]
fn points_names_and_places_are_written_where_they_were_read() {
    let scenario = staged();
    let value = serde_json::to_value(&scenario).expect("it can be written");
    for key in ["steps", "names", "places", "moved_from"] {
        assert_eq!(value[key], written()[key]);
    }
    assert_eq!(serde_json::from_value(value).ok().as_ref(), Some(&scenario));
    assert_eq!(link::decode(&link::encode(&scenario)), Ok(scenario));
}

#[test]
fn a_point_stays_with_its_step_when_others_are_removed() {
    let mut scenario = staged();
    assert_eq!(first_targets(&scenario), ["n1", "", "n2>*"]);
    scenario.steps.drain(..2);
    assert_eq!(first_targets(&scenario), ["n2>*"]);
}

#[test]
fn people_may_write_a_target_loosely() {
    let text = "format = 1\nprotocol = 'raft'\nversion = 3\nseed = 1\nnames.N2 = 'Oslo'\n\
                [[steps]]\nat = '1ms'\ntext = 'One.'\npoint.on = ['N1 > n2', 'Figure: A b']\n\
                [[steps]]\nat = '2ms'\ntext = 'Two.'\npoint.on = 'n1'";
    let read = ScenarioFile::from_toml(text).and_then(|file| file.scenario()).expect("it is read");
    assert_eq!(read.pointer(0).expect("it points").on, ["n1>n2", "figure:A b"]);
    assert_eq!(first_targets(&read), ["n1>n2", "n1"]);
    assert_eq!(read.staging.name(NodeId(1)), Some("Oslo"));
}

#[test]
fn what_is_wrong_is_named() {
    let point = "/steps/0/point";
    for (path, value, told) in [
        (point, json!({ "on": [] }), "steps: number 1: point: on: a step points at one to 6"),
        (point, json!({ "on": vec!["n1"; 7] }), "one to 6 things"),
        (point, json!({ "on": ["n1", "n1>n9"] }), "on: number 2: there is no n9"),
        (point, json!({ "on": ["client:x"] }), "“client:x” is none of n1, n1:TEXT"),
        (point, json!({ "on": ["figure:"] }), "it is empty"),
        (point, json!({ "on": ["n1"], "words": "x".repeat(49) }), "words: it has 49 characters"),
        ("/names", json!({ "n6": "A" }), "names: n6: there is no n6"),
        ("/names", json!({ "hotel": "A" }), "names: hotel: this is not the id of a node"),
        ("/names", json!({ "n1": "A", "n2": "A" }), "names: n2: n1 has this name"),
        ("/names", json!({ "n1": "n2" }), "the id of another node"),
        ("/names", json!({ "n1": "A\u{1b}[2J" }), "without control characters"),
        ("/names", json!({ "n1": "c1" }), "names: n1: this is the id of a client"),
        ("/names", json!({ "n1": 7 }), "names: n1: 7 is not a text"),
        ("/places", json!({ "n1": [0, 1001] }), "places: n1: both numbers must be from 0 to 1000"),
        ("/places", json!({ "n1": [0] }), "a list of 1 is not a list of 2"),
        ("/moved_from", json!({ "n1": [0, 1001] }), "moved_from: n1: both numbers must be from"),
        ("/moved_from", json!({ "n1": [0] }), "moved_from: n1: a list of 1 is not a list of 2"),
        ("/moved_from", json!({ "n6": [] }), "moved_from: n6: there is no n6"),
    ] {
        let mut wrong = written();
        *wrong.pointer_mut(path).expect("the key is there") = value;
        let error = Scenario::from_value(&wrong).expect_err(told).to_string();
        assert!(error.contains(told), "{error}");
    }
}

#[test]
fn a_node_that_was_moved_is_in_the_link_and_changes_no_run() {
    let scenario =
        faultline_scenario::library_scenario("raft", "first-leader").expect("it is there");
    let mut session = Session::open(scenario).expect("it is sound");
    session.apply(Command::RunTo(Time(200_000))).expect("it can be played");
    while session.work(100_000) {}
    let (before, short_link) =
        (saved::scenario_for_link(session.timeline()), saved::fragment(session.timeline()));
    session.place_node(NodeId(1), Some([250, 60_000]));
    session.place_node(NodeId(99), Some([0, 0]));
    let shared = link::decode(&saved::fragment(session.timeline())).expect("the link is sound");
    assert_eq!(shared.staging.place(NodeId(1)), Some([250, 1_000]));
    assert_eq!((&shared.check, &shared.branches), (&before.check, &before.branches));
    session.place_node(NodeId(1), None);
    assert_eq!(saved::fragment(session.timeline()), short_link);
}

#[test]
fn the_names_of_a_swarm_are_checked_in_one_pass() {
    let mut staging = faultline_scenario::Staging::default();
    staging.names.extend((1..=50_000).map(|it| (format!("n{it}"), format!("Town {it}"))));
    assert_eq!(staging.check(50_000), Ok(()));
    staging.names.insert("n9999".into(), "Town 1".into());
    let error = staging.check(50_000).expect_err("two have one name").to_string();
    assert!(error.contains("n9999: n1 has this name"), "{error}");
}

#[test]
fn forms_call_nodes_by_their_names() {
    let mut scenario = staged();
    scenario.remove_descriptions();
    scenario.staging.names.extend((1..=5).map(|it| (format!("n{it}"), format!("T{it}"))));
    let part = r#"{ "groups": [["n2"], ["n1", "n3", "n4", "n5"]], "latency_us": [40000, 50000] }"#;
    scenario.network.overrides.push(serde_json::from_str(part).expect("it is a part of a network"));
    let apart = Session::open(scenario).expect("it is sound");
    assert_eq!(settings::network_parts(&apart)[0].1, "T2 | T1, T3, T4, T5");
}
