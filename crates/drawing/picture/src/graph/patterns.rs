//! Arranges the nodes: at the places of a story, in the structure of their protocol, or in a ring.

use super::arrangement::padding;
use super::asides::QUORUM_ROW;
use super::centres;
use super::forms::Size;
use super::placement::on_stage;
use crate::base::geometry::{Point, Rect, float};
use crate::input::declaration::Declaration;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::Structure;

/// Neighbours are no further apart than this.
const DISTANCE_MAX: Point = Point::new(190.0, 170.0);
/// In a story, labels stand between them.
const STORY_DISTANCE_MAX: Point = Point::new(300.0, 190.0);
/// The height that boxes keep before they leave space for seats, and the distance that their tokens
/// would like.
const SEATS_HEIGHT_MIN: f32 = 330.0;
const TOKENS_DISTANCE: f32 = 230.0;
/// A wrapped row has no more nodes than these.
const WRAPPED_MAX: usize = 6;
/// The height that a callout needs.
const FOOT: f32 = 26.0;
/// With no more space than this between nodes, discs leave the ring.
const CRAMPED_GAP: f32 = 14.0;
/// More discs than these in two rows would have most links along the rows.
const IN_ROWS_MAX: usize = 9;

/// Each node with the space that it takes.
type Blocks = Vec<(NodeId, Rect)>;
/// The size of each node.
type Extent<'a> = &'a dyn Fn(NodeId) -> Point;

/// The part of a stage that some nodes have.
#[derive(Clone, Copy)]
pub(super) struct Space {
    pub(super) area: Rect,
    pub(super) stage: Point,
}

/// Nodes at the points of a grid, which is then stretched over an area.
#[derive(Clone)]
struct Pattern {
    points: Vec<(NodeId, Point)>,
    /// The shares of the gap for messages that neighbours need across and down.
    gaps: Point,
}

/// The blocks of these nodes, if they fit in this size.
pub(super) fn arrange(
    declared: &Declaration,
    nodes: &[NodeId],
    Space { area, stage }: Space,
    size: Size,
    extent: Extent<'_>,
) -> Option<Blocks> {
    if centres::decide_places(declared) {
        let mut blocks = Blocks::new();
        for (group, part) in centres::parts(declared, nodes, area) {
            blocks.extend(in_centre(&group, part, size, extent)?);
        }
        return Some(blocks);
    }
    let mut most = if declared.is_story { STORY_DISTANCE_MAX } else { DISTANCE_MAX };
    // Regions and outlines need some space around the nodes.
    let margin =
        (size.gap * size.gap / 150.0 + 1.0).min(if most == DISTANCE_MAX { 36.0 } else { 14.0 });
    let mut inner = area.grown(-margin.max(if size.gap < 20.0 { 0.0 } else { padding(area) }));
    // Boxes that count have their seats above them, if the stage is high enough.
    if declared.nodes.has_quorums && declared.nodes.box_lines.is_some() {
        inner.top +=
            (inner.size().y - SEATS_HEIGHT_MIN).max(0.0).min(2.0 * QUORUM_ROW.y + 10.0 - margin);
        most.y = most.y.max(TOKENS_DISTANCE);
    }
    let fit = |pattern: Pattern| pattern.stretched(inner, extent, size.gap, most);
    if declared.has_given_places() {
        let point = |node: &NodeId| (*node, on_stage(declared.pattern[node.index()], stage));
        let pattern =
            Pattern { points: nodes.iter().map(point).collect(), gaps: Point::new(0.6, 0.3) };
        let found =
            pattern.as_drawn(inner, extent, size.gap).or_else(|| Some(fit(pattern.clone())?.1));
        if found.is_some() || !size.may_wrap {
            return found;
        }
        if let Some((_, blocks)) = fit(pattern.turned()) {
            return Some(blocks);
        }
    }
    let has_structure = matches!(declared.structure, Structure::Tiers(_) | Structure::Places(_));
    if declared.nodes.box_lines.is_none() && !has_structure {
        let block = Point::new(size.width, extent(*nodes.first()?).y);
        // A view has other space for a callout.
        let foot = if declared.is_usual_view { FOOT } else { 0.0 };
        let centres =
            in_ring(nodes.len(), area.grown(-(size.gap * 0.3).max(2.0)), block, size.gap, foot)?;
        let blocks = nodes.iter().zip(centres);
        return Some(
            blocks.map(|(node, centre)| (*node, Rect::around(centre, extent(*node)))).collect(),
        );
    }
    // A protocol's places are meant for a wide area, where smaller nodes are better than a turn.
    let is_upright =
        matches!(declared.structure, Structure::Places(_)) && inner.size().x >= inner.size().y;
    let tried = if is_upright && !size.may_wrap { 1 } else { 2 };
    let mut found = patterns(declared, nodes, inner).into_iter().take(tried).find_map(fit);
    if found.is_none() && size.may_wrap {
        let all = wrapped(declared, nodes).into_iter().filter_map(fit);
        found = all.min_by(|one, other| other.0.total_cmp(&one.0));
    }
    Some(found?.1)
}

