//! Several cuts, and the arrows that the line of a cut crosses.

use faultline_kernel::{KeyedRng, RngPurpose};
use faultline_picture::{Colour, Point, Shape};
use faultline_scenario::diagram::{Ask, Diagram, Edit};

const TWO_CUTS: &str = "p: a b c d\nq: e f g\nb -> e\ng -> d\ncut: a e\ncut: c g\n";

/// The lines that are drawn in these colours, and whether each is dashed.
fn lines(diagram: &Diagram, colours: &[Colour]) -> Vec<(Vec<Point>, bool)> {
    let mut figure = diagram.figure();
    (figure.legend, figure.transit_legend) = (Vec::new(), None);
    let (picture, _) = figure.lay_out(diagram.slide_size());
    let line = |shape: &Shape| match shape {
        Shape::Path(points, paint) if colours.contains(&paint.stroke?.0) => {
            Some((points.clone(), paint.is_dashed))
        }
        _ => None,
    };
    picture.marks.iter().flat_map(|mark| &mark.shapes).filter_map(line).collect()
}

/// A cut runs downwards, so it has one point at each height.
fn is_left_of(cut: &[Point], point: Point) -> bool {
    let below = cut.iter().position(|corner| corner.y > point.y).unwrap();
    let (upper, lower) = (cut[below - 1], cut[below]);
    point.x < upper.x + (lower.x - upper.x) * (point.y - upper.y) / (lower.y - upper.y)
}

/// For each message, whether it lies on both sides of the cut, and whether it is dashed.
fn crossed_and_dashed(diagram: &Diagram) -> Vec<(bool, bool)> {
    let [(cut, _)] = &lines(diagram, &[Colour::Warning])[..] else { panic!("there is one cut") };
    let arrow = |(points, is_dashed): (Vec<Point>, bool)| {
        let mut samples = points.windows(2).flat_map(|piece| {
            (0..=100_u8).map(|step| piece[0] + (piece[1] - piece[0]) * (f32::from(step) / 100.0))
        });
        let start = is_left_of(cut, points[0]);
        (samples.any(|point| is_left_of(cut, point) != start), is_dashed)
    };
    lines(diagram, &[Colour::Ink, Colour::Violation]).into_iter().map(arrow).collect()
}

#[test]
fn every_cut_is_drawn_checked_and_kept() {
    let diagram = Diagram::read(TWO_CUTS).unwrap();
    assert_eq!(lines(&diagram, &[Colour::Warning]).len(), 2);
    let legend: Vec<String> = diagram.figure().legend.into_iter().map(|entry| entry.1).collect();
    assert_eq!(legend, ["(1)\u{a0}inconsistent cut", "(2)\u{a0}consistent cut"]);
    let findings = diagram.findings();
    assert!(findings[0].contains("is inconsistent") && findings[1].contains("is consistent"));
    assert_eq!(diagram.text(), TWO_CUTS);
    let edited = diagram.edited(Edit::RemoveEvent("e".into())).unwrap();
    assert!(edited.text().ends_with("cut: a\ncut: c g\n"));
    let asked = diagram.question(&Ask::Cut).unwrap().program;
    assert!(asked.contains("cut: c g") && !asked.contains("cut: a e"));
}

#[test]
fn only_the_message_in_transit_crosses_the_cut() {
    let text = "p: a b c d e\nq: f g h\nr: i j k\nb -> f\ni -> g\nh -> d\ne -> k\ncut: b h i";
    let diagram = Diagram::read(text).unwrap();
    assert_eq!(crossed_and_dashed(&diagram), [false, false, true, false].map(|it| (it, it)));
    assert_eq!(diagram.figure().transit_legend.as_deref(), Some("message in transit"));
    let asked = Diagram::read(&format!("{text}\nask: cut")).unwrap();
    assert!(crossed_and_dashed(&asked).iter().all(|(_, is_dashed)| !is_dashed));
}

#[test]
fn a_handle_is_dragged_among_the_events_as_they_are_drawn() {
    let text = "p: a b c\nq: d e\nr: f\nc -> f\n";
    let diagram = Diagram::read(&format!("{text}cut: c f")).unwrap();
    assert_eq!(diagram.as_drawn().event("d").column, 4);
    let moved = diagram.edited(Edit::MoveCut(1, 4.5)).unwrap();
    assert_eq!(moved.text(), format!("{text}cut: c d f\n"));
}

/// Either its cut is consistent, or its messages only connect neighbours. Otherwise an arrow may
/// have to pass a process on the wrong side of the cut.
fn random_diagram(seed: u64) -> String {
    let mut rng = KeyedRng::new(seed, RngPurpose::Chaos, &[]);
    let mut below = |count: usize| rng.below(count as u64) as usize;
    let (processes, events, is_consistent) = (2 + below(4), 6 + below(14), below(3) > 0);
    let owners: Vec<usize> = (0..events).map(|_| below(processes)).collect();
    let mut lines: Vec<String> = (0..processes).map(|process| format!("p{process}:")).collect();
    for (event, owner) in owners.iter().enumerate() {
        lines[*owner] += &format!(" e{event}");
        let sender = below(event + 1);
        let distance = owner.abs_diff(owners[sender]);
        if distance == 1 || distance > 1 && is_consistent {
            lines.push(format!("e{sender} -> e{event}"));
        }
    }
    let moment = below(events);
    let cut = (0..events).filter(|it| if is_consistent { *it <= moment } else { below(4) == 0 });
    let names: Vec<String> = cut.map(|event| format!("e{event}")).collect();
    format!("{}\ncut: {}", lines.join("\n"), names.join(" "))
}

#[test]
fn a_cut_crosses_exactly_the_messages_that_leave_or_enter_it() {
    let is_wrong = |text: &String| {
        let diagram = Diagram::read(text).unwrap();
        let is_inside = |name: &str| diagram.is_in_cut(diagram.event(name));
        let ends = diagram.messages.iter().map(|it| (is_inside(&it.from), is_inside(&it.to)));
        !ends.map(|(from, to)| (from != to, from && !to)).eq(crossed_and_dashed(&diagram))
    };
    let wrong: Vec<String> = (0..400).map(random_diagram).filter(is_wrong).collect();
    assert!(wrong.is_empty(), "{wrong:#?}");
}
