//! Makes a picture or a figure larger: it is laid out in a smaller area, and then fills its own.

use super::font::Font;
use super::geometry::{Point, Rect};
use super::keys::Motion;
use super::shapes::{Mark, Paint, Shape};

/// By how much a figure is magnified if it loses nothing by that, the best first.
pub(crate) const FACTORS: [f32; 2] = [4.0 / 3.0, 7.0 / 6.0];

/// The area that fills this one when it is magnified from their upper left corner.
pub(crate) fn reduced(area: Rect, factor: f32) -> Rect {
    Rect::at(area.corners()[0], area.size() * (1.0 / factor))
}

/// Magnifies marks with their letters. What is at `origin` stays there.
pub(crate) fn magnify(marks: &mut [Mark], origin: Point, factor: f32) {
    let moved = |point: Point| origin.towards(point, factor);
    let scaled = |rect: Rect| Rect::around(moved(rect.centre()), rect.size() * factor);
    for (_, area) in marks.iter_mut().flat_map(|mark| &mut mark.parts) {
        *area = scaled(*area);
    }
    for piece in marks.iter_mut().flat_map(|mark| &mut mark.pieces) {
        if let Motion::Travels(point) = &mut piece.motion {
            *point = moved(*point);
        }
    }
    for shape in marks.iter_mut().flat_map(|mark| &mut mark.shapes) {
        match shape {
            Shape::Box(_, size, _) | Shape::Text(_, _, Font { size, .. }, _) => {
                *size *= factor;
            }
            Shape::Path(points, _) => points.iter_mut().for_each(|it| *it = moved(*it)),
            Shape::Sign(..) => {}
        }
        if let Shape::Box(.., Paint { stroke: Some((_, width)), .. })
        | Shape::Path(_, Paint { stroke: Some((_, width)), .. }) = shape
        {
            *width *= factor;
        }
        if let Shape::Box(rect, ..) | Shape::Text(rect, ..) | Shape::Sign(rect, ..) = shape {
            *rect = scaled(*rect);
        }
    }
}
