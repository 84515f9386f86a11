//! The protocols whose figure is the lanes, and the faults on lanes.

use crate::library::pictures::{go_to, picture_at, texts};
use crate::support::random_commands::{apply, open};
use faultline_kernel::{NodeId, Time};
use faultline_picture::{Colour, Paint, Picture, Point, Rect, Shape, Subject};
use faultline_scenario::Scenario;
use faultline_session::picture::Figures;
use faultline_session::{Command, DisplayState, Session, describe};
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
fn played(protocol: &str, focus: &str, inputs: &Value) -> Session {
    let scenario = json!({
        "format": 1, "protocol": protocol, "version": 2, "seed": 1, "focus": focus,
        "inputs": inputs,
    });
    let mut session = open(&Scenario::from_json(&scenario.to_string()).expect("it is sound"));
    apply(&mut session, Command::RunTo(Time(100_000)));
    session
}

#[test]
fn each_event_has_its_vector() {
    let all = json!({ "focus": "posts" });
    let picture = super::other_runs::changed("clocks", "two-plans", &all, 320_000);
    assert_eq!(on_lane(&picture, 1), ["1", "2", "0", "0", "1", "0", "“8 pm”"]);
}

#[test]
fn the_arrows_of_messages_in_flight_end_in_the_order_of_their_arrival() {
    // The message from n1 has come further on its way, but arrives 150 ms after that from n2.
    let lanes = json!({ "focus": "posts" });
    let picture = super::other_runs::changed("clocks", "half-a-vector", &lanes, 341_000);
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
    let picture = picture_at("locks", "two-holders", 448_500);
    assert!(["holds token 1", "paused"].iter().all(|it| on_lane(&picture, 2).contains(it)));
    assert!(on_lane(&picture, 3).contains(&"holds token 2"));
    assert!(on_lane(&picture, 1).contains(&"refuses: 1 < 2"));
    assert!(in_figure(&picture).contains(&"two holders"));
}

#[test]
fn an_answer_is_held_back_while_its_question_is_in_flight() {
    let picture = picture_at("multicast", "question-first", 90_000);
    assert!(
        ["held back", "Yes", "waits for Tea?"].iter().all(|it| on_lane(&picture, 2).contains(it))
    );
    assert_eq!(texts(&picture, |it| matches!(it, Subject::Message(_))), ["Tea?"]);
}

#[test]
fn a_server_that_is_down_sends_nothing() {
    let inputs = json!([{ "at_us": 10_000, "do": "crash", "node": "n1" }, post(20_000, "n1")]);
    let words = on_lane(&describe::picture(&played("multicast", "deliveries", &inputs), LAPTOP), 0)
        .join(" ");
    assert_eq!(words.replace('\u{a0}', " "), "down for 90 ms crashed");
}

#[test]
fn a_snapshot_has_a_cut_and_counts_the_money_that_crosses_it() {
    let picture = picture_at("globalsnapshot", "on-the-way", 340_000);
    let sum = "Counted: $100 + $100 + $80 + $20 in transit = $300";
    assert!([sum, "cut"].iter().all(|it| in_figure(&picture).contains(it)));
    assert!(on_lane(&picture, 1).contains(&"$20 in transit"));
}

#[test]
fn a_deadlock_is_a_circle_of_arrows() {
    let picture = picture_at("mutex", "circle", 140_000);
    for (from, to) in [(0, 1), (1, 2), (2, 0)] {
        let link = Subject::Link(NodeId(from), NodeId(to));
        assert_eq!(texts(&picture, |it| it == link), ["waits for"], "{link:?}");
    }
}

#[test]
fn a_ring_counts_the_messages_of_an_election() {
    for (story, time_us, count) in [("best-order", 134_000, 11), ("worst-order", 187_500, 21)] {
        let picture = picture_at("election", story, time_us);
        let title = format!("{count} messages with a number");
        assert!(in_figure(&picture).contains(&title.as_str()), "{story}");
    }
}

#[test]
fn lanes_show_faults_and_tell_them_as_text() {
    let inputs = json!([
        { "at_us": 10_000, "do": "cut", "groups": [["n1"], ["n2", "n3"]] },
        post(20_000, "n1"),
        { "at_us": 50_000, "do": "crash", "node": "n3" },
        { "at_us": 60_000, "do": "pause", "node": "n2" },
    ]);
    let session = played("clocks", "posts", &inputs);
    let picture = describe::picture(&session, LAPTOP);
    assert_eq!(texts(&picture, |it| it == Subject::Partition), ["partition"]);
    assert!(texts(&picture, |it| matches!(it, Subject::Link(..))).contains(&"lost"));
    let words = [1, 2].map(|node| on_lane(&picture, node).join(" ").replace('\u{a0}', " "));
    assert_eq!(words, ["paused for 40 ms", "down for 50 ms crashed"]);
    let rows: Vec<String> =
        describe::figure_table(&session, &DisplayState::default(), Figures::ALL)
            .iter()
            .map(|row| row.join("|"))
            .collect();
    for row in
        ["10 ms||partition, until now", "20 ms|n1|stamp 20 ms to n2, lost", "50 ms|n3|crashed"]
    {
        assert!(rows.iter().any(|it| it == row), "{row}: {rows:?}");
    }
}

fn on_arrows(picture: &Picture) -> Vec<&str> {
    texts(picture, |it| matches!(it, Subject::Link(..)))
}

