//! The words of the messages of a space-time diagram. They stand between two lines, beside their
//! arrow, and the copies of a broadcast or equal replies share them.

use super::drawing::{Drawing, Id, Role};
use crate::base::canvas::Align;
use crate::base::cheapest::Cheapest;
use crate::base::font::Font;
use crate::base::geometry::{Point, Rect, float};
use crate::base::shapes::{Colour, Paint};

const FONT: Font = Font::SMALL_BOLD;
/// Arrows with equal words that begin or end nearer in time than this share a label, in pixels.
const SHARED_WITHIN: f32 = 60.0;
/// The gap between a label and its arrow.
const GAP: f32 = 5.0;
/// What counts against a place: an arrow that it hides, and another arrow right beside it.
const HIDDEN_COST: f32 = 1.0;
const NEAR_COST: f32 = 0.4;
/// A label that would hide more than a few arrows is left out.
const COST_MAX: f32 = 5.0;

pub(super) struct LabelledArrow<'a> {
    pub(super) event: u32,
    pub(super) ends: [Point; 2],
    pub(super) words: &'a str,
    pub(super) colour: Colour,
}

impl LabelledArrow<'_> {
    fn shares_label_with(&self, other: &Self) -> bool {
        let is_near = |end: usize| (self.ends[end] - other.ends[end]).length() < SHARED_WITHIN;
        let is_on_one_line = |end: usize| self.ends[end].y == other.ends[end].y;
        self.words == other.words && (0..2).any(|end| is_on_one_line(end) && is_near(end))
    }

    /// The places of a label at both sides of the arrow, in each gap between two lines that it
    /// enters. The first row of `area` begins at its upper edge.
    fn places(&self, size: Point, area: Rect, pitch: f32) -> Vec<Rect> {
        let [start, end] = self.ends;
        let (high, low) = (start.y.min(end.y), start.y.max(end.y));
        let spare = (pitch - size.y) / 2.0 - 4.0;
        let mut places = Vec::new();
        let first = ((high - area.top) / pitch + 0.51) as usize;
        let middles = (first..).map(|gap| area.top + float(gap) * pitch);
        for middle in middles.take_while(|middle| middle - pitch / 2.0 < low) {
            for y in [0.0, -0.5, 0.5, -1.0, 1.0].map(|share| middle + share * spare) {
                if !(high..=low + 1.0).contains(&y) {
                    continue;
                }
                let x_at = |y: f32| {
                    start.towards(end, (y.clamp(high, low) - start.y) / (end.y - start.y)).x
                };
                let [one, other] = [y - size.y / 2.0, y + size.y / 2.0].map(x_at);
                let off = size.x / 2.0 + GAP;
                let centres = [one.max(other) + off, one.min(other) - off, x_at(y)];
                places.extend(centres.map(|x| Rect::around(Point::new(x, y), size)));
            }
        }
        places
    }
}

/// Writes the labels that have space, those of the latest messages first.
pub(super) fn write(drawing: &mut Drawing, arrows: &[LabelledArrow<'_>], area: Rect, pitch: f32) {
    let mut groups: Vec<Vec<&LabelledArrow<'_>>> = Vec::new();
    for arrow in arrows.iter().rev().filter(|arrow| arrow.ends[0].y != arrow.ends[1].y) {
        match groups.iter_mut().find(|group| group[0].shares_label_with(arrow)) {
            Some(group) => group.push(arrow),
            None => groups.push(vec![arrow]),
        }
    }
    for group in groups {
        let (&LabelledArrow { words, colour, .. }, mut best) =
            (group[0], Cheapest::below(COST_MAX));
        let cost_of = |rect: Rect, arrow: &LabelledArrow<'_>| {
            let is_within = |margin| rect.grown(margin).is_crossed(arrow.ends[0], arrow.ends[1]);
            if !is_within(2.0 * GAP) {
                return 0.0;
            }
            let near = if arrow.words == words { 0.0 } else { NEAR_COST };
            near + if is_within(0.0) { HIDDEN_COST } else { 0.0 }
        };
        let size = FONT.measure(words);
        for own in &group {
            for rect in own.places(size, area, pitch) {
                if best.cost > 0.0 && area.encloses(rect) && drawing.canvas.is_free(rect) {
                    let cost = arrows.iter().map(|arrow| cost_of(rect, arrow)).sum();
                    best.offer(cost, (rect, own.event));
                }
            }
        }
        if let Some((rect, event)) = best.found {
            let canvas = drawing.begin(Role::Label, Id::Event(event));
            canvas.boxed(rect, 3.0, Paint::area(Colour::Paper));
            canvas.text(rect.centre(), Align::Middle, words, FONT, colour);
            canvas.taken.push(rect);
        }
    }
}
