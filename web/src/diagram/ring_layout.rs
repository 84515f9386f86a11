//! The layout of the nodes in a ring, which becomes an ellipse to fill the stage. Protocols with
//! different groups of nodes use `group_bands.rs` instead.

use crate::base::lab::NodeId;
use crate::base::sort::sorted_by_key;
use crate::diagram::geometry::Point;
use core::f32::consts::{FRAC_PI_2, TAU};

/// The largest and the smallest radius of a node, in pixels.
const RADIUS_MAX: f32 = 52.0;
pub(crate) const RADIUS_MIN: f32 = 15.0;
/// A node of this radius has space for the name of its role, so small stages get nodes of at least
/// this size if they fit.
const LABEL_RADIUS_MIN: f32 = 28.0;
/// The space that a node needs above (crown, votes) and below (log strip), in pixels.
pub(crate) const MARGIN_ABOVE: f32 = 31.0;
pub(crate) const MARGIN_BELOW: f32 = 40.0;
/// The space that a node needs at each side, because the log strip is wider than the node, in
/// pixels.
pub(crate) const MARGIN_BESIDE: f32 = 28.0;
/// The distance between neighbours in a ring of the smallest nodes, and that between two rings, in
/// pixels. Nodes for which one ring has no space stand in several, in turns.
const NEIGHBOUR_GAP_MIN: f32 = 36.0;
const RING_GAP: f32 = 33.0;
/// The largest ratio of the ellipse's axes, also on a stage of little height, and on one where the
/// nodes are nearly in a row.
const ASPECT_MAX: f32 = 1.55;
const ASPECT_MAX_LOW_STAGE: f32 = 4.0;
const ASPECT_MAX_TINY_STAGE: f32 = 11.0;
/// With more nodes than this, only the selected one is drawn with all details.
pub(crate) const DETAILED_NODES_MAX: usize = 9;

/// The size of the stage and the parts of it that are covered, in pixels.
#[derive(Clone, Copy, PartialEq, Debug, Default)]
pub(crate) struct StageArea {
    pub(crate) width: f32,
    pub(crate) height: f32,
    /// The width of the tools at the left edge.
    pub(crate) left: f32,
    /// The height of the tools at the top edge.
    pub(crate) top: f32,
    /// The height that stays free at the bottom edge.
    pub(crate) bottom: f32,
}

/// The positions and the size of the nodes, in pixels.
#[derive(Clone, PartialEq, Debug, Default)]
pub(crate) struct Layout {
    /// The centre of each node.
    pub(crate) places: Vec<Point>,
    /// The radius of a node.
    pub(crate) radius: f32,
    /// How many log entries there is space for under each node.
    pub(crate) cells_per_strip: usize,
    /// The centre of the ring.
    pub(crate) middle: Point,
}

/// Arranges the nodes in a ring. `order` contains their indices clockwise from the top.
pub(crate) fn place_in_ring(stage_area: StageArea, order: &[usize]) -> Layout {
    let count = order.len().max(1) as f32;
    let free_height = (stage_area.height - stage_area.top - stage_area.bottom).max(80.0);
    let free_width = stage_area.width - stage_area.left;
    let preferred_radius = preferred_radius(stage_area);
    let (across, down) = axes(free_width, free_height, preferred_radius);
    let ring = TAU * ((across * across + down * down) / 2.0).sqrt();
    let radius = preferred_radius.min(ring / count / 2.9).max(RADIUS_MIN);
    let (across, down) = axes(free_width, free_height, radius);
    let above = radius + MARGIN_ABOVE;
    let middle = Point::new(
        stage_area.left + free_width / 2.0,
        stage_area.top + above + (free_height - above - radius - MARGIN_BELOW) / 2.0,
    );
    // The inner ring keeps more than half of the height.
    let rings_max = down * 0.4 / RING_GAP + 1.0;
    let rings = (count * NEIGHBOUR_GAP_MIN / ring).ceil().min(rings_max).max(1.0) as usize;
    let mut places = vec![middle; order.len()];
    // The last node is never in the outer ring, where the first one is beside it.
    let angles = angles(order.len().next_multiple_of(rings), across, down);
    for ((slot, &node), angle) in order.iter().enumerate().zip(angles) {
        let direction = Point::from_angle(angle - FRAC_PI_2);
        let inset = (slot % rings) as f32 * RING_GAP;
        let [across, down] = [across - inset, down - inset];
        places[node] = middle + Point::new(direction.x * across, direction.y * down);
    }
    let places = if order.len() > 1 { center_vertically(places, middle, down) } else { places };
    Layout { cells_per_strip: cells_per_strip(&places), places, radius, middle }
}

