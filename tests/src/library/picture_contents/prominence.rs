//! What a reader has brought about gets the space, and no other words compete with it.

use super::evidence::{crash, explained, link, playground};
use crate::library::pictures::{STAGES, go_to, picture_at, texts};
use crate::library::stories_in_motion::story;
use faultline_lab::picture::{Colour, Paint, Picture, Shape, Subject};
use faultline_lab::{NodeId, Time};
use serde_json::{Value, json};

fn premise(picture: &Picture) -> String {
    texts(picture, |it| it == Subject::Premise).join(" ")
}

fn end_of_curve(picture: &Picture) -> f32 {
    let figure = picture.marks.iter().filter(|it| it.subject == Subject::Figure);
    let mut dots = figure.flat_map(|it| &it.shapes).filter_map(|shape| match shape {
        Shape::Path(ends, _) if ends.len() == 2 && ends[0] == ends[1] => Some(ends[0].x),
        _ => None,
    });
    dots.next().expect("a curve ends in a dot")
}

#[test]
fn a_playground_does_not_open_under_a_banner() {
    let mut session = playground("leaderless", &Value::Null);
    let picture = explained(&mut session, 1);
    assert_eq!(premise(&picture), "");
    assert!(texts(&picture, |_| true).iter().any(|it| it.contains("R + W > N")));
}

#[test]
fn without_a_story_a_violation_is_drawn_with_the_broken_rule_and_the_tally() {
    let picture = picture_at("leaderless", "one-is-enough", 1_000_000);
    assert!(!texts(&picture, |it| it == Subject::Violation).is_empty());
    assert!(premise(&picture).contains("roken"));
    assert!(texts(&picture, |_| true).iter().any(|it| it.contains("R + W ≤ N")));
}

#[test]
fn a_violation_takes_the_line_of_the_premise_unless_both_have_space() {
    let mut session = story("raft", "forgotten-vote");
    let [wide, _, narrow] = STAGES;
    assert!(premise(&session.picture(narrow)).contains("roken"));
    let last = session.story().and_then(|it| it.moments.last().copied()).expect("it has steps");
    go_to(&mut session, last);
    let pictures = [wide, narrow].map(|size| session.picture(size));
    assert_eq!(pictures.each_ref().map(|it| premise(it).contains("roken")), [true, false]);
    assert!(pictures.iter().all(|it| !texts(it, |it| it == Subject::Violation).is_empty()));
}

#[test]
fn the_premise_of_a_story_stays_beside_its_tally() {
    let mut session = story("pbft", "small-quorums");
    let second = session.story().map(|it| it.moments[1]).expect("it has steps");
    go_to(&mut session, second);
    let picture = session.picture(STAGES[0]);
    assert!(premise(&picture).contains("roken"));
    assert!(texts(&picture, |it| it == Subject::Figure).iter().any(|it| it.contains("2 of 4")));
}

#[test]
fn a_trail_to_a_crashed_node_loses_its_words() {
    let keys =
        json!({ "inputs": [{ "at_us": 2_000, "do": "request", "node": "n1" }, crash(90, "n1")] });
    let mut session = playground("generals", &keys);
    let has_words = |time| !texts(&explained(&mut session, time), link(2, 1)).is_empty();
    assert_eq!([89, 91].map(has_words), [true, false]);
}

#[test]
fn a_node_has_a_lane_below_the_graph_once_it_takes_part() {
    let ask = json!({ "at_us": 2_000, "do": "request", "node": "n1" });
    let keys = json!({ "inputs": [ask, crash(60, "n3")] });
    let mut session = playground("echo", &keys);
    let names = |time| {
        let picture = explained(&mut session, time);
        texts(&picture, |it| !matches!(it, Subject::Node(_))).contains(&"n3")
    };
    assert_eq!([50, 70].map(names), [false, true]);
}

/// The share of the time axis that lies behind the beginning of an outage of n2.
fn share_since_crash(picture: &Picture) -> f32 {
    let shapes = |subject| {
        picture.marks.iter().filter(move |it| it.subject == subject).flat_map(|it| &it.shapes)
    };
    let outage = shapes(Subject::InFigure(NodeId(1))).find_map(|shape| match shape {
        Shape::Box(rect, _, Paint { stroke: Some((Colour::Warning, _)), .. }) => Some(*rect),
        _ => None,
    });
    let outage = outage.expect("n2 is down");
    let edge = shapes(Subject::Figure).find_map(|shape| match shape {
        Shape::Path(ruler, _)
            if ruler.len() > 2 && (ruler.last()?.x - outage.right).abs() < 1.0 =>
        {
            Some(ruler[0].x)
        }
        _ => None,
    });
    outage.size().x / (outage.right - edge.expect("the axis ends at the present"))
}

#[test]
fn lanes_give_the_time_since_a_fault_a_fair_share_after_a_long_idle_time() {
    let ask = |at_ms: u64| json!({ "at_us": at_ms * 1_000, "do": "request", "node": "n1" });
    let runs = [json!([ask(2), crash(900, "n2")]), json!([ask(2), crash(900, "n2"), ask(930)])];
    for inputs in runs {
        let mut session = playground("echo", &json!({ "inputs": inputs }));
        for time_ms in [940, 1_000, 1_200] {
            let share = share_since_crash(&explained(&mut session, time_ms));
            assert!((0.3..0.75).contains(&share), "{share} at {time_ms} ms of {inputs}");
        }
    }
}

#[test]
fn a_chart_magnifies_the_result_of_a_fault_unless_its_curves_have_come_to_rest() {
    for (fault_ms, is_magnified) in [(200, true), (3_000, false)] {
        let ask = json!({ "at_us": 2_000, "do": "request", "node": "n1" });
        let keys = json!({ "focus": "spread", "inputs": [ask, crash(fault_ms, "n2")] });
        let mut session = playground("rumour", &keys);
        let end = |time| end_of_curve(&explained(&mut session, time));
        let [before, after] = [fault_ms - 2, fault_ms + 2].map(end);
        assert_eq!(after < before - 50.0, is_magnified, "{before} {after}");
    }
}

#[test]
fn the_status_line_of_a_step_on_a_graph_is_not_about_a_message_that_has_gone() {
    let mut session = story("raft", "one-change-after-another");
    go_to(&mut session, Time(320_800));
    let arrival = session.sentence().expect("a vote has arrived");
    assert!(arrival.time > Time(311_000) && arrival.text.contains("RequestVote"), "{arrival:?}");
    assert_ne!(session.status_line(), Some(arrival));
}
