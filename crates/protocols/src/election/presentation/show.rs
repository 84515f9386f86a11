//! How servers are drawn. The ids used here have their texts in `en.ftl`.

use crate::election::config::{Algorithm, Config};
use crate::election::node_state::Node;
use crate::election::protocol_info::role;
use alloc::vec::Vec;
use faultline_kernel::{Field, NodeId, NodeView, NumberBadge, OverlayLink};

/// A server with its number, and on the ring with its neighbours.
pub(crate) fn node_view(config: &Config, node: Option<&Node>, id: NodeId) -> NodeView {
    let number = config.number(id);
    let neighbours = [config.after(id, 1), config.after(id, config.servers - 1)];
    let link = |to| OverlayLink { to, strong: true };
    let is_ring = config.algorithm == Algorithm::Ring;
    NodeView {
        role: match node {
            Some(node) if node.leader == Some(id) => role::LEADER,
            Some(node) if node.takes_part => role::PARTICIPANT,
            Some(_) | None => role::SERVER,
        },
        badge: Some(NumberBadge { number: number.into() }),
        overlay_links: is_ring.then(|| neighbours.map(link).into()),
        fields: Vec::from([
            Field::disk("number", number),
            Field::memory("leader", node.and_then(|node| node.leader)),
        ]),
        ..NodeView::default()
    }
}

/// A leader can take part in a new election.
pub(crate) fn hidden_roles(node: Option<&Node>) -> Vec<u8> {
    Vec::from_iter(node.is_some_and(|node| node.takes_part).then_some(role::PARTICIPANT))
}
