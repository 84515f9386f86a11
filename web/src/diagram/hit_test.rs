//! What is at a point of a picture, and where a link or the selection is in it.

use crate::actions::user_actions::Selection;
use crate::diagram::geometry::{Point, Rect, distance_to_line, distance_to_rect};
use faultline_kernel::NodeId;
use faultline_picture::{Mark, Picture, Shape, Subject};

/// A way that ends this near to a node ends at that node, in pixels.
const END_GAP_MAX: f32 = 14.0;
/// A shape that is no wider than this is a dot.
const DOT_WIDTH_MAX: f32 = 24.0;

/// The mark at a point, or the nearest one within `reach`. What is small wins over what is behind.
pub(crate) fn mark_at(picture: &Picture, point: Point, reach: f32) -> Option<&Mark> {
    let cost = |mark: &Mark| {
        let handicap = match mark.subject {
            Subject::Message(_) => 0.0,
            _ if mark.sent_by.is_some() => 0.7,
            Subject::Node(_) | Subject::Client(_) | Subject::Violation => 0.2,
            Subject::Partition => 0.5,
            // Its name or its distance. Its area lies behind all else: see `centre_areas`.
            Subject::Centre(_) if has_text(mark) => 0.1,
            Subject::Link(..) => 0.8,
            // Arrows begin and end at the dot of an event.
            Subject::InFigure(_) if mark.shapes.iter().any(|it| is_on_dot(it, point)) => 0.3,
            Subject::InFigure(_) => 1.5,
            _ => return None,
        };
        let nearest = mark.shapes.iter().map(|it| distance(it, point)).fold(f32::MAX, f32::min);
        (nearest <= reach).then_some(nearest / reach + handicap)
    };
    let near = picture.marks.iter().rev().filter_map(|mark| Some((cost(mark)?, mark)));
    near.reduce(|best, other| if other.0 < best.0 { other } else { best }).map(|(_, mark)| mark)
}

fn has_text(mark: &Mark) -> bool {
    mark.shapes.iter().any(|shape| matches!(shape, Shape::Text(..)))
}

/// The number of each data centre, and the rectangle around its area and its name.
pub(crate) fn centre_areas(picture: &Picture) -> Vec<(usize, Rect)> {
    let bounds = |shape: &Shape| match shape {
        Shape::Path(points, _) => {
            points.iter().map(|point| Rect::at(*point, Point::default())).reduce(Rect::joined)
        }
        Shape::Box(rect, ..) | Shape::Text(rect, ..) | Shape::Sign(rect, ..) => Some(*rect),
    };
    let area = |mark: &Mark| match mark.subject {
        Subject::Centre(number) if !has_text(mark) => {
            // The mark of a distance begins with its line.
            let own = picture.marks.iter().filter(|it| it.subject == mark.subject);
            let name =
                own.filter_map(|it| it.shapes.first()).filter(|it| matches!(it, Shape::Box(..)));
            Some((number, mark.shapes.iter().chain(name).filter_map(bounds).reduce(Rect::joined)?))
        }
        _ => None,
    };
    picture.marks.iter().filter_map(area).collect()
}

fn is_on_dot(shape: &Shape, point: Point) -> bool {
    let is_dot = matches!(shape, Shape::Box(rect, ..) if rect.size().x <= DOT_WIDTH_MAX);
    is_dot && distance(shape, point) <= 0.0
}

/// How far a point is from a shape that can be pointed at.
pub(crate) fn distance(shape: &Shape, point: Point) -> f32 {
    match shape {
        // The faint area of a side of a partition is only a ground.
        Shape::Path(_, paint) if paint.stroke.is_none() => f32::MAX,
        Shape::Box(_, _, paint) if paint.stroke.is_none() && paint.is_faint => f32::MAX,
        Shape::Path(points, _) => distance_to_line(point, points),
        Shape::Box(rect, ..) | Shape::Text(rect, ..) | Shape::Sign(rect, ..) => {
            distance_to_rect(point, *rect)
        }
    }
}

