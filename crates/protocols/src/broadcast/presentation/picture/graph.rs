//! The graph: what has just happened to the eager and lazy links.

use super::{Latest, Moment, joins, ways};
use crate::broadcast::protocol_info::note;
use alloc::vec::Vec;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{Illustration, Phrase, Tint};

pub(super) fn picture(latest: &Latest<'_>) -> Illustration {
    let moment = latest.moment;
    let mut picture = latest.graph();
    let mut changes = Vec::new();
    if let Some(begun) = latest.begun {
        changes = moment.notes(&[note::PRUNES, note::GRAFTS]);
        let since = begun.time.max(moment.now - moment.config.neighbour_timeout);
        changes.retain(|change| change.time >= since);
    }
    for link in picture.trails.iter_mut().flatten() {
        let (kind, id) =
            if link.is_weak { (note::PRUNES, "pruned") } else { (note::GRAFTS, "grafted") };
        let has_changed = changes.iter().filter(|change| change.kind == kind).any(|change| {
            change.node_id("peer").is_some_and(|peer| joins(link, change.node, peer))
        });
        if misses(moment, link.from, link.to) || misses(moment, link.to, link.from) {
            (link.tint, link.words) = (Tint::Warning, Some(Phrase::new("silent")));
        } else if has_changed {
            link.words = Some(Phrase::new(id));
        }
    }
    picture.tally = Some((ways::tally(latest), Tint::Plain));
    picture
}

/// Whether a node still has a neighbour that is down, or whose heartbeat is well overdue.
fn misses(moment: &Moment<'_>, node: NodeId, neighbour: NodeId) -> bool {
    let mut peers = moment.memory(node).into_iter().flat_map(|memory| &memory.active_view);
    peers.find(|peer| peer.id == neighbour).is_some_and(|peer| {
        let silence = moment.clocks[node.index()].since(peer.last_heard_at);
        moment.memory(neighbour).is_none() || silence.0 > moment.config.heartbeat_interval.0 * 3 / 2
    })
}
