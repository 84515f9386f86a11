//! The pictures of replication and commitment.

use crate::library::pictures::{picture_at, texts};
use faultline_kernel::NodeId;
use faultline_picture::{Picture, Rect, Shape, Subject};

/// The texts of the card of `n1`, `n2` and so on.
fn card(picture: &Picture, number: u32) -> Vec<&str> {
    texts(picture, |it| it == Subject::Node(NodeId(number - 1)))
}

fn has(texts: &[&str], words: &[&str]) -> bool {
    texts.windows(words.len()).any(|some| some == words)
}

fn count_in_figure(picture: &Picture, text: &str) -> usize {
    let all = texts(picture, |it| matches!(it, Subject::Figure | Subject::InFigure(_)));
    all.iter().filter(|it| **it == text).count()
}

#[test]
fn a_backup_says_why_it_refuses_a_write_while_there_is_no_primary() {
    for (story, time_us, count) in [("no-view-service", 1_630_000, 1), ("takeover", 690_000, 0)] {
        let picture = picture_at("primarybackup", story, time_us);
        assert_eq!(count_in_figure(&picture, "only a backup"), count, "{story}");
    }
}

#[test]
fn two_small_quorums_are_drawn_with_the_votes_that_make_them() {
    let picture = picture_at("pbft", "small-quorums", 88_000);
    assert!([3, 4].into_iter().all(|number| has(&card(&picture, number), &["agree", "2 of 4"])));
    let names = ["quorum for #1: x=1", "quorum for #1: x=2"];
    assert_eq!(names.map(|text| count_in_figure(&picture, text)), [1, 1]);
    // The second area takes in `n4`.
    assert_eq!(areas(&picture), [[true, false, true], [true, false, false]]);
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
