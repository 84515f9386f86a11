//! Lines of text that stand one below the other, each in the middle.

use super::canvas::{Align, Canvas};
use super::font::Font;
use super::geometry::Point;
use super::shapes::Colour;

#[derive(Default)]
pub(crate) struct TextBlock {
    lines: Vec<(String, Font, Colour)>,
}

impl TextBlock {
    /// A text in as many lines as it takes, unless these need more than this space.
    pub(crate) fn within(space: Point, text: &str, font: Font, colour: Colour) -> Option<Self> {
        let mut block = Self::default();
        block.add(font.wrap(text, space.x), font, colour);
        (block.size().x <= space.x && block.size().y <= space.y).then_some(block)
    }

    pub(crate) fn add(
        &mut self,
        lines: impl IntoIterator<Item = String>,
        font: Font,
        colour: Colour,
    ) {
        self.lines.extend(lines.into_iter().map(|line| (line, font, colour)));
    }

    pub(crate) fn size(&self) -> Point {
        let widest = self.lines.iter().map(|(text, font, _)| font.width(text)).fold(0.0, f32::max);
        Point::new(widest, self.lines.iter().map(|(_, font, _)| font.line_height() + 1.0).sum())
    }

    pub(crate) fn write(&self, canvas: &mut Canvas, centre: Point) {
        let mut top = centre.y - self.size().y / 2.0;
        for (text, font, colour) in &self.lines {
            let height = font.line_height() + 1.0;
            canvas.text(
                Point::new(centre.x, top + height / 2.0),
                Align::Middle,
                text,
                *font,
                *colour,
            );
            top += height;
        }
    }
}
