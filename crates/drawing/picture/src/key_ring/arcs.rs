//! The band of the key ring, in the colours of those that own it.

use super::circle::Circle;
use crate::base::canvas::Canvas;
use crate::base::geometry::{Point, float};
use crate::base::shapes::{Colour, Paint, colour_of};
use faultline_kernel::illustration::RingArc;

/// Half the width of the band.
pub(super) const BAND: f32 = 7.0;
/// Arcs begin and end at one of so many places, which bounds the number of those that are drawn.
const SLOTS: usize = 360;
/// How many slots a straight piece of an arc spans.
const SLOTS_PER_PIECE: usize = 3;
/// Up to so many arcs are pale, so that nodes and keys stand out. More would be too short for that.
const PALE_MAX: usize = 48;
/// How many faint layers make a pale colour.
const LAYERS: usize = 4;
/// The length of an arc that has one arrowhead.
const HEAD_PITCH: f32 = 58.0;

/// Paints an area in the pale form of a colour.
pub(super) fn pale(canvas: &mut Canvas, outline: &[Point], colour: Colour) {
    canvas.path(outline, Paint::area(Colour::Paper));
    (0..LAYERS).for_each(|_| canvas.path(outline, Paint::faint(colour)));
}

/// A stretch that two arcs claim shows both, the later one on its inner half. With `has_heads`,
/// arrowheads lead along each arc to its owner.
pub(super) fn draw(canvas: &mut Canvas, circle: &Circle, arcs: &[RingArc], has_heads: bool) {
    let round = (0..=120_u8).map(|step| circle.at(f32::from(step) / 120.0, 0.0));
    canvas.path(round.collect::<Vec<_>>(), Paint::line(Colour::Quiet, 1.5).dashed_if(true));
    let is_pale = arcs.len() <= PALE_MAX;
    let slot = |position| (circle.turn(position) * float(SLOTS)).round() as usize % SLOTS;
    let mut claims = [0_u8; SLOTS];
    for arc in arcs {
        let first = slot(arc.after);
        let length = match arc.after == arc.last {
            true => SLOTS,
            false => (slot(arc.last) + SLOTS - first) % SLOTS,
        };
        // Of two positions in one slot, the arc may also lead the long way round.
        let is_long = (circle.turn(arc.last) - circle.turn(arc.after)).rem_euclid(1.0) > 0.5;
        let length = if length == 0 && is_long { SLOTS } else { length };
        let slots = (first..first + length).map(|slot| slot % SLOTS);
        let earlier: Vec<u8> = slots.clone().map(|slot| claims[slot]).collect();
        slots.for_each(|slot| claims[slot] = claims[slot].saturating_add(1));
        let colour = colour_of(arc.tint).unwrap_or(Colour::Soft);
        let mut start = first;
        for run in earlier.chunk_by(|one, next| one == next) {
            if let Some(outer) = [BAND, 0.0].get(usize::from(run[0])) {
                let outline = outline(circle, start, run.len(), *outer);
                match is_pale {
                    true => pale(canvas, &outline, colour),
                    false => canvas.path(outline, Paint::area(colour)),
                }
            }
            start += run.len();
        }
        if has_heads && is_pale {
            draw_heads(canvas, circle, [first, length].map(|it| float(it) / float(SLOTS)), colour);
        }
    }
}

/// Arrowheads on a stretch that begins at a share of a turn, and has this share as its length.
fn draw_heads(canvas: &mut Canvas, circle: &Circle, [first, length]: [f32; 2], colour: Colour) {
    let count = (length * circle.length() / HEAD_PITCH) as usize;
    for head in 0..count {
        let turn = first + length * (float(head) + 0.5) / float(count);
        let ahead = Point::at_turn(turn).turned() * 2.5;
        let [outer, inner] = [3.5, -3.5].map(|outside| circle.at(turn, outside) - ahead);
        canvas.path([outer, circle.at(turn, 0.0) + ahead, inner], Paint::line(colour, 1.4));
    }
}

/// The outline of some slots of the band, from its inner edge to `outer`.
fn outline(circle: &Circle, first: usize, length: usize, outer: f32) -> Vec<Point> {
    let pieces = length.div_ceil(SLOTS_PER_PIECE);
    let turn = |piece: usize| (float(first) + float(length * piece) / float(pieces)) / float(SLOTS);
    let there = (0..=pieces).map(|piece| circle.at(turn(piece), outer));
    there.chain((0..=pieces).rev().map(|piece| circle.at(turn(piece), -BAND))).collect()
}
