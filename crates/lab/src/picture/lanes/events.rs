//! What happened on a lane: a dot, with its stamp and its words above or below it.

use super::{Diagram, EVENTS_MAX, latest, note_size, periods};
use crate::base::sort::sorted_by_key;
use crate::catalogue::words::plain;
use crate::picture::canvas::{Align, Canvas};
use crate::picture::cells::{CELL_HEIGHT, SmallBox};
use crate::picture::font::Font;
use crate::picture::geometry::{Point, Rect};
use crate::picture::shapes::{Colour, Paint, Subject};
use crate::picture::view_of_run::{ViewOfRun, colour_of};
use crate::run::space_time::{ArrowEnd, EventMark, SpaceTime};
use faultline_kernel::illustration::{LaneEvent, Lanes};
use faultline_kernel::{NodeId, Time};
use faultline_sim::MarkLevel;

pub(super) const DOT_RADIUS: f32 = 6.0;
/// The ring where a property broke.
pub(super) const RING_RADIUS: f32 = 9.0;
const CRASH_RADIUS: f32 = 9.5;
/// How far words may stand to the side of their dot, in their own widths.
const SHIFTS: [f32; 5] = [0.0, -0.25, 0.25, -0.5, 0.5];

/// An event in words and colours.
#[derive(Clone)]
pub(super) struct Event {
    pub(super) node: NodeId,
    pub(super) time: Time,
    pub(super) words: String,
    pub(super) stamp: Vec<SmallBox>,
    colour: Colour,
    font: Font,
    is_crash: bool,
}

impl Event {
    /// The width that it wants on the axis.
    pub(super) fn width(&self) -> f32 {
        self.size(true).x
    }

    fn radius(&self) -> f32 {
        if self.is_crash { CRASH_RADIUS } else { DOT_RADIUS }
    }

    fn parts(&self) -> [Point; 2] {
        let stamp = match self.stamp.iter().map(|cell| cell.size().x + 1.0).sum() {
            width @ 1.0.. => Point::new(width - 1.0, CELL_HEIGHT),
            _ => Point::default(),
        };
        let words = note_size(&self.words, self.font);
        [stamp, if self.words.is_empty() { Point::default() } else { words }]
    }

    /// The size of its stamp and its words, above each other or side by side.
    fn size(&self, is_stacked: bool) -> Point {
        let [stamp, words] = self.parts();
        match is_stacked {
            true => Point::new(stamp.x.max(words.x), stamp.y + words.y + 1.0),
            false => Point::new(stamp.x + words.x + 1.0, stamp.y.max(words.y)),
        }
    }
}

/// The latest events of the protocol, and the crashes, the earliest first.
pub(super) fn of(run: &ViewOfRun<'_>, lanes: &Lanes, past: &SpaceTime) -> Vec<Event> {
    let own = |event: &LaneEvent| Event {
        node: event.node,
        time: event.time,
        words: event.words.as_ref().map(|words| run.say(words)).unwrap_or_default(),
        stamp: event.stamp.iter().map(|cell| SmallBox::of(run, cell)).collect(),
        colour: colour_of(event.tint).unwrap_or(Colour::Ink),
        font: Font::SMALL_BOLD,
        is_crash: false,
    };
    let crash = |mark: &EventMark| Event {
        node: mark.node,
        time: mark.time,
        words: plain("picture-crashed"),
        stamp: Vec::new(),
        colour: Colour::Warning,
        font: Font::SMALL_BOLD,
        is_crash: true,
    };
    let crashes = past.marks.iter().rev().filter(|mark| mark.is_crash).take(EVENTS_MAX).map(crash);
    let all: Vec<Event> =
        latest(&lanes.events, EVENTS_MAX).iter().map(own).chain(crashes).collect();
    sorted_by_key(&all, |event| [event.time.0, 0, 0])
}

/// The events that are in sight, with their points.
fn in_sight<'a>(diagram: &'a Diagram<'_>) -> impl DoubleEndedIterator<Item = (&'a Event, Point)> {
    let all = diagram.events.iter().filter_map(|it| Some((it, diagram.at(it.node, it.time)?)));
    all.filter(|(_, point)| point.x >= diagram.rows.area.left + DOT_RADIUS)
}

/// The dots, a cross for each crash, and a ring where a property broke.
pub(super) fn draw_dots(canvas: &mut Canvas, diagram: &Diagram<'_>) {
    for (event, point) in in_sight(diagram) {
        canvas.begin(Subject::InFigure(event.node));
        let paint = Paint { stroke: Some((Colour::Paper, 1.2)), ..Paint::area(event.colour) };
        canvas.disc(point, event.radius(), paint);
        if event.is_crash {
            canvas.sign(point, 15.0, icondata_lu::LuX.data, Colour::Paper);
        }
        canvas.taken.push(Rect::around(point, Point::default()).grown(event.radius()));
    }
    let broken = diagram.past.marks.iter().filter(|mark| mark.kind == Some(MarkLevel::Broken));
    for mark in broken.filter(|_| !diagram.run.has_banner()) {
        let point = diagram.at(mark.node, mark.time);
        if let Some(point) = point.filter(|it| it.x >= diagram.rows.area.left + RING_RADIUS) {
            canvas.begin(Subject::InFigure(mark.node));
            canvas.disc(point, RING_RADIUS, Paint::line(Colour::Violation, 2.5));
            canvas.taken.push(ring_space(point));
        }
    }
}