/// The best radius for a stage of this size, as long as there are few nodes.
pub(crate) fn preferred_radius(stage_area: StageArea) -> f32 {
    let free = (stage_area.width - stage_area.left)
        .min((stage_area.height - stage_area.top - stage_area.bottom).max(80.0));
    (free * 0.088).max((free * 0.1).min(LABEL_RADIUS_MIN)).min(RADIUS_MAX)
}

/// How many terms of log entries fit between neighbours at the same height.
pub(crate) fn cells_per_strip(places: &[Point]) -> usize {
    /// The width of an entry, and that of the number of earlier ones, in pixels.
    const CELL: f32 = 16.0;
    const COUNT: f32 = 34.0;
    let mut narrowest = f32::INFINITY;
    for (index, one) in places.iter().enumerate() {
        for other in &places[..index] {
            if (one.y - other.y).abs() < 40.0 {
                narrowest = narrowest.min((one.x - other.x).abs());
            }
        }
    }
    (((narrowest - COUNT) / CELL) as usize).clamp(2, 12)
}

/// Up to this many nodes are at equal angles.
const EVEN_ANGLES_MAX: usize = 6;

/// The angle of each place in the ring. Few nodes have equal angles. Many nodes, or nodes on a flat
/// ellipse, have equal distances instead, because they would overlap at the ends of the ellipse.
fn angles(count: usize, across: f32, down: f32) -> Vec<f32> {
    /// The number of steps in which the circumference is measured.
    const STEPS: usize = 720;
    if count <= EVEN_ANGLES_MAX && across <= down * ASPECT_MAX {
        return (0..count).map(|slot| slot as f32 / count as f32 * TAU).collect();
    }
    let angle = |step: usize| step as f32 / STEPS as f32 * TAU;
    let speed = |step: usize| {
        let direction = Point::from_angle(angle(step));
        Point::new(direction.x * across, direction.y * down).length()
    };
    let circumference: f32 = (0..STEPS).map(speed).sum();
    let mut angles = vec![];
    let mut walked = 0.0;
    for step in 0..STEPS {
        if walked >= circumference * angles.len() as f32 / count as f32 {
            angles.push(angle(step));
        }
        walked += speed(step);
    }
    angles.resize(count, 0.0);
    angles
}

/// Half the width and half the height of the ring.
fn axes(width: f32, height: f32, radius: f32) -> (f32, f32) {
    let across = (width / 2.0 - radius - MARGIN_BESIDE).max(30.0);
    let (aspect_max, down_min) = match height {
        ..170.0 => (ASPECT_MAX_TINY_STAGE, 12.0),
        ..260.0 => (ASPECT_MAX_LOW_STAGE, 30.0),
        _ => (ASPECT_MAX, 30.0),
    };
    let down = height / 2.0 - radius - f32::midpoint(MARGIN_ABOVE, MARGIN_BELOW);
    let down = down.max(down_min);
    (across.min(down * aspect_max), down.min(across * aspect_max))
}

/// Centres the ring vertically: with an odd number of nodes its lowest ones are above its lower
/// edge.
fn center_vertically(mut places: Vec<Point>, middle: Point, down: f32) -> Vec<Point> {
    let lowest = places.iter().map(|place| place.y).fold(f32::MIN, f32::max);
    let slack = (middle.y + down - lowest) / 2.0;
    for place in &mut places {
        place.y += slack;
    }
    places
}

