//! Points and line segments, in pixels of the diagram.

use core::ops::{Add, Mul, Sub};

/// A point or a vector in pixels. `y` grows downwards.
#[derive(Clone, Copy, PartialEq, Debug, Default)]
pub(crate) struct Point {
    pub(crate) x: f32,
    pub(crate) y: f32,
}

impl Point {
    /// The point with these coordinates.
    pub(crate) const fn new(x: f32, y: f32) -> Self {
        Self { x, y }
    }

    /// The unit vector at this angle in radians, clockwise from the right.
    pub(crate) fn from_angle(angle: f32) -> Self {
        let (sine, cosine) = libm::sincosf(angle);
        Self::new(cosine, sine)
    }

    /// The length of the vector.
    pub(crate) fn length(self) -> f32 {
        self.dot(self).sqrt()
    }

    /// The dot product.
    pub(crate) fn dot(self, other: Self) -> f32 {
        self.x * other.x + self.y * other.y
    }

    /// The cross product: positive if `other` is clockwise of this vector.
    pub(crate) fn cross(self, other: Self) -> f32 {
        self.x * other.y - self.y * other.x
    }

    /// The unit vector in the same direction. The zero vector stays as it is.
    pub(crate) fn unit(self) -> Self {
        let length = self.length();
        if length > 0.0 { self * (1.0 / length) } else { self }
    }

    /// The vector turned by 90 degrees clockwise.
    pub(crate) fn perpendicular(self) -> Self {
        Self::new(-self.y, self.x)
    }

    /// The point at this `share` of the way to `other`.
    pub(crate) fn lerp(self, other: Self, share: f32) -> Self {
        self + (other - self) * share
    }
}

impl Add for Point {
    type Output = Self;
    fn add(self, other: Self) -> Self {
        Self::new(self.x + other.x, self.y + other.y)
    }
}

impl Sub for Point {
    type Output = Self;
    fn sub(self, other: Self) -> Self {
        Self::new(self.x - other.x, self.y - other.y)
    }
}

impl Mul<f32> for Point {
    type Output = Self;
    fn mul(self, factor: f32) -> Self {
        Self::new(self.x * factor, self.y * factor)
    }
}

/// The point of the segment from `start` to `end` that is nearest to `point`.
pub(crate) fn nearest_on_segment(point: Point, start: Point, end: Point) -> Point {
    let along = end - start;
    let square = along.dot(along);
    if square == 0.0 {
        return start;
    }
    let share = ((point - start).dot(along) / square).clamp(0.0, 1.0);
    start + along * share
}

/// Whether the segment `a`–`b` crosses the segment `c`–`d`.
pub(crate) fn segments_cross(a: Point, b: Point, c: Point, d: Point) -> bool {
    let side = |p: Point, q: Point, r: Point| (q - p).cross(r - p) > 0.0;
    side(a, b, c) != side(a, b, d) && side(c, d, a) != side(c, d, b)
}

/// How often a polyline crosses the segment from `start` to `end`.
pub(crate) fn crossings(line: &[Point], start: Point, end: Point) -> usize {
    line.windows(2).filter(|part| segments_cross(part[0], part[1], start, end)).count()
}

/// The distance from a point to a polyline.
pub(crate) fn distance_to_line(point: Point, line: &[Point]) -> f32 {
    line.windows(2)
        .map(|part| (nearest_on_segment(point, part[0], part[1]) - point).length())
        .fold(f32::INFINITY, f32::min)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn directions_are_close_to_those_of_the_standard_library() {
        for step in -2_000..2_000_i16 {
            let angle = f32::from(step) / 100.0;
            let away = Point::from_angle(angle) - Point::new(angle.cos(), angle.sin());
            assert!(away.length() < 1e-5, "{angle}");
        }
    }
}
