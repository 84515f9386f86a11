//! A few words on a ground of their own, and the search for their place.

use super::Diagram;
use crate::base::canvas::{Align, Canvas};
use crate::base::font::Font;
use crate::base::geometry::{Point, Rect};
use crate::base::shapes::{Colour, Paint};

/// A place that more arrows cross is no worse.
const CROSSINGS_MAX: usize = 4;

impl Diagram<'_> {
    /// How many arrows pass through a place or touch it.
    pub(super) fn crossings(&self, rect: Rect) -> usize {
        let rect = rect.grown(2.0);
        self.ways.iter().filter(|way| way.crosses(rect)).take(CROSSINGS_MAX).count()
    }

    /// The first of the free places around these points that the fewest arrows cross, moved into
    /// the area.
    pub(super) fn place(
        &self,
        canvas: &Canvas,
        size: Point,
        centres: impl IntoIterator<Item = Point>,
    ) -> Option<Rect> {
        let area = self.rows.area;
        let places = centres.into_iter().map(|it| Rect::around(it, size).moved_into(area));
        let mut best = (usize::MAX, None);
        for rect in places.filter(|rect| size.x <= area.size().x && canvas.is_free(*rect)) {
            match self.crossings(rect) {
                0 => return Some(rect),
                count if count < best.0 => best = (count, Some(rect)),
                _ => {}
            }
        }
        best.1
    }
}

pub(super) fn note_size(text: &str, font: Font) -> Point {
    font.measure(text) + Point::new(6.0, 2.0)
}

/// Words on a ground that hides the lines behind them.
pub(super) fn draw_note(canvas: &mut Canvas, rect: Rect, text: &str, font: Font, colour: Colour) {
    let colour = if colour == Colour::Quiet { Colour::Soft } else { colour };
    canvas.boxed(rect, 5.0, Paint::area(Colour::Paper));
    canvas.text(rect.centre(), Align::Middle, text, font, colour);
    canvas.taken.push(rect);
}