/// The order in which the nodes of each side are next to each other and as few nodes as possible
/// move.
///
/// Without sides this is the order of the indices.
pub(crate) fn ring_order(count: usize, sides: &[Vec<NodeId>]) -> Vec<usize> {
    let usual_order: Vec<usize> = (0..count).collect();
    let known = sides.iter().map(Vec::len).sum::<usize>() == count;
    if sides.len() < 2 || !known {
        return usual_order;
    }
    let mut best = usual_order.clone();
    let mut least = usize::MAX;
    for chain in permutations(sides.len()) {
        let line: Vec<usize> =
            chain.iter().flat_map(|&side| side_in_ring_order(count, &sides[side])).collect();
        for shift in 0..count {
            let order: Vec<usize> = (0..count).map(|slot| line[(slot + shift) % count]).collect();
            let moved = total_displacement(&order);
            if moved < least {
                (best, least) = (order, moved);
            }
        }
    }
    best
}

/// The nodes of a side in their order around the ring, beginning after the widest gap.
fn side_in_ring_order(count: usize, side: &[NodeId]) -> Vec<usize> {
    let nodes: Vec<usize> = side.iter().map(|node| node.index()).collect();
    let mut nodes = sorted_by_key(&nodes, |node| [*node as u64, 0, 0]);
    let before = |at: usize| nodes[(at + nodes.len() - 1) % nodes.len()];
    let gap = |at: &usize| (nodes[*at] + count - before(*at)) % count;
    let first = (0..nodes.len()).rev().max_by_key(gap).unwrap_or(0);
    nodes.rotate_left(first);
    nodes
}

/// The sum of the squared distances of all nodes from their usual places in the ring.
fn total_displacement(order: &[usize]) -> usize {
    let count = order.len();
    let away = |(slot, &node): (usize, &usize)| {
        let steps = slot.abs_diff(node);
        let steps = steps.min(count - steps);
        steps * steps
    };
    order.iter().enumerate().map(away).sum()
}

/// All permutations of `count` items; for more than five items only the identity.
fn permutations(count: usize) -> Vec<Vec<usize>> {
    if count > 5 {
        return vec![(0..count).collect()];
    }
    let mut all = vec![vec![]];
    for item in 0..count {
        all = all
            .into_iter()
            .flat_map(|order: Vec<usize>| {
                (0..=order.len()).map(move |place| {
                    let mut longer = order.clone();
                    longer.insert(place, item);
                    longer
                })
            })
            .collect();
    }
    all
}

#[cfg(test)]
mod tests {
    use super::*;

    fn side(nodes: &[u32]) -> Vec<NodeId> {
        nodes.iter().map(|&node| NodeId(node - 1)).collect()
    }

    #[test]
    fn sides_that_are_already_together_move_no_node() {
        let order = ring_order(5, &[side(&[1, 2, 5]), side(&[3, 4])]);
        assert_eq!(order, [0, 1, 2, 3, 4]);
    }

    #[test]
    fn the_nodes_of_a_side_are_brought_together() {
        let order = ring_order(5, &[side(&[1, 3]), side(&[2, 4, 5])]);
        let place = |node: usize| {
            order.iter().position(|&at| at == node).expect("the order contains every node")
        };
        let apart = place(0).abs_diff(place(2));
        assert!(apart == 1 || apart == 4, "{order:?}");
    }

    #[test]
    fn nodes_never_overlap() {
        for (width, height) in [(752.0, 632.0), (390.0, 420.0), (320.0, 260.0), (640.0, 300.0)] {
            for count in 1..=9_usize {
                let stage_area = StageArea { width, height, left: 0.0, top: 40.0, bottom: 0.0 };
                let layout = place_in_ring(stage_area, &(0..count).collect::<Vec<_>>());
                for a in 0..count {
                    for b in 0..a {
                        let gap = (layout.places[a] - layout.places[b]).length();
                        assert!(gap > layout.radius * 2.0, "{count} on {width}×{height}");
                    }
                }
            }
        }
    }

    #[test]
    fn a_hundred_nodes_stand_in_several_rings_and_do_not_overlap() {
        let stage_area =
            StageArea { width: 1280.0, height: 611.0, left: 0.0, top: 40.0, bottom: 34.0 };
        let layout = place_in_ring(stage_area, &(0..100).collect::<Vec<_>>());
        for (a, one) in layout.places.iter().enumerate() {
            for (b, other) in layout.places[..a].iter().enumerate() {
                let gap = (*one - *other).length();
                assert!(gap > layout.radius * 2.0, "n{} and n{}: {gap}", a + 1, b + 1);
            }
        }
    }
}
