//! Runs in which a line of the journal or a sentence is easily false, early or missing.

use faultline_explain::playground::{self, Journal};
use faultline_explain::retelling::retold_scenario;
use faultline_kernel::Time;
use faultline_scenario::{Scenario, library_scenario, script};
use faultline_session::HeadlessRun;
use serde_json::{Value, json};

fn scripted(text: &str) -> Scenario {
    script::play(&text.replace("; ", "\n")).into_scenario().expect(text)
}

fn planned(protocol: &str, keys: &Value) -> Scenario {
    let plain = Scenario::plain(protocol, 1).expect("it exists");
    let mut scenario = serde_json::to_value(plain).expect("it is JSON");
    for (key, value) in keys.as_object().expect("it has keys") {
        scenario[key] = value.clone();
    }
    Scenario::from_value(&scenario).expect("it is sound")
}

/// The lines of the journal that have a text, with their milliseconds. They must be the same for a
/// reader who has watched the run, and for one who opens it at its end.
#[track_caller]
fn lines(scenario: &Scenario, part: &str) -> Vec<(u64, String)> {
    let mut run = HeadlessRun::begin(scenario, true).expect("it is sound");
    let mut watched = Journal::default();
    while let Some(time) = run.run().next_due().filter(|time| *time <= scenario.default_end()) {
        run.play_until(time);
        watched.of_run(&run);
    }
    let [watched, opened] = [watched, Journal::default()].map(|mut journal| {
        let lines = journal.of_run(&run);
        let texts =
            lines.iter().map(|it| (it.moment.time.0 / 1_000, [&*it.text, &it.reason].join(" ")));
        Vec::from_iter(texts.filter(|(_, text)| text.contains(part)))
    });
    assert_eq!(watched, opened);
    opened
}

/// The only line that has a text.
#[track_caller]
fn line(scenario: &Scenario, part: &str) -> (u64, String) {
    let lines = lines(scenario, part);
    assert_eq!(lines.len(), 1, "{lines:#?}");
    lines[0].clone()
}

/// All that the playground says at the time of the last input.
fn said_at_last_input(scenario: &Scenario) -> String {
    said_at(scenario, scenario.inputs.last().expect("it has inputs").at)
}

fn said_at(scenario: &Scenario, time: Time) -> String {
    let mut run = HeadlessRun::begin(scenario, true).expect("it is sound");
    run.play_until(time);
    playground::narration_at_end(&run).expect("it has a playground").text()
}

#[track_caller]
fn assert_says(text: &str, right: &str, wrong: &str) {
    assert!(text.contains(right) && !text.contains(wrong), "{text}");
}

#[test]
fn the_count_of_a_rumour_follows_the_disks() {
    let start = "gossip A B; set k = 1; spread a rumour at A; A tells B; crash B";
    let (_, text) = line(&scripted(&format!("{start}; restart B; A tells B")), "has reached");
    assert!(text.contains("has reached 2 of 2 nodes. A was the last"), "{text}");

    // n3 crashes before its disk has the rumour.
    let inputs = json!([
        { "at_us": 1_000, "do": "request", "node": "n3" },
        { "at_us": 2_000, "do": "crash", "node": "n3" },
        { "at_us": 3_000, "do": "request", "node": "n1" },
    ]);
    let config = json!({ "nodes": 3, "k": 4 });
    let mut scenario = planned("rumour", &json!({ "config": config, "inputs": inputs }));
    scenario.network.disk_us = [5_000; 2];
    assert!(line(&scenario, "has reached").1.contains("2 of 3"));
}

#[test]
fn a_rumour_ends_when_its_last_message_has_arrived_or_is_lost() {
    let start = "gossip A B C; set blind; set k = 1";
    for (rest, count) in [
        ("spread a rumour at A; A tells B; B tells C; C tells A", "3 of 3"),
        ("set disk = 50ms; spread a rumour at A; A tells B; B tells C; C tells A", "3 of 3"),
        ("crash C; spread a rumour at A; A tells B; B tells C", "2 of 3"),
    ] {
        let (_, text) = line(&scripted(&format!("{start}; {rest}")), "has reached");
        assert!(text.contains(count), "{rest}: {text}");
    }
    let goes_on = scripted(&format!("{start}; spread a rumour at A; A tells B; B tells C"));
    assert_eq!(lines(&goes_on, "has reached"), []);
}

#[test]
fn a_value_is_chosen_once_by_the_first_disks_that_have_it() {
    let slow = "paxos proposers P, acceptors A B C; the disk of B takes 50ms; propose foo at P";
    let chosen =
        "The value foo is chosen. A and C accepted it in one ballot, and that is a quorum.";
    assert_eq!(line(&scripted(slow), "The value"), (40, chosen.to_owned()));
    let story = retold_scenario(&scripted(slow)).expect("it can be told");
    let step = |part| story.steps.iter().position(|it| it.text.contains(part)).expect(part);
    assert!(step("A and C accepted") < step("P learns"));
}

#[test]
fn a_value_is_not_chosen_by_an_action_while_the_disks_write() {
    let propose = json!({ "at_us": 0, "do": "request", "node": "n1" });
    let crash = json!({ "at_us": 200_000, "do": "crash", "node": "n6" });
    let config = json!({ "retry_ms": 1_000 });
    let mut scenario = planned("paxos", &json!({ "config": config, "inputs": [propose, crash] }));
    (scenario.network.latency_us, scenario.network.disk_us) = ([10_000; 2], [70_000; 2]);
    assert_eq!(line(&scenario, "The value").0, 240);
}

