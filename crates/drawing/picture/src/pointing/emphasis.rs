//! Makes what is explained stand out, and hides nothing for that.

use super::extents::{is_struck, letters};
use super::targets::Spot;
use crate::base::canvas::Canvas;
use crate::base::geometry::{Point, Rect};
use crate::base::keys::{Key, Piece};
use crate::base::shapes::{Colour, Mark, Paint, Picture, Role, Shape, Subject};

/// The width of an outline, and the most that a line has which is pointed at.
const OUTLINE_WIDTH: f32 = 2.6;
const LINE_WIDTH: f32 = 3.0;
/// How far a side of an outline moves in for a text.
const YIELD_MAX: f32 = 5.5;
/// A larger disc is no dot or sign of an event.
const BADGE_MAX: f32 = 26.0;

/// Outlines lie over all, but in a still picture not over dots, signs and heads. A line gets its
/// weight from below.
pub(super) fn draw(canvas: &mut Canvas, spots: &[Spot], colour: Colour, is_still: bool) {
    let stage = Rect::at(Point::default(), canvas.picture.size).grown(-1.5);
    let (mut below, mut above, mut outlines) = (Vec::new(), Vec::new(), Vec::new());
    let (mut first, mut pieces, mut weight) = (usize::MAX, Vec::new(), Key::of("weight"));
    for spot in spots {
        let rect = clear_of_texts(&canvas.picture, spot.rect).within(stage);
        let mark = &mut canvas.picture.marks[spot.mark];
        match spot.radius.filter(|_| !mark.is_of_way()) {
            Some(radius) if !spot.is_whole => {
                // A thing has one outline, which is red if its own was.
                let count = mark.shapes.len();
                mark.remove_shapes(|it| it.role() == Role::ViolationRing);
                let colour = if mark.shapes.len() < count { Colour::Violation } else { colour };
                let key = mark.subject.key().and_text("outline");
                pieces.push(Piece { first: above.len(), ..Piece::new(key) });
                above.push(Shape::Box(rect, radius, Paint::line(colour, OUTLINE_WIDTH)));
                outlines.push(rect);
                continue;
            }
            _ if spot.is_whole => below.push(Shape::Box(rect, 6.0, Paint::line(Colour::Glow, 2.5))),
            _ => add_weight(&mut below, mark),
        }
        (first, weight) = (first.min(spot.mark), weight.with(mark.key()));
    }
    pieces.push(Piece { first: above.len(), ..Piece::new(weight.and_text("badges")) });
    let others = canvas.picture.marks.iter().filter(|it| !matches!(it.subject, Subject::Node(_)));
    for mark in others.filter(|_| is_still) {
        add_badges(&mut above, &canvas.picture, mark, &outlines);
    }
    let mark = |shapes, pieces| Mark { pieces, ..Mark::new(Subject::Pointer, shapes) };
    canvas.picture.marks.push(mark(above, pieces));
    if !below.is_empty() {
        canvas.picture.marks.insert(first, mark(below, vec![Piece::new(weight)]));
    }
}

/// An outline that runs through no text: it gives way to one that reaches only a little into it,
/// and takes in any other.
fn clear_of_texts(picture: &Picture, outline: Rect) -> Rect {
    let mut rect = outline;
    // After the first round it only grows, so that two texts do not push it to and fro.
    for round in 0..4 {
        let before = rect;
        for letters in letters(picture) {
            if !is_struck(letters, rect) {
                continue;
            }
            let text = letters.grown(OUTLINE_WIDTH / 2.0);
            let smaller = [
                Rect { left: text.right, ..rect },
                Rect { right: text.left, ..rect },
                Rect { top: text.bottom, ..rect },
                Rect { bottom: text.top, ..rect },
            ];
            let smaller = smaller.into_iter().find(|it| it.grown(YIELD_MAX).encloses(outline));
            rect = smaller.filter(|_| round == 0).unwrap_or(rect.joined(text));
        }
        if rect == before {
            break;
        }
    }
    rect
}

/// The lines, heads and pills of a mark once more, a little larger and in their own colours.
fn add_weight(shapes: &mut Vec<Shape>, mark: &Mark) {
    let is_solid = |it: &Shape| matches!(it, Shape::Path(_, paint) if !paint.is_dashed);
    // Beside a solid line, dashes are only the way ahead.
    let has_solid = mark.shapes.iter().any(is_solid);
    for shape in &mark.shapes {
        let mut shape = shape.clone();
        let is_line = matches!(shape, Shape::Path(..));
        let (Shape::Path(_, paint) | Shape::Box(_, _, paint)) = &mut shape else { continue };
        paint.role = if is_line || paint.role != Role::Plain { paint.role } else { Role::Weight };
        paint.stroke = match (paint.stroke, paint.fill) {
            (Some((Colour::Rule | Colour::Quiet, _)), _) if !has_solid || !paint.is_dashed => {
                Some((Colour::Soft, if paint.is_dashed { 2.0 } else { LINE_WIDTH }))
            }
            (Some((_, width)), _) if width < 0.9 || (is_line && paint.is_dashed && has_solid) => {
                continue;
            }
            (Some((colour, _)), _) if paint.is_dashed => Some((colour, 2.0)),
            // A past message stays thinner than one in flight.
            (Some((colour, width)), _) if is_line => Some((colour, LINE_WIDTH.min(1.5 * width))),
            (Some((colour, _)), _) => Some((colour, 2.2)),
            (None, fill) => fill.map(|colour| (colour, 1.2)),
        };
        shapes.push(shape);
    }
}

/// The heads of a mark that lie on an outline, and its small discs with the signs in them.
fn add_badges(shapes: &mut Vec<Shape>, picture: &Picture, mark: &Mark, outlines: &[Rect]) {
    let mut badge = None::<Rect>;
    for (place, shape) in mark.shapes.iter().enumerate().filter(|_| !mark.is_dimmed) {
        let Some(rect) = shape.bounds() else { continue };
        let is_disc = matches!(shape, Shape::Box(_, radius, Paint { fill: Some(_), .. })
            if rect.size().x.max(rect.size().y) <= BADGE_MAX.min(2.0 * radius + 0.1));
        let has_text = matches!(mark.shapes.get(place + 1), Some(Shape::Text(text, ..))
            if text.gap_to(rect) < 0.0);
        let is_cut = |it: &Rect| it.gap_to(rect) < 1.0 && !it.grown(-1.0).encloses(rect);
        if ((is_disc && !has_text) || shape.role() == Role::Head)
            && outlines.iter().any(is_cut)
            && letters(picture).all(|text| text.grown(2.5).gap_to(rect) >= 0.0)
        {
            badge = Some(rect.grown(0.5));
        }
        badge = badge.filter(|it| it.encloses(rect) && !matches!(shape, Shape::Text(..)));
        shapes.extend(badge.map(|_| shape.clone()));
    }
}
