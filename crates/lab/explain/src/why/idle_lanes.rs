//! Moves the lanes of a sequence diagram together where nothing is drawn between them.

use faultline_kernel::NodeId;
use faultline_picture::{Picture, Rect, Shape, Subject};

/// The space that stays above and below the name of a lane, in pixels.
const MARGIN: f32 = 2.0;

/// The picture without the empty strips between its `lanes`, which are given from top to bottom.
pub(super) fn close_up(mut picture: Picture, lanes: &[NodeId]) -> Picture {
    // From the top to the bottom of a lane's name and of the words on its bars.
    let extent = |node: NodeId| {
        let marks = picture.marks.iter().filter(|mark| mark.subject == Subject::InFigure(node));
        let texts = marks.flat_map(|mark| &mark.shapes).filter_map(|shape| match shape {
            Shape::Text(rect, ..) => Some(*rect),
            _ => None,
        });
        texts.reduce(Rect::joined).map(|rect| rect.grown(MARGIN))
    };
    let is_free = |top: f32, bottom: f32| {
        let mut shapes = picture.marks.iter().flat_map(|mark| &mark.shapes);
        top < bottom && !shapes.any(|shape| needs(shape, top, bottom))
    };
    let strips: Vec<(f32, f32)> = (lanes.windows(2))
        .filter_map(|pair| Some((extent(pair[0])?.bottom, extent(pair[1])?.top)))
        .filter(|(top, bottom)| is_free(*top, *bottom))
        .collect();
    let lift = |y: &mut f32| {
        let above = strips.iter().filter(|(_, bottom)| *bottom <= *y);
        *y -= above.map(|(top, bottom)| (bottom - top).floor()).sum::<f32>();
    };
    for shape in picture.marks.iter_mut().flat_map(|mark| &mut mark.shapes) {
        match shape {
            Shape::Path(points, _) => points.iter_mut().for_each(|point| lift(&mut point.y)),
            Shape::Box(rect, ..) | Shape::Text(rect, ..) | Shape::Sign(rect, ..) => {
                lift(&mut rect.top);
                lift(&mut rect.bottom);
            }
        }
    }
    lift(&mut picture.size.y);
    picture
}

/// Whether a shape would be spoilt without a strip. A background or an upright line that goes all
/// the way through it only gets shorter.
fn needs(shape: &Shape, top: f32, bottom: f32) -> bool {
    let is_in_way = |from: f32, to: f32, can_shrink: bool| {
        from < bottom && to > top && !(can_shrink && from <= top && to >= bottom)
    };
    match shape {
        Shape::Box(rect, ..) => is_in_way(rect.top, rect.bottom, true),
        Shape::Text(rect, ..) | Shape::Sign(rect, ..) => is_in_way(rect.top, rect.bottom, false),
        Shape::Path(points, _) => points.windows(2).any(|ends| {
            let is_upright = (ends[0].x - ends[1].x).abs() < 0.5;
            is_in_way(ends[0].y.min(ends[1].y), ends[0].y.max(ends[1].y), is_upright)
        }),
    }
}
