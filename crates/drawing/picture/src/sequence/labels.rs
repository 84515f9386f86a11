//! The labels of arrows. Each touches one of its own arrows, where it is clear of the others.

use super::band::Band;
use super::columns::Columns;
use super::positions::Style;
use super::tags::even_lines;
use super::{Arrow, Sequence};
use crate::base::canvas::{Align, Canvas};
use crate::base::cheapest::Cheapest;
use crate::base::font::Font;
use crate::base::geometry::{Point, Rect, float};
use crate::base::shapes::{Colour, Paint};

/// What counts against a place: a line of the label's own that it hides, one of another that it
/// hides or is near to, and the whole distance from the middle of the arrow.
const HIDES_OWN_COST: f32 = 14.0;
const HIDES_OTHER_COST: f32 = 40.0;
const NEAR_OTHER_COST: f32 = 12.0;
const OFF_MIDDLE_COST: f32 = 8.0;
/// A label with such a cost is hard to assign.
const CROWDED_COST: f32 = 24.0;
/// How many points of an arrow are tried, and how many arrows from each end of a bundle.
const POINTS: u8 = 20;
const OUTER_ARROWS: usize = 2;

/// Equal messages that leave in one column, and in one direction from one node or to one node.
pub(super) struct Bundle {
    /// The indexes of their arrows.
    pub(super) arrows: Vec<usize>,
    /// How much longer these are because the label was crowded.
    pub(super) extra_width: f32,
    lines: Vec<String>,
    font: Font,
}

/// A line in a band, with the index of its arrow if it is one.
pub(super) type Line = (Option<usize>, [Point; 2]);

pub(super) fn bundles(
    sequence: &Sequence,
    columns: &Columns,
    style: Style,
    width: f32,
) -> Vec<Bundle> {
    let mut bundles: Vec<Bundle> = Vec::new();
    let mut of_columns = vec![Vec::<usize>::new(); columns.count];
    for (index, arrow) in sequence.arrows.iter().enumerate() {
        let is_like = |bundle: &&usize| {
            let all = || bundles[**bundle].arrows.iter().map(|index| &sequence.arrows[*index]);
            let is_equal = |other: &Arrow| {
                (&other.label, other.colour) == (&arrow.label, arrow.colour)
                    && other.from.cmp(&other.to) == arrow.from.cmp(&arrow.to)
            };
            all().all(is_equal)
                && (all().all(|it| it.from == arrow.from) || all().all(|it| it.to == arrow.to))
        };
        let of_column = &mut of_columns[columns.of_event(arrow.start)];
        match of_column.iter().find(is_like) {
            Some(bundle) => bundles[*bundle].arrows.push(index),
            None => {
                let font =
                    Font { size: style.font_size, is_bold: !arrow.is_reply || arrow.is_bold };
                let widths = [style.label_width, (2.0 * style.label_width).min(width * 0.7)];
                let lines = even_lines(font, &arrow.label, widths);
                of_column.push(bundles.len());
                bundles.push(Bundle { arrows: vec![index], extra_width: 0.0, lines, font });
            }
        }
    }
    bundles
}

impl Bundle {
    pub(super) fn size(&self) -> Point {
        Point::new(self.font.widest(&self.lines), float(self.lines.len()) * self.font.line_height())
    }

