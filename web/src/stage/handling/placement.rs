//! Where a menu or an answer covers the least of the picture. All places are those on the screen.

use crate::diagram::geometry::{Point, Rect};
use crate::diagram::painter::Painter;
use faultline_lab::picture::{Shape, Subject};
use web_sys::HtmlElement;

/// The gap to the edge of the stage, in pixels.
pub(super) const MARGIN: f32 = 4.0;
/// The gaps between a menu and its subject. The wider ones leave space for the subject's labels.
const GAPS: [f32; 4] = [8.0, 26.0, 44.0, 62.0];
/// What it costs to cover a node or a text, or to lie on the inner side, in pixels of distance.
const NODE_COST: f32 = 600.0;
const TEXT_COST: f32 = 120.0;
const INNER_SIDE_COST: f32 = 40.0;

pub(super) fn size_of(element: &HtmlElement) -> Point {
    Point::new(element.offset_width() as f32, element.offset_height() as f32)
}

/// The place for a menu of this size beside its subject, if possible away from the other nodes.
pub(super) fn beside(painter: &Painter, subject: Rect, size: Point) -> Rect {
    let (area, obstacles, centre) = (area(painter), obstacles(painter), subject.centre());
    let graph = nodes(painter).reduce(Rect::joined).unwrap_or(area);
    let outward = centre - graph.centre();
    let mut places = Vec::new();
    for around in GAPS.map(|gap| subject.grown(gap)) {
        for share in [0.5, 0.3, 0.7, 0.1, 0.9] {
            let Point { x, y } = centre - size * share;
            let (left, above) = (around.left - size.x, around.top - size.y);
            for (x, y) in [(x, above), (x, around.bottom), (left, y), (around.right, y)] {
                places.push(Rect::at(Point::new(x, y), size).moved_into(area));
            }
        }
    }
    cheapest(&places, &|place| {
        let offset = place.centre() - centre;
        let side = if offset.dot(outward) < 0.0 { INNER_SIDE_COST } else { 0.0 };
        // The subject itself must stay visible, whatever else is covered.
        let hiding = covered(place, subject.grown(MARGIN)) * 1e6 + cost(place, &obstacles);
        hiding + side + place.gap_to(subject) + offset.length() / 8.0
    })
}

/// The place of an earlier menu, unless its subject has moved away or would now be covered.
pub(super) fn as_before(
    painter: &Painter,
    [menu, subject_then]: [Rect; 2],
    subject: Rect,
    size: Point,
) -> Option<Rect> {
    let has_stayed = (subject.centre() - subject_then.centre()).length() <= GAPS[0];
    let at = |left| Rect::at(Point::new(left, menu.top), size).moved_into(area(painter));
    let mut places = [menu.left, menu.right - size.x].into_iter().map(at);
    places.find(|place| has_stayed && place.gap_to(subject) > 0.0)
}

/// The top left corner for a sentence of this size, at the top or the bottom of the picture.
pub(super) fn at_edge(painter: &Painter, size: Point) -> Point {
    let (area, obstacles) = (area(painter), obstacles(painter));
    let places = [area.centre().x, area.right, area.left].map(|x| {
        [area.top, area.bottom].map(|y| Rect::around(Point::new(x, y), size).moved_into(area))
    });
    let place = cheapest(places.as_flattened(), &|place| cost(place, &obstacles));
    Point::new(place.left, place.top)
}

fn cheapest(places: &[Rect], cost: &dyn Fn(Rect) -> f32) -> Rect {
    let costs = places.iter().map(|place| (cost(*place), *place));
    costs.min_by(|a, b| a.0.total_cmp(&b.0)).unwrap_or_default().1
}

fn area(painter: &Painter) -> Rect {
    Rect::at(Point::default(), painter.viewport.size).grown(-MARGIN)
}

fn nodes(painter: &Painter) -> impl Iterator<Item = Rect> {
    let drawn = painter.outlines.iter().filter(|outline| **outline != Rect::default());
    drawn.map(|outline| painter.viewport.on_screen(*outline))
}

/// The nodes and the texts, each with the cost of covering it.
fn obstacles(painter: &Painter) -> Vec<(Rect, f32)> {
    // Among many nodes a menu covers some wherever it is, and had better be close to its own.
    let crowding = (nodes(painter).count() as f32 / 10.0).max(1.0);
    let node_cost = NODE_COST / (crowding * crowding);
    let mut obstacles: Vec<_> = nodes(painter).map(|node| (node, node_cost)).collect();
    for mark in &painter.picture.marks {
        let cost = if mark.subject == Subject::Legend { TEXT_COST / 10.0 } else { TEXT_COST };
        for shape in &mark.shapes {
            if let Shape::Text(rect, ..) | Shape::Sign(rect, ..) = shape {
                obstacles.push((painter.viewport.on_screen(*rect), cost));
            }
        }
    }
    obstacles
}

/// Even a small overlap spoils a text, so it counts for more than its area.
fn cost(place: Rect, obstacles: &[(Rect, f32)]) -> f32 {
    obstacles.iter().map(|(rect, cost)| covered(place, *rect).sqrt() * cost).sum()
}

/// The share of `rect` that lies under `place`.
fn covered(place: Rect, rect: Rect) -> f32 {
    let across = place.right.min(rect.right) - place.left.max(rect.left);
    let down = place.bottom.min(rect.bottom) - place.top.max(rect.top);
    across.max(0.0) * down.max(0.0) / (rect.size().x * rect.size().y).max(1.0)
}
