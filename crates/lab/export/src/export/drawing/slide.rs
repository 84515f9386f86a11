//! A stage with a caption below it, in the shape of a slide.

use super::{push_mark, text_at};
use faultline_picture::{Colour, Font, Paint, Picture, Point, Shape, is_right_to_left, line_of};
use faultline_scenario::export_text::{plain_line, shortened};

/// The size of a slide before it is scaled to pixels, and that of the stage on it.
const SIZE: Point = Point::new(1_120.0, 630.0);
pub(crate) const STAGE_SIZE: Point = Point::new(SIZE.x, 496.0);

const MARGIN: f32 = 20.0;
/// The font of the line with the title, and the height of that line.
const HEADING: Font = Font { size: 13.0, is_bold: false };
const HEADING_HEIGHT: f32 = 26.0;
/// The sizes that a caption may have, the best first.
const FONT_SIZES: [f32; 5] = [20.0, 18.0, 16.0, 14.0, 12.0];
const LINE_SPACING: f32 = 1.25;
/// More characters of a title or a text have no space in any case.
const TITLE_CHARS_MAX: usize = 110;
const TEXT_CHARS_MAX: usize = 2_000;

/// What is to be read below the stage.
#[derive(Default)]
pub(crate) struct Caption {
    pub(crate) text: String,
    /// A question or a task, which follows in bold.
    pub(crate) question: String,
    /// Whether it is about an earlier moment than the stage.
    pub(crate) is_dimmed: bool,
}

/// The slide. `position` says where in the run and its story the stage is.
pub(crate) fn lay_out(stage: Picture, title: &str, position: &str, caption: &Caption) -> Picture {
    let top = STAGE_SIZE.y;
    let rule = vec![Point::new(0.0, top), Point::new(SIZE.x, top)];
    let position_left = SIZE.x - MARGIN - HEADING.width(position);
    let heading =
        |left, text: &str| text_at(Point::new(left, top + 15.0), text, HEADING, Colour::Soft);
    let mut shapes = vec![
        Shape::Path(rule, Paint::line(Colour::Rule, 1.0)),
        heading(MARGIN, &shortened(title, TITLE_CHARS_MAX)),
        heading(position_left, position),
    ];
    let colour = if caption.is_dimmed { Colour::Soft } else { Colour::Ink };
    let mut bottom = top + HEADING_HEIGHT;
    for (line, font) in lines(caption, SIZE.y - bottom - 6.0) {
        let height = font.size * LINE_SPACING;
        let left =
            if is_right_to_left(&line) { SIZE.x - MARGIN - font.width(&line) } else { MARGIN };
        shapes.push(text_at(Point::new(left, bottom + height / 2.0), &line, font, colour));
        bottom += height;
    }
    let mut slide = stage;
    slide.size = SIZE;
    push_mark(&mut slide, shapes);
    slide
}

/// The lines of a caption in the largest font in which they fit; in the smallest, they are cut.
fn lines(caption: &Caption, height: f32) -> Vec<(String, Font)> {
    let (mut lines, mut fitting) = (Vec::new(), 0);
    for size in FONT_SIZES {
        lines.clear();
        for (text, is_bold) in [(&caption.text, false), (&caption.question, true)] {
            let (font, text) = (Font { size, is_bold }, shortened(text, TEXT_CHARS_MAX));
            let wrapped = font.wrap_anywhere(&plain_line(&text), SIZE.x - 2.0 * MARGIN - size);
            lines.extend(wrapped.into_iter().map(|line| (line_of(&text, &line), font)));
        }
        let fits = |count: &u8| f32::from(*count) * size * LINE_SPACING <= height;
        fitting = (1..u8::MAX).take_while(fits).count();
        if lines.len() <= fitting {
            return lines;
        }
    }
    lines.truncate(fitting);
    if let Some((last, _)) = lines.last_mut() {
        last.push('…');
    }
    lines
}
