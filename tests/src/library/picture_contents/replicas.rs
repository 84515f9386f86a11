//! The pictures of replication and commitment.

use crate::library::pictures::{picture_at, texts};
use faultline_kernel::NodeId;
use faultline_lab::picture::{Picture, Rect, Shape, Subject};

/// The texts of the card of `n1`, `n2` and so on.
fn card(picture: &Picture, number: u32) -> Vec<&str> {
    texts(picture, |it| it == Subject::Node(NodeId(number - 1)))
}

/// The texts on its lane.
fn lane(picture: &Picture, number: u32) -> Vec<&str> {
    texts(picture, |it| it == Subject::InFigure(NodeId(number - 1)))
}

fn has(texts: &[&str], words: &[&str]) -> bool {
    texts.windows(words.len()).any(|some| some == words)
}

fn count_in_figure(picture: &Picture, text: &str) -> usize {
    let all = texts(picture, |it| matches!(it, Subject::Figure | Subject::InFigure(_)));
    all.iter().filter(|it| **it == text).count()
}

#[test]
fn blocked_participants_hold_their_places_and_the_coordinator_has_no_decision() {
    let Some(picture) = picture_at("commit", "blocked", 900_000) else { return };
    assert!(has(&card(&picture, 1), &["crashed", "decision", "none", "votes", "lost"]));
    assert!(has(&card(&picture, 3), &["Hotel", "blocked", "bed", "held"]));
    assert_eq!(count_in_figure(&picture, "blocked"), 3);
}

#[test]
fn a_confirmed_write_is_missing_at_the_new_primary() {
    let Some(picture) = picture_at("primarybackup", "asynchronous", 625_000) else { return };
    assert!(has(&card(&picture, 1), &["primary", "value", "x=2"]));
    assert!(has(&card(&picture, 2), &["primary", "value", "x=1"]));
    assert!(lane(&picture, 1).contains(&"write x=2: done"));
    assert!(lane(&picture, 2).contains(&"read x: got 1"));
}

#[test]
fn a_read_goes_back_while_a_write_has_no_quorum() {
    let Some(picture) = picture_at("leaderless", "new-then-old", 145_200) else { return };
    let told = ["write x=2: no answer yet", "read x: got 2", "read x: got 1"];
    assert!((1..).zip(told).all(|(number, text)| lane(&picture, number).contains(&text)));
    let names = ["x=2 stored so far", "write quorum: x=2", "read quorum"];
    assert_eq!(names.map(|text| count_in_figure(&picture, text)), [1, 0, 1]);
}

#[test]
fn two_small_quorums_are_drawn_with_the_votes_that_make_them() {
    let Some(picture) = picture_at("pbft", "small-quorums", 88_000) else { return };
    assert!([3, 4].into_iter().all(|number| has(&card(&picture, number), &["prepares", "2 of 4"])));
    let names = ["quorum for #1: x=1", "quorum for #1: x=2"];
    assert_eq!(names.map(|text| count_in_figure(&picture, text)), [1, 1]);
    // The second area takes in `n4`.
    assert_eq!(areas(&picture), [[true, false, true], [true, false, false]]);
}

#[test]
fn a_repeated_request_has_waited_since_its_first_attempt() {
    let Some(picture) = picture_at("primarybackup", "takeover", 700_000) else { return };
    let told = texts(&picture, |it| it == Subject::Figure);
    assert_eq!(told[1..], ["write x=1 at n1: done", "26", "write x=2 at n2: done", "526"]);
}

#[test]
fn an_update_is_pending_in_a_chain_as_far_as_it_has_come() {
    let Some(picture) = picture_at("chain", "down-the-chain", 71_000) else { return };
    let is_pending = |number| has(&card(&picture, number), &["pending", "x=1"]);
    assert_eq!([1, 2, 3, 4].map(is_pending), [true, true, false, false]);
}

/// For each area, whether it takes in `n1`, `n2` and `n3`.
fn areas(picture: &Picture) -> Vec<[bool; 3]> {
    let boxes = |subject| {
        let marks = picture.marks.iter().filter(move |mark| mark.subject == subject);
        marks.filter_map(|mark| match mark.shapes.first() {
            Some(Shape::Box(rect, ..)) => Some(*rect),
            _ => None,
        })
    };
    let node = |node| boxes(Subject::Node(NodeId(node))).next().expect("it has a card");
    let members = |area: Rect| [0, 1, 2].map(|it| area.encloses(node(it)));
    boxes(Subject::Figure).map(members).filter(|members| members.contains(&true)).collect()
}

#[test]
fn the_areas_of_a_write_and_a_read_overlap_only_if_the_quorums_do() {
    let Some(meet) = picture_at("leaderless", "two-of-three", 292_000) else { return };
    assert_eq!(areas(&meet), [[true, true, false], [true, false, true]]);
    let Some(miss) = picture_at("leaderless", "one-is-enough", 66_000) else { return };
    assert_eq!(areas(&miss), [[true, false, false], [false, true, false]]);
}

#[test]
fn the_lanes_show_what_a_traitor_told_each_replica() {
    let Some(picture) = picture_at("pbft", "two-stories", 77_000) else { return };
    let told = |node| texts(&picture, |it| it == Subject::InFigure(NodeId(node)));
    assert_eq!([1, 2, 3].map(told), [["#1: x=2"], ["#1: x=1"], ["#2: x=2"]]);
    assert!(has(&card(&picture, 2), &["prepares", "2 of 4"]));
    assert_eq!(["pre-prepare", "prepare"].map(|text| count_in_figure(&picture, text)), [1, 1]);
}
