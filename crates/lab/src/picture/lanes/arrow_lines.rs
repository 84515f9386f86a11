//! The lines of arrows. They lie on top of bars and labels, and spare only the letters.
//!
//! A line is solid as far as its message has come. It begins with a knob, and ends with a head or
//! a cross.

use super::Diagram;
use super::arrows::{State, Way};
use crate::picture::canvas::Canvas;
use crate::picture::geometry::{Point, Rect, float};
use crate::picture::shapes::{Colour, Paint, Shape, Subject};
use std::ops::Range;

/// The widths of arrows, each with the most arrows that are drawn so wide.
const WIDTHS: [(usize, f32); 3] = [(16, 2.4), (40, 1.7), (usize::MAX, 1.3)];
/// Across a longer stretch of letters an arrow goes on as a hairline.
const GAP_MAX: f32 = 30.0;
const HAIRLINE: f32 = 0.6;
/// How many times as wide as a line its casing is.
const CASING: f32 = 2.3;
/// Half the side of the cross of a lost message.
pub(super) const CROSS: f32 = 6.5;
/// The length of the dashes with which an arrow begins that was sent before the left edge.
const LEAD_IN: f32 = 24.0;

/// The stretches between two shares of an arrow, each with whether it is clear of these texts.
fn stretches(way: &Way<'_>, [from, to]: [f32; 2], texts: &[Rect]) -> Vec<(Vec<Point>, bool)> {
    let crossed: Vec<&Rect> = texts.iter().filter(|it| way.crosses(**it)).collect();
    if crossed.is_empty() {
        return vec![(way.points([from, to]), true)];
    }
    let count = ((way.length() * (to - from) / 3.0) as usize).clamp(1, 200);
    let share = |step: usize| from + (to - from) * float(step) / float(count);
    let is_clear = |step: usize| !crossed.iter().any(|it| it.contains(way.at(share(step))));
    let (mut all, mut first) = (Vec::new(), 0);
    for step in 1..=count {
        if step == count || is_clear(step) != is_clear(first) {
            all.push((way.points([share(first), share(step)]), is_clear(first)));
            first = step;
        }
    }
    all
}

/// A head that grows with the width of its line.
fn draw_head(canvas: &mut Canvas, way: &Way<'_>, width: f32) {
    let (tip, length) = (way.ends[1], 6.0 + 2.8 * width);
    let back = (way.at(1.0 - length / way.length()) - tip).unit();
    let (base, wing) = (tip + back * length, back.turned() * length * 0.42);
    canvas.path([tip, base + wing, base - wing], Paint::area(way.colour));
}

fn draw_cross(canvas: &mut Canvas, centre: Point, paint: Paint) {
    for arm in [Point::new(CROSS, CROSS), Point::new(CROSS, -CROSS)] {
        canvas.path([centre - arm, centre + arm], paint);
    }
}

/// Draws an arrow, and returns what lies under it: its casing, and its hairlines.
fn draw_way(canvas: &mut Canvas, way: &Way<'_>, width: f32, texts: &[Rect]) -> Vec<Shape> {
    let (line, length) = (Paint::line(way.colour, width), way.length());
    // The line ends within the head, or its end would blunt the tip.
    let last = if matches!(way.state, State::Lost) { 1.0 } else { (1.0 - 6.0 / length).max(0.0) };
    let come = way.share_come().min(last);
    let first = if way.is_cut_off { (LEAD_IN / length).min(come / 2.0) } else { 0.0 };
    let mut under = Vec::new();
    for (points, is_clear) in stretches(way, [first, come], texts) {
        if is_clear {
            canvas.path(points.clone(), line);
            under.push(Shape::Path(points, Paint::line(Colour::Paper, width * CASING)));
        } else if (points[0] - points[points.len() - 1]).length() > GAP_MAX {
            under.push(Shape::Path(points, Paint::line(way.colour, HAIRLINE)));
        }
    }
    let dashed = Paint::line(way.colour, width.min(1.6)).dashed_if(true);
    match way.is_cut_off {
        true => canvas.path(way.points([0.0, first]), dashed),
        false => canvas.path(way.points([0.0, 0.1 / length]), Paint::line(way.colour, width * 2.6)),
    }
    match way.state {
        State::Arrived { .. } => draw_head(canvas, way, width),
        State::Lost => draw_cross(canvas, way.ends[1], Paint::line(Colour::Warning, 3.4)),
        State::Flying { .. } if (1.0 - come) * length < 14.0 && way.has_dot() => {}
        State::Flying { subject, has_dot, .. } => {
            if has_dot {
                canvas.begin(subject);
            }
            let clear = stretches(way, [come, last], texts).into_iter().filter(|it| it.1);
            clear.for_each(|it| canvas.path(it.0, dashed));
            draw_head(canvas, way, width.min(1.8));
        }
    }
    under
}

/// Draws the arrows over all that is there, but for the marks of `upper`. The latest come first: a
/// step that points at a link means the first of its marks.
pub(super) fn draw(
    canvas: &mut Canvas,
    diagram: &Diagram<'_>,
    ways: &[Way<'_>],
    upper: Range<usize>,
) {
    let upper: Vec<_> = canvas.picture.marks.drain(upper).collect();
    let shapes = canvas.picture.marks.iter().flat_map(|mark| &mark.shapes);
    let text = |shape: &Shape| match shape {
        Shape::Text(rect, ..) if diagram.rows.area.encloses(*rect) => Some(rect.grown(1.5)),
        _ => None,
    };
    let texts: Vec<Rect> = shapes.filter_map(text).collect();
    let news = ways.iter().filter(|way| !way.is_routine() && !way.is_old).count();
    let wide = WIDTHS.iter().find(|it| news <= it.0).map_or(1.0, |it| it.1);
    let thin = if ways.len() <= WIDTHS[0].0 { 1.6 } else { 1.2 };
    let (ground, mut casings) = (canvas.picture.marks.len(), Vec::new());
    for way in ways.iter().rev() {
        if let State::Flying { has_arrow: false, .. } = way.state {
            canvas.begin(way.link);
            canvas.path(way.points([0.0, 1.0]), Paint::line(Colour::Rule, 1.0));
            continue;
        }
        let is_quiet = way.is_old || way.is_routine() || way.colour == Colour::Quiet;
        let width = if is_quiet { thin } else { wide };
        way.begin(canvas, if way.has_dot() { way.link } else { way.subject() });
        let under = draw_way(canvas, way, width, &texts);
        if way.lanes_passed(diagram, 1.0) > 0 || under.len() > 1 {
            casings.extend(under);
        }
    }
    if !casings.is_empty() {
        canvas.begin(Subject::Figure);
        canvas.picture.marks[ground..].rotate_right(1);
        canvas.picture.marks[ground].shapes = casings;
    }
    canvas.picture.marks.extend(upper);
}

/// The messages in flight, where they are now.
pub(super) fn draw_dots(canvas: &mut Canvas, ways: &[Way<'_>]) {
    for way in ways.iter().filter(|way| way.has_dot()) {
        canvas.begin(way.subject());
        canvas.disc(way.at(way.share_come()), 3.5, Paint::area(way.colour));
    }
}
