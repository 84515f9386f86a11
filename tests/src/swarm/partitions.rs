//! A swarm that is split and healed: its sides, its texts and its links.

use super::swarm_session::{apply, open};
use faultline_analysis::swarm::SwarmSession;
use faultline_kernel::Time;
use faultline_scenario::{Input, Scenario, ScenarioFile, link};
use faultline_session::Command;
use serde_json::{Value, json};

fn scenario(time: &str, nodes: u32, cuts: &[Value]) -> Result<Scenario, String> {
    let mut inputs = vec![json!({ "at_us": 100_000, "do": "request", "node": "n1" })];
    inputs.extend(cuts.iter().map(|groups| json!({ "at_us": 0, "do": "cut", "groups": groups })));
    let written = json!({
        "format": 1, "protocol": "rumour", "version": 1, "seed": 1, "time": time,
        "config": { "nodes": nodes, "k": 4 }, "inputs": inputs,
    });
    Scenario::from_value(&written).map_err(|error| error.to_string())
}

fn split(time: &str, nodes: u32) -> SwarmSession {
    let mut swarm = open(scenario(time, nodes, &[]).unwrap());
    let cut = swarm.split_in_half();
    apply(&mut swarm, Command::Intervene(cut));
    swarm
}

fn sizes(swarm: &SwarmSession) -> Vec<u32> {
    swarm.sides().iter().map(|side| side.count).collect()
}

#[test]
fn a_rumour_stays_on_its_side_until_the_network_heals() {
    for time in ["cycles", "timed"] {
        let mut swarm = split(time, 1_001);
        assert_eq!(sizes(&swarm), [500, 501], "the sides are shown at once");
        apply(&mut swarm, Command::RunTo(Time(2_000_000)));
        let sides = swarm.sides();
        let knowing = swarm.cells().filter(|cell| *cell != 0).count();
        assert!(knowing > 1);
        assert_eq!(sides[0].label, format!("{knowing} of 500 know"));
        assert_eq!(sides[1].label, "0 of 501 know");
        assert!(swarm.explanation(&sides)[0].starts_with("The rumour cannot reach 501 of"));

        apply(&mut swarm, Command::Intervene(Input::Heal));
        apply(&mut swarm, Command::RunTo(Time(9_000_000)));
        assert!(swarm.sides()[0].reached > 900);
        apply(&mut swarm, Command::Undo);
        assert_eq!(swarm.sides(), sides);
        apply(&mut swarm, Command::Undo);
        assert_eq!(sizes(&swarm), [1_001]);
    }
}

#[test]
fn a_link_to_a_split_swarm_is_short_and_gives_the_same_sides_and_journal() {
    let mut swarm = split("cycles", 100_000);
    apply(&mut swarm, Command::RunTo(Time(800_000)));
    let link = link::encode(&swarm.scenario_here());
    assert!(link.len() < 500, "{} characters", link.len());
    let other = open(link::decode(&link).unwrap());
    assert_eq!(other.sides(), swarm.sides());
    assert!(other.journal() == swarm.journal());
    assert_eq!(other.journal()[0].text, "The network splits.");
}

#[test]
fn a_partition_that_separates_nothing_leaves_the_one_before() {
    let cuts = [json!([["n1..n30", "n50"], ["n30..n39"]]), json!([["n1..n100"]]), json!([[]])];
    let scenario = scenario("cycles", 100, &cuts).unwrap();
    assert_eq!(Scenario::from_json(&scenario.to_json()).as_ref(), Ok(&scenario));
    assert_eq!(sizes(&open(scenario)), [30, 10, 60]);
}

#[test]
fn a_file_with_units_can_have_ranges() {
    let text = r#"
        format = 1
        protocol = "rumour"
        version = 1
        seed = 1
        time = "cycles"
        config = { nodes = 100 }
        inputs = [{ at = "0ms", do = "cut", groups = [["n1..n30"]] }]
    "#;
    let scenario = ScenarioFile::from_toml(text).and_then(|file| file.scenario()).unwrap();
    assert_eq!(sizes(&open(scenario)), [30, 70]);
}

#[test]
fn ranges_that_are_reversed_too_long_or_too_many_are_refused() {
    for (range, count, error) in [
        ("n9..n3", 1, "n9..n3"),
        ("n1..", 1, "n1.."),
        ("n1..n101", 1, "there is no n101"),
        ("n1..n1000000", 5, "more than 4000000 nodes"),
    ] {
        let message = scenario("cycles", 100, &vec![json!([[range]]); count]).err().unwrap();
        assert!(message.contains(error), "{range}: {message}");
    }
}
