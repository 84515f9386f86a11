//! What lanes suggest at a glance is true: how long things took, and when they happened.

use crate::library::pictures::{picture_at, texts};
use faultline_picture::{Picture, Rect, Shape, Subject};

fn shapes(picture: &Picture, is_wanted: fn(Subject) -> bool) -> impl Iterator<Item = &Shape> {
    picture.marks.iter().filter(move |it| is_wanted(it.subject)).flat_map(|it| &it.shapes)
}

fn boxes(picture: &Picture, is_wanted: fn(Subject) -> bool) -> Vec<Rect> {
    let rect = |shape: &Shape| if let Shape::Box(rect, ..) = shape { Some(*rect) } else { None };
    shapes(picture, is_wanted).filter_map(rect).collect()
}

#[test]
fn of_two_timed_operations_the_slower_one_is_clearly_longer() {
    // One write took 11 ms, and the next has been waiting for 40 ms.
    let picture = picture_at("raft", "three-data-centres", 640_000);
    let place = |wanted: &str| {
        let rect = |shape: &Shape| match shape {
            Shape::Text(rect, text, ..) if text.replace('\u{a0}', " ") == wanted => Some(*rect),
            _ => None,
        };
        shapes(&picture, |_| true).filter_map(rect).last().expect(wanted)
    };
    // A duration is written in its bar, or right behind it.
    let length = |duration: Rect| {
        let ends = |shape: &Shape| match shape {
            Shape::Box(rect, ..) => Some(*rect),
            Shape::Path(points, _) => {
                points.iter().map(|it| Rect::at(*it, Default::default())).reduce(Rect::joined)
            }
            _ => None,
        };
        let is_bar = |it: &Rect| it.gap_to(duration) < 15.0;
        let bars = shapes(&picture, |_| true).filter_map(ends).filter(is_bar);
        let bars = bars.filter(|it| (10.0..45.0).contains(&it.size().y));
        bars.map(|it| it.size().x).reduce(f32::max).expect("there is a bar")
    };
    let [quick, slow] = ["11 ms", "40 ms"].map(place).map(length);
    assert!(slow > 1.3 * quick, "{quick} and {slow} pixels");
}

#[test]
fn an_old_answer_does_not_leave_its_lane_at_the_present() {
    // The read is answered at 424 ms, and the lease ends soon after.
    for (time_us, is_shown) in [(425_000, true), (462_000, false)] {
        let picture = picture_at("raft", "lease-kept", time_us);
        let said = texts(&picture, |it| matches!(it, Subject::Client(_)));
        assert_eq!(!said.is_empty(), is_shown, "{time_us}: {said:?}");
    }
}

#[test]
fn the_box_of_a_violation_keeps_off_the_arrows_that_led_to_it() {
    let picture = picture_at("multicast", "own-timestamp", 75_000);
    let callout = boxes(&picture, |it| it == Subject::Violation)[0];
    let mut lines = 0;
    for shape in shapes(&picture, |it| matches!(it, Subject::Link(..) | Subject::Message(_))) {
        let Shape::Path(points, _) = shape else { continue };
        lines += 1;
        assert!(!points.windows(2).any(|it| callout.is_crossed(it[0], it[1])), "{points:?}");
    }
    assert!(lines >= 2);
}
