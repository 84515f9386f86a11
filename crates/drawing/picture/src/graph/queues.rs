//! A gauge beside a link with a capacity: that capacity, and how full its queue is.

use super::network::is_severed;
use super::placement::MANY;
use super::{Drawing, labels};
use crate::base::canvas::Align;
use crate::base::geometry::{Point, Rect, float};
use crate::base::shapes::{Colour, Paint, Subject};
use faultline_sim::LinkLoad;
use std::cmp::Reverse;

/// Of more links than these, only those with the longest queues have a gauge.
const GAUGES_MAX: usize = 4;
/// In a longer queue, each cell stands for several messages.
const CELLS_MAX: usize = 8;
const CELL: f32 = 10.0;
/// How far a gauge keeps from its link, so that arrows can pass.
const CLEARANCE: f32 = 8.0;

pub(super) fn draw(drawing: &mut Drawing<'_>) {
    let mut loads = drawing.run.source.link_loads();
    loads.retain(|&LinkLoad { from, to, .. }| {
        let are_present = drawing.is_present(from) && drawing.is_present(to);
        are_present && !is_severed(drawing.run.scene, (from, to))
    });
    let count = if drawing.places.count() < MANY { GAUGES_MAX } else { 1 };
    for _ in 0..count {
        let rank = |load: &&LinkLoad| Reverse((load.dropped > 0, load.waiting, load.transmission));
        let Some(&load) = loads.iter().min_by_key(rank) else { return };
        draw_gauge(drawing, &load);
        // The busier direction speaks for its link, and for idle links with the same limits.
        let has_news = |other: &LinkLoad| other.waiting > 0 || other.limit != load.limit;
        loads.retain(|other| subject(other) != subject(&load) && has_news(other));
    }
}

fn subject(load: &LinkLoad) -> Subject {
    Subject::Link(load.from.min(load.to), load.from.max(load.to))
}

fn draw_gauge(drawing: &mut Drawing<'_>, load: &LinkLoad) {
    let (run, font) = (drawing.run, labels::font(drawing, false));
    let places = load.limit.queue as usize;
    let counts = [
        ("kbps", u64::from(load.limit.kbps).into()),
        ("count", load.waiting.into()),
        ("whole", places.into()),
        ("dropped", u64::from(load.dropped).into()),
    ];
    let (queue, colour) = match load.dropped {
        0 => ("picture-link-queue", Colour::Soft),
        _ => ("picture-link-overflow", Colour::Warning),
    };
    let lines = ["picture-link-capacity", queue].map(|id| run.shared(id, &counts));
    let (text, cells) = (labels::measure(font, &lines), places.min(CELLS_MAX));
    let size = Point::new(text.x.max(CELL * float(cells)), text.y + CELL + 2.0);
    let route = drawing.route((load.from.min(load.to), load.from.max(load.to)));
    let (canvas, middle) = (&mut drawing.canvas, Rect::of(route.at(0.5)));
    let place = labels::anywhere(canvas, middle.grown(CLEARANCE), size, drawing.places.nodes.area);
    let Some(rect) = place.found else { return };

    canvas.begin(subject(load));
    labels::join(canvas, rect, middle, Paint::line(Colour::Quiet, 0.8));
    labels::clear_ground(canvas, rect);
    let centre = Point::new(rect.centre().x, rect.top + text.y / 2.0);
    canvas.paragraph(centre, Align::Middle, &lines, font, font.line_height(), colour);
    for cell in 0..cells {
        let left = centre.x + CELL * (float(cell) - float(cells) / 2.0);
        let square = Rect::at(Point::new(left, rect.bottom - CELL), Point::new(CELL, CELL));
        let is_taken = cell * places < load.waiting * cells;
        let paint = if is_taken { Paint::area(colour) } else { Paint::outline(Colour::Quiet, 1.0) };
        canvas.boxed(square.grown(-1.5), 1.5, paint);
    }
}