/// The nodes of a data centre in its part of the stage: in a ring, or else in rows.
fn in_centre(nodes: &[NodeId], part: Rect, size: Size, extent: Extent<'_>) -> Option<Blocks> {
    let rows = |length| Vec::from_iter(nodes.chunks(length).map(<[NodeId]>::to_vec));
    let lengths = 1..=if size.may_wrap { WRAPPED_MAX } else { 0 };
    let in_rows = lengths.map(|length| Pattern::of_rows(&rows(length)));
    let mut all = [Pattern::ring(nodes).turned(), Pattern::ring(nodes)].into_iter().chain(in_rows);
    let area = part.grown(-0.2 * size.gap);
    all.find_map(|pattern| Some(pattern.stretched(area, extent, size.gap, DISTANCE_MAX)?.1))
}

/// These nodes in the tiers of their structure, of which none is empty.
pub(super) fn tiers(declared: &Declaration, nodes: &[NodeId]) -> Vec<Vec<NodeId>> {
    let mut tiers = match &declared.structure {
        Structure::Tiers(tiers) => tiers.clone(),
        Structure::Groups if !declared.is_usual_view => {
            let group = |node: &NodeId| declared.members[node.index()].group;
            let mut nodes = nodes.to_vec();
            nodes.sort_by_key(group);
            nodes
                .chunk_by(|one, other| group(one) == group(other))
                .map(<[NodeId]>::to_vec)
                .collect()
        }
        // The graph alone keeps to two rows, which a wall can divide in any way.
        Structure::Groups => {
            let is_upper = |node: &&NodeId| declared.members[node.index()].group.is_multiple_of(2);
            let (upper, lower) = nodes.iter().partition(is_upper);
            vec![upper, lower]
        }
        _ => vec![nodes.to_vec()],
    };
    tiers.iter_mut().for_each(|tier| tier.retain(|node| nodes.contains(node)));
    let unlisted = nodes.iter().filter(|node| !tiers.iter().any(|tier| tier.contains(node)));
    tiers.push(unlisted.copied().collect());
    tiers.retain(|tier| !tier.is_empty());
    tiers
}

/// The structure and its turned form, the better one first.
fn patterns(declared: &Declaration, nodes: &[NodeId], area: Rect) -> [Pattern; 2] {
    let (tiers, is_wide) = (tiers(declared, nodes), area.size().x >= 1.1 * area.size().y);
    let pattern = match &declared.structure {
        Structure::Places(places) => Pattern::of_places(places, nodes),
        _ if tiers.len() < 2 && nodes.len() == 2 && !is_wide => Pattern::ring(nodes).turned(),
        _ if tiers.len() < 2 => Pattern::ring(nodes),
        Structure::Tiers(_) if is_wide => Pattern::of_rows(&tiers).turned(),
        _ => Pattern::of_rows(&tiers),
    };
    [pattern.clone(), pattern.turned()]
}

