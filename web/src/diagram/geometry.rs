//! Lines and rectangles, in pixels.

pub(crate) use faultline_picture::{Point, Rect};

/// How often a polyline crosses the segment from `start` to `end`.
pub(crate) fn crossings(line: &[Point], start: Point, end: Point) -> usize {
    let side = |p: Point, q: Point, r: Point| (q - p).turned().dot(r - p) > 0.0;
    let crosses =
        |a, b| side(a, b, start) != side(a, b, end) && side(start, end, a) != side(start, end, b);
    line.windows(2).filter(|part| crosses(part[0], part[1])).count()
}

/// The distance from a point to a polyline.
pub(crate) fn distance_to_line(point: Point, line: &[Point]) -> f32 {
    let distance = |part: &[Point]| {
        let along = part[1] - part[0];
        let share = (point - part[0]).dot(along) / along.dot(along).max(0.001);
        (part[0].towards(part[1], share.clamp(0.0, 1.0)) - point).length()
    };
    line.windows(2).map(distance).fold(f32::INFINITY, f32::min)
}

/// The distance from a point to a rectangle; 0 within it.
pub(crate) fn distance_to_rect(point: Point, rect: Rect) -> f32 {
    (rect.nearest_to(point) - point).length()
}
