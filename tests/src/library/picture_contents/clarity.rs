//! What keeps any picture from being misread.

use crate::library::pictures::{go_to, picture_at};
use crate::support::random_commands::{apply, open};
use faultline_kernel::{NodeId, Time};
use faultline_picture::{Colour, Picture, Point, Rect, Shape, Subject};
use faultline_scenario::{Input, is_listed, library_scenario, library_with_summaries};
use faultline_session::{Command, Session, describe};

const STAGE: Point = Point::new(940.0, 563.0);

/// A story at its step with this number.
fn at_step(protocol: &str, story: &str, number: usize) -> Session {
    let scenario = library_scenario(protocol, story).expect("it is there");
    let mut session = open(&scenario);
    session.tell_story();
    go_to(&mut session, scenario.steps[number - 1].at_us);
    session
}

fn step(protocol: &str, story: &str, number: usize) -> Picture {
    describe::picture(&at_step(protocol, story, number), STAGE)
}

fn places_of(picture: &Picture, words: &str) -> Vec<Rect> {
    let place = |shape: &Shape| match shape {
        Shape::Text(rect, text, ..) if text.starts_with(words) => Some(*rect),
        _ => None,
    };
    picture.marks.iter().flat_map(|mark| &mark.shapes).filter_map(place).collect()
}

#[test]
fn the_arrow_of_a_link_that_is_cut_one_way_has_that_direction() {
    for (from, to) in [(NodeId(1), NodeId(2)), (NodeId(2), NodeId(1))] {
        let mut session = at_step("raft", "first-leader", 1);
        apply(&mut session, Command::Intervene(Input::CutLink { from, to, both: false }));
        let is_cross = |it: &Shape| matches!(it, Shape::Sign(_, _, Colour::Warning));
        let marks = describe::picture(&session, STAGE).marks;
        let cut = marks.iter().find(|mark| mark.shapes.iter().any(is_cross));
        assert_eq!(cut.map(|it| it.subject), Some(Subject::Link(from, to)));
    }
}

#[test]
fn a_question_stands_above_its_reply_whichever_node_is_at_the_left() {
    for [asker, other] in [[150, 850], [850, 150]] {
        let point = serde_json::json!({ "on": ["n3>n2:Reply", "n2>n3:Echo"] });
        let scenario = serde_json::json!({
            "format": 1, "protocol": "echo", "version": 1, "seed": 1,
            "places": { "n1": [500, 100], "n2": [asker, 400], "n3": [other, 400] },
            "inputs": [{ "at_us": 0, "do": "request", "node": "n2" }],
            "steps": [{ "at_us": 50_000, "text": "Look.", "point": point }],
        });
        let mut session = open(&serde_json::from_value(scenario).expect("it can be read"));
        session.tell_story();
        go_to(&mut session, Time(50_000));
        let picture = describe::picture(&session, STAGE);
        let top = |words| places_of(&picture, words).iter().map(|it| it.top).reduce(f32::min);
        assert!(top("Echo").is_some() && top("Echo") < top("Reply"));
    }
}

#[test]
fn each_of_a_few_messages_that_a_step_points_at_has_its_words() {
    let picture = step("mutex", "quorums", 2);
    assert_eq!(places_of(&picture, "Request").len(), 4);
}

#[test]
fn an_even_axis_has_no_remark() {
    let even = picture_at("paxos", "duel-ended", 139_000);
    assert!(places_of(&even, "time not to scale").is_empty());
}

#[test]
fn only_the_arrows_of_lanes_recede_and_they_do_not_repeat_what_a_bar_says() {
    let picture = step("paxos", "duel-ended", 2);
    let mut lanes = picture.marks.iter().filter(|it| matches!(it.subject, Subject::InFigure(_)));
    assert!(lanes.all(|mark| !mark.is_dimmed));
    assert_eq!(places_of(&picture, "Prepare 6").len(), 1);
}

#[test]
fn at_a_step_lanes_have_no_dots_for_messages_without_arrows() {
    let picture = step("raft", "all-at-once", 3);
    assert!(picture.marks.iter().all(|mark| !matches!(mark.subject, Subject::Message(_))));
}

#[test]
fn a_read_that_was_promised_less_is_not_called_a_violation() {
    let session = at_step("leaderless", "fast-or-fresh", 3);
    let broken = describe::properties(session.timeline())
        .into_iter()
        .find_map(|row| row.broken)
        .expect("it is old");
    assert!(!describe::was_promised(session.timeline(), broken.event), "{}", broken.text);
    assert!(broken.text.contains("not promised") && !broken.text.contains("violated"));
}

#[test]
fn a_story_that_is_not_listed_still_opens() {
    let session = at_step("supervision", "rest-for-one", 1);
    assert!(!is_listed("supervision", "rest-for-one") && is_listed("supervision", "middle-fails"));
    assert!(library_with_summaries().iter().all(|row| row.title != session.timeline().title()));
}
