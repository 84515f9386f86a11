//! Where the names and timestamps of events are written.

use faultline_kernel::Time;
use faultline_picture::{Point, Rect, Shape};
use faultline_scenario::ScenarioFile;
use faultline_session::{Command, Session, describe};

const CROWDED: &str = "P1: e11 e12 e13 e14 e15
P2: e21 e22 e23 e24 e25 e26
P3: e31 e32 e33 e34
e12 -> e22
e23 -> e32
e31 -> e21
e33 -> e14
e24 -> e13
e15 -> e25
";

#[test]
fn in_narrow_columns_no_name_stands_beside_the_vector_of_another_event() {
    let scenario = ScenarioFile::from_bytes(CROWDED.as_bytes()).unwrap().scenario().unwrap();
    let mut session = Session::open(scenario).unwrap();
    crate::support::random_commands::apply(&mut session, Command::RunTo(Time(60_000_000)));
    let picture = describe::picture(&session, Point::new(700.0, 420.0));
    let texts = |begins: fn(char) -> bool| -> Vec<Rect> {
        let shapes = picture.marks.iter().flat_map(|mark| &mark.shapes);
        let areas = shapes.filter_map(|shape| match shape {
            Shape::Text(rect, text, ..) if text.starts_with(begins) => Some(*rect),
            _ => None,
        });
        areas.collect()
    };
    let (names, entries) = (texts(|first| first == 'e'), texts(|first| first.is_ascii_digit()));
    assert_eq!((names.len(), entries.len()), (15, 45));
    for name in names {
        assert!(entries.iter().all(|entry| entry.bottom < name.top || name.bottom < entry.top));
    }
}
