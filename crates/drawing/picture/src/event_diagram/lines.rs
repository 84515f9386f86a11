//! The lines, arrows and dots of a diagram, and the shaded past and future of an event.

use super::{Event, EventDiagram, Frame, Relation, colour_of, cuts, on_line_of};
use crate::base::canvas::{Align, Canvas};
use crate::base::geometry::{Point, Rect, float};
use crate::base::shapes::{Colour, Paint, Subject};
use faultline_kernel::NodeId;

/// How many straight pieces a curved arrow has.
const CURVE_PIECES: u8 = 12;

/// The colour of the region of events with this relation, if they have a region.
pub(super) fn shade(relation: Relation) -> Option<Colour> {
    match relation {
        Relation::Before => Some(Colour::Pointer),
        Relation::After => Some(Colour::Good),
        Relation::Same | Relation::Concurrent => None,
    }
}

pub(super) fn arrow_paint(breaks_cut: bool, is_in_transit: bool) -> Paint {
    let (colour, width) = if breaks_cut { (Colour::Violation, 3.2) } else { (Colour::Ink, 1.8) };
    Paint::line(colour, width).dashed_if(is_in_transit)
}

fn events_of(diagram: &EventDiagram, process: usize) -> impl DoubleEndedIterator<Item = &Event> {
    diagram.events.iter().filter(move |event| event.process == process)
}

/// Shades the past and the future of the selected event. They meet at its dot.
pub(super) fn regions(canvas: &mut Canvas, diagram: &EventDiagram, frame: &Frame) {
    let ends =
        [(Relation::Before, -0.5, 0.5), (Relation::After, float(diagram.columns) - 0.5, -0.5)];
    for (relation, edge, margin) in ends {
        let exists = diagram.events.iter().any(|event| event.relation == Some(relation));
        let Some(colour) = shade(relation).filter(|_| exists) else { continue };
        let reach = |process| {
            let mut columns = events_of(diagram, process).filter_map(|it| match it.relation? {
                Relation::Same => Some(float(it.column)),
                other => (other == relation).then_some(float(it.column) + margin),
            });
            if relation == Relation::Before { columns.next_back() } else { columns.next() }
        };
        let processes = || 0..diagram.processes.len();
        let mut outline =
            cuts::boundary(diagram, frame, processes().map(|it| reach(it).unwrap_or(edge)));
        outline.extend(cuts::boundary(diagram, frame, processes().map(|_| edge)).into_iter().rev());
        canvas.begin(Subject::Figure);
        canvas.path(outline, Paint::faint(colour));
    }
}

pub(super) fn processes(canvas: &mut Canvas, diagram: &EventDiagram, frame: &Frame) {
    for (process, name) in diagram.processes.iter().enumerate() {
        let (heading, colour) = (frame.heading(process), colour_of(process));
        canvas.begin(Subject::Node(NodeId(process as u32)));
        canvas.boxed(heading, 6.0, Paint::default());
        let y = heading.centre().y;
        canvas.text(Point::new(heading.right - 6.0, y), Align::Right, name, frame.font, colour);
        canvas.taken.push(heading);
        let line = [Point::new(frame.start, y), Point::new(frame.area.right, y)];
        canvas.begin(on_line_of(process));
        canvas.arrow(&line, Paint::line(colour, 2.4));
        canvas.keep_clear(&line);
    }
}

/// Draws the arrows, and returns the points of each.
pub(super) fn messages(
    canvas: &mut Canvas,
    diagram: &EventDiagram,
    frame: &Frame,
    cuts: &[Vec<Point>],
) -> Vec<Vec<Point>> {
    let mut routes = Vec::new();
    for message in &diagram.messages {
        let points = route(diagram, frame, message.ends, cuts);
        canvas.begin(Subject::Figure);
        canvas.arrow(&points, arrow_paint(message.breaks_cut, message.is_in_transit));
        canvas.keep_clear(&points);
        routes.push(points);
    }
    routes
}

/// A straight line, unless that would touch a third event and so look like two messages. A curve
/// bends away from the cuts.
fn route(
    diagram: &EventDiagram,
    frame: &Frame,
    ends: [usize; 2],
    cuts: &[Vec<Point>],
) -> Vec<Point> {
    let [from, to] = ends.map(|event| frame.dot(&diagram.events[event]));
    let bent = |bend: f32| -> Vec<Point> {
        let control = from.towards(to, 0.5) + (to - from).unit().turned() * bend;
        let [from, to] = [from, to].map(|it| it + (control - it).unit() * (frame.radius() + 2.0));
        let pieces = if bend == 0.0 { 1 } else { CURVE_PIECES };
        let at = |share| from.towards(control, share).towards(control.towards(to, share), share);
        (0..=pieces).map(|piece| at(f32::from(piece) / f32::from(pieces))).collect()
    };
    let is_clear = |points: &Vec<Point>| {
        let mut others = diagram.events.iter().enumerate().filter(|(it, _)| !ends.contains(it));
        others.all(|(_, event)| {
            let dot = Rect::around(frame.dot(event), Point::default()).grown(frame.radius() + 2.0);
            !points.windows(2).any(|piece| dot.is_crossed(piece[0], piece[1]))
        })
    };
    let straight = bent(0.0);
    if is_clear(&straight) {
        return straight;
    }
    let crossed = |points: &Vec<Point>| -> usize {
        cuts.iter().map(|cut| cuts::crossings(points, cut)).sum()
    };
    let bends = [44.0, 28.0, 70.0, 20.0, 10.0].into_iter().flat_map(|bend| [bend, -bend]);
    bends.map(bent).filter(is_clear).min_by_key(crossed).unwrap_or(straight)
}

pub(super) fn dots(canvas: &mut Canvas, diagram: &EventDiagram, frame: &Frame) {
    for event in &diagram.events {
        let (centre, colour) = (frame.dot(event), colour_of(event.process));
        canvas.begin(on_line_of(event.process));
        if event.is_selected {
            canvas.disc(centre, frame.radius() + 4.5, Paint::line(Colour::Pointer, 2.5));
        }
        let paint = match event.relation {
            Some(Relation::Concurrent) => Paint::outline(colour, 2.5),
            _ => Paint::area(colour),
        };
        canvas.disc(centre, frame.radius(), paint);
        canvas.taken.push(Rect::around(centre, Point::default()).grown(frame.radius()));
    }
}
