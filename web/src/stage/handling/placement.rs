//! Where a card or an answer covers the least of the picture. All places are those on the screen.

use crate::diagram::geometry::{Point, Rect};
use crate::diagram::painter::Painter;
use faultline_picture::{Shape, Subject};
use web_sys::HtmlElement;

/// The gap to the edge of the stage, in pixels.
pub(super) const MARGIN: f32 = 4.0;
/// The gaps between a menu and its subject. The wider ones leave space for the subject's labels.
const GAPS: [f32; 5] = [8.0, 26.0, 44.0, 70.0, 130.0];
/// What it costs to cover a node or a text, or to lie on the inner side, in pixels of distance.
const NODE_COST: f32 = 600.0;
const TEXT_COST: f32 = 120.0;
const INNER_SIDE_COST: f32 = 40.0;
/// What it costs to reach beyond the picture, and to lose a pixel of height.
const OUTSIDE_COST: f32 = 3_000.0;
const SHRINKING_COST: f32 = 100.0;
/// A card that is further from its subject no longer seems to belong to it. Each further pixel
/// costs this much.
const NEAR: f32 = 80.0;
const DISTANCE_COST: f32 = 12.0;
/// A card that has to shrink keeps this height, in pixels. Its facts then scroll.
const HEIGHT_MIN: f32 = 132.0;

/// What matters for the place of a card.
pub(super) struct Surroundings {
    pub(super) page: Rect,
    /// The pane below the picture, if there is one.
    pub(super) pane: Rect,
    pub(super) subject: Rect,
    /// What must stay in sight, whatever else is covered.
    pub(super) kept: Vec<Rect>,
}

impl Surroundings {
    fn hidden_by(&self, place: Rect) -> f32 {
        self.kept.iter().map(|rect| covered(place, rect.grown(MARGIN)).sqrt()).sum()
    }

    fn all_kept(&self) -> Rect {
        self.kept.iter().copied().reduce(Rect::joined).unwrap_or(self.subject)
    }
}

pub(super) fn size_of(element: &HtmlElement) -> Point {
    Point::new(element.offset_width() as f32, element.offset_height() as f32)
}

/// The place for a card of this size beside its subject, if possible away from the other nodes.
pub(super) fn beside(painter: &Painter, around: &Surroundings, size: Point) -> Rect {
    let (area, obstacles, subject) = (area(painter), obstacles(painter), around.subject);
    let graph = nodes(painter).reduce(Rect::joined).unwrap_or(area);
    let (centre, page) = (subject.centre(), around.page.grown(-MARGIN));
    let mut cleared = Vec::from(GAPS.map(|gap| subject.grown(gap)));
    cleared.extend([around.all_kept(), graph.joined(subject)].map(|rect| rect.grown(GAPS[0])));
    let area = if centre.y > area.bottom { area.joined(around.pane) } else { area };
    let mut places = Vec::from(above_and_below(around, page, centre.x, size));
    for clear in cleared {
        for share in [0.5, 0.25, 0.75, 0.0, 1.0] {
            let Point { x, y } = centre - size * share;
            let (left, above) = (clear.left - size.x, clear.top - size.y);
            for (x, y) in [(x, above), (x, clear.bottom), (left, y), (clear.right, y)] {
                let place = Rect::at(Point::new(x, y), size);
                places.extend([place.moved_into(area), place].map(|it| it.moved_into(page)));
            }
        }
    }
    // Beside a tall subject, such as a data centre, there may be space only at one end.
    if subject.size().y > 2.0 * size.y {
        for y in [subject.top, subject.bottom - size.y] {
            let at = |x| Rect::at(Point::new(x, y), size).moved_into(area).moved_into(page);
            places.extend([subject.left - GAPS[0] - size.x, subject.right + GAPS[0]].map(at));
        }
    }
    for y in [area.top, area.bottom] {
        let corner = |x| Rect::around(Point::new(x, y), size).moved_into(area).moved_into(page);
        places.extend([area.left, area.right].map(corner));
    }
    places.dedup();
    cheapest(&places, &|place| {
        let offset = place.centre() - centre;
        let side = if offset.dot(centre - graph.centre()) < 0.0 { INNER_SIDE_COST } else { 0.0 };
        let outside = if area.grown(1.0).encloses(place) { 0.0 } else { OUTSIDE_COST };
        let shrinking = (size.y - place.size().y) * SHRINKING_COST;
        let hiding = around.hidden_by(place) * 1e6 + cost(place, &obstacles) + outside;
        let gap = place.gap_to(subject);
        let distance = gap + DISTANCE_COST * (gap - NEAR).max(0.0) + offset.length() / 8.0;
        hiding + shrinking + side + distance
    })
}

/// A sheet is at the bottom of the page, unless much more of it fits at the top.
pub(super) fn as_sheet(around: &Surroundings, size: Point) -> Rect {
    let [above, below] = above_and_below(around, around.page, around.page.centre().x, size);
    let hides_more = around.hidden_by(below) > around.hidden_by(above);
    if hides_more || above.size().y > 1.2 * below.size().y { above } else { below }
}

/// The places at the top and the bottom of an area, each as high as the subject lets it be.
fn above_and_below(around: &Surroundings, area: Rect, x: f32, size: Point) -> [Rect; 2] {
    let clear = around.all_kept().grown(GAPS[0]);
    [(area.top, clear.top - area.top), (area.bottom, area.bottom - clear.bottom)].map(
        |(y, space)| {
            let size = Point::new(size.x, size.y.min(space.max(HEIGHT_MIN)));
            Rect::around(Point::new(x, y), size).moved_into(area)
        },
    )
}

/// The place at which the actions are where those of an earlier card were, unless the subject has
/// moved away or would now be covered.
pub(super) fn as_before(
    painter: &Painter,
    [card, subject_then]: [Rect; 2],
    around: &Surroundings,
    size: Point,
) -> Option<Rect> {
    let has_stayed = (around.subject.centre() - subject_then.centre()).length() <= GAPS[0];
    let at = |left| Rect::at(Point::new(left, card.bottom - size.y), size);
    let fits = |place: &Rect| area(painter).grown(MARGIN).encloses(*place);
    let mut places = [card.left, card.right - size.x].into_iter().map(at).filter(fits);
    places.find(|place| has_stayed && around.hidden_by(*place) <= 0.0)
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
