//! Which part of a picture is in sight, and how large it is on the screen.

use crate::diagram::geometry::{Point, Rect};
use faultline_picture::SIZE_MIN;

/// On a larger stage the picture is magnified: its texts would be lost in the space.
const SIZE_NATURAL_MAX: Point = Point::new(1_000.0, 620.0);
/// How far the user can zoom in.
pub(crate) const ZOOM_MAX: f32 = 8.0;

/// The window through which a picture is seen.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(crate) struct Viewport {
    /// The size of the element, in pixels of the screen.
    pub(crate) size: Point,
    /// 1 while the whole picture is in sight.
    pub(crate) zoom: f32,
    /// The point of the picture in the upper left corner.
    corner: Point,
}

impl Viewport {
    /// Shows the whole picture in an element of this size.
    pub(crate) fn new(size: Point) -> Self {
        let size = Point::new(size.x.max(1.0), size.y.max(1.0));
        Self { size, zoom: 1.0, corner: Point::default() }
    }

    /// At another width all is in sight again. The zoom survives a change of height, such as the
    /// one that makes space for a second view.
    pub(crate) fn resize(&mut self, size: Point) {
        let whole = Self::new(size);
        if (whole.size.x - self.size.x).abs() < 0.5 {
            self.size = whole.size;
            self.change(1.0, Point::default(), Point::default());
        } else {
            *self = whole;
        }
    }

    /// The size for which the picture is laid out.
    pub(crate) fn picture_size(self) -> Point {
        self.size * (self.zoom / self.scale())
    }

    /// How many pixels of the screen a pixel of the picture takes.
    pub(crate) fn scale(self) -> f32 {
        let times = |size: Point| (self.size.x / size.x).min(self.size.y / size.y);
        times(SIZE_NATURAL_MAX).max(1.0).min(times(SIZE_MIN)) * self.zoom
    }

    /// The part of the picture that is in sight.
    pub(crate) fn in_sight(self) -> Rect {
        Rect::at(self.corner, self.size * (1.0 / self.scale()))
    }

    /// Where a rectangle of the picture is in the element.
    pub(crate) fn on_screen(self, rect: Rect) -> Rect {
        Rect::around((rect.centre() - self.corner) * self.scale(), rect.size() * self.scale())
    }

    /// The point of the picture at a place of the element.
    pub(crate) fn in_picture(self, place: Point) -> Point {
        self.corner + place * (1.0 / self.scale())
    }

    /// Zooms by a factor, and brings what was at the place `from` to the place `to`. Nothing beyond
    /// the edges of the picture comes in sight.
    pub(crate) fn change(&mut self, factor: f32, from: Point, to: Point) {
        let held = self.in_picture(from);
        let zoom = (self.zoom * factor).min(ZOOM_MAX);
        // Steps in and out do not cancel exactly.
        self.zoom = if zoom > 1.001 { zoom } else { 1.0 };
        // A picture that does not fill the element is in its middle.
        let whole = self.size * (self.zoom / self.scale());
        let corners =
            Rect::at((self.picture_size() - whole) * 0.5, whole * (1.0 - 1.0 / self.zoom));
        self.corner = corners.nearest_to(held - to * (1.0 / self.scale()));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn zooming_keeps_the_point_under_the_pointer_and_the_edges_of_the_picture() {
        let (size, pointer) = (Point::new(800.0, 400.0), Point::new(200.0, 300.0));
        let mut viewport = Viewport::new(size);
        viewport.change(2.0, pointer, pointer);
        assert_eq!((viewport.in_picture(pointer), viewport.picture_size()), (pointer, size));
        viewport.change(1.0, Point::new(9_000.0, 0.0), Point::new(0.0, 9_000.0));
        assert_eq!(viewport.in_sight(), Rect::at(Point::new(400.0, 0.0), size * 0.5));
        viewport.change(0.0, pointer, pointer);
        assert_eq!(viewport, Viewport::new(size));
    }

    #[test]
    fn a_tiny_stage_shrinks_the_picture_and_a_huge_one_magnifies_it() {
        assert_eq!(Viewport::new(SIZE_MIN * 0.5).picture_size(), SIZE_MIN);
        assert_eq!(Viewport::new(SIZE_NATURAL_MAX * 2.0).picture_size(), SIZE_NATURAL_MAX);
    }
}
