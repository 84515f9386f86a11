//! Keeps the arrangement of the graph while *Why?* takes a part of the stage. On the lower stage a
//! ring might become two rows, so the picture is laid out higher than it is shown.

use super::HandlingProps;
use crate::diagram::geometry::{Point, Rect};
use crate::diagram::painter::outlines;

/// In so many steps the height grows back to what it was.
const STEPS: u8 = 8;
/// By this share of the graph's width or height a node may shift within it.
const SHIFT_MAX: f32 = 0.12;

/// What is remembered of the stage.
#[derive(Default)]
pub(super) struct SameArrangement {
    /// The size of its element in the last frame.
    latest: Point,
    /// The sizes of its element and of its picture without *Why?*.
    whole: [Point; 2],
}

impl SameArrangement {
    /// Draws the picture again if *Why?* has just rearranged it.
    pub(super) fn follow(&mut self, props: &HandlingProps) {
        let (lab, viewport) = (&props.stage.lab, props.viewport());
        if std::mem::replace(&mut self.latest, viewport.size) == viewport.size {
            return;
        }
        let (natural, [element, whole]) = (viewport.picture_size(), self.whole);
        let page = props.scene().and_then(|it| it.closest(".page:has(> .why)").ok()?);
        if page.is_none() {
            self.whole = [viewport.size, natural];
        } else if (element.x - viewport.size.x).abs() < 1.0 {
            let at = |size| arrangement(&outlines(&lab.picture(size).marks));
            let wanted = at(whole);
            let is_same = |size: &Point| {
                at(*size).iter().zip(&wanted).all(|(now, was)| (*now - *was).length() <= SHIFT_MAX)
            };
            let size = |step| natural.towards(whole, f32::from(step) / f32::from(STEPS));
            let size = (0..STEPS).map(size).find(is_same).unwrap_or(whole);
            lab.with_painter(|painter| painter.viewport.hold_picture_size(size));
            lab.draw();
        }
    }
}

/// Where each node is, in shares of the space between the outermost ones.
fn arrangement(outlines: &[Rect]) -> Vec<Point> {
    let centres = outlines.iter().filter(|it| **it != Rect::default()).map(|it| it.centre());
    let points = centres.clone().map(|centre| Rect::at(centre, Point::default()));
    let whole = points.reduce(Rect::joined).unwrap_or_default().grown(1.0);
    let offsets = centres.map(|centre| centre - whole.centre());
    offsets.map(|it| Point::new(it.x / whole.size().x, it.y / whole.size().y)).collect()
}