/// Tiers in several rows, and all nodes in a line that winds to and fro. In two rows, that line is
/// still a ring.
fn wrapped(declared: &Declaration, nodes: &[NodeId]) -> Vec<Pattern> {
    let (tiers, mut all) = (tiers(declared, nodes), Vec::new());
    let (mut order, half) = (tiers.concat(), nodes.len().div_ceil(2).max(1));
    if let Structure::Places(places) = &declared.structure {
        order.sort_by_key(|node| places.get(node.index()).map(|&[x, y]| (y, x)));
    }
    for length in if declared.nodes.keeps_places { half..=half } else { 1..=WRAPPED_MAX } {
        if tiers.len() > 1 {
            let rows = tiers.iter().flat_map(|tier| tier.chunks(length)).map(<[NodeId]>::to_vec);
            all.push(Pattern::of_rows(&rows.collect::<Vec<_>>()));
        }
        let mut rows: Vec<_> = order.chunks(length).map(<[NodeId]>::to_vec).collect();
        rows.iter_mut().skip(1).step_by(2).for_each(|row| row.reverse());
        all.push(Pattern { gaps: Point::new(1.0, 1.0), ..Pattern::of_rows(&rows) });
    }
    all.into_iter().flat_map(|pattern| [pattern.clone(), pattern.turned()]).collect()
}

impl Pattern {
    /// Messages pass between the rows more than within one.
    fn of_rows(rows: &[Vec<NodeId>]) -> Self {
        let mut points = Vec::new();
        for (y, row) in rows.iter().enumerate() {
            let point = |x: usize| Point::new(float(x) - float(row.len()) / 2.0, float(y));
            points.extend(row.iter().enumerate().map(|(x, node)| (*node, point(x))));
        }
        Self { points, gaps: Point::new(0.3, 1.0) }
    }

    /// Clockwise from the top. Two are side by side, and four at the corners.
    fn ring(nodes: &[NodeId]) -> Self {
        let first = if matches!(nodes.len(), 2 | 4) { -0.5 } else { 0.0 };
        let radius = 0.25 * float(nodes.len());
        let point = |index| Point::at_turn((float(index) + first) / float(nodes.len())) * radius;
        let points = nodes.iter().enumerate().map(|(index, node)| (*node, point(index))).collect();
        Self { points, gaps: Point::new(0.9, 0.7) }
    }

    fn of_places(places: &[[u8; 2]], nodes: &[NodeId]) -> Self {
        let point = |node: &NodeId| {
            let [x, y] = places.get(node.index()).copied().unwrap_or_default();
            (*node, Point::new(x.into(), y.into()))
        };
        Self { points: nodes.iter().map(point).collect(), gaps: Point::new(0.7, 0.6) }
    }

    fn turned(mut self) -> Self {
        self.points.iter_mut().for_each(|(_, point)| *point = point.oriented(false));
        Self { gaps: self.gaps.oriented(false), ..self }
    }

    /// The blocks at the very points, moved together where they would leave the area.
    fn as_drawn(&self, area: Rect, extent: Extent<'_>, gap: f32) -> Option<Blocks> {
        let block = |(node, point): &(NodeId, Point)| (*node, Rect::around(*point, extent(*node)));
        let mut blocks: Blocks = self.points.iter().map(block).collect();
        let whole = blocks.iter().map(|(_, block)| *block).reduce(Rect::joined)?;
        let kept = whole.within(area);
        for (_, block) in &mut blocks {
            let (offset, span) =
                (block.corners()[0] - whole.corners()[0], whole.size() - block.size());
            let free = kept.size() - block.size();
            let offset = Point::new(
                offset.x * free.x / span.x.max(1.0),
                offset.y * free.y / span.y.max(1.0),
            );
            *block = Rect::at(kept.corners()[0] + offset, block.size());
            if free.x < 0.0 || free.y < 0.0 {
                return None;
            }
        }
        (self.closeness(&blocks, gap) >= 1.0).then_some(blocks)
    }

