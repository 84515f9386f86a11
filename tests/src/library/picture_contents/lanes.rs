//! The protocols whose figure is the lanes, and the faults on lanes.

use crate::library::pictures::{picture_at, texts};
use crate::support::random_commands::{apply, open};
use faultline_kernel::{NodeId, Time};
use faultline_lab::picture::{Picture, Point, Shape, Subject};
use faultline_lab::{Command, Scenario, Session};
use serde_json::{Value, json};

const LAPTOP: Point = Point::new(900.0, 520.0);

fn on_lane(picture: &Picture, node: u32) -> Vec<&str> {
    texts(picture, |it| it == Subject::InFigure(NodeId(node)))
}

fn in_figure(picture: &Picture) -> Vec<&str> {
    texts(picture, |it| it == Subject::Figure)
}

fn post(at_us: u64, node: &str) -> Value {
    json!({ "at_us": at_us, "do": "request", "node": node, "request": { "post": "Hi" } })
}

/// The first 100 ms of a run with these inputs.
fn played(protocol: &str, inputs: &Value) -> Session {
    let scenario =
        json!({ "format": 1, "protocol": protocol, "version": 2, "seed": 1, "inputs": inputs });
    let mut session = open(&Scenario::from_json(&scenario.to_string()).expect("it is sound"));
    apply(&mut session, Command::RunTo(Time(100_000)));
    session
}

#[test]
fn each_event_has_its_vector() {
    let Some(picture) = picture_at("clocks", "two-plans", 320_000) else { return };
    assert_eq!(on_lane(&picture, 1), ["1", "2", "0", "0", "1", "0", "“8 pm”"]);
}

#[test]
fn the_arrows_of_messages_in_flight_end_in_the_order_of_their_arrival() {
    // The message from n1 has come further on its way, but arrives 150 ms after that from n2.
    let Some(picture) = picture_at("clocks", "half-a-vector", 341_000) else { return };
    let tip = |from| {
        let link = (NodeId(from), NodeId(2));
        let is_sent = |it| matches!(it, Subject::Message(name) if (name.from, name.to) == link);
        let marks = picture.marks.iter().filter(|mark| is_sent(mark.subject));
        let paths = marks.flat_map(|mark| &mark.shapes).filter_map(|shape| match shape {
            Shape::Path(points, _) => Some(points),
            _ => None,
        });
        paths.flatten().map(|point| point.x).reduce(f32::max).expect("it has an arrow")
    };
    assert!(tip(0) > tip(1) + 10.0, "{} and {}", tip(0), tip(1));
}

#[test]
fn a_paused_worker_holds_its_lease_beside_the_next_one_and_is_refused() {
    let Some(picture) = picture_at("locks", "two-holders", 448_500) else { return };
    assert!(["holds token 1", "paused"].iter().all(|it| on_lane(&picture, 2).contains(it)));
    assert!(on_lane(&picture, 3).contains(&"holds token 2"));
    assert!(on_lane(&picture, 1).contains(&"refuses: 1 < 2"));
    assert!(in_figure(&picture).contains(&"two believe they hold the lock"));
}

#[test]
fn an_answer_is_held_back_while_its_question_is_in_flight() {
    let Some(picture) = picture_at("multicast", "question-first", 90_000) else { return };
    assert!(
        ["holds back", "Yes", "waits for n1"].iter().all(|it| on_lane(&picture, 2).contains(it))
    );
    assert_eq!(texts(&picture, |it| matches!(it, Subject::Message(_))), ["Tea?"]);
}

#[test]
fn a_server_that_is_down_sends_nothing() {
    if picture_at("multicast", "fifo", 0).is_none() {
        return;
    }
    let inputs = json!([{ "at_us": 10_000, "do": "crash", "node": "n1" }, post(20_000, "n1")]);
    assert_eq!(on_lane(&played("multicast", &inputs).picture(LAPTOP), 0), ["crashed"]);
}

#[test]
fn a_snapshot_has_a_cut_and_counts_the_money_that_crosses_it() {
    let Some(picture) = picture_at("globalsnapshot", "on-the-way", 340_000) else { return };
    let sum = "Snapshot: $280 on servers + $20 in channels = $300";
    assert!([sum, "cut"].iter().all(|it| in_figure(&picture).contains(it)));
    assert!(on_lane(&picture, 1).contains(&"in channel"));
}

#[test]
fn a_deadlock_is_a_circle_of_arrows() {
    let Some(picture) = picture_at("mutex", "circle", 140_000) else { return };
    for (from, to) in [(0, 1), (1, 2), (2, 0)] {
        let link = Subject::Link(NodeId(from), NodeId(to));
        assert_eq!(texts(&picture, |it| it == link), ["waits for"], "{link:?}");
    }
}

#[test]
fn a_ring_counts_the_messages_of_an_election() {
    for (story, time_us, count) in [("best-order", 134_000, 11), ("worst-order", 187_500, 21)] {
        let Some(picture) = picture_at("election", story, time_us) else { return };
        let title = format!("Messages with a number: {count}");
        assert!(in_figure(&picture).contains(&title.as_str()), "{story}");
    }
}

#[test]
fn lanes_show_faults_and_tell_them_as_text() {
    if picture_at("clocks", "two-plans", 0).is_none() {
        return;
    }
    let inputs = json!([
        { "at_us": 10_000, "do": "cut", "groups": [["n1"], ["n2", "n3"]] },
        post(20_000, "n1"),
        { "at_us": 50_000, "do": "crash", "node": "n3" },
        { "at_us": 60_000, "do": "pause", "node": "n2" },
    ]);
    let session = played("clocks", &inputs);
    let picture = session.picture(LAPTOP);
    assert_eq!(texts(&picture, |it| it == Subject::Partition), ["partition"]);
    assert!(texts(&picture, |it| matches!(it, Subject::Link(..))).contains(&"lost"));
    assert_eq!([on_lane(&picture, 1), on_lane(&picture, 2)], [["paused"], ["crashed"]]);
    let rows: Vec<String> = session.figure_table().iter().map(|row| row.join("|")).collect();
    for row in ["10 ms||partition, until now", "20 ms|n1|post to n2, lost", "50 ms|n3|crashed"] {
        assert!(rows.iter().any(|it| it == row), "{row}: {rows:?}");
    }
}
