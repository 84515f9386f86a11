//! The box of a violation, which points at the time at which the property broke.

use super::events::{RING_RADIUS, ring_space};
use super::{Diagram, step};
use crate::picture::arrangement::Arrangement;
use crate::picture::callouts;
use crate::picture::canvas::Canvas;
use crate::picture::geometry::{Point, Rect};
use crate::picture::view_of_run::ViewOfRun;
use faultline_kernel::{NodeId, Time};

fn time(run: &ViewOfRun<'_>) -> Option<Time> {
    Some(run.play.run.log().get(run.violation?)?.time)
}

/// Whether an earlier step of the story has shown it.
pub(super) fn is_past(run: &ViewOfRun<'_>) -> bool {
    time(run).is_some_and(|time| step::was_shown(run, time))
}

/// Draws it in `area`, without the name of the property if it is past or has no space. `present`
/// has the places of the nodes, of which those without a lane keep theirs.
pub(super) fn draw(canvas: &mut Canvas, diagram: &Diagram<'_>, present: &Arrangement, area: Rect) {
    let run = diagram.run;
    let (Some(event), Some(time)) = (run.violation.filter(|_| !run.has_banner()), time(run)) else {
        return;
    };
    // What has left the picture is where the lanes begin.
    let x = diagram.axis.x(time).max(diagram.rows.area.left + RING_RADIUS);
    let then = |(node, outline): (NodeId, &Rect)| {
        diagram.rows.y(node).map_or(*outline, |y| ring_space(Point::new(x, y)))
    };
    let outlines = run.scene.nodes.iter().map(|it| it.id).zip(&present.outlines).map(then);
    let nodes = Arrangement { detail: present.detail, outlines: outlines.collect(), area };
    let (left_out, is_named) = (canvas.picture.left_out.len(), !is_past(run));
    callouts::draw_violation(canvas, run, &nodes, event, is_named);
    if is_named && canvas.picture.left_out.len() > left_out {
        callouts::draw_violation(canvas, run, &nodes, event, false);
    }
}
