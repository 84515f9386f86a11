//! The lines of arrows. They are straight, and pass over the bars of others but under all words.
//!
//! A line is solid as far as its message has come. It begins with a knob, and ends with a head or
//! a cross.

use super::Diagram;
use super::way::{State, Way};
use crate::base::canvas::Canvas;
use crate::base::geometry::{Point, Rect};
use crate::base::shapes::{Colour, Paint, Role};
use crate::signs::LOSS_RADIUS;

/// The widths of arrows, each with the most arrows that are drawn so wide.
const WIDTHS: [(usize, f32); 3] = [(6, 2.2), (FEW, 1.7), (usize::MAX, 1.3)];
const FEW: usize = 16;
/// How much wider an arrow is that a step points at.
const POINTED: f32 = 0.9;
/// The length of the dashes with which an arrow begins that was sent before the left edge.
const LEAD_IN: f32 = 24.0;
/// How much wider the casing of a line on a bar is than the line.
const CASING: f32 = 2.2;
/// The width on a bar of an arrow that recedes.
const OLD_ON_BAR: f32 = 0.7;

/// The fewer arrows are news, the wider these are.
pub(super) fn set_widths(ways: &mut [Way]) {
    let news = ways.iter().filter(|way| !way.is_routine() && !way.is_old).count();
    let wide = WIDTHS.iter().find(|(most, _)| news <= *most).map_or(1.0, |(_, width)| *width);
    let thin = if ways.len() <= FEW { 1.5 } else { 1.2 };
    for way in ways {
        let is_aside = way.kind.is_none() || way.is_routine() || way.colour == Colour::Quiet;
        let usual = if way.is_old || is_aside { thin } else { wide };
        way.width = if way.is_pointed { wide + POINTED } else { usual };
    }
}

/// The part of an arrow within a bar, if it comes from one side of that lane and goes on to the
/// other.
pub(super) fn passage(way: &Way, bar: Rect) -> Option<[Point; 2]> {
    let [from, to] = way.ends;
    let passes = from.y.min(to.y) < bar.top - 2.0 && from.y.max(to.y) > bar.bottom + 2.0;
    if !passes || matches!(way.state, State::Flying { has_arrow: false, .. }) {
        return None;
    }
    let shares = |start: f32, whole: f32, edges: [f32; 2]| {
        let whole = whole.abs().max(0.001).copysign(whole);
        let [one, other] = edges.map(|edge| (edge - start) / whole);
        [one.min(other), one.max(other)]
    };
    let across = shares(from.x, to.x - from.x, [bar.left, bar.right]);
    let down = shares(from.y, to.y - from.y, [bar.top, bar.bottom]);
    let [first, last] = [across[0].max(down[0]), across[1].min(down[1])];
    (first < last).then(|| [way.at(first), way.at(last)])
}

/// Draws once more what a bar has hidden of the arrows that only pass it, or they would seem to
/// end there.
pub(super) fn draw_over(canvas: &mut Canvas, diagram: &Diagram<'_>, bar: Rect) {
    for way in diagram.ways.iter().rev() {
        let Some([from, to]) = passage(way, bar) else { continue };
        let width = if way.is_old { OLD_ON_BAR } else { way.width };
        let is_ahead = matches!(way.state, State::Flying { now, .. } if from.x > now - 1.0);
        // The line reaches beyond the round ends of its casing.
        let more = (to - from).unit() * (CASING / 2.0 + 0.5);
        canvas.path([from, to], Paint::line(Colour::Paper, width + CASING));
        canvas.path([from - more, to + more], Paint::line(way.colour, width).dashed_if(is_ahead));
    }
}

/// A head that grows with the width of its line.
fn draw_head(canvas: &mut Canvas, way: &Way, width: f32) {
    let (tip, length) = (way.ends[1], 6.0 + 2.4 * width);
    let back = (way.ends[0] - tip).unit();
    let (base, wing) = (tip + back * length, back.turned() * length * 0.4);
    canvas.path([tip, base + wing, base - wing], Paint::area(way.colour).with_role(Role::Head));
}

/// The end comes first, since the words of a step lead to the first shape of a mark.
fn draw_way(canvas: &mut Canvas, way: &Way) {
    let (length, width) = (way.length(), way.width);
    // The line ends at the rim of its cross, or within its head, where it does not blunt the tip.
    let last = (1.0 - if way.is_lost() { LOSS_RADIUS } else { 6.0 } / length).max(0.0);
    let come = way.share_come().min(last);
    let first = if way.is_cut_off { (LEAD_IN / length).min(come / 2.0) } else { 0.0 };
    let part = |from, to| [way.at(from), way.at(to)];
    way.begin(canvas, if way.has_dot() { way.link } else { way.subject });
    if way.is_lost() {
        canvas.cross(way.ends[1], LOSS_RADIUS, true);
    } else if !way.is_flying() {
        draw_head(canvas, way, width);
    }
    canvas.path(part(first, come), Paint::line(way.colour, width));
    let dashed = Paint::line(way.colour, width * 0.75).dashed_if(true);
    if way.is_cut_off {
        canvas.path(part(0.0, first), dashed);
    } else if !way.is_routine() {
        canvas.path(part(0.0, 0.1 / length), Paint::line(way.colour, width + 3.0));
    }
    if way.is_flying() && !(way.has_dot() && (1.0 - come) * length < 14.0) {
        if way.has_dot() {
            canvas.begin_message(way.subject, way.sent_by);
        }
        canvas.path(part(come, last), dashed);
        draw_head(canvas, way, width * 0.75);
    }
}

/// Draws the arrows, the latest first: a step that points at a link means the first of its marks.
pub(super) fn draw(canvas: &mut Canvas, ways: &[Way]) {
    for way in ways.iter().rev() {
        if let State::Flying { has_arrow: false, .. } = way.state {
            canvas.begin(way.link);
            canvas.path(way.ends, Paint::rule(1.0));
        } else {
            draw_way(canvas, way);
        }
    }
}

/// The messages in flight, where they are now.
pub(super) fn draw_dots(canvas: &mut Canvas, ways: &[Way]) {
    for way in ways.iter().filter(|way| way.has_dot()) {
        canvas.begin_message(way.subject, way.sent_by);
        canvas.disc(way.at(way.share_come()), 3.5, Paint::area(way.colour));
    }
}
