//! The texts of a diagram. Each takes the place near its subject that hides the least.

use super::frame::CELL_MIN;
use super::{Event, EventDiagram, Frame, colour_of, cuts, lines, on_line_of};
use crate::base::canvas::{Align, Canvas};
use crate::base::font::Font;
use crate::base::geometry::{Point, Rect, float};
use crate::base::shapes::{Colour, Paint, Subject};

const LINE_HEIGHT: f32 = 22.0;
/// The width of the sample before an entry of the legend, with its gap.
const SAMPLE_WIDTH: f32 = 24.0;
/// A column is narrow if it has less than this beside its timestamp.
const SPARE_WIDTH_MIN: f32 = 24.0;
/// The label of a message is wrapped at this width.
pub(super) const MESSAGE_WIDTH: f32 = 170.0;

pub(super) fn widest(font: Font, lines: &[String]) -> f32 {
    lines.iter().map(|line| font.width(line)).fold(0.0, f32::max)
}

/// Draws the title and the legend, and returns the area between them.
pub(super) fn title_and_legend(canvas: &mut Canvas, diagram: &EventDiagram, area: Rect) -> Rect {
    canvas.begin(Subject::Legend);
    canvas.title(&diagram.title, area);
    let (mut places, mut next) = (Vec::new(), Point::default());
    let texts = || diagram.legend.iter().map(|(_, text)| text).chain(&diagram.transit_legend);
    for text in texts() {
        let width = SAMPLE_WIDTH + Font::HEADING.width(text);
        if next.x > 0.0 && next.x + width > area.size().x {
            next = Point::new(0.0, next.y + LINE_HEIGHT);
        }
        places.push(next);
        next.x += width + 18.0;
    }
    let first = Point::new(area.left, area.bottom - next.y - LINE_HEIGHT / 2.0);
    for (index, (text, place)) in texts().zip(places).enumerate() {
        let (sample, arm) = (first + place + Point::new(10.0, 0.0), Point::new(0.0, 7.0));
        let arrow = [-14.0, 10.0].map(|right| sample + Point::new(right, 0.0));
        match diagram.legend.get(index) {
            None => canvas.arrow(&arrow, lines::arrow_paint(false, true)),
            Some((None, _)) => canvas.path([sample - arm, sample + arm], cuts::paint()),
            Some((Some(relation), _)) => match lines::shade(*relation) {
                None => canvas.disc(sample, 5.5, Paint::outline(Colour::Ink, 2.0)),
                Some(colour) => {
                    let paint = Paint { stroke: Some((colour, 1.0)), ..Paint::faint(colour) };
                    canvas.boxed(Rect::around(sample, Point::new(16.0, 14.0)), 2.0, paint);
                }
            },
        }
        let start = first + place + Point::new(SAMPLE_WIDTH, 0.0);
        canvas.text(start, Align::Left, text, Font::HEADING, Colour::Ink);
    }
    // The space is kept without a legend too, so that selecting an event moves nothing.
    let kept = if area.size().x < 600.0 { LINE_HEIGHT } else { 0.0 };
    let bottom = area.bottom - LINE_HEIGHT - next.y.max(kept);
    canvas.taken.push(Rect { top: bottom, ..area });
    let top = area.top + if diagram.title.is_empty() { 0.0 } else { LINE_HEIGHT };
    Rect { top, bottom, ..area }
}

/// Takes the best of these places for something of this size. Earlier places are preferred.
pub(super) fn take(canvas: &mut Canvas, frame: &Frame, size: Point, centres: &[Point]) -> Rect {
    let with_cost = |centre: &Point| {
        let rect = Rect::around(*centre, size).moved_into(frame.area);
        let covers = if canvas.is_free(rect) { 0.0 } else { 100.0 };
        (covers + canvas.hidden(rect.grown(1.5), &[]), rect)
    };
    let best = centres.iter().map(with_cost).min_by(|one, other| one.0.total_cmp(&other.0));
    let (_, rect) = best.expect("every label has some places");
    canvas.taken.push(rect);
    rect
}

