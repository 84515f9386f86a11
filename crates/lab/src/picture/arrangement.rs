//! Where the nodes stand, and how much of each is shown. That depends only on the members and the
//! space, so no node moves during a run.

use super::geometry::{Point, Rect, float};
use crate::base::scene::Scene;
use crate::base::sort::sorted_by_key;

/// How much is shown of each node.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(super) enum Detail {
    /// A card of this width with all its rows.
    Card(f32),
    /// A card of this width with its name and status.
    Heading(f32),
    /// A disc of this radius.
    Disc(f32),
}

/// From the best to the smallest, each with the gap that it needs where messages pass.
const DETAILS: [(Detail, f32); 13] = [
    (Detail::Card(176.0), 90.0),
    (Detail::Card(152.0), 62.0),
    (Detail::Card(118.0), 52.0),
    (Detail::Heading(118.0), 36.0),
    (Detail::Heading(96.0), 26.0),
    (Detail::Disc(22.0), 26.0),
    (Detail::Disc(18.0), 12.0),
    (Detail::Disc(15.0), 4.0),
    (Detail::Disc(10.0), 3.0),
    (Detail::Disc(7.0), 2.0),
    (Detail::Disc(4.0), 1.0),
    (Detail::Disc(2.0), 0.5),
    (Detail::Disc(1.0), f32::MIN),
];

/// With a larger group, all nodes stand in one ring.
const TIER_NODES_MAX: usize = 8;
/// The least gap between the nodes of one tier, and the one that they get if there is space.
const TIER_GAP_MIN: f32 = 5.0;
const TIER_GAP: f32 = 72.0;
/// How much wider than high a ring may be, or higher than wide.
const ASPECT_MAX: f32 = 1.7;

/// The nodes on the stage.
pub(super) struct Arrangement {
    pub(super) detail: Detail,
    /// The outline of each node.
    pub(super) outlines: Vec<Rect>,
    /// The space that nodes, messages and clients share.
    pub(super) area: Rect,
}

impl Arrangement {
    /// The best one of cards that has space. `size` is that of a node in some detail.
    pub(super) fn of_cards(
        scene: &Scene,
        area: Rect,
        size: impl Fn(usize, Detail) -> Point,
    ) -> Option<Self> {
        let cards = DETAILS.iter().filter(|(detail, _)| !matches!(detail, Detail::Disc(_)));
        cards.copied().find_map(|(detail, gap)| {
            let sizes: Vec<Point> = (0..scene.nodes.len()).map(|node| size(node, detail)).collect();
            Some(Self { detail, outlines: place(scene, area, &sizes, gap)?, area })
        })
    }

    /// The largest discs that have space.
    pub(super) fn of_discs(scene: &Scene, area: Rect) -> Self {
        let arranged = |(detail, gap)| {
            let Detail::Disc(radius) = detail else { return None };
            let sizes = vec![Point::new(radius, radius) * 2.0; scene.nodes.len()];
            Some(Self { detail, outlines: place(scene, area, &sizes, gap)?, area })
        };
        DETAILS.into_iter().find_map(arranged).expect("the last detail needs no gap")
    }

    /// Whether a point is on a node, or within `margin` of it.
    pub(super) fn is_on(&self, node: usize, point: Point, margin: f32) -> bool {
        let outline = self.outlines[node];
        match self.detail {
            Detail::Disc(radius) => (point - outline.centre()).length() <= radius + margin,
            Detail::Card(_) | Detail::Heading(_) => outline.grown(margin).contains(point),
        }
    }
}

/// Peers stand in a ring. Several groups stand in tiers, from left to right or else downwards.
fn place(scene: &Scene, area: Rect, sizes: &[Point], gap: f32) -> Option<Vec<Rect>> {
    let order: Vec<usize> = (0..scene.nodes.len()).collect();
    let key = |node: &usize| [scene.nodes[*node].group, scene.nodes[*node].rank, 0].map(u64::from);
    let order = sorted_by_key(&order, key);
    let tiers: Vec<&[usize]> = order.chunk_by(|a, b| key(a)[0] == key(b)[0]).collect();
    // Halos and rings of nodes need a margin.
    let area = area.grown(-6.0);
    if tiers.len() > 1 && tiers.iter().all(|tier| tier.len() <= TIER_NODES_MAX) && gap > 0.0 {
        let is_wide = area.size().x >= area.size().y * 0.9;
        let tiered = |across| in_tiers(&tiers, area, sizes, gap, across);
        return tiered(is_wide).or_else(|| tiered(!is_wide));
    }
    let outlines = in_ring(&order, area, sizes);
    let is_apart = |(place, node): (usize, &usize)| {
        // Only nodes that are near in the ring can be too close, or those across a flat one.
        let mut others = order[place + 1..].iter().take(16).chain(&order[..place.min(1)]);
        others.all(|other| distance(outlines[*node], outlines[*other]) >= gap)
    };
    let is_inside = outlines.iter().all(|outline| area.grown(1.0).encloses(*outline));
    (gap < 0.0 || (is_inside && order.iter().enumerate().all(is_apart))).then_some(outlines)
}

