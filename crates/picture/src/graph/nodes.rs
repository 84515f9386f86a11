//! A node as a card or a disc, with the ring around it.

use super::arrangement::{Arrangement, Detail};
use super::node_contents::NodeContents;
use super::{cards, discs};
use crate::base::canvas::Canvas;
use crate::base::geometry::Rect;
use crate::base::shapes::{Colour, Paint, Subject};
use crate::input::scene::SceneNode;
use crate::input::shown_run::ShownRun;

pub(crate) fn draw_node(
    canvas: &mut Canvas,
    run: &ShownRun<'_>,
    nodes: &Arrangement,
    node: &SceneNode,
    contents: &NodeContents,
) {
    if !run.is_present(node.id) {
        return;
    }
    let outline = nodes.outlines[node.id.index()];
    canvas.begin(Subject::Node(node.id));
    canvas.taken.push(outline);
    let radius = match nodes.detail {
        Detail::Disc(radius) => {
            discs::draw(canvas, run, node, outline);
            radius
        }
        Detail::Card(..) => {
            cards::draw(canvas, run, node, contents, outline);
            cards::CORNER_RADIUS
        }
    };
    // At a step, a second kind of ring would compete with that of the pointer.
    if contents.is_witness || !run.direction.is_pointing() {
        draw_halo(canvas, node, contents.is_witness, outline, radius);
    }
}

/// The line around a node that shows a violation, is suspected, or has settled.
pub(crate) fn draw_halo(
    canvas: &mut Canvas,
    node: &SceneNode,
    is_witness: bool,
    outline: Rect,
    radius: f32,
) {
    let ring = match (is_witness, node.suspected_by.is_empty(), node.settled) {
        (true, ..) => Paint::violation_ring(3.0),
        (_, false, _) => Paint::line(Colour::Warning, 1.5).dashed_if(true),
        (_, _, true) => Paint::line(Colour::Good, 1.5),
        _ => return,
    };
    canvas.boxed(outline.grown(4.5), radius + 4.5, ring);
}
