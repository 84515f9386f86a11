//! Cells: a few characters in a small box, as cards and all figures have them.

use super::canvas::{Align, Canvas};
use super::font::Font;
use super::geometry::{Point, Rect};
use super::shapes::{Colour, Paint};
use super::view_of_run::{ViewOfRun, colour_of};
use faultline_kernel::illustration::Cell;

/// The height of a cell with one line, and the space beside its text.
pub(super) const CELL_HEIGHT: f32 = 18.0;
const PADDING: f32 = 4.0;

/// A cell in words and colours.
#[derive(Clone)]
pub(super) struct SmallBox {
    pub(super) text: String,
    pub(super) colour: Colour,
    pub(super) is_filled: bool,
}

impl SmallBox {
    pub(super) fn of(run: &ViewOfRun<'_>, cell: &Cell) -> Self {
        let colour = colour_of(cell.tint).unwrap_or(Colour::Soft);
        Self { text: run.say(&cell.text), colour, is_filled: cell.filled }
    }

    pub(super) fn size(&self) -> Point {
        Point::new((Font::SMALL_BOLD.width(&self.text) + 2.0 * PADDING).max(14.0), CELL_HEIGHT)
    }

    /// The colour of what is written in it.
    pub(super) fn ink(&self) -> Colour {
        match (self.is_filled, self.colour) {
            (true, _) => Colour::Paper,
            (false, Colour::Quiet) => Colour::Soft,
            (false, colour) => colour,
        }
    }

    pub(super) fn paint(&self) -> Paint {
        match (self.is_filled, self.colour) {
            // Words on the quiet colour would be too faint.
            (true, Colour::Quiet) => Paint::area(Colour::Soft),
            (true, colour) => Paint::area(colour),
            (false, colour) => Paint { stroke: Some((colour, 1.3)), ..Paint::faint(colour) },
        }
    }

    /// Draws it in a rectangle that is at least as large as its size.
    pub(super) fn draw(&self, canvas: &mut Canvas, rect: Rect) {
        canvas.boxed(rect, 4.0, self.paint());
        canvas.text(rect.centre(), Align::Middle, &self.text, Font::SMALL_BOLD, self.ink());
    }
}
