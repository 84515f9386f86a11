//! The ring of a timer, which drains, or of a meter.

use crate::base::canvas::Canvas;
use crate::base::geometry::{Point, Rect};
use crate::base::keys::{Key, Motion, Piece};
use crate::base::shapes::{Colour, Paint};

/// A ring changes in so many steps, so that most frames leave it as it is.
const STEPS: f32 = 36.0;

/// An arc of this share of a full turn, clockwise from the top.
pub(super) fn draw(canvas: &mut Canvas, circle: Rect, share: f32, colour: Colour) {
    let (radius, steps) = (circle.size().x / 2.0, (share.min(1.0) * STEPS).ceil() as usize);
    let step = Point::at_turn(1.0 / STEPS);
    let turn = |arm: &Point| Some(*arm * -step.y + arm.turned() * step.x);
    let arms = std::iter::successors(Some(Point::new(0.0, -radius)), turn);
    if steps > 0 {
        let points: Vec<Point> = arms.take(steps + 1).map(|arm| circle.centre() + arm).collect();
        canvas.path(points, Paint::line(colour, (radius * 0.14).max(2.4)));
    }
}

/// The piece of a ring. The clock drains it, so it takes on a new look at once.
pub(super) fn piece(key: Key) -> Piece {
    Piece { motion: Motion::Travels(Point::default()), ..Piece::new(key) }
}
