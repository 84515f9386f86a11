use super::*;
use crate::base::geometry::{Point, Rect};
use crate::base::shapes::{Colour, Shape};
use crate::input::space_time::SpaceTime;
use faultline_kernel::{NodeId, Span, Time};

/// The texts of the marks with a role, with their places.
fn texts(drawing: &Drawing, role: Role) -> Vec<(&str, Rect)> {
    let shapes = drawing.marks().filter(|mark| mark.role == role).flat_map(|mark| mark.shapes);
    let mut texts = Vec::new();
    for shape in shapes {
        if let Shape::Text(place, text, ..) = shape {
            texts.push((text.as_str(), *place));
        }
    }
    texts
}

fn words(drawing: &Drawing, role: Role) -> Vec<&str> {
    texts(drawing, role).into_iter().map(|(text, _)| text).collect()
}

fn heading(name: &str) -> RowHeading {
    let (short_name, status) = ("n1".to_owned(), "leader".to_owned());
    RowHeading { node: NodeId(0), name: name.to_owned(), short_name, status, badge: None }
}

#[test]
fn a_narrow_diagram_keeps_the_name_of_a_node_and_has_fewer_times() {
    let diagram = SpaceTimeDiagram {
        run: SpaceTime::default(),
        rows: vec![heading("Acceptor 1")],
        until: Time(30),
        length: Span(40),
        time_label: |time| time.0.to_string(),
        tick_min: Span(1),
        selected: None,
        causes: Vec::new(),
    };
    let [wide, narrow] =
        [600.0, 270.0].map(|width| diagram.lay_out(&Default::default(), Point::new(width, 100.0)));
    assert_eq!(words(&wide, Role::Heading), ["Acceptor 1", "leader"]);
    assert_eq!(words(&narrow, Role::Heading), ["Acceptor 1", "n1"]);
    assert_eq!(words(&wide, Role::Axis), ["0", "10", "20", "30"], "no time is before the run");
    assert_eq!(words(&narrow, Role::Axis), ["0", "20"]);
}

#[test]
fn a_table_grows_until_all_its_texts_are_whole_and_apart() {
    let cells = vec![TableCell::Value("a value of many words".to_owned()); 3];
    let table = Table { columns: vec!["field".to_owned(); 3], rows: vec![(heading("n1"), cells)] };
    let drawing = table.lay_out(&[], 100.0);
    let [(_, first), (_, second), (_, last)] = texts(&drawing, Role::Cell)[..] else {
        panic!("every cell has its text")
    };
    assert!(first.right < second.left && second.right < last.left);
    assert!(last.right < drawing.size().x);
}

#[test]
fn operations_of_a_client_that_overlap_have_rows_of_their_own() {
    let operation = |(event, client, from, until): (u32, &str, u64, u64)| Operation {
        event,
        client: client.to_owned(),
        from: Time(from),
        until: Time(until),
        label: event.to_string(),
        colour: Colour::Good,
        is_unknown: false,
    };
    let operations = [(1, "c1", 0, 5), (2, "c2", 1, 9), (3, "c1", 2, 9), (4, "c1", 5, 9)];
    let drawing = lay_out_operations(&operations.map(operation), 400.0);
    assert_eq!(words(&drawing, Role::Lane), ["c1", "c2"]);
    let [("1", one), ("4", four), ("3", three), ("2", two)] = texts(&drawing, Role::Operation)[..]
    else {
        panic!("the rows of a client are together")
    };
    assert!(one.top == four.top && four.top < three.top && three.top < two.top);
}

#[test]
fn a_long_curve_is_thinned_and_keeps_its_last_value() {
    let values = [vec![0.0; 1_001], vec![8.0]].concat();
    let series = vec![Series::Curve(values, Colour::Good)];
    let chart = Chart { length: 1_001.0, top: 8.0, series, events: Vec::new(), now: 0.0 };
    let drawing = chart.lay_out(Rect::at(Point::default(), Point::new(100.0, 50.0)));
    let curve = drawing.marks().find(|mark| mark.id == Id::Series(0)).expect("it is drawn");
    let [Shape::Path(points, _)] = curve.shapes else { panic!("a curve is one path") };
    assert!(points.len() < 400);
    assert_eq!(points.last(), Some(&Point::new(100.0, 0.0)));
}