#[test]
fn a_vote_that_the_scenario_has_put_on_a_disk_counts() {
    let vote = json!({ "accepted": { "ballot": 1, "value": "blue" } });
    let inputs = json!([{ "at_us": 1_000, "do": "request", "node": "n2" }]);
    let scenario =
        planned("paxos", &json!({ "disks": { "n3": vote, "n4": vote }, "inputs": inputs }));
    assert_eq!(lines(&scenario, "The value"), [], "it was chosen before the run began");
    assert_says(&said_at_last_input(&scenario), "blue is chosen", "Too few");
}

#[test]
fn a_vote_on_the_disk_of_a_proposer_does_not_count() {
    let vote = json!({ "accepted": { "ballot": 1, "value": "blue" } });
    let inputs = json!([{ "at_us": 1_000, "do": "crash", "node": "n5" }]);
    let scenario =
        planned("paxos", &json!({ "disks": { "n1": vote, "n3": vote }, "inputs": inputs }));
    assert_says(&said_at_last_input(&scenario), "Too few", "blue is chosen");
}

#[test]
fn a_leader_is_not_said_to_count_on_a_server_that_has_moved_on() {
    let run = "A B C; A times out; cut off B; B times out; crash C; heal";
    let raft = said_at_last_input(&scripted(&format!("raft {run}")));
    assert_says(&raft, "B is already in a later term", "can still commit");
    let multipaxos = said_at_last_input(&scripted(&format!("multipaxos {run}")));
    assert_says(&multipaxos, "B has promised a higher ballot", "still reaches enough");

    let crash = json!({ "at_us": 1_000, "do": "crash", "node": "n4" });
    let only_crash = planned("pbft", &json!({ "inputs": [crash] }));
    assert!(said_at_last_input(&only_crash).contains("still reaches enough"));
    let inputs = json!([
        crash,
        { "at_us": 2_000, "do": "cut", "groups": [["n1"]] },
        { "at_us": 3_000, "do": "request", "node": "n5" },
        { "at_us": 3_000_000, "do": "heal" },
    ]);
    let pbft = said_at_last_input(&planned("pbft", &json!({ "inputs": inputs })));
    assert!(!pbft.contains("still reaches enough"), "{pbft}");
}

#[test]
fn a_prediction_is_left_out_where_a_changed_rule_makes_it_false() {
    let (raft, paxos) = ("raft A B C", "paxos proposers P, acceptors A B C");
    for (cluster, rule, rest, prediction) in [
        (raft, "commit_on_all", "A times out; crash C", "can still commit"),
        (raft, "commit_alone", "A times out; cut off A", "cannot commit"),
        (paxos, "accept_only_higher", "crash C", "can still finish"),
        (paxos, "ignore_accepted", "propose foo at P; crash C", "stays chosen"),
        ("gossip A B", "forget", "spread a rumour at A; A tells B; crash B", "no harm"),
    ] {
        let usual = said_at_last_input(&scripted(&format!("{cluster}; {rest}")));
        assert!(usual.contains(prediction), "{usual}");
        let changed = said_at_last_input(&scripted(&format!("{cluster}; set {rule}; {rest}")));
        assert!(!changed.contains(prediction), "{rule}: {changed}");
    }
    for (rule, is_final) in [(0, true), (1, false)] {
        let inputs = json!([{ "at_us": 100_000, "do": "request", "node": "n3" }]);
        let keys = json!({ "config": { "ignore_accepted": rule }, "inputs": inputs });
        let text = said_at(&planned("fastpaxos", &keys), Time(1_000_000));
        assert_eq!(text.contains("that is final"), is_final, "{text}");
    }
}

#[test]
fn an_entry_is_called_stored_only_if_the_disks_have_it() {
    let run = "set disk = 50ms; A times out; write x=1 at A";
    let (_, text) = line(&scripted(&format!("raft A B C; {run}")), "commits the write");
    assert!(text.contains("A majority has stored the log"), "{text}");
    for rule in ["answer_before_saving", "match_own_log"] {
        let scenario = scripted(&format!("raft A B C; set {rule}; {run}"));
        assert!(line(&scenario, "commits the write").1.contains("counts enough copies"));
        assert_eq!(lines(&scenario, "stored"), []);
        let events = HeadlessRun::of(&scenario, scenario.default_end()).expect("it runs");
        assert!(!events.transcript().contains("has stored"), "{rule}");
    }
}

#[test]
fn a_split_vote_is_named() {
    let story = library_scenario("raft", "split-vote").expect("it is in the library");
    let (_, text) = line(&story, "split");
    assert!(text.starts_with("The vote is split, so term 1 has no leader. n1 and n3"), "{text}");

    // All four servers vote for themselves, and the three spares do not count.
    let fire = |node| json!({ "at_us": 1_000, "do": "fire", "node": node, "timer": "election" });
    let (config, inputs) =
        (json!({ "servers": 4, "spares": 3 }), ["n1", "n2", "n3", "n4"].map(fire));
    let keys = json!({ "config": config, "inputs": inputs, "until_us": 100_000 });
    let (_, text) = line(&planned("raft", &keys), "split");
    assert!(text.contains("term 1") && text.contains("the 3 that it takes"), "{text}");

    let has_winner = scripted("raft A B C; cut off C; A times out; C times out; heal");
    assert_eq!(lines(&has_winner, "vote is split"), []);
}