/// The space that the ring of a violation takes.
pub(super) fn ring_space(centre: Point) -> Rect {
    Rect::around(centre, Point::new(14.0, 14.0))
}

/// The side of its lane, -1 for above, on which fewer of an event's own arrows are.
fn quiet_side(diagram: &Diagram<'_>, event: &Event, y: f32) -> f32 {
    let peers = diagram.past.arrows.iter().filter_map(|arrow| {
        let is_received = arrow.to == event.node && arrow.end == ArrowEnd::Arrived(event.time);
        let is_sent = arrow.from == event.node && arrow.sent == event.time;
        (is_received || is_sent).then_some(if is_sent { arrow.to } else { arrow.from })
    });
    let sides = peers.filter_map(|peer| diagram.rows.y(peer)).map(|it| (y - it).signum());
    let outwards = if y > diagram.rows.area.centre().y + 1.0 { 0.5 } else { -0.5 };
    (sides.sum::<f32>() + outwards).signum()
}

/// The stamps and words, those of the latest events first.
pub(super) fn write(canvas: &mut Canvas, diagram: &Diagram<'_>, font: Font) {
    for (event, point) in in_sight(diagram).rev().filter(|it| it.0.width() > 0.0) {
        let event = &Event { font, ..event.clone() };
        let side = quiet_side(diagram, event, point.y);
        let reach = periods::reach(diagram, event.node, event.time);
        let near = reach.max(event.radius()).max(8.0) + 2.5;
        let place = |(distance, is_stacked): (f32, bool)| {
            let size = event.size(is_stacked);
            // Nearer to another lane, they would seem to belong there.
            let is_near = distance + size.y / 2.0 <= (diagram.rows.pitch * 0.55).max(22.0);
            let centres = [side, -side].into_iter().filter(|_| is_near).flat_map(|side| {
                SHIFTS.map(|it| point + Point::new(it * size.x, side * (distance + size.y / 2.0)))
            });
            Some((diagram.place(canvas, size, centres)?, is_stacked))
        };
        let tiers = [near, near + event.font.size + 9.0].map(|it| [(it, true), (it, false)]);
        let on_lane = || {
            let size = event.size(false);
            let beside = [1.0, -1.0].map(|it| point + Point::new(it * (size.x / 2.0 + 12.0), 0.0));
            Some((diagram.place(canvas, size, beside)?, false))
        };
        match tiers.into_iter().flatten().find_map(place).or_else(on_lane) {
            Some((rect, is_stacked)) => draw_label(canvas, event, point, rect, is_stacked),
            // Words that are about to leave the picture may go a little earlier.
            None if point.x < diagram.rows.area.left + event.width() => {}
            None => canvas.picture.left_out.push(super::table::event_words(event)),
        }
    }
}

/// The stamp is next to the dot, and the words beyond it.
fn draw_label(canvas: &mut Canvas, event: &Event, dot: Point, rect: Rect, is_stacked: bool) {
    let ([stamp, words], centre) = (event.parts(), rect.centre());
    let [to_stamp, to_words] = [stamp, words].map(|part| (rect.size() - part) * 0.5);
    let [stamp_at, words_at] = if is_stacked {
        let outwards = Point::new(0.0, (centre.y - dot.y).signum());
        [centre - outwards * to_stamp.y, centre + outwards * to_words.y]
    } else {
        [centre + Point::new(to_stamp.x, 0.0), centre - Point::new(to_words.x, 0.0)]
    };
    canvas.begin(Subject::InFigure(event.node));
    let edge = rect.grown(-4.0).nearest_to(dot);
    let start = dot + (edge - dot).unit() * event.radius();
    canvas.path([start, edge], Paint::line(event.colour, 1.0));
    let (ground, ink) = match event.colour {
        colour if event.is_crash => (colour, Colour::Paper),
        Colour::Quiet => (Colour::Paper, Colour::Soft),
        colour => (Colour::Paper, colour),
    };
    canvas.boxed(rect, 4.0, Paint::area(ground));
    let mut corner = stamp_at - stamp * 0.5;
    for cell in &event.stamp {
        let rect = Rect::at(corner, cell.size());
        cell.draw(canvas, rect);
        corner.x = rect.right + 1.0;
    }
    canvas.text(words_at, Align::Middle, &event.words, event.font, ink);
    canvas.taken.push(rect);
}
