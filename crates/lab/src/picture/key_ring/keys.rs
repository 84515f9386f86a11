//! The keys of a key ring: cells with a line to their positions, or dots if there are many.

use super::Stage;
use super::arcs::BAND;
use super::nodes::beside;
use crate::picture::canvas::Canvas;
use crate::picture::cells::SmallBox;
use crate::picture::geometry::{Point, Rect};
use crate::picture::shapes::{Colour, Paint, Subject};
use crate::picture::view_of_run::colour_of;
use faultline_kernel::illustration::RingKey;

/// With more keys than these, all are dots.
pub(super) const NAMED_MAX: usize = 40;
/// The radius of a dot, and the length of the ring that has space for one.
const DOT_RADIUS: f32 = 2.6;
const DOT_PITCH: f32 = 7.0;
/// Where a cell may stand, the best first: how far from the band, and how far along it.
const DEPTHS: [f32; 6] = [6.0, 14.0, 22.0, 30.0, 42.0, 54.0];
const SHIFTS: [f32; 5] = [0.0, 7.0, -7.0, 14.0, -14.0];

impl Stage<'_> {
    /// Draws the dots and lines of the keys, and returns their cells with their places.
    pub(super) fn place_keys(&self, canvas: &mut Canvas) -> Vec<(SmallBox, Rect)> {
        canvas.begin(Subject::Figure);
        let (mut cells, mut dots) = (Vec::new(), Vec::new());
        for key in &self.ring.keys {
            match self.ring.keys.len() <= NAMED_MAX {
                true => cells.extend(self.place_key(canvas, key)),
                false => self.draw_dot(canvas, key, &mut dots),
            }
        }
        cells
    }

    /// A key stands inside the ring where names take the space around it, and outside otherwise.
    fn place_key(&self, canvas: &mut Canvas, key: &RingKey) -> Option<(SmallBox, Rect)> {
        let (cell, turn) = (SmallBox::of(self.run, &key.cell), self.circle.turn(key.position));
        let size = Point::new(cell.size().x.max(18.0), cell.size().y);
        let place = |side: f32, depth: f32, shift: f32| {
            let direction = Point::at_turn(turn);
            let near = self.circle.at(turn, side * (BAND + depth)) + direction.turned() * shift;
            beside(near, direction * side, size).moved_into(self.area)
        };
        let sides = if self.has_names { [-1.0, 1.0] } else { [1.0, -1.0] };
        let tracks = sides.into_iter().flat_map(|side| DEPTHS.map(|depth| (side, depth)));
        let mut places = tracks.flat_map(|(side, depth)| SHIFTS.map(|it| place(side, depth, it)));
        let found = places.find(|rect| self.has_space(canvas, *rect));
        let foot = self.circle.at(turn, 0.0);
        if let Some(rect) = found {
            canvas.path([foot, rect.grown(-2.0).nearest_to(foot)], Paint::line(cell.colour, 1.2));

            canvas.taken.push(rect);
        } else {
            canvas.picture.left_out.push(cell.text.clone());
        }
        canvas.path([foot, foot], Paint::line(Colour::Paper, 4.5));
        found.map(|rect| (cell, rect))
    }

    /// A dot, unless there is one at its place already.
    fn draw_dot(&self, canvas: &mut Canvas, key: &RingKey, taken: &mut Vec<bool>) {
        let (turn, length) =
            (self.circle.turn(key.position), self.circle.radius * std::f32::consts::TAU);
        let slot = (turn * length / DOT_PITCH) as usize;
        taken.resize(taken.len().max(slot + 1), false);
        if !std::mem::replace(&mut taken[slot], true) {
            let colour = colour_of(key.cell.tint).unwrap_or(Colour::Soft);
            let paint =
                if key.cell.filled { Paint::area(colour) } else { Paint::outline(colour, 1.4) };
            canvas.disc(self.circle.at(turn, -BAND - 7.0), DOT_RADIUS, paint);
        }
    }
}
