//! The arrows of lanes: straight, under labels, with words clear of heads, and pale when old.

use crate::library::pictures::{go_to, texts};
use crate::support::random_commands::open;
use faultline_kernel::{NodeId, Time};
use faultline_picture::{Mark, Paint, Picture, Point, Rect, Shape, Subject};
use faultline_scenario::Scenario;
use faultline_session::describe;
use serde_json::json;

/// Posts of n1 at 20 ms and of n3 at 120 ms, at a step at this time; an earlier step lies between.
fn two_posts(time_us: u64) -> Picture {
    let post = |at_us: u64, node: &str, post: &str| {
        let request = json!({ "post": post });
        json!({ "at_us": at_us, "do": "request", "node": node, "request": request })
    };
    let step = |at_us: u64| json!({ "at_us": at_us, "text": "Look.", "point": { "on": ["n2"] } });
    let scenario = json!({
        "format": 1, "protocol": "clocks", "version": 2, "seed": 1, "focus": "posts",
        "inputs": [post(20_000, "n1", "Hi"), post(120_000, "n3", "Bye")],
        "steps": [step(100_000), step(time_us)],
    });
    let mut session = open(&Scenario::from_json(&scenario.to_string()).expect("it is sound"));
    session.tell_story();
    go_to(&mut session, Time(time_us));
    describe::picture(&session, Point::new(900.0, 520.0))
}

/// The tip of the head of an arrow.
fn tip(mark: &Mark) -> Option<Point> {
    let is_arrow = matches!(mark.subject, Subject::Link(..) | Subject::Message(_));
    mark.shapes.iter().filter(|_| is_arrow).find_map(|shape| match shape {
        Shape::Path(points, Paint { fill: Some(_), .. }) => Some(points[0]),
        _ => None,
    })
}

fn words(mark: &Mark) -> impl Iterator<Item = Rect> {
    mark.shapes.iter().filter_map(|shape| match shape {
        Shape::Text(rect, ..) => Some(*rect),
        _ => None,
    })
}

#[test]
fn arrows_are_straight_and_under_labels_and_no_words_lie_on_a_head() {
    let picture = two_posts(200_000);
    let is_label = |it: &Mark| matches!(it.subject, Subject::InFigure(_)) && words(it).count() > 0;
    let first_label = picture.marks.iter().position(is_label).expect("posts have labels");
    assert!(picture.marks[first_label..].iter().all(|it| tip(it).is_none()));
    for shape in picture.marks.iter().filter(|it| tip(it).is_some()).flat_map(|it| &it.shapes) {
        assert!(!matches!(shape, Shape::Path(points, _) if points.len() > 3), "{shape:?}");
    }
    let tips: Vec<Point> = picture.marks.iter().filter_map(tip).collect();
    assert!(tips.len() >= 2);
    for rect in picture.marks.iter().flat_map(words) {
        assert!(tips.iter().all(|tip| rect.nearest_to(*tip) != *tip), "{rect:?}");
    }
}

#[test]
fn the_arrows_of_an_earlier_step_recede() {
    let picture = two_posts(200_000);
    let arrows: Vec<&Mark> = picture.marks.iter().filter(|it| tip(it).is_some()).collect();
    assert!(arrows.iter().any(|it| it.is_dimmed) && arrows.iter().any(|it| !it.is_dimmed));
    for arrow in arrows {
        assert_eq!(arrow.is_dimmed, matches!(arrow.subject, Subject::Link(NodeId(0), _)));
    }
}

#[test]
fn a_fan_in_flight_is_solid_and_then_dashed_and_has_at_most_one_pill() {
    let picture = two_posts(121_000);
    let is_message = |it: Subject| matches!(it, Subject::Message(_));
    let arrows = picture.marks.iter().filter(|it| is_message(it.subject) && tip(it).is_some());
    let is_dashed = |it: &Shape| matches!(it, Shape::Path(_, Paint { is_dashed: true, .. }));
    let forms = arrows.map(|it| [is_dashed(&it.shapes[0]), it.shapes.iter().any(is_dashed)]);
    assert_eq!(forms.collect::<Vec<_>>(), [[false, true]; 2]);
    assert!(texts(&picture, is_message).len() <= 1);
}

#[test]
fn the_words_of_a_short_arrow_stand_beside_it() {
    let story =
        faultline_scenario::library_scenario("queue", "slow-consumer").expect("it is there");
    let mut session = open(&story);
    session.tell_story();
    go_to(&mut session, story.steps[1].at_us);
    let picture = describe::picture(&session, Point::new(940.0, 560.0));
    let is_named = |it: &Shape| matches!(it, Shape::Text(_, text, ..) if text == "A1 again");
    let label = picture.marks.iter().find(|it| it.shapes.iter().any(is_named)).expect("it is said");
    let rect = words(label).next().expect("it has words");
    let arrow = picture.marks.iter().find(|it| it.subject == label.subject && tip(it).is_some());
    for shape in &arrow.expect("it has an arrow").shapes {
        assert!(!matches!(shape, Shape::Path(line, _) if rect.is_crossed(line[0], line[1])));
    }
}
