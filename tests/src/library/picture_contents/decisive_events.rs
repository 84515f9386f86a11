//! Outside a story, a picture keeps what has just happened and its causes in sight.

use super::other_runs::changed;
use crate::library::pictures::{picture_at, texts};
use faultline_kernel::NodeId;
use faultline_picture::{Paint, Picture, Shape, Subject};
use serde_json::json;

/// The width of the line of each arrow between two nodes that does not recede, or that does.
fn arrow_widths(picture: &Picture, is_dimmed: bool) -> Vec<f32> {
    let is_arrow = |subject| matches!(subject, Subject::Link(..));
    let marks = picture.marks.iter().filter(|it| is_arrow(it.subject) && it.is_dimmed == is_dimmed);
    let width = |shapes: &[Shape]| match shapes {
        [Shape::Path(_, Paint { stroke: None, .. }), Shape::Path(_, line), ..] => {
            Some(line.stroke?.1)
        }
        _ => None,
    };
    marks.filter_map(|mark| width(&mark.shapes)).collect()
}

#[test]
fn lanes_begin_before_the_crash_that_came_shortly_before_what_the_view_is_about() {
    let keys = json!({ "inputs": [
        { "at_us": 500_000, "do": "crash", "node": "n3" },
        { "at_us": 900_000, "do": "crash", "node": "n5" },
    ] });
    let picture = changed("swim", "crash", &keys, 1_950_000);
    let crashed = faultline_scenario::words::plain("picture-crashed");
    for node in [2, 4].map(NodeId) {
        let on_lane = texts(&picture, |it| it == Subject::InFigure(node));
        assert!(on_lane.contains(&crashed.as_str()), "{node}: {on_lane:?}");
    }
}

#[test]
fn the_messages_that_led_to_a_milestone_are_wider_than_the_others() {
    let picture = picture_at("mutex", "three-at-once", 120_000);
    let widths = arrow_widths(&picture, false);
    let widest = widths.iter().copied().fold(0.0, f32::max);
    let stressed = widths.iter().filter(|width| **width == widest).count();
    assert!((1..widths.len()).contains(&stressed), "{widths:?}");
}

#[test]
fn a_quorum_on_a_ring_is_one_area() {
    let keys = json!({ "places": {} });
    let picture = changed("mutex", "quorums", &keys, 75_000);
    let figure = picture.marks.iter().filter(|mark| mark.subject == Subject::Figure);
    let is_area = |shape: &&Shape| match shape {
        Shape::Path(_, paint) | Shape::Box(.., paint) => paint.is_faint,
        Shape::Text(..) | Shape::Sign(..) => false,
    };
    assert_eq!(figure.flat_map(|mark| &mark.shapes).filter(is_area).count(), 3);
}

#[test]
fn heartbeats_recede_beside_the_election_that_has_just_happened() {
    let picture = picture_at("raft", "slow-disk", 650_000);
    let [receding, others] = [true, false].map(|is_dimmed| arrow_widths(&picture, is_dimmed));
    assert!(!receding.is_empty() && !others.is_empty(), "{receding:?} and {others:?}");
    assert!(receding.iter().all(|thin| others.iter().all(|wide| thin < wide)), "{others:?}");
}
