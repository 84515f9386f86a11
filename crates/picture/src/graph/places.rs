//! Moves nodes to the places that a scenario or the reader has given them.

use super::arrangement::{Arrangement, Detail, padding};
use super::node_contents::NodeContents;
use crate::base::canvas::MARGIN;
use crate::base::geometry::{Point, Rect};
use crate::input::direction::{Direction, PLACE_MAX};
use faultline_kernel::NodeId;

/// A narrower or lower stage may have no free place for the words of a step.
pub(crate) const SPACIOUS: Point = Point::new(760.0, 440.0);
/// The radii that the discs of a pattern may have, each with the gap that they must keep, and how
/// many they are at most.
const PATTERN_RADII: [(f32, f32); 4] = [(22.0, 10.0), (18.0, 10.0), (15.0, -2.0), (12.0, 0.0)];
const PATTERN_MAX: usize = 20;

/// Moves the nodes that have a place of their own on a stage of this size. If all have one,
/// they keep their pattern where a figure or a small stage leaves them less space, and discs
/// are as large as the pattern allows. Where the cards of a story's pattern have no space on a
/// small stage, they stay where they were.
pub(crate) fn move_nodes(
    direction: &Direction<'_>,
    nodes: &mut Arrangement,
    contents: &[NodeContents],
    size: Point,
) {
    let before = nodes.outlines.clone();
    let is_pattern = place_nodes(direction, nodes, size);
    let is_card = matches!(nodes.detail, Detail::Card(..));
    let is_small = size.x < SPACIOUS.x && direction.has_story();
    if is_pattern && is_card && is_small && !nodes.spread(contents) {
        nodes.outlines = before;
    }
    let is_few = nodes.outlines.len() <= PATTERN_MAX;
    if !(is_pattern && is_few && !is_card) {
        return;
    }
    for (radius, gap) in PATTERN_RADII {
        nodes.detail = Detail::Disc(radius);
        nodes.outlines.fill(Rect::at(Point::default(), Point::new(radius, radius) * 2.0));
        place_nodes(direction, nodes, size);
        let is_apart = |(place, one): (usize, &Rect)| {
            let distance = |other: &Rect| (one.centre() - other.centre()).length();
            nodes.outlines[..place].iter().all(|it| distance(it) >= 2.0 * radius + gap)
        };
        if nodes.outlines.iter().enumerate().all(is_apart) {
            break;
        }
    }
}

/// Returns whether all nodes have a place.
fn place_nodes(direction: &Direction<'_>, nodes: &mut Arrangement, size: Point) -> bool {
    let centre = |node: NodeId| {
        let place = direction.place(node)?;
        let [x, y] = place.map(|part| f32::from(part) / f32::from(PLACE_MAX));
        Some(Point::new(x * size.x, y * size.y))
    };
    let ids = || (0..).map(NodeId);
    let around = |(node, it): (NodeId, &Rect)| Some(Rect::around(centre(node)?, it.size()));
    let mut wanted = ids().zip(&nodes.outlines).map(around);
    let whole = wanted.next().flatten();
    let whole = whole.and_then(|first| wanted.try_fold(first, |all, it| Some(all.joined(it?))));
    let margin = if whole.is_some() { padding(nodes.area) } else { 0.0 };
    let area = nodes.area.grown(-margin);
    for (node, outline) in ids().zip(&mut nodes.outlines) {
        if let Some(rect) = around((node, outline)) {
            let rect = whole.map_or(rect, |whole| squeezed(rect, whole, area));
            *outline = rect.moved_into(area);
        }
    }
    whole.is_some()
}

/// Where a part of a pattern stands if the whole must not reach beyond the right, the lower and the
/// upper edge of an area.
fn squeezed(part: Rect, whole: Rect, area: Rect) -> Rect {
    let (offset, span) = (part.corners()[0] - whole.corners()[0], whole.size() - part.size());
    let excess = whole.corners()[2] - area.grown(-MARGIN).corners()[2];
    let back = |offset: f32, span: f32, excess: f32| offset / span.max(1.0) * excess.max(0.0);
    let down = back(span.y - offset.y, span.y, area.top - whole.top);
    let back =
        Point::new(back(offset.x, span.x, excess.x), back(offset.y, span.y, excess.y) - down);
    Rect::around(part.centre() - back, part.size())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_pattern_is_squeezed_only_where_it_is_too_large() {
        let disc = |x, y| Rect::at(Point::new(x, y), Point::new(20.0, 20.0));
        let parts = [disc(10.0, 10.0), disc(110.0, 110.0), disc(210.0, 210.0)];
        let area = Rect::at(Point::default(), Point::new(500.0, 130.0 + MARGIN));
        let placed = parts.map(|part| squeezed(part, parts[0].joined(parts[2]), area));
        assert_eq!(placed, [disc(10.0, 10.0), disc(110.0, 60.0), disc(210.0, 110.0)]);
        let area = Rect::at(Point::new(0.0, 110.0), Point::new(500.0, 500.0));
        let placed = parts.map(|part| squeezed(part, parts[0].joined(parts[2]), area));
        assert_eq!(placed, [disc(10.0, 110.0), disc(110.0, 160.0), disc(210.0, 210.0)]);
    }
}
