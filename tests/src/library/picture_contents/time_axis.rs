//! How lanes share out their width, and how they show what lasts.

use crate::library::pictures::{go_to, picture_at, text_flaws, texts};
use crate::support::random_commands::open;
use faultline_kernel::{NodeId, Time};
use faultline_picture::{Paint, Picture, Point, Rect, Shape, Subject};
use faultline_scenario::Scenario;
use faultline_session::describe;
use serde_json::{Value, json};

/// A run of `clocks` with these inputs and steps at a time.
fn picture(inputs: &Value, steps: &Value, time_us: u64) -> Picture {
    let scenario = json!({
        "format": 1, "protocol": "clocks", "version": 2, "seed": 1, "focus": "posts",
        "inputs": inputs, "steps": steps,
    });
    let mut session = open(&Scenario::from_json(&scenario.to_string()).expect("it is sound"));
    session.tell_story();
    go_to(&mut session, Time(time_us));
    describe::picture(&session, Point::new(900.0, 520.0))
}

fn post(at_us: u64, text: &str) -> Value {
    json!({ "at_us": at_us, "do": "request", "node": "n1", "request": { "post": text } })
}

/// The middle of a text, and the first shape of its mark.
fn find<'a>(picture: &'a Picture, words: &str) -> (f32, &'a Shape) {
    let mut shapes = picture.marks.iter().flat_map(|it| it.shapes.iter().map(move |of| (of, it)));
    let found = shapes.find_map(|(shape, mark)| match shape {
        Shape::Text(rect, text, ..) if text.replace('\u{a0}', " ") == words => {
            Some((rect.centre().x, &mark.shapes[0]))
        }
        _ => None,
    });
    found.unwrap_or_else(|| panic!("{words}: {:?}", texts(picture, |_| true)))
}

/// The position of a time on an axis that is to scale and has the numbers 40 ms and 80 ms.
fn x(picture: &Picture, millis: f32) -> f32 {
    let [first, last] = ["40 ms", "80 ms"].map(|it| find(picture, it).0);
    first + (last - first) * (millis - 40.0) / 40.0
}

/// The dots of the events of n1, from left to right.
fn dots(picture: &Picture) -> Vec<f32> {
    let marks = picture.marks.iter().filter(|it| it.subject == Subject::InFigure(NodeId(0)));
    let dot = |shapes: &[Shape]| match shapes {
        [Shape::Box(rect, ..)] => Some(rect.centre().x),
        _ => None,
    };
    marks.filter_map(|it| dot(&it.shapes)).collect()
}

#[test]
fn a_long_wait_is_wider_than_a_short_one_also_on_an_uneven_axis() {
    let inputs = json!([10, 25, 100, 900].map(|ms| post(ms * 1_000, "Hi")));
    let picture = picture(&inputs, &json!([]), 920_000);
    let widths: Vec<f32> = dots(&picture).windows(2).map(|two| two[1] - two[0]).collect();
    assert!(widths.len() == 3 && widths.is_sorted() && widths[0] > 40.0, "{widths:?}");
    let said = texts(&picture, |it| it == Subject::Figure).join("|").replace('\u{a0}', " ");
    assert!(said.contains("time not to scale") && !said.contains("400 ms"), "{said}");
}

#[test]
fn what_happened_since_the_step_before_gets_more_of_the_axis() {
    let inputs = json!([11, 51, 91, 131, 171].map(|ms| post(ms * 1_000, "Hi")));
    let step = |at_us: u64| json!({ "at_us": at_us, "text": "Look." });
    let width = |steps: Value| {
        let picture = picture(&inputs, &steps, 190_000);
        find(&picture, "now").0 - dots(&picture).last().expect("there is a dot")
    };
    let plain = width(json!([]));
    let told = width(json!([step(160_000), step(190_000)]));
    assert!(told > 1.4 * plain, "{told} and {plain}");
}

#[test]
fn the_first_messages_of_a_run_take_most_of_the_axis() {
    let picture = picture(&json!([post(10_000, "Hi")]), &json!([]), 26_000);
    let width = find(&picture, "now").0 - dots(&picture)[0];
    assert!(width > 350.0, "{width}");
}