/// The nodes and the points of each way that is drawn from one node to another.
pub(crate) fn drawn_ways<'a>(
    picture: &'a Picture,
    outlines: &[Rect],
) -> Vec<(NodeId, NodeId, &'a [Point])> {
    let is_at = |node: NodeId, point: Option<&Point>| {
        let end = outlines.get(node.index()).zip(point);
        end.is_some_and(|(outline, point)| distance_to_rect(*point, *outline) <= END_GAP_MAX)
    };
    let way = |mark: &'a Mark| match (mark.subject, mark.shapes.first()?) {
        (Subject::Link(from, to), Shape::Path(points, _))
            if is_at(from, points.first()) && is_at(to, points.last()) =>
        {
            Some((from, to, points.as_slice()))
        }
        _ => None,
    };
    picture.marks.iter().filter_map(way).collect()
}

/// The way between two nodes as it is drawn, or else the straight one from edge to edge.
pub(crate) fn way(picture: &Picture, outlines: &[Rect], one: NodeId, other: NodeId) -> Vec<Point> {
    let mut ways = drawn_ways(picture, outlines).into_iter();
    match ways.find(|(from, to, _)| [(one, other), (other, one)].contains(&(*from, *to))) {
        Some((.., points)) => points.to_vec(),
        None => straight_way(outlines, one, other),
    }
}

/// The straight way between two nodes, from edge to edge.
pub(crate) fn straight_way(outlines: &[Rect], one: NodeId, other: NodeId) -> Vec<Point> {
    let [one, other] = [one, other].map(|it| outlines.get(it.index()).copied().unwrap_or_default());
    let edge = |of: Rect, to: Rect| {
        let (apart, reach) = (to.centre() - of.centre(), of.grown(2.0).size() * 0.5);
        of.centre() + apart * (reach.x / apart.x.abs()).min(reach.y / apart.y.abs()).min(0.5)
    };
    vec![edge(one, other), edge(other, one)]
}

/// The rectangle of the selection: a node, the words or the dot of a message, the middle of a link.
pub(crate) fn extent(picture: &Picture, outlines: &[Rect], selection: Selection) -> Option<Rect> {
    let dot = |centre: Point| Rect::around(centre, Point::new(12.0, 12.0));
    match selection {
        Selection::Node(node) => outlines.get(node.index()).copied(),
        Selection::Message(name) => {
            let marks = picture.marks.iter().filter(|it| it.subject == Subject::Message(name));
            let shapes = || marks.clone().flat_map(|mark| &mark.shapes).rev();
            let boxed = shapes().find_map(|shape| match shape {
                Shape::Box(rect, ..) => Some(*rect),
                _ => None,
            });
            let end = shapes().find_map(|shape| match shape {
                Shape::Path(points, _) => points.last().copied().map(dot),
                _ => None,
            });
            // One that a node sends to itself is not drawn.
            boxed.or(end).or_else(|| outlines.get(name.to.index()).copied())
        }
        Selection::Centre(number) => {
            centre_areas(picture).into_iter().find(|it| it.0 == number).map(|(_, area)| area)
        }
        Selection::Sent(_) => shapes_of(picture, selection).filter_map(bounds).reduce(Rect::joined),
        Selection::Client(_) => {
            let labels = shapes_of(picture, selection).filter(|it| !matches!(it, Shape::Path(..)));
            labels.filter_map(bounds).reduce(Rect::joined)
        }
        Selection::Link(one, other) => {
            let way = way(picture, outlines, one, other);
            Some(dot(way[(way.len() - 1) / 2].towards(way[way.len() / 2], 0.5)))
        }
    }
}

/// The shapes that are drawn for a node, a message or a client.
pub(crate) fn shapes_of(picture: &Picture, selection: Selection) -> impl Iterator<Item = &Shape> {
    let is_own = move |mark: &&Mark| match selection {
        Selection::Node(node) => mark.subject == Subject::Node(node),
        Selection::Message(id) => mark.subject == Subject::Message(id),
        Selection::Sent(event) => mark.sent_by == Some(event),
        Selection::Client(id) => mark.subject == Subject::Client(id),
        _ => false,
    };
    picture.marks.iter().filter(is_own).flat_map(|mark| &mark.shapes)
}

/// The rectangle around a shape.
pub(crate) fn bounds(shape: &Shape) -> Option<Rect> {
    match shape {
        Shape::Path(points, _) => {
            points.iter().map(|point| Rect::at(*point, Point::default())).reduce(Rect::joined)
        }
        Shape::Box(rect, ..) | Shape::Text(rect, ..) | Shape::Sign(rect, ..) => Some(*rect),
    }
}
