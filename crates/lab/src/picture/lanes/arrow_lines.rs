//! The lines of arrows. They are straight, and pass under bars and labels.
//!
//! A line is solid as far as its message has come. It begins with a knob, and ends with a head or
//! a cross.

use super::arrows::{State, Way};
use crate::picture::canvas::Canvas;
use crate::picture::geometry::Point;
use crate::picture::shapes::{Colour, Paint};

/// The widths of arrows, each with the most arrows that are drawn so wide.
const WIDTHS: [(usize, f32); 3] = [(6, 2.2), (16, 1.7), (usize::MAX, 1.3)];
/// How much wider an arrow is that a step points at.
const POINTED: f32 = 0.9;
/// Half the side of the cross of a lost message.
pub(super) const CROSS: f32 = 5.5;
/// The length of the dashes with which an arrow begins that was sent before the left edge.
const LEAD_IN: f32 = 24.0;

/// A head that grows with the width of its line.
fn draw_head(canvas: &mut Canvas, way: &Way<'_>, width: f32) {
    let (tip, length) = (way.ends[1], 6.0 + 2.4 * width);
    let back = (way.ends[0] - tip).unit();
    let (base, wing) = (tip + back * length, back.turned() * length * 0.4);
    canvas.path([tip, base + wing, base - wing], Paint::area(way.colour));
}

/// The end comes first, since the words of a step lead to the first shape of a mark.
fn draw_way(canvas: &mut Canvas, way: &Way<'_>, width: f32) {
    let (length, is_lost) = (way.length(), matches!(way.state, State::Lost));
    // The line ends within the head, or its end would blunt the tip.
    let last = if is_lost { 1.0 } else { (1.0 - 6.0 / length).max(0.0) };
    let come = way.share_come().min(last);
    let first = if way.is_cut_off { (LEAD_IN / length).min(come / 2.0) } else { 0.0 };
    let part = |from, to| [way.at(from), way.at(to)];
    let cross = |canvas: &mut Canvas| {
        let (centre, paint) = (way.ends[1], Paint::line(Colour::Warning, width + 1.0));
        for arm in [Point::new(CROSS, CROSS), Point::new(CROSS, -CROSS)] {
            canvas.path([centre - arm, centre + arm], paint);
        }
    };
    match way.state {
        State::Arrived { .. } => draw_head(canvas, way, width),
        State::Lost => cross(canvas),
        State::Flying { .. } => {}
    }
    canvas.path(part(first, come), Paint::line(way.colour, width));
    let dashed = Paint::line(way.colour, width * 0.75).dashed_if(true);
    if way.is_cut_off {
        canvas.path(part(0.0, first), dashed);
    } else if !way.is_routine() {
        canvas.path(part(0.0, 0.1 / length), Paint::line(way.colour, width + 3.0));
    }
    if let State::Flying { subject, has_dot, .. } = way.state
        && !(has_dot && (1.0 - come) * length < 14.0)
    {
        if has_dot {
            canvas.begin(subject);
        }
        canvas.path(part(come, last), dashed);
        draw_head(canvas, way, width * 0.75);
    }
}

/// Draws the arrows, the latest first: a step that points at a link means the first of its marks.
pub(super) fn draw(canvas: &mut Canvas, ways: &[Way<'_>]) {
    let news = ways.iter().filter(|way| !way.is_routine() && !way.is_old).count();
    let wide = WIDTHS.iter().find(|it| news <= it.0).map_or(1.0, |it| it.1);
    let thin = if ways.len() <= WIDTHS[1].0 { 1.5 } else { 1.2 };
    for way in ways.iter().rev() {
        if let State::Flying { has_arrow: false, .. } = way.state {
            canvas.begin(way.link);
            canvas.path(way.ends, Paint::line(Colour::Rule, 1.0));
            continue;
        }
        let is_aside = way.kind.is_none() || way.is_routine() || way.colour == Colour::Quiet;
        let width = if way.is_old || is_aside { thin } else { wide };
        way.begin(canvas, if way.has_dot() { way.link } else { way.subject() });
        draw_way(canvas, way, if way.is_pointed { wide + POINTED } else { width });
    }
}

/// The messages in flight, where they are now.
pub(super) fn draw_dots(canvas: &mut Canvas, ways: &[Way<'_>]) {
    for way in ways.iter().filter(|way| way.has_dot()) {
        canvas.begin(way.subject());
        canvas.disc(way.at(way.share_come()), 3.5, Paint::area(way.colour));
    }
}
