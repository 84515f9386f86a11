//! The view *Sequence* keeps the order of events, says what it leaves out, and marks causes.

use super::{Played, about, start};
use crate::library::pictures::{STAGES, texts};
use faultline_explain::why;
use faultline_kernel::Time;
use faultline_picture::{Picture, Point, Shape, Subject};
use faultline_scenario::library_scenario;
use faultline_session::picture::Figures;
use faultline_session::{DisplayState, describe};
use faultline_sim::EventKind;

const EARLIER: &str = "Earlier events are not shown.";
/// A stage on which a short run is one band.
const LONG: Point = Point::new(4_000.0, 420.0);

/// A message as it is drawn.
struct Arrow {
    send: u32,
    /// Where it begins and ends, from left to right.
    ends: [f32; 2],
    width: f32,
}

fn arrows(picture: &Picture) -> Vec<Arrow> {
    let arrows = picture.marks.iter().filter_map(|mark| {
        let Shape::Path(points, paint) = mark.shapes.first()? else { return None };
        let Shape::Path(head, _) = mark.shapes.last()? else { return None };
        Some(Arrow { send: mark.sent_by?, ends: [points[0].x, head[0].x], width: paint.stroke?.1 })
    });
    arrows.collect()
}

fn in_sequence(mut played: Played) -> Played {
    played.session.set_view("sequence");
    played
}

/// Paxos up to this many milliseconds of the story in which a proposer adopts a value.
fn adoption(millis: u64) -> Played {
    let scenario = library_scenario("paxos", "adopted-value").expect("it is in the library");
    in_sequence(Played::until(scenario, Time(millis * 1_000)))
}

fn marking(causes: &[u32]) -> DisplayState {
    let mut display = DisplayState::default();
    display.causes = causes.to_vec();
    display
}

fn picture(played: &Played, causes: &[u32], size: Point) -> Picture {
    describe::picture_with(&played.session, &marking(causes), Figures::ALL, size)
}

fn says(picture: &Picture, text: &str) -> bool {
    texts(picture, |subject| subject == Subject::Legend).contains(&text)
}

/// The causes of a note, and the messages among them.
fn causes_of(played: &Played, note: u32) -> (Vec<u32>, Vec<u32>) {
    let causes = why::causes(&played.session, &about(note));
    let is_send =
        |it: &u32| played.run.log().get(*it).is_some_and(|it| it.kind() == EventKind::Send);
    let sends: Vec<u32> = causes.iter().copied().filter(is_send).collect();
    assert!(!sends.is_empty());
    (causes, sends)
}

fn bold_arrows(picture: &Picture) -> Vec<u32> {
    let bold = arrows(picture).into_iter().filter(|arrow| arrow.width > 2.0);
    let mut sends: Vec<u32> = bold.map(|arrow| arrow.send).collect();
    sends.sort_unstable();
    sends.dedup();
    sends
}

#[test]
fn a_reply_that_a_node_did_not_wait_for_arrives_after_its_next_messages_have_left() {
    let played = in_sequence(Played::story("paxos", "two-phases"));
    let (log, arrows) = (played.run.log(), arrows(&picture(&played, &[], LONG)));
    let mut late_replies = 0;
    let is_promise = |arrow: &&Arrow| {
        let kind = log.get(arrow.send).map(|record| usize::from(record.subkind()));
        kind.is_some_and(|kind| played.run.about().messages[kind].id == "promise")
    };
    for reply in arrows.iter().filter(is_promise) {
        let mut events = (0..).zip(log.iter_from(0));
        let arrival =
            events.find(|(_, it)| it.kind() == EventKind::Deliver && it.cause == reply.send);
        let Some((arrival, _)) = arrival else { continue };
        let receiver = log.get(reply.send).map(|record| record.other);
        let is_before =
            |it: &&Arrow| it.send < arrival && log.get(it.send).map(|it| it.node) == receiver;
        for sent in arrows.iter().filter(is_before) {
            let gap = reply.ends[1] - sent.ends[0];
            assert!(gap > 20.0, "{} arrives {gap} after {}", reply.send, sent.send);
            late_replies += usize::from(reply.send < sent.send);
        }
    }
    assert!(late_replies > 0);
}

#[test]
fn the_view_says_when_the_start_of_the_run_is_out_of_sight() {
    let long = in_sequence(Played::story("paxos", "duelling-proposers"));
    for size in STAGES {
        assert!(says(&picture(&long, &[], size), EARLIER), "{size:?}");
    }
    assert!(!says(&picture(&adoption(179), &[], LONG), EARLIER));
}

#[test]
fn the_causes_are_the_bold_arrows_and_the_table_names_them() {
    let played = adoption(179);
    let adopts = *played.notes("adopts").last().expect("a value is adopted");
    let (causes, sends) = causes_of(&played, adopts);
    let marked = picture(&played, &causes, LONG);
    assert_eq!(bold_arrows(&marked), sends);
    assert!(
        arrows(&marked).len() > sends.len() && says(&marked, "The bold arrows are the causes.")
    );

    let table = describe::figure_table(&played.session, &marking(&causes), Figures::ALL);
    let messages = table.iter().filter(|row| row[2].contains(" to ") && row[2].contains(", "));
    assert_eq!(messages.filter(|row| row[3] == "cause").count(), sends.len(), "{table:?}");
    assert!(table.iter().any(|row| row[3].is_empty()));
}

#[test]
fn causes_that_are_out_of_sight_are_shown_alone() {
    let mut scenario = start("raft");
    let loaded = r#"{"format": 1, "protocol": "raft", "version": 3, "seed": 1,
        "load": {"every_us": 40000}}"#;
    scenario.workload = faultline_scenario::Scenario::from_json(loaded).expect("valid").workload;
    let busy = Played::until(scenario, super::END);
    let duel = Played::story("paxos", "duelling-proposers");
    for (played, note) in [(busy, "leads"), (duel, "promises")] {
        let played = in_sequence(played);
        let (causes, sends) = causes_of(&played, played.notes(note)[0]);
        let alone = picture(&played, &causes, STAGES[0]);
        assert_eq!(bold_arrows(&alone), sends, "{note}");
        assert!(says(&alone, "Only the causes are shown.") && !says(&alone, EARLIER), "{note}");
    }
}
