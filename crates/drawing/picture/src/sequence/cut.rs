//! Draws the cut of a snapshot. It crosses each lane just before the event in which the node
//! records, so a message from its left to its right was in flight.

use super::band::Band;
use super::labels::Line;
use super::tags::HEIGHT;
use crate::base::canvas::{Align, Canvas};
use crate::base::geometry::{Point, Rect};
use crate::base::shapes::{Colour, Paint, Role, Subject};

/// The distance of the line from an event, and from its name.
const GAP: f32 = 4.0;

/// Draws the segments that are in the band, and returns them.
pub(super) fn draw(canvas: &mut Canvas, band: &Band<'_>) -> Vec<Line> {
    let crossings = band.sequence.cut.iter().flat_map(|cut| &cut.crossings);
    let points = crossings.flat_map(|(lane, at)| {
        let x = band.x((band.positions.left(*at) - GAP).max(0.0));
        [-1.0, 1.0].map(|side| Point::new(x, band.y(*lane) + side * (HEIGHT / 2.0 + GAP)))
    });
    let points: Vec<Point> = points.collect();
    let paint = Paint::line(Colour::Good, 2.5).dashed_if(true).with_role(Role::Boundary);
    let mut lines = Vec::new();
    for segment in points.windows(2).filter_map(|ends| clipped(ends[0], ends[1], band.area)) {
        canvas.begin(Subject::Figure);
        canvas.path(segment, paint);
        lines.push((None, segment));
    }
    lines
}

/// Writes the name beside one of the `segments`, where it covers no text and the fewest `lines`.
pub(super) fn write(canvas: &mut Canvas, band: &Band<'_>, segments: &[Line], lines: &[Line]) {
    let Some(cut) = &band.sequence.cut else { return };
    let font = band.style.bold();
    let size = font.measure(&cut.name);
    let places = segments.iter().flat_map(|(_, ends)| *ends).flat_map(|end| {
        [(-1.0, 1.0), (-1.0, -1.0), (1.0, 1.0), (1.0, -1.0)].map(|(x, y)| {
            Rect::around(end + Point::new(x * (size.x / 2.0 + GAP), y * size.y / 2.0), size)
        })
    });
    let is_free = |place: &Rect| {
        band.is_between_lanes(*place) && canvas.taken.iter().all(|it| it.gap_to(*place) > 0.0)
    };
    let crossed =
        |place: &Rect| lines.iter().filter(|(_, [from, to])| place.is_crossed(*from, *to)).count();
    if let Some(place) = places.filter(is_free).min_by_key(crossed) {
        canvas.begin(Subject::Figure);
        canvas.text(place.centre(), Align::Middle, &cut.name, font, Colour::Good);
        canvas.taken.push(place);
    }
}

/// The part of a segment between the left and the right edge of an area.
fn clipped(from: Point, to: Point, area: Rect) -> Option<[Point; 2]> {
    if from.x.max(to.x) < area.left || from.x.min(to.x) > area.right {
        return None;
    }
    Some([from, to].map(|end| {
        let x = end.x.max(area.left).min(area.right);
        if x == end.x { end } else { from + (to - from) * ((x - from.x) / (to.x - from.x)) }
    }))
}