/// The side of a line, above (-1) or below (1), on which all its timestamps must be, with the names
/// on the other one. In narrow columns a name would otherwise stand right beside the timestamp of
/// the next event, and seem to belong to it. It is the side with fewer arrows.
fn side_of_stamps(diagram: &EventDiagram, frame: &Frame, event: &Event) -> Option<f32> {
    // A column below the line would take the space of those on the next line.
    if frame.is_stacked {
        return Some(-1.0);
    }
    let spare = frame.pitch.x - frame.cell * float(event.stamp.len());
    if event.stamp.is_empty() || frame.cell < CELL_MIN || spare >= SPARE_WIDTH_MIN {
        return None;
    }
    let lines = diagram.messages.iter().map(|it| it.ends.map(|end| diagram.events[end].process));
    let ends = lines.filter(|ends| ends.contains(&event.process)).flatten();
    let above = ends.clone().filter(|process| *process < event.process).count();
    let below = ends.filter(|process| *process > event.process).count();
    Some(if above > below { 1.0 } else { -1.0 })
}

/// Places on the side of a dot that timestamps prefer (-1) or that names prefer (1), and then on
/// the other side if that is allowed.
fn around(
    diagram: &EventDiagram,
    frame: &Frame,
    event: &Event,
    size: Point,
    side: f32,
) -> Vec<Point> {
    // A label stays within its column where it could be taken for that of a neighbour.
    let reach = |column: usize| {
        let mut others = diagram.events.iter().filter(|it| it.process == event.process);
        let columns = if others.any(|it| it.column == column) { 1.0 } else { 2.0 };
        ((frame.pitch.x * columns - size.x) / 2.0 - 1.5).min(size.x / 2.0 + 6.0).max(0.0)
    };
    let (left, right) = (-reach(event.column.wrapping_sub(1)), reach(event.column + 1));
    let distance = frame.radius() + 7.0 + size.y / 2.0;
    let on = |side: f32| {
        [0.0, left * 0.6, right * 0.6, left, right]
            .map(|shift| frame.dot(event) + Point::new(shift, side * distance))
    };
    match side_of_stamps(diagram, frame, event) {
        Some(of_stamps) => on(-side * of_stamps).into(),
        None => [on(side), on(-side)].concat(),
    }
}

pub(super) fn of_events(canvas: &mut Canvas, diagram: &EventDiagram, frame: &Frame) {
    for event in &diagram.events {
        canvas.begin(on_line_of(event.process));
        stamp(canvas, diagram, frame, event);
        let size = frame.font.measure(&event.name);
        let rect = take(canvas, frame, size, &around(diagram, frame, event, size, 1.0));
        canvas.text(rect.centre(), Align::Middle, &event.name, frame.font, Colour::Ink);
    }
    for event in diagram.events.iter().filter(|event| !event.note.is_empty()) {
        note(canvas, frame, event);
    }
}

/// The lines of a note in this width, or in a larger one if they would be too many.
pub(super) fn note_lines(text: &str, width: f32, lines_max: usize) -> Vec<String> {
    let widths = (0..60_u8).map(|more| width + 10.0 * f32::from(more));
    let mut wrapped = widths.map(|width| Font::SMALL.wrap(text, width));
    wrapped.find(|lines| lines.len() <= lines_max).unwrap_or_else(|| vec![text.to_owned()])
}

