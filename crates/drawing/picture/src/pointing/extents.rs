//! The space that the shapes of a finished picture take.

use crate::base::geometry::Rect;
use crate::base::shapes::{Paint, Picture, Role, Shape};

/// A box that a step can outline.
#[derive(Clone, Copy)]
pub(super) struct Boxed {
    pub(super) rect: Rect,
    pub(super) radius: f32,
    pub(super) paint: Paint,
}

/// A shape if it is such a box, which the ring of a violation is not.
pub(super) fn as_box(shape: &Shape) -> Option<Boxed> {
    let Shape::Box(rect, radius, paint) = *shape else { return None };
    (paint.role != Role::ViolationRing).then_some(Boxed { rect, radius, paint })
}

/// Whether a shape is a place for a value that has none yet.
pub(super) fn is_slot(shape: &Shape) -> bool {
    matches!(shape.role(), Role::EmptyCell | Role::Track)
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