#[test]
fn the_label_of_a_crash_leaves_the_present_to_the_arrows_of_clients() {
    let inputs = json!([post(10_000, "Hi"), { "at_us": 60_000, "do": "crash", "node": "n1" }]);
    let picture = picture(&inputs, &json!([]), 60_001);
    let marks = picture.marks.iter().filter(|it| it.subject == Subject::InFigure(NodeId(0)));
    let right = marks.flat_map(|it| &it.shapes).find_map(|shape| match shape {
        Shape::Text(rect, text, ..) if text == "crashed" => Some(rect.right),
        _ => None,
    });
    assert!(right.expect("the crash has its label") < find(&picture, "now").0);
}

#[test]
fn two_lines_in_a_bar_stay_apart_in_a_magnified_picture() {
    let story =
        faultline_scenario::library_scenario("locks", "service-restarts").expect("it is there");
    let mut session = open(&story);
    session.tell_story();
    for step in &story.steps {
        go_to(&mut session, step.at_us);
        assert_eq!(text_flaws(&describe::picture(&session, Point::new(1_300.0, 780.0))), [""; 0]);
    }
}

#[test]
fn outages_say_how_long_they_last_and_end_at_the_present() {
    let inputs = json!([
        { "at_us": 10_000, "do": "crash", "node": "n3" },
        { "at_us": 60_000, "do": "restart", "node": "n3" },
        { "at_us": 70_000, "do": "pause", "node": "n2" },
    ]);
    let picture = picture(&inputs, &json!([]), 100_000);
    let words = texts(&picture, |it| it == Subject::InFigure(NodeId(2))).join(" ");
    assert_eq!(words.replace('\u{a0}', " "), "down for 50 ms crashed restarted");
    let lane = picture.marks.iter().filter(|it| it.subject == Subject::InFigure(NodeId(1)));
    let block = |shape: &Shape| if let Shape::Box(rect, ..) = shape { Some(*rect) } else { None };
    let pause: Rect = lane.flat_map(|it| &it.shapes).find_map(block).expect("it has a block");
    assert!((pause.centre().x - find(&picture, "for 30 ms").0).abs() < 40.0);
    assert!((pause.left - x(&picture, 70.0)).abs() < 1.0);
    assert!((pause.right - find(&picture, "now").0).abs() < 1.0);
}

#[test]
fn a_cut_link_is_a_bracket_over_its_own_time_and_parts_no_lanes() {
    let inputs = json!([
        { "at_us": 21_000, "do": "cut-link", "from": "n2", "to": "n1", "both": false },
        { "at_us": 62_000, "do": "heal" },
    ]);
    let picture = picture(&inputs, &json!([]), 100_000);
    let link = Subject::Link(NodeId(1), NodeId(0));
    assert_eq!(texts(&picture, |it| it == link), ["link cut", "n2 → n1"]);
    let wall = picture.marks.iter().find(|it| it.subject == link).map(|it| &it.shapes[0]);
    let Some(Shape::Path(ends, _)) = wall else { panic!("{wall:?}") };
    for (end, time) in ends.iter().zip([21.0, 62.0]) {
        assert!((end.x - x(&picture, time)).abs() < 1.0, "{time}");
    }
    let lane = picture.marks.iter().find(|it| it.subject == Subject::InFigure(NodeId(0)));
    let Some(Shape::Path(lane, _)) = lane.map(|it| &it.shapes[0]) else { panic!("{lane:?}") };
    assert!((10.0..30.0).contains(&(lane[0].y - ends[0].y)), "it is just above n1");
}

#[test]
fn the_rest_of_a_lease_is_dashed_beyond_the_present() {
    let picture = picture_at("multipaxos", "lease", 180_000);
    let marks = picture.marks.iter().filter(|it| it.subject == Subject::Figure);
    let end = |shape: &Shape| match shape {
        Shape::Path(points, Paint { is_dashed: true, .. }) if points.len() == 4 => {
            Some(points[1].x)
        }
        _ => None,
    };
    let end = marks.flat_map(|it| &it.shapes).find_map(end).expect("a lease has a known end");
    assert!(end > find(&picture, "now").0 + 50.0, "{end}");
}
