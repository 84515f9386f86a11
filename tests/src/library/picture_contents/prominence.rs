//! The premise, the tally and the status line do not compete with what a picture is about.

use super::explanations::{explained, playground};
use crate::library::pictures::{STAGES, go_to, picture_at, texts};
use crate::library::stories_in_motion::story;
use faultline_kernel::Time;
use faultline_picture::{Picture, Subject};
use faultline_session::{DisplayState, describe};
use serde_json::json;

fn premise(picture: &Picture) -> String {
    texts(picture, |it| it == Subject::Premise).join(" ")
}

#[test]
fn a_playground_does_not_open_under_a_banner() {
    let mut session = playground("leaderless", &json!({ "focus": "quorums" }));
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
    assert!(premise(&describe::picture(&session, narrow)).contains("roken"));
    let last =
        session.story().view().and_then(|it| it.moments.last().copied()).expect("it has steps");
    go_to(&mut session, last);
    let pictures = [wide, narrow].map(|size| describe::picture(&session, size));
    assert_eq!(pictures.each_ref().map(|it| premise(it).contains("roken")), [true, false]);
    assert!(pictures.iter().all(|it| !texts(it, |it| it == Subject::Violation).is_empty()));
}

#[test]
fn the_premise_of_a_story_stays_beside_its_tally() {
    let mut session = story("pbft", "small-quorums");
    let second = session.story().view().map(|it| it.moments[1]).expect("it has steps");
    go_to(&mut session, second);
    let picture = describe::picture(&session, STAGES[0]);
    assert!(premise(&picture).contains("roken"));
    assert!(texts(&picture, |it| it == Subject::Figure).iter().any(|it| it.contains("2 of 4")));
}

#[test]
fn the_status_line_of_a_step_on_a_graph_is_not_about_a_message_that_has_gone() {
    let mut session = story("raft", "one-change-after-another");
    go_to(&mut session, Time(320_800));
    let arrival = describe::sentence(&session).expect("a vote has arrived");
    assert!(arrival.time > Time(311_000) && arrival.text.contains("RequestVote"), "{arrival:?}");
    assert_ne!(describe::status_line(&session, &DisplayState::default()), Some(arrival));
}