    /// Writes the label, if one of its arrows is in the band. Returns whether it is crowded.
    pub(super) fn write(&self, canvas: &mut Canvas, band: &Band<'_>, lines: &[Line]) -> bool {
        let is_own = |line: &&Line| line.0.is_some_and(|arrow| self.arrows.contains(&arrow));
        let own: Vec<&Line> = lines.iter().filter(is_own).collect();
        let ends = own.iter().flat_map(|(_, line)| line).map(|point| Rect::of(*point));
        let (Some(reach), size) = (ends.reduce(Rect::joined), self.size()) else { return false };
        let first = &band.sequence.arrows[self.arrows[0]];
        if first.label.trim().is_empty() {
            return false;
        }
        let reach = reach.grown(size.x + 12.0);
        let is_near = |line: &&Line| reach.is_crossed(line.1[0], line.1[1]);
        let near: Vec<_> = lines.iter().filter(is_near).map(|it| (is_own(&it), it.1)).collect();
        let taken: Vec<&Rect> = canvas.taken.iter().filter(|it| it.gap_to(reach) < 0.0).collect();
        let mut best = Cheapest::below(f32::MAX);
        let is_outer = |(rank, _): &(usize, _)| (*rank).min(own.len() - 1 - rank) < OUTER_ARROWS;
        for (_, (arrow, line)) in own.iter().enumerate().filter(is_outer) {
            for (rect, cost) in places(*line, size) {
                let is_free = || taken.iter().all(|taken| taken.gap_to(rect) >= 0.5);
                if cost < best.cost && band.is_between_lanes(rect) && is_free() {
                    best.offer(cost + cost_of_lines(&near, rect), (rect, *arrow));
                }
            }
        }
        // An arrow that only passes the edge of the band has its label in another.
        let is_stub =
            own.iter().all(|(_, [from, to])| to.x - from.x < size.x && band.cuts(*from, *to));
        let is_crowded = best.cost >= CROWDED_COST;
        match best.found {
            _ if is_crowded && is_stub => return false,
            Some((rect, arrow)) => {
                let arrow = arrow.map_or(first, |index| &band.sequence.arrows[index]);
                band.sequence.begin_mark(canvas, arrow);
                let mut all = self.arrows.iter().map(|index| &band.sequence.arrows[*index]);
                let cause = all.find(|arrow| band.sequence.is_cause(arrow.event));
                self.write_at(canvas, rect, band.sequence.colour_of_arrow(cause.unwrap_or(first)));
            }
            None => canvas.picture.left_out.push(first.label.clone()),
        }
        is_crowded
    }

    /// A label has a ground of its own, so that no line runs through it.
    fn write_at(&self, canvas: &mut Canvas, rect: Rect, colour: Colour) {
        let colour = if colour == Colour::Quiet { Colour::Soft } else { colour };
        let (font, pitch) = (self.font, self.font.line_height());
        canvas.boxed(rect, 3.0, Paint::area(Colour::Paper));
        canvas.paragraph(rect.centre(), Align::Middle, &self.lines, font, pitch, colour);
        // Labels may be stacked closely, but side by side they must not read as one.
        canvas.taken.push(Rect::around(rect.centre(), rect.size() + Point::new(12.0, 0.0)));
    }
}

/// The rectangles of a size that touch a line with a corner or lie on it, each with a small cost.
fn places([from, to]: [Point; 2], size: Point) -> impl Iterator<Item = (Rect, f32)> {
    let half = size * 0.5 + Point::new(3.0, 0.5);
    let beside = Point::new(half.x, -half.y.copysign(to.y - from.y));
    (1..POINTS).flat_map(move |step| {
        let share = f32::from(step) / f32::from(POINTS);
        let (point, cost) = (from.towards(to, share), OFF_MIDDLE_COST * (share - 0.45).abs());
        [(point + beside, cost), (point - beside, cost + 1.0), (point, cost)]
            .map(|(centre, cost)| (Rect::around(centre, size), cost))
    })
}

/// `lines` says of each whether it is the label's own.
fn cost_of_lines(lines: &[(bool, [Point; 2])], rect: Rect) -> f32 {
    let cost = |&(is_own, [from, to]): &(bool, [Point; 2])| {
        let is_within = |margin| rect.grown(margin).is_crossed(from, to);
        match (is_own, is_within(0.0)) {
            (true, true) => HIDES_OWN_COST,
            (false, true) => HIDES_OTHER_COST,
            (false, false) if from.y != to.y && is_within(5.0) => NEAR_OTHER_COST,
            _ => 0.0,
        }
    };
    lines.iter().map(cost).sum()
}