/// The gap between two nodes. Those that are as wide as high are discs.
fn distance(one: Rect, other: Rect) -> f32 {
    match (one.size().x - one.size().y).abs() < 0.1 {
        true => (one.centre() - other.centre()).length() - one.size().x,
        false => one.gap_to(other),
    }
}

fn largest(sizes: impl Iterator<Item = Point>) -> Point {
    sizes.fold(Point::default(), |a, b| Point::new(a.x.max(b.x), a.y.max(b.y)))
}

fn in_ring(order: &[usize], area: Rect, sizes: &[Point]) -> Vec<Rect> {
    let free = area.size() - largest(sizes.iter().copied());
    let free = Point::new(free.x.max(0.0), free.y.max(0.0));
    // Few nodes may use all of a flat stage; many would touch at the ends of a flat ring.
    let aspect = if order.len() <= 6 { 2.0 * ASPECT_MAX } else { ASPECT_MAX };
    let span = Point::new(free.x.min(free.y * aspect), free.y.min(free.x * ASPECT_MAX));
    let directions = directions(order.len(), span);
    let lowest = directions.iter().map(|it| it.y).fold(-1.0, f32::max);
    let highest = directions.iter().map(|it| it.y).fold(1.0, f32::min);
    let widest = directions.iter().map(|it| it.x).fold(0.01, f32::max);
    let mut outlines = vec![Rect::default(); sizes.len()];
    for (node, direction) in order.iter().zip(directions) {
        let down = (direction.y - f32::midpoint(lowest, highest)) / (lowest - highest).max(0.01);
        let offset = Point::new(direction.x / widest * span.x / 2.0, down * span.y);
        outlines[*node] = Rect::around(area.centre() + offset, sizes[*node]);
    }
    outlines
}

/// The direction of each place in a ring of this size. Few have equal angles, many equal distances.
fn directions(count: usize, span: Point) -> Vec<Point> {
    const STEPS: usize = 2_048;
    if count <= 6 {
        // Two stand side by side, and four at the corners.
        let first = if matches!(count, 2 | 4) { -0.5 } else { 0.0 };
        return (0..count).map(|it| Point::at_turn((float(it) + first) / float(count))).collect();
    }
    let direction = |step: usize| Point::at_turn(float(step) / float(STEPS));
    let speed = |step| Point::new(direction(step).y * span.x, direction(step).x * span.y).length();
    let whole: f32 = (0..STEPS).map(speed).sum();
    let (mut directions, mut walked) = (Vec::new(), 0.0);
    for step in 0..STEPS {
        while directions.len() < count && walked * float(count) >= whole * float(directions.len()) {
            directions.push(direction(step));
        }
        walked += speed(step);
    }
    directions.resize(count, direction(STEPS - 1));
    directions
}

/// Each tier in a column if they stand `across` the stage, or else in a row.
fn in_tiers(
    tiers: &[&[usize]],
    area: Rect,
    sizes: &[Point],
    gap: f32,
    across: bool,
) -> Option<Vec<Rect>> {
    // Here `x` leads from tier to tier, and `y` along a tier.
    let turn = |point: Point| if across { point } else { Point::new(point.y, point.x) };
    let space = turn(area.size());
    let extent = |tier: &[usize]| largest(tier.iter().map(|node| turn(sizes[*node])));
    let depth: f32 = tiers.iter().map(|tier| extent(tier).x).sum();
    let between = ((space.x - depth) / float(tiers.len() - 1)).min(320.0);
    // Words are wide: they need more space between columns than between rows.
    if between < if across { gap * 1.4 } else { gap } {
        return None;
    }
    let mut outlines = vec![Rect::default(); sizes.len()];
    let mut front = (depth + between * float(tiers.len() - 1)) / -2.0;
    for tier in tiers {
        let (size, gaps) = (extent(tier), float(tier.len() - 1));
        let pitch = ((space.y - size.y) / gaps.max(0.01)).min(size.y + TIER_GAP);
        if pitch < size.y + TIER_GAP_MIN.min(gap) {
            return None;
        }
        for (place, node) in tier.iter().enumerate() {
            let offset = Point::new(front + size.x / 2.0, (float(place) - gaps / 2.0) * pitch);
            outlines[*node] = Rect::around(area.centre() + turn(offset), sizes[*node]);
        }
        front += size.x + between;
    }
    Some(outlines)
}