/// A note lies beyond the name or the timestamp, on a background that keeps arrows out of it.
fn note(canvas: &mut Canvas, frame: &Frame, event: &Event) {
    let (font, step) = (Font::SMALL, Font::SMALL.line_height());
    // It is as wide as its column allows before it gets more than a few lines.
    let lines_max = ((frame.pitch.y - 70.0) / step) as usize;
    let width = (frame.pitch.x - 6.0).min(130.0);
    let choices =
        (3..lines_max).chain([lines_max]).map(|most| note_lines(&event.note, width, most));
    let mut fitting = choices.filter(|lines| widest(font, lines) <= frame.pitch.x);
    let lines = fitting.next().unwrap_or_else(|| vec![event.note.clone()]);
    let size = Point::new(widest(font, &lines), float(lines.len()) * step);
    if size.x > frame.pitch.x || size.y > frame.pitch.y - 70.0 {
        canvas.picture.left_out.push(event.note.clone());
        return;
    }
    let distance = frame.radius() + 10.0 + frame.cell.max(frame.font.line_height()) + size.y / 2.0;
    let places = [distance, -distance].map(|down| frame.dot(event) + Point::new(0.0, down));
    let rect = take(canvas, frame, size, &places);
    canvas.begin(on_line_of(event.process));
    canvas.boxed(rect, 3.0, Paint::area(Colour::Paper));
    for (index, line) in lines.iter().enumerate() {
        let middle = Point::new(rect.centre().x, rect.top + (float(index) + 0.5) * step);
        canvas.text(middle, Align::Middle, line, font, colour_of(event.process));
    }
}

/// A cell for each entry, in the colour of its process. The event's own entry is filled.
fn stamp(canvas: &mut Canvas, diagram: &EventDiagram, frame: &Frame, event: &Event) {
    let entries = || event.stamp.iter().enumerate().filter(|(_, text)| !text.is_empty());
    if event.stamp.is_empty() || frame.cell < CELL_MIN {
        canvas.picture.left_out.extend(entries().next().map(|_| event.stamp.join(" ")));
        return;
    }
    let cell = Point::new(frame.cell, frame.cell);
    let step = if frame.is_stacked { Point::new(0.0, cell.y) } else { Point::new(cell.x, 0.0) };
    let size = cell + step * float(event.stamp.len() - 1);
    let whole = take(canvas, frame, size, &around(diagram, frame, event, size, -1.0));
    for (index, text) in entries() {
        let process = if event.stamp.len() == 1 { event.process } else { index };
        let colour = colour_of(process);
        let (paint, ink) = match process == event.process {
            true => (Paint { fill: Some(colour), ..Paint::line(colour, 1.2) }, Colour::Paper),
            false => (Paint::outline(colour, 1.2), colour),
        };
        let rect = Rect::at(Point::new(whole.left, whole.top) + step * float(index), cell);
        let fitting = frame.cell * 1.6 / float(text.len().max(2));
        let font = Font { size: fitting.min(16.0).floor(), is_bold: true };
        canvas.boxed(rect, 2.5, paint);
        canvas.text(rect.centre(), Align::Middle, text, font, ink);
    }
}

pub(super) fn of_messages(
    canvas: &mut Canvas,
    diagram: &EventDiagram,
    frame: &Frame,
    routes: &[Vec<Point>],
) {
    let font = Font { size: frame.font.size - 2.0, is_bold: false };
    let labelled = diagram.messages.iter().zip(routes).filter(|(it, _)| !it.label.is_empty());
    for (message, route) in labelled {
        let (lines, step) = (font.wrap(&message.label, MESSAGE_WIDTH), font.line_height());
        let size = Point::new(widest(font, &lines), float(lines.len()) * step);
        let beside = |share: f32| {
            let along = share * float(route.len() - 1);
            let (from, to) = (route[along as usize], route[along as usize + 1]);
            let across = (to - from).unit().turned();
            let gap = (across.x.abs() * size.x + across.y.abs() * size.y) / 2.0 + 3.0;
            [-gap, gap].map(|gap| from.towards(to, along.fract()) + across * gap)
        };
        // Near another line, it could be taken for the label of that one.
        let near = |at: &Point| {
            [12.0, 24.0, 36.0]
                .map(|gap| canvas.hidden(Rect::around(*at, size).grown(gap), route) as u64)
        };
        let mut places = [0.5, 0.35, 0.65, 0.25, 0.75].map(beside).concat();
        places.sort_by_cached_key(near);
        let rect = take(canvas, frame, size, &places);
        canvas.begin(Subject::Figure);
        for (index, line) in lines.iter().enumerate() {
            let middle = Point::new(rect.centre().x, rect.top + (float(index) + 0.5) * step);
            canvas.text(middle, Align::Middle, line, font, Colour::Ink);
        }
    }
}
