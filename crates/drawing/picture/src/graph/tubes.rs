//! A queue in a node: a tube with a ball for each thing that waits, and their number.

use super::chips;
use crate::base::canvas::{Align, Canvas};
use crate::base::font::Font;
use crate::base::geometry::{Point, Rect, float};
use crate::base::keys::{Key, Piece};
use crate::base::shapes::{Colour, Paint, colour_of};
use crate::input::scene::SceneNode;
use faultline_kernel::illustration::{Cell, Content, Row};

const TUBE_RADIUS: f32 = 7.5;
const BALL_RADIUS: f32 = 6.0;
/// The radius of a ball whose service is about to end.
const SERVED_RADIUS: f32 = 1.5;
/// The least and the usual distance between two balls. Many move closer together.
const PITCHES: [f32; 2] = [4.0, 13.0];

/// Draws a row of dots along a line. A new ball comes from the token that has brought it.
pub(super) fn draw(canvas: &mut Canvas, node: &SceneNode, row: &Row, key: Key, line: Rect) {
    let Content::Dots(tints, more) = &row.content else { return };
    let count = (tints.len() as u64 + more).to_string();
    canvas.piece(Piece::at(node.id, key.and_text("count")));
    canvas.text(line.corners()[1], Align::Right, &count, Font::SMALL_BOLD, Colour::Ink);
    let right = line.right - Font::SMALL_BOLD.width(&count).max(14.0) - 3.0;
    let (top, bottom) = (line.top - TUBE_RADIUS, line.top + TUBE_RADIUS);
    let tube = Rect { left: line.left + 1.0, top, right, bottom };
    let space = tube.size().x - 2.0 * TUBE_RADIUS;
    if space < TUBE_RADIUS {
        return;
    }
    canvas.piece(Piece::new(key.and_text("tube")));
    canvas.boxed(tube, TUBE_RADIUS, Paint::faint(Colour::Soft));
    let pitch = (space / float(tints.len().max(2) - 1)).clamp(PITCHES[0], PITCHES[1]);
    let work_left = node.countdowns.first().filter(|_| row.is_served).map_or(1.0, |it| it.left);
    for (position, tint) in tints.iter().enumerate().take((space / pitch) as usize + 1) {
        let centre = Point::new(tube.left + TUBE_RADIUS + float(position) * pitch, line.top);
        let share = if position == 0 { work_left } else { 1.0 };
        let colour = colour_of(*tint).unwrap_or(Colour::Hue(1));
        let paint = Paint { stroke: Some((Colour::Paper, 0.8)), ..Paint::area(colour) };
        let piece = Piece::at(node.id, key.and(row.round + position as u64));
        canvas.piece(piece.coming_from(chips::cargo_key(node.id, Cell::BALL)));
        canvas.disc(centre, SERVED_RADIUS + (BALL_RADIUS - SERVED_RADIUS) * share, paint);
    }
}
