//! The lines below a picture that stands alone, outside the page.

use crate::base::canvas::{Align, Canvas};
use crate::base::font::Font;
use crate::base::geometry::Point;
use crate::base::shapes::{Colour, Paint, Picture, Subject};
use crate::base::text_line::{is_right_to_left, line_of};

const MARGIN: f32 = 12.0;
const LINE_HEIGHT: f32 = 19.0;
/// How many lines a heading or a sentence has at most. A scenario may have a very long title.
const LINES_MAX: usize = 12;

/// The same picture, higher by a heading and a sentence below it.
#[must_use]
pub fn with_caption(picture: Picture, heading: &str, sentence: &str) -> Picture {
    let Point { x: width, y: mut bottom } = picture.size;
    let mut canvas = Canvas { picture, ..Canvas::default() };
    canvas.begin(Subject::Legend);
    let rule = [Point::new(0.0, bottom), Point::new(width, bottom)];
    canvas.path(rule, Paint::rule(1.0));
    bottom += MARGIN / 2.0;
    for (text, font) in [(heading, Font::NAME), (sentence, Font { is_bold: false, ..Font::NAME })] {
        let (edge, align) = if is_right_to_left(text) {
            (width - MARGIN, Align::Right)
        } else {
            (MARGIN, Align::Left)
        };
        for line in font.wrap_anywhere(text, width - 2.0 * MARGIN).iter().take(LINES_MAX) {
            let start = Point::new(edge, bottom + LINE_HEIGHT / 2.0);
            canvas.text(start, align, &line_of(text, line), font, Colour::Ink);
            bottom += LINE_HEIGHT;
        }
    }
    canvas.picture.size.y = bottom + MARGIN / 2.0;
    canvas.picture
}
