//! A node as a small box with its name and two rows.

use super::placement::Size;
use super::{Drawing, details};
use crate::base::canvas::Align;
use crate::base::font::Font;
use crate::base::geometry::{Point, Rect, float};
use crate::base::shapes::{Colour, Paint};
use crate::input::scene::{Condition, SceneNode};

/// How many rows of a card are in its box.
pub(super) const ROWS: usize = 2;

pub(super) fn draw(drawing: &mut Drawing<'_>, node: &SceneNode, size: Size) {
    let (run, card, outline) = (drawing.run, drawing.card(node.id), drawing.outline(node.id));
    let is_up = node.condition == Condition::Up;
    let (plain, bold) = [false, true].map(|is_bold| Font { size: size.font, is_bold }).into();
    let padding = (size.width - 70.0) * 0.08 + 2.5;
    let inner = outline.grown(-padding);
    let pitch = (size.height - padding) / 3.0;
    let middle = |line: usize| outline.centre().y + (float(line) - 1.0) * pitch;
    let left = |line| Point::new(inner.left, middle(line));
    let border = if is_up { Colour::Quiet } else { Colour::Warning };
    drawing.canvas.boxed(outline, 9.0, Paint::outline(border, 1.3).dashed_if(!is_up));
    if !is_up {
        drawing.canvas.boxed(outline, 9.0, Paint::faint(Colour::Soft));
    }
    let names = [run.name(node.id), run.source.short_name(node.id)];
    if let Some(name) = names.iter().find(|name| bold.width(name) <= inner.size().x) {
        let ink = if is_up { Colour::Ink } else { Colour::Soft };
        drawing.canvas.text(left(0), Align::Left, name, bold, ink);
    }
    for (line, row) in (1..).zip(card.rows.iter().take(ROWS)) {
        let (label, (value, colour)) = (run.say(&row.label), details::value(run, row));
        let font = if colour == Colour::Soft { plain } else { bold };
        let canvas = &mut drawing.canvas;
        if !canvas.fits(&value, font, inner.size().x) {
            continue;
        }
        if canvas.fits(&label, plain, inner.size().x - font.width(&value) - 2.0) {
            canvas.text(left(line), Align::Left, &label, plain, Colour::Soft);
        }
        canvas.text(Point::new(inner.right, middle(line)), Align::Right, &value, font, colour);
        if details::is_explained(drawing, node.id, row) {
            let extent = Point::new(size.width - padding - 2.0, pitch - 4.0);
            let centre = Point::new(outline.centre().x, middle(line));
            drawing.explained.push((node.id, Rect::around(centre, extent)));
        }
    }
}
