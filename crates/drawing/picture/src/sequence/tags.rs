//! The few words on a lane that say what its node has done or become.

use super::At;
use crate::base::canvas::{Align, Canvas};
use crate::base::font::Font;
use crate::base::geometry::{Point, Rect, float};
use crate::base::shapes::{Colour, Paint};
use crate::input::scene::Condition;
use crate::signs;

/// The height of a tag with one line, and that of a bar.
pub(super) const HEIGHT: f32 = 22.0;
pub(super) const PADDING: f32 = 6.0;
/// The space between two tags.
pub(super) const GAP: f32 = 3.0;

/// Words on a lane.
#[derive(Clone, PartialEq, Eq)]
pub struct Tag {
    /// The words.
    pub text: String,
    /// Their colour.
    pub colour: Colour,
    /// What they are about.
    pub look: TagLook,
    /// Whether they are about the event that the diagram explains.
    pub is_main: bool,
}

/// What a tag is about.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum TagLook {
    /// Why a node acts, or something that it does in passing: words behind a dot.
    Remark,
    /// What it refuses or ignores.
    Refusal,
    /// What it has stored, and may still replace: a hollow box.
    Stored,
    /// What it has accepted or decided: a filled box.
    Settled,
    /// It becomes the leader.
    Leader,
    /// It crashes or is paused.
    Outage(Condition),
    /// It runs again.
    Restart,
}

/// A tag whose words are broken into lines.
pub(super) struct SetTag<'a> {
    pub(super) tag: &'a Tag,
    /// The event that it is about.
    pub(super) at: At,
    lines: Vec<String>,
    font: Font,
    pub(super) size: Point,
}

impl Tag {
    /// Words with this colour and look.
    #[must_use]
    pub fn new(text: String, colour: Colour, look: TagLook) -> Self {
        Self { text, colour, look, is_main: false }
    }

    /// The space before the words.
    fn indent(&self) -> f32 {
        match self.look {
            TagLook::Stored | TagLook::Settled => PADDING,
            TagLook::Remark => 14.0,
            _ => 2.0 * signs::RADIUS + GAP,
        }
    }

    /// It is no wider than `width_max`, and wider than `width` only for a long word.
    pub(super) fn set(&self, at: At, size: f32, [width, width_max]: [f32; 2]) -> SetTag<'_> {
        let font = Font { size, is_bold: self.is_main || self.look != TagLook::Remark };
        let edges = self.indent() + PADDING;
        let lines = even_lines(font, &self.text, [width, width_max - edges]);
        let height = HEIGHT.max(float(lines.len()) * font.line_height() + 4.0);
        let size = Point::new(font.widest(&lines) + edges, height);
        SetTag { tag: self, at, size, lines, font }
    }
}

/// Lines of about the same length. A long text gets wider lines rather than many.
pub(super) fn even_lines(font: Font, text: &str, [width, width_max]: [f32; 2]) -> Vec<String> {
    let whole = font.width(text);
    if whole <= width.min(width_max) {
        return vec![text.to_owned()];
    }
    let widths = (11..=20_u8).map(|twentieths| whole * float(twentieths) / 20.0);
    let halves = widths.map(|width| font.wrap(text, width)).find(|lines| lines.len() <= 2);
    halves
        .filter(|lines| font.widest(lines) <= width_max)
        .unwrap_or_else(|| font.wrap_anywhere(text, width_max.max(2.0 * font.size)))
}

impl SetTag<'_> {
    /// Draws it from the middle of its left end. One that `recedes` is grey, and never filled.
    pub(super) fn draw(&self, canvas: &mut Canvas, start: Point, recedes: bool) {
        let Tag { look, is_main, .. } = *self.tag;
        let colour = if recedes { Colour::Quiet } else { self.tag.colour };
        let rect = Rect::at(start - Point::new(0.0, self.size.y / 2.0), self.size);
        let (paint, ink) = match look {
            TagLook::Settled | TagLook::Stored if recedes => {
                (Paint::outline(colour, 1.0), Colour::Soft)
            }
            _ if recedes => (Paint::area(Colour::Paper), Colour::Soft),
            TagLook::Settled => (Paint::area(colour), Colour::Paper),
            TagLook::Stored => (Paint::outline(colour, 1.3), colour),
            _ if colour == Colour::Soft => (Paint::area(Colour::Paper), Colour::Ink),
            _ => (Paint::area(Colour::Paper), colour),
        };
        // On a bar, the outline of that stays in sight.
        let inset = if paint == Paint::area(Colour::Paper) { 3.0 } else { 0.0 };
        canvas.boxed(Rect::around(rect.centre(), self.size - Point::new(0.0, inset)), 5.0, paint);
        let centre = start + Point::new(signs::RADIUS, 0.0);
        match look {
            TagLook::Remark => {
                let radius = if is_main { 5.5 } else { 4.0 };
                canvas.disc(start + Point::new(5.5, 0.0), radius, Paint::area(colour));
            }
            TagLook::Refusal => signs::refusal(canvas, centre, colour),
            TagLook::Leader => signs::crown(canvas, centre, colour),
            TagLook::Outage(condition) => signs::outage(canvas, centre, condition),
            TagLook::Restart => signs::restart(canvas, centre),
            TagLook::Stored | TagLook::Settled => {}
        }
        let words = start + Point::new(self.tag.indent(), 0.0);
        canvas.paragraph(words, Align::Left, &self.lines, self.font, self.font.line_height(), ink);
        canvas.taken.push(rect);
    }
}
