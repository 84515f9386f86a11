//! Nodes glide to their new positions when interleaved sides move apart, or nodes join or leave.
//!
//! Each frame takes the picture as it was laid out, and moves its marks back by the part of the
//! distance that their nodes still have to go.

use crate::base::lab::NodeId;
use crate::diagram::geometry::{Point, Rect, distance_to_rect};
use faultline_lab::picture::{Mark, Picture, Shape, Subject};

const DURATION_MS: f64 = 400.0;
/// This much of each end of a link is not stretched, so that an arrowhead keeps its shape.
const RIGID_END: f32 = 12.0;

/// The positions of the nodes from frame to frame.
#[derive(Default)]
pub(crate) struct Glide {
    /// The centre at which each node was drawn last; `None` if it was not drawn.
    shown: Vec<Option<Point>>,
    /// When the glide began, and the centres at that time.
    start: Option<(f64, Vec<Option<Point>>)>,
}

impl Glide {
    /// Whether more frames are needed.
    pub(crate) fn is_moving(&self) -> bool {
        self.start.is_some()
    }

    /// Moves the marks of `picture`, whose nodes have these `outlines`, to where they are now.
    pub(crate) fn apply(
        &mut self,
        before: &Picture,
        picture: &mut Picture,
        outlines: &[Rect],
        now_ms: f64,
    ) {
        let centre = |outline: &Rect| (*outline != Rect::default()).then(|| outline.centre());
        let shown = std::mem::replace(&mut self.shown, outlines.iter().map(centre).collect());
        let [old_sides, sides] = [before, &*picture].map(|it| it.sides.iter().map(|side| &side.0));
        let [old_nodes, nodes] = [&shown, &self.shown].map(|it| it.iter().map(Option::is_some));
        let is_regrouped = old_sides.ne(sides) || old_nodes.ne(nodes);
        let moves = |(from, to): (&Option<Point>, &Option<Point>)| {
            from.zip(*to).is_some_and(|(from, to)| (from - to).length() > 1.0)
        };
        // A lane cannot follow its node.
        if is_regrouped && !picture.has_lanes && shown.iter().zip(&self.shown).any(moves) {
            self.start = Some((now_ms, shown));
        }
        self.start.take_if(|(began_ms, _)| now_ms - *began_ms >= DURATION_MS);
        let Some((began_ms, origins)) = &self.start else { return };
        let time = ((now_ms - began_ms) / DURATION_MS) as f32;
        let remaining = 1.0 - time * time * (3.0 - 2.0 * time);
        let mut nodes: Vec<Moving> =
            outlines.iter().map(|&outline| Moving { outline, offset: Point::default() }).collect();
        for ((node, origin), shown) in nodes.iter_mut().zip(origins).zip(&mut self.shown) {
            if let (Some(origin), Some(centre)) = (origin, shown) {
                node.offset = (*origin - *centre) * remaining;
                *centre = *centre + node.offset;
            }
        }
        picture.marks.iter_mut().for_each(|mark| _ = follow(mark, &nodes));
        // The first mark of a partition has its sides. Later ones lead from a node to the wall.
        let partition = picture.marks.iter_mut().filter(|mark| mark.subject == Subject::Partition);
        partition.skip(1).for_each(|mark| mark.shapes.clear());
    }
}

/// A node as it was laid out, and how far from there it is drawn.
#[derive(Clone, Copy)]
struct Moving {
    outline: Rect,
    offset: Point,
}

/// Moves a mark with its nodes; `None` if it has none.
fn follow(mark: &mut Mark, nodes: &[Moving]) -> Option<()> {
    let node = |id: NodeId| nodes.get(id.index()).copied();
    let [from, to] = match mark.subject {
        Subject::Node(id) => [node(id)?; 2],
        Subject::Link(from, to) => [node(from)?, node(to)?],
        Subject::Message(id) => [node(id.from)?, node(id.to)?],
        Subject::Client(_) => [nearest(mark, nodes)?; 2],
        _ => return None,
    };
    for shape in &mut mark.shapes {
        match shape {
            Shape::Path(points, _) => points.iter_mut().for_each(|it| *it = between(from, to, *it)),
            Shape::Box(rect, ..) | Shape::Text(rect, ..) | Shape::Sign(rect, ..) => {
                *rect = Rect::around(between(from, to, rect.centre()), rect.size());
            }
        }
    }
    Some(())
}

/// The node to which the line of a client leads, or beside which it is drawn.
fn nearest(mark: &Mark, nodes: &[Moving]) -> Option<Moving> {
    let points = mark.shapes.iter().flat_map(|shape| match shape {
        Shape::Path(points, _) => points.clone(),
        Shape::Box(rect, ..) | Shape::Text(rect, ..) | Shape::Sign(rect, ..) => vec![rect.centre()],
    });
    let points: Vec<Point> = points.collect();
    nodes.iter().copied().min_by_key(|node| {
        points.iter().map(|point| distance_to_rect(*point, node.outline) as u32).min()
    })
}

/// Where a point on the link between two nodes is now. The link turns, and its middle stretches.
fn between(from: Moving, to: Moving, point: Point) -> Point {
    let start = from.outline.centre();
    let axis = to.outline.centre() - start;
    let moved = axis + to.offset - from.offset;
    let (length, moved_length) = (axis.length(), moved.length().max(1.0));
    if length < 1.0 {
        return point + from.offset;
    }
    let (direction, moved_direction) = (axis * (1.0 / length), moved * (1.0 / moved_length));
    let (along, across) = ((point - start).dot(direction), (point - start).dot(direction.turned()));
    let [near, far] = [from, to].map(|node| radius(node.outline, direction));
    let [near_now, far_now] = [from, to].map(|node| radius(node.outline, moved_direction));
    let free = (length - near - far).max(1.0);
    let rigid = RIGID_END.min(free / 3.0);
    let share = ((along - near - rigid) / (free - 2.0 * rigid)).clamp(0.0, 1.0);
    let stretch = moved_length - near_now - far_now - free;
    let along = along + near_now - near + stretch * share;
    start + from.offset + moved_direction * along + moved_direction.turned() * across
}

/// The distance from the centre of a disc or a card to its edge, in this direction.
fn radius(outline: Rect, direction: Point) -> f32 {
    let half = outline.size() * 0.5;
    if (half.x - half.y).abs() < 1.0 {
        return half.x;
    }
    (half.x / direction.x.abs()).min(half.y / direction.y.abs()).min(half.length())
}
