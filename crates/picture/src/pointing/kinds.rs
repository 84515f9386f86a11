//! What a shape of a finished picture is, as far as its look tells.

use crate::base::geometry::{Point, Rect};
use crate::base::shapes::{Colour, Paint, Picture, Shape};

/// A box with the radius of its corners.
pub(super) type Boxed = (Rect, f32, Paint);

pub(super) fn as_box(shape: &Shape) -> Option<Boxed> {
    let Shape::Box(rect, radius, paint) = shape else { return None };
    (!is_red_ring(shape)).then_some((*rect, *radius, *paint))
}

/// Whether a shape is the head of an arrow.
pub(super) fn is_head(shape: &Shape) -> bool {
    matches!(shape, Shape::Path(points, Paint { fill: Some(_), .. }) if points.len() == 3)
}

pub(super) fn is_red_ring(shape: &Shape) -> bool {
    matches!(shape, Shape::Box(.., Paint { fill: None, stroke: Some((Colour::Violation, _)), .. }))
}

/// Whether a shape only divides others.
pub(super) fn is_rule(shape: &Shape) -> bool {
    matches!(shape, Shape::Path(_, Paint { stroke: Some((Colour::Rule, _)), .. }))
}

/// Whether a shape is an empty cell of a grid, or the track of a bar.
pub(super) fn is_slot(shape: &Shape) -> bool {
    matches!(shape, Shape::Path(points, paint) if match points[..] {
        [first, _, _, _, last] => first == last && is_rule(shape),
        [_, _, _, _] => *paint == Paint::faint(Colour::Quiet),
        _ => false,
    })
}

/// The space that a shape takes.
pub(super) fn bounds(shape: &Shape) -> Option<Rect> {
    match shape {
        Shape::Box(rect, ..) | Shape::Text(rect, ..) | Shape::Sign(rect, ..) => Some(*rect),
        Shape::Path(points, _) => {
            points.iter().map(|point| Rect::at(*point, Point::default())).reduce(Rect::joined)
        }
    }
}

/// For each text, the space that its letters take, which is lower than its line.
pub(super) fn letters(picture: &Picture) -> impl Iterator<Item = Rect> {
    picture.marks.iter().flat_map(|mark| &mark.shapes).filter_map(|shape| match shape {
        Shape::Text(text, ..) => {
            Some(Rect { top: text.top + 2.0, bottom: text.bottom - 2.0, ..*text })
        }
        _ => None,
    })
}

/// Whether an outline runs through these letters.
pub(super) fn is_struck(letters: Rect, outline: Rect) -> bool {
    outline.gap_to(letters) < 0.0 && !outline.encloses(letters)
}

/// Letters need more space beside them than above.
pub(super) fn widened(rect: Rect) -> Rect {
    Rect { left: rect.left - 2.5, right: rect.right + 2.5, ..rect }
}
