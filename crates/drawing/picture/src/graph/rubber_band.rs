//! The line around a tight area, which lies around its nodes like a rubber band.

use crate::base::geometry::{Point, Rect};

/// In how many directions the band touches its nodes.
const DIRECTIONS: u8 = 48;
/// A longer piece of the band leads from one node to another.
const SPAN_MIN: f32 = 20.0;
/// How far the band keeps off a node around which it bends.
const CLEARANCE: f32 = 6.0;
/// The side of the band on which its nodes are.
const INWARDS: f32 = 1.0;

/// The nodes on the stage, as an area sees them.
pub(crate) struct Members<'a> {
    /// The outlines of its own nodes.
    pub(crate) inside: &'a [Rect],
    /// The same with the space that the area takes around each, and the radius of these corners.
    pub(crate) padded: &'a [Rect],
    pub(crate) radius: f32,
    /// The outlines of all other nodes.
    pub(crate) outside: &'a [Rect],
}

/// A closed line around the members. Where another node is in its way, it bends inwards around that
/// one, but only with `may_bend`. `None` if no such line leaves all others outside.
pub(crate) fn around(members: &Members<'_>, may_bend: bool) -> Option<Vec<Point>> {
    let point = |step| {
        furthest(members.padded, members.radius, direction(step)) + direction(step) * members.radius
    };
    let taut: Vec<Point> = (0..=DIRECTIONS).map(point).collect();
    let others = members.outside.iter().map(|other| other.grown(CLEARANCE));
    let in_way: Vec<Rect> = others.filter(|other| !is_outside(*other, members.inside)).collect();
    if in_way.is_empty() {
        return Some(taut);
    }
    let is_crossed =
        |line: &[Point], node: &Rect| line.windows(2).any(|it| node.is_crossed(it[0], it[1]));
    if !may_bend || !in_way.iter().all(|other| is_crossed(&taut, other)) {
        return None;
    }
    // Between a member and the node that is in the way, it must bend outwards again.
    let own: Vec<Rect> = members.inside.iter().map(|it| it.grown(CLEARANCE / 2.0)).collect();
    let line = bent(&bent(&taut, &in_way, INWARDS), &own, -INWARDS);
    let mut all = members.inside.iter().chain(members.outside);
    (!all.any(|node| is_crossed(&line, node))).then_some(line)
}

/// The same line, bent to one side around the rectangles that its long pieces cross.
fn bent(line: &[Point], rects: &[Rect], side: f32) -> Vec<Point> {
    let mut points = vec![line[0]];
    for piece in line.windows(2) {
        let (start, end) = (piece[0], piece[1]);
        let is_span = (end - start).length() > SPAN_MIN;
        let crossed = rects.iter().filter(|rect| is_span && rect.is_crossed(start, end));
        let corners: Vec<Point> = crossed.flat_map(|rect| rect.corners()).collect();
        bend(&mut points, [start, end], &corners, side);
    }
    points
}

/// Continues a line from `start` to `end`, around those of the corners that lie on this side.
fn bend(line: &mut Vec<Point>, [start, end]: [Point; 2], corners: &[Point], side: f32) {
    let across = (end - start).unit().turned() * side;
    let depth = |corner: &Point| (*corner - start).dot(across);
    let beside: Vec<Point> = corners.iter().copied().filter(|corner| depth(corner) > 0.5).collect();
    match beside.iter().max_by(|one, other| depth(one).total_cmp(&depth(other))) {
        Some(&deepest) => {
            bend(line, [start, deepest], &beside, side);
            bend(line, [deepest, end], &beside, side);
        }
        None => line.push(end),
    }
}

/// The corner of these rectangles that lies furthest in a direction.
fn furthest(rects: &[Rect], inset: f32, direction: Point) -> Point {
    let corners = rects.iter().flat_map(|rect| rect.grown(-inset).corners());
    let further = |one: Point, other: Point| (other - one).dot(direction) > 0.0;
    corners.reduce(|one, other| if further(one, other) { other } else { one }).unwrap_or_default()
}

fn direction(step: u8) -> Point {
    Point::at_turn((f32::from(step) + 0.5) / f32::from(DIRECTIONS))
}

/// Whether a straight line parts a rectangle from all of these.
fn is_outside(rect: Rect, rects: &[Rect]) -> bool {
    (0..DIRECTIONS)
        .map(direction)
        .any(|it| (furthest(&[rect], 4.0, it * -1.0) - furthest(rects, 4.0, it)).dot(it) > 0.0)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::geometry::crossing;

    fn card(x: f32, y: f32) -> Rect {
        Rect::around(Point::new(x, y), Point::new(100.0, 60.0))
    }

    fn band(other: Rect, may_bend: bool) -> Option<Vec<Point>> {
        let inside = [card(0.0, 0.0), card(400.0, 0.0), card(200.0, 300.0)];
        let padded = inside.map(|it| it.grown(10.0));
        around(
            &Members { inside: &inside, padded: &padded, radius: 18.0, outside: &[other] },
            may_bend,
        )
    }

    fn encloses(line: &[Point], point: Point) -> bool {
        let ray = [point, point + Point::new(1_000.0, 1.0)];
        line.windows(2).filter(|it| crossing(ray, [it[0], it[1]]).is_some()).count() % 2 == 1
    }

    #[test]
    fn a_band_bends_around_a_node_that_reaches_into_it() {
        let other = card(200.0, -30.0);
        assert_eq!(band(other, false), None);
        let line = band(other, true).expect("it can bend");
        assert!(other.corners().iter().all(|corner| !encloses(&line, *corner)), "{line:?}");
        assert!(encloses(&line, Point::new(0.0, 0.0)) && encloses(&line, Point::new(400.0, 0.0)));
    }

    #[test]
    fn no_band_takes_in_a_node_that_stands_between_the_members() {
        assert_eq!(band(card(200.0, 110.0), true), None);
    }
}
