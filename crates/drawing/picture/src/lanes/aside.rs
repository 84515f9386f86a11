//! The nodes that lanes are not about: a row of names below them, where they can still be handled.

use crate::base::canvas::{Align, Canvas};
use crate::base::font::Font;
use crate::base::geometry::{Point, Rect};
use crate::base::shapes::{Colour, Subject};
use crate::graph::node::{self, Frame};
use crate::input::shown_run::ShownRun;
use crate::input::target::Part;
use faultline_kernel::NodeId;

const HEIGHT: f32 = 20.0;
const GAP: f32 = 7.0;

pub(super) struct Aside {
    outlines: Vec<(NodeId, Rect)>,
    /// The space that is left for the lanes.
    pub(super) rest: Rect,
}

impl Aside {
    /// The row ends at the right, where clients and violations stand. It has all these nodes, or
    /// none if it is too short for them.
    pub(super) fn new(
        run: &ShownRun<'_>,
        nodes: impl DoubleEndedIterator<Item = NodeId>,
        area: Rect,
    ) -> Self {
        let (mut outlines, mut right) = (Vec::new(), area.right - GAP);
        for node in nodes.rev() {
            let left = right
                - node::name_tag_size(run, &run.scene.nodes[node.index()], Font::SMALL.size).x;
            if left < area.left {
                return Self { outlines: Vec::new(), rest: area };
            }
            let bottom = area.bottom - 1.0;
            outlines.push((node, Rect { left, top: bottom - HEIGHT, right, bottom }));
            right = left - GAP;
        }
        let height = if outlines.is_empty() { 0.0 } else { HEIGHT + GAP };
        Self { outlines, rest: Rect { bottom: area.bottom - height, ..area } }
    }

    pub(super) fn outline(&self, node: NodeId) -> Option<Rect> {
        self.outlines.iter().find(|it| it.0 == node).map(|it| it.1)
    }

    pub(super) fn draw(&self, canvas: &mut Canvas, run: &ShownRun<'_>) {
        let Some((_, first)) = self.outlines.last() else { return };
        let (words, end) =
            (run.plain("picture-no-lane"), Point::new(first.left - GAP, first.centre().y));
        let left = end.x - Font::SMALL.width(&words);
        if left >= self.rest.left {
            canvas.begin(Subject::Legend);
            canvas.text(end, Align::Right, &words, Font::SMALL, Colour::Soft);
            canvas.taken.push(Rect { left, right: end.x, ..*first });
        }
        for (node, outline) in self.outlines.iter().rev() {
            let node = &run.scene.nodes[node.index()];
            node::draw(canvas, run, node, Frame::Box(*outline, Font::SMALL.size));
            canvas.taken.push(*outline);
            // At a step they would only distract.
            let is_idle = run.is_at_step() && !run.points_at(Part::Node(node.id));
            canvas.picture.marks.last_mut().into_iter().for_each(|it| it.is_dimmed = is_idle);
        }
    }
}
