//! The marks of the space-time diagram and the table of logs.

use super::svg::{INK, LEAD, Paint, Point, SOFT, Svg, TextStyle, hue};
use super::{DrawingInput, MARGIN};
use crate::base::export_text::shortened;
use crate::base::scene::{Condition, SceneNode};
use crate::catalogue::words;
use faultline_kernel::{CellState, StripCell};

/// How many characters of a name have space before its row.
const NAME_CHARS_MAX: usize = 13;

/// The name of a node and its status, at the left of the row at this height.
pub(super) fn row_heading(svg: &mut Svg, subject: &DrawingInput<'_>, node: &SceneNode, y: f32) {
    let name = shortened(&subject.recording.play.names().of(node.id), NAME_CHARS_MAX);
    svg.text((MARGIN, y - 1.0), &name, TextStyle::new(13.0, INK).start().bold());
    svg.text((MARGIN, y + 13.0), &status_text(node), TextStyle::new(12.0, SOFT).start());
}

/// The role of a node that runs, or why it does not.
fn status_text(node: &SceneNode) -> String {
    match node.condition {
        Condition::Up => words::plain(node.role_word),
        Condition::Down => "crashed".into(),
        Condition::Paused => "paused".into(),
    }
}

/// The crown of a leader.
pub(super) fn crown(svg: &mut Svg, (x, y): Point, scale: f32) {
    let points = [(-14, 0), (-17, -15), (-7, -7), (0, -18), (7, -7), (17, -15), (14, 0)];
    let at = |(dx, dy): (i16, i16)| (x + f32::from(dx) * scale, y + f32::from(dy) * scale);
    svg.polygon(&points.map(at), Paint::line(LEAD, 1.5).filled("#7c3aed"));
}

/// A number on a background in its colour.
pub(super) fn badge(svg: &mut Svg, (x, y): Point, number: u64, large: bool) {
    let text = number.to_string();
    let height = if large { 22.0 } else { 15.0 };
    let letters = text.len().min(20) as u16;
    let width = (f32::from(letters) * 8.0 + 8.0_f32).max(height);
    let corner = (x - width / 2.0, y - height / 2.0);
    svg.rect(corner, (width, height), height / 2.0, Paint::area(hue(number)));
    let size = if large { 13.0 } else { 10.0 };
    svg.text((x, y + size * 0.36), &text, TextStyle::new(size, "#ffffff").bold());
}

/// A cell of a log. It is filled when its entry is final.
pub(super) fn cell(svg: &mut Svg, cell: &StripCell, corner: Point, wide: f32, text: &str) {
    let colour = hue(cell.hue);
    let firm = cell.state == CellState::Settled;
    let fill = if firm { colour } else { "#ffffff" };
    let dashes = if firm { "" } else { "3 2" };
    let paint = Paint::line(colour, 1.5).filled(fill).dashed(dashes);
    svg.rect(corner, (wide - 2.0, 16.0), 3.0, paint);
    let ink = if firm { "#ffffff" } else { colour };
    let text: String = text.chars().take(wide as usize / 6).collect();
    let middle = (corner.0 + wide / 2.0 - 1.0, corner.1 + 12.0);
    svg.text(middle, &text, TextStyle::new(11.0, ink));
}

/// An arrow.
pub(super) fn arrow(svg: &mut Svg, from: Point, to: Point, paint: Paint<'_>) {
    svg.line(from, to, paint);
    let (dx, dy) = (to.0 - from.0, to.1 - from.1);
    let length = libm::hypotf(dx, dy).max(0.1);
    let (dx, dy) = (dx / length, dy / length);
    let back = (to.0 - dx * 8.0, to.1 - dy * 8.0);
    let points =
        [to, (back.0 - dy * 3.6, back.1 + dx * 3.6), (back.0 + dy * 3.6, back.1 - dx * 3.6)];
    svg.polygon(&points, Paint::area(paint.stroke));
}
