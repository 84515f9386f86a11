//! Pictures of runs that no story has.

use crate::library::pictures::{go_to, texts};
use crate::support::random_commands::open;
use faultline_kernel::{NodeId, Time};
use faultline_picture::{Picture, Point, Subject};
use faultline_scenario::{Scenario, ScenarioFile, library_scenario, words};
use faultline_session::describe;
use serde_json::{Value, json};

/// A story of the library with other values for some of its keys, at a time.
pub(super) fn changed(protocol: &str, story: &str, keys: &Value, time_us: u64) -> Picture {
    let scenario = library_scenario(protocol, story).expect("it is there");
    let mut written = serde_json::to_value(scenario).expect("it can be written");
    (written["steps"], written["expect"], written["scene"]) = (json!([]), json!([]), json!(""));
    for (key, value) in keys.as_object().expect("they are a table") {
        written[key] = value.clone();
    }
    let scenario: Scenario = serde_json::from_value(written).expect("it can be read");
    let mut session = open(&scenario);
    session.tell_story();
    go_to(&mut session, Time(time_us));
    describe::picture(&session, Point::new(1_000.0, 620.0))
}

fn elect_n1() -> Value {
    json!({ "at_us": 10_000, "do": "fire", "node": "n1", "timer": "election" })
}

#[test]
fn many_routine_messages_stay_if_a_step_points_at_them() {
    let heartbeat = json!({ "at_us": 70_000, "do": "fire", "node": "n1", "timer": "heartbeat" });
    let keys = json!({
        "config": { "servers": 50 },
        "inputs": [elect_n1(), heartbeat],
        "steps": [{ "at_us": 71_000, "text": "Look.", "point": { "on": ["n1>*"] } }],
    });
    let picture = changed("raft", "first-leader", &keys, 71_000);
    let is_of_n1 = |it| matches!(it, Subject::Message(name) if name.from == NodeId(0));
    assert!(picture.marks.iter().filter(|it| is_of_n1(it.subject)).count() >= 49);
}

#[test]
fn a_heartbeat_of_an_old_term_renews_no_promise() {
    // n3 begins a later term alone, and then hears n1 again.
    let keys = json!({
        "focus": "timeline",
        "config": { "servers": 3, "read_mode": 2 },
        "inputs": [
            elect_n1(),
            { "at_us": 100_000, "do": "cut", "groups": [["n1", "n2"], ["n3"]] },
            { "at_us": 700_000, "do": "heal" },
            { "at_us": 700_001, "do": "fire", "node": "n1", "timer": "heartbeat" },
        ],
    });
    let picture = changed("raft", "first-leader", &keys, 718_000);
    let of_n3 = texts(&picture, |it| it == Subject::InFigure(NodeId(2)));
    let heard = words::plain("raft-picture-promise");
    assert!(texts(&picture, |it| it == Subject::InFigure(NodeId(1))).contains(&heard.as_str()));
    assert_eq!(of_n3.iter().filter(|it| **it == heard).count(), 0, "the last one ended long ago");
}

#[test]
fn two_of_three_copies_are_not_up_to_date_if_a_write_needs_one() {
    for (write_quorum, is_fresh) in [(1, false), (2, true)] {
        let keys = json!({ "config": { "write_quorum": write_quorum, "read_quorum": 3 } });
        let picture = changed("leaderless", "one-workload", &keys, 900_000);
        assert_eq!(texts(&picture, |_| true).contains(&"2 copies: up to date"), is_fresh);
    }
}

#[test]
fn a_focus_may_be_written_with_capitals() {
    let text = "format = 1\nprotocol = \"raft\"\nversion = 3\nseed = 1\nfocus = \"Votes\"";
    let scenario = ScenarioFile::from_toml(text).and_then(|file| file.scenario());
    assert_eq!(scenario.expect("it is sound").staging.focus(), "votes");
}

#[test]
fn a_duel_has_one_leader_when_the_rival_gives_way_and_not_when_it_crashes() {
    let tells_of_one_leader = |end: Value| {
        let propose = |at_us: u64, node, value| {
            let request = json!({ "propose": value });
            json!({ "at_us": at_us, "do": "request", "node": node, "request": request })
        };
        let cut = json!({ "at_us": 0, "do": "cut-link", "from": "n1", "to": "n2" });
        let inputs = [cut, propose(50_000, "n1", "blue"), propose(66_000, "n2", "red"), end];
        let picture = changed("paxos", "duel-led", &json!({ "inputs": inputs }), 300_000);
        let one_leader = words::plain("paxos-picture-one-leader");
        texts(&picture, |_| true).iter().any(|it| it.starts_with(&one_leader))
    };
    assert!(tells_of_one_leader(json!({ "at_us": 215_000, "do": "heal" })));
    let crash = json!({ "at_us": 215_000, "do": "crash", "node": "n2" });
    assert!(!tells_of_one_leader(crash));
}

#[test]
fn an_order_that_was_paid_long_ago_does_not_wait_until_its_caller_crashes() {
    let pay = |at_us: u64, node| json!({ "at_us": at_us, "do": "request", "node": node });
    let marks_of_n1 = |first_caller| {
        let mut inputs = vec![pay(1_000, first_caller)];
        // More requests than a view reads.
        inputs.extend((1..=210).map(|number| pay(number * 100_000, "n2")));
        inputs.push(json!({ "at_us": 21_100_000, "do": "crash", "node": "n1" }));
        let keys = json!({ "focus": "orders", "config": { "callers": 2 }, "inputs": inputs });
        let picture = changed("rpc", "reliable-network", &keys, 21_150_000);
        let of_n1 = picture.marks.iter().filter(|it| it.subject == Subject::InFigure(NodeId(0)));
        of_n1.map(|mark| mark.shapes.len()).sum::<usize>()
    };
    assert_eq!(marks_of_n1("n1"), marks_of_n1("n2"));
}