    /// The blocks, if they keep the gap, and how many times they do where they are closest.
    /// Neighbours are no further apart than `most`.
    fn stretched(
        &self,
        area: Rect,
        extent: Extent<'_>,
        gap: f32,
        most: Point,
    ) -> Option<(f32, Blocks)> {
        let whole = self.points.iter().map(|it| Rect::of(it.1)).reduce(Rect::joined)?;
        let largest = |one: Point, other: Point| Point::new(one.x.max(other.x), one.y.max(other.y));
        let block = self.points.iter().map(|it| extent(it.0)).reduce(largest)?;
        let (free, span, most) = (area.size() - block, whole.size(), block + most);
        let across = (free.x / span.x.max(0.1)).min(most.x);
        let down = (free.y / span.y.max(0.1)).min(most.y);
        if across < 0.0 || down < 0.0 {
            return None;
        }
        let block = |&(node, point): &(NodeId, Point)| {
            let offset = point - whole.centre();
            let centre = area.centre() + Point::new(offset.x * across, offset.y * down);
            (node, Rect::around(centre, extent(node)))
        };
        let blocks: Blocks = self.points.iter().map(block).collect();
        let closeness = self.closeness(&blocks, gap);
        (closeness >= 1.0).then_some((closeness, blocks))
    }

    /// How many times the two nearest blocks keep their share of the gap.
    fn closeness(&self, blocks: &[(NodeId, Rect)], gap: f32) -> f32 {
        let mut least = f32::MAX;
        for (index, (_, one)) in blocks.iter().enumerate() {
            for (_, other) in &blocks[..index] {
                let (apart, half) =
                    (other.centre() - one.centre(), (other.size() + one.size()) * 0.5);
                let x = (apart.x.abs() - half.x) / (gap * self.gaps.x).max(6.0);
                least = least.min(x.max((apart.y.abs() - half.y) / (gap * self.gaps.y).max(6.0)));
            }
        }
        least
    }
}

/// Clockwise from the top on an ellipse, or else in two rows or two columns.
fn in_ring(count: usize, area: Rect, block: Point, gap: f32, foot: f32) -> Option<Vec<Point>> {
    let mut free = area.size() - block;
    if free.x < 0.0 || free.y < 0.0 {
        return None;
    }
    if count <= 4 {
        // Two rows of nodes leave space for a callout above and below them.
        free.y = free.y.min((free.y - 2.0 * foot).max(block.y + gap + 1.0));
    }
    let first = if count == 4 { -0.5 } else { 0.0 };
    let ring = (0..count).map(|index| Point::at_turn((float(index) + first) / float(count)));
    let upper = count / 2;
    let rows = (0..count).map(|index| match index.checked_sub(upper) {
        None => Point::new(float(2 * index + 1) - float(upper), -1.0),
        Some(index) => Point::new(float(count - upper) - float(2 * index + 1), 1.0),
    });
    let patterns: [Vec<Point>; 3] =
        [ring.collect(), rows.clone().collect(), rows.map(Point::turned).collect()];
    // A ring that is not too wide leaves space for clients beside it.
    let width = free.x.min((free.y * 1.5).max((block.x + gap) * float(count) * 0.8));
    let has_rows = count <= 3 || (gap <= CRAMPED_GAP && count <= IN_ROWS_MAX);
    let tried = if has_rows { patterns.len() } else { 1 };
    patterns.into_iter().take(tried).find_map(|pattern| {
        let whole = pattern.iter().copied().map(Rect::of).reduce(Rect::joined)?;
        let stretch = |point: &Point| {
            let (offset, span) = (*point - whole.centre(), whole.size());
            let x = offset.x / span.x.max(0.1) * width;
            area.centre() + Point::new(x, offset.y / span.y.max(0.1) * free.y)
        };
        let centres: Vec<Point> = pattern.iter().map(stretch).collect();
        let are_apart = |one: Point, other: Point| {
            let offset = one - other;
            let down = gap - (offset.x.abs() * 0.3).min(gap * 0.8);
            offset.x.abs() >= block.x + gap * 0.25 || offset.y.abs() >= block.y + down
        };
        let is_free = |index| centres[..index].iter().all(|it| are_apart(*it, centres[index]));
        (0..count).all(is_free).then_some(centres)
    })
}