fn shapes_of(picture: &Picture, subject: Subject) -> impl Iterator<Item = &Shape> {
    picture.marks.iter().filter(move |mark| mark.subject == subject).flat_map(|mark| &mark.shapes)
}

/// The bar of a client in which these words stand, and whether it has the red of a violation.
fn operation(picture: &Picture, words: &str) -> (Rect, bool) {
    let has_words = |it: &Shape| matches!(it, Shape::Text(_, text, ..) if text == words);
    let mark = picture.marks.iter().find(|mark| mark.shapes.iter().any(has_words)).expect(words);
    let (Subject::Client(_), Shape::Box(rect, ..)) = (mark.subject, &mark.shapes[0]) else {
        panic!("“{words}” is in no bar of a client");
    };
    let is_red = |it: &Shape| {
        matches!(it, Shape::Box(.., Paint { stroke: Some((Colour::Violation, _)), .. }))
    };
    (*rect, mark.shapes.iter().any(is_red))
}

#[test]
fn a_stale_read_follows_a_fresh_one_while_the_write_is_open() {
    let picture = picture_at("primarybackup", "reads-at-backups", 164_100);
    let [open, fresh, stale] =
        ["write x=2 …", "read x → 2", "read x → 1"].map(|words| operation(&picture, words));
    assert!(open.0.left < fresh.0.left);
    assert!(fresh.0.right < stale.0.left && open.0.bottom < fresh.0.top);
    assert_eq!([open.1, fresh.1, stale.1], [false, false, true]);
    // The clients stand nowhere else.
    assert!(!texts(&picture, |_| true).iter().any(|text| text.starts_with("c1:")));
}

#[test]
fn the_lane_of_a_client_tells_of_a_server_that_is_down() {
    let scenario = json!({
        "format": 1, "protocol": "primarybackup", "version": 2, "seed": 1,
        "config": { "local_reads": 1 }, "focus": "history",
        "inputs": [
            { "at_us": 10_000, "do": "crash", "node": "n2" },
            { "at_us": 20_000, "do": "request", "node": "n2", "request": { "get": "x" } },
        ],
    });
    let mut session = open(&Scenario::from_json(&scenario.to_string()).expect("it is sound"));
    go_to(&mut session, Time(30_000));
    assert!(!operation(&describe::picture(&session, LAPTOP), "read x → no answer").1);
    let rows: Vec<String> =
        describe::figure_table(&session, &DisplayState::default(), Figures::ALL)
            .iter()
            .map(|row| row.join("|"))
            .collect();
    assert!(rows.contains(&"20 ms|Client c1|read x → no answer, until 20 ms".into()), "{rows:?}");
}

#[test]
fn a_past_broadcast_says_once_what_it_carried() {
    let picture = picture_at("primarybackup", "reads-at-backups", 140_000);
    assert_eq!(on_arrows(&picture).iter().filter(|it| **it == "x=1, view 1").count(), 1);
}

#[test]
fn lanes_have_only_the_kinds_of_message_that_they_name() {
    let picture = picture_at("locks", "two-holders", 448_500);
    let words = on_arrows(&picture);
    assert!(words.contains(&"token 2") && words.contains(&"write 11, token 1"), "{words:?}");
    let asks = shapes_of(&picture, Subject::Link(NodeId(3), NodeId(0)));
    let heads = asks.filter(|it| matches!(it, Shape::Path(_, Paint { fill: Some(_), .. })));
    assert_eq!(heads.count(), 0, "neither the release nor a request for the lock");
}

#[test]
fn a_partition_keeps_its_wall_when_it_has_healed() {
    let inputs = json!([
        { "at_us": 10_000, "do": "cut", "groups": [["n1"], ["n2", "n3"]] },
        post(20_000, "n1"),
        { "at_us": 60_000, "do": "heal" },
    ]);
    let picture = describe::picture(&played("clocks", "posts", &inputs), LAPTOP);
    let walls = shapes_of(&picture, Subject::Partition).filter(|it| matches!(it, Shape::Path(..)));
    assert_eq!(walls.count(), 2, "the wall, and the post at its end");
    assert_eq!(texts(&picture, |it| it == Subject::Partition), ["partition", "healed"]);
    assert_eq!(on_arrows(&picture).iter().filter(|it| **it == "lost").count(), 1);
}

#[test]
fn a_step_points_at_a_past_arrow_by_its_words_and_never_against_its_direction() {
    let missing = |target: &str| {
        let request = json!({ "put": "x", "value": 1 });
        let scenario = json!({
            "format": 1, "protocol": "primarybackup", "version": 2, "seed": 1,
            "config": { "local_reads": 1 }, "focus": "history",
            "inputs": [
                { "at_us": 45_000, "do": "crash", "node": "n2" },
                { "at_us": 50_000, "do": "request", "node": "n1", "request": request },
            ],
            "steps": [{ "at_us": 90_000, "text": "Look.", "point": { "on": [target] } }],
        });
        let mut session = open(&Scenario::from_json(&scenario.to_string()).expect("it is sound"));
        session.tell_story();
        go_to(&mut session, Time(90_000));
        describe::picture(&session, LAPTOP).left_out
    };
    assert_eq!([missing("n1>n2"), missing("figure:x=1, view 1")].concat(), [""; 0]);
    assert_eq!(missing("n2>n1"), ["→ n2>n1"]);
}
