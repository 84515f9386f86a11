//! What the network lets through.

use super::routes::Route;
use crate::base::geometry::Point;
use crate::input::scene::{CutLink, Scene};
use crate::input::shown_run::ShownRun;
use crate::signs::SCISSORS_RADIUS;
use faultline_kernel::NodeId;

/// With more messages times walls than this, none is followed to its wall: it is lost halfway.
const WALL_SEARCHES_MAX: usize = 100_000;
/// How far before the scissors a message ends, so that its cross does not hide them.
const BEFORE_SCISSORS: f32 = SCISSORS_RADIUS + 10.0;

/// Whether a wall or a cut, in either direction, is between two nodes.
pub(crate) fn is_cut(scene: &Scene, (one, other): (NodeId, NodeId)) -> bool {
    scene.is_partitioned(one, other)
        || scene.cut_links.iter().any(|it| [(one, other), (other, one)].contains(&(it.from, it.to)))
}

/// Whether two nodes are cut off from each other, or one of them is down.
pub(crate) fn is_severed(scene: &Scene, (one, other): (NodeId, NodeId)) -> bool {
    scene.is_down(one) || scene.is_down(other) || is_cut(scene, (one, other))
}

/// At which share of its way a message meets a cut or a wall, if it does.
pub(crate) fn obstacle(
    run: &ShownRun<'_>,
    walls: &[[Point; 2]],
    (from, to): (NodeId, NodeId),
    route: &Route,
) -> Option<f32> {
    let scene = run.scene;
    if scene.is_partitioned(from, to) {
        let is_few = scene.messages.len() * walls.len() <= WALL_SEARCHES_MAX;
        return route.before(if is_few { walls } else { &[] }).or(Some(0.5));
    }
    let cuts = |link: &CutLink| {
        (link.cut_forth && (link.from, link.to) == (from, to))
            || (link.cut_back && (link.to, link.from) == (from, to))
    };
    scene
        .cut_links
        .iter()
        .any(cuts)
        .then(|| (0.5 - BEFORE_SCISSORS / route.length().max(1.0)).max(0.2))
}

/// Whether a node that is drawn has crashed.
pub(super) fn has_crash(run: &ShownRun<'_>) -> bool {
    run.scene.nodes.iter().any(|it| run.scene.is_down(it.id) && run.is_present(it.id))
}
