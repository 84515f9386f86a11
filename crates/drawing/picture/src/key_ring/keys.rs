//! The keys of a key ring: cells with a line to their positions, or dots if there are many.

use super::Stage;
use super::arcs::BAND;
use super::circle::FEW;
use super::nodes::beside;
use crate::base::canvas::Canvas;
use crate::base::font::Font;
use crate::base::geometry::{Point, Rect, float};
use crate::base::keys::{Key, Piece};
use crate::base::shapes::{Colour, Paint, Subject, colour_of};
use crate::base::text_block::TextBlock;
use crate::cells::SmallBox;
use faultline_kernel::illustration::RingKey;

/// With more keys than these, all are dots.
pub(super) const NAMED_MAX: usize = 40;
/// The radius of a dot, and the length of the ring that has space for one.
const DOT_RADIUS: f32 = 3.2;
const DOT_PITCH: f32 = 8.0;
/// Where a cell may stand, the best first: how far from the band, and how far along it.
const DEPTHS: [f32; 6] = [5.0, 12.0, 20.0, 31.0, 42.0, 57.0];
const SHIFTS: [f32; 5] = [0.0, 7.0, -7.0, 14.0, -14.0];
/// The length of the ring that each key needs in order to have large letters.
const LARGE_PITCH: f32 = 46.0;

/// The paint of a key. A hollow one hides the lines behind it.
pub(super) fn paint(cell: &SmallBox) -> Paint {
    if cell.is_filled { cell.paint() } else { Paint::outline(cell.colour, 1.4) }
}

impl Stage<'_> {
    fn key_font(&self) -> Font {
        let is_large = self.circle.length() / float(self.ring.keys.len().max(16)) >= LARGE_PITCH;
        if is_large { Font::TITLE } else { Font::SMALL_BOLD }
    }

    /// Draws the dots and lines of the keys, and returns the places of their cells.
    pub(super) fn place_keys(&self, canvas: &mut Canvas) -> Vec<Option<Rect>> {
        canvas.begin(Subject::Figure);
        let (mut places, mut dots) = (Vec::new(), Vec::new());
        for key in &self.ring.keys {
            canvas.piece(Piece::new(Key::of("position").and(key.position)));
            match self.ring.keys.len() <= NAMED_MAX {
                true => places.push(self.place_key(canvas, key)),
                false => self.draw_dot(canvas, key, &mut dots),
            }
        }
        places
    }

    /// The name of a key, above its position if that is shown.
    fn key_words(&self, key: &RingKey, cell: &SmallBox) -> TextBlock {
        let mut block = TextBlock::default();
        block.add([cell.text.clone()], self.key_font(), cell.ink());
        block.add(self.position(key.position), Font::SMALL, cell.ink());
        block
    }

    pub(super) fn draw_keys(&self, canvas: &mut Canvas, places: &[Option<Rect>]) {
        canvas.begin(Subject::Figure);
        for (key, place) in self.ring.keys.iter().zip(places) {
            let (Some(rect), cell) = (*place, SmallBox::of(self.run, &key.cell)) else { continue };
            canvas.piece(Piece::new(Key::of("key").and(key.position)));
            canvas.boxed(rect, 5.0, paint(&cell));
            self.key_words(key, &cell).write(canvas, rect.centre());
        }
    }

    /// A key stands inside the ring where names or long arrows take the space around it.
    fn place_key(&self, canvas: &mut Canvas, key: &RingKey) -> Option<Rect> {
        let (cell, turn) = (SmallBox::of(self.run, &key.cell), self.circle.turn(key.position));
        let size = self.key_words(key, &cell).size() + Point::new(9.0, 4.0);
        let size = Point::new(size.x.max(self.key_font().line_height() + 5.0), size.y);
        let place = |side: f32, depth: f32, shift: f32| {
            let direction = Point::at_turn(turn);
            let near = self.circle.at(turn, side * (BAND + depth)) + direction.turned() * shift;
            beside(near, direction * side, size).moved_into(self.area)
        };
        let mut rim = self.ring.rim.iter().filter(|_| self.ring.seats.len() <= FEW);
        let has_long_arrows = rim.any(|it| it.words.is_some() || self.ring.chords.is_empty());
        let sides = if self.has_names || has_long_arrows { [-1.0, 1.0] } else { [1.0, -1.0] };
        let tracks = sides.into_iter().flat_map(|side| DEPTHS.map(|depth| (side, depth)));
        let mut places = tracks.flat_map(|(side, depth)| SHIFTS.map(|it| place(side, depth, it)));
        let found = places.find(|rect| self.has_space(canvas, *rect));
        let foot = self.circle.at(turn, 0.0);
        if let Some(rect) = found {
            canvas.path([foot, rect.grown(-2.0).nearest_to(foot)], Paint::line(cell.colour, 1.6));
            canvas.taken.push(rect);
        } else {
            canvas.picture.left_out.push(cell.text.clone());
        }
        canvas.path([foot, foot], Paint::line(cell.colour, 8.0));
        found
    }

    /// A dot, unless there is one at its place already.
    fn draw_dot(&self, canvas: &mut Canvas, key: &RingKey, taken: &mut Vec<bool>) {
        let turn = self.circle.turn(key.position);
        let slot = (turn * self.circle.length() / DOT_PITCH) as usize;
        taken.resize(taken.len().max(slot + 1), false);
        if !std::mem::replace(&mut taken[slot], true) {
            let colour = colour_of(key.cell.tint).unwrap_or(Colour::Soft);
            let paint =
                if key.cell.filled { Paint::area(colour) } else { Paint::outline(colour, 1.4) };
            canvas.disc(self.circle.at(turn, -BAND - 7.0), DOT_RADIUS, paint);
        }
    }
}
