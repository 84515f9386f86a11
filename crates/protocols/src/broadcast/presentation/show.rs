//! How nodes are drawn. The ids used here have their texts in `en.ftl`.

use crate::broadcast::Config;
use crate::broadcast::node_state::{BroadcastId, Disk, Node, Peer};
use crate::broadcast::protocol_info::role;
use alloc::collections::BTreeSet;
use alloc::vec::Vec;
use faultline_kernel::{
    CellState, Field, NodeId, NodeSpec, NodeView, OverlayLink, ShortText, StatusWord, StripCell,
    Value, VoteCount,
};

/// The limit on broadcasts shown under a node.
const CELLS_MAX: usize = 8;

/// A node. The dots above it are its neighbours: filled for an eager link, crossed out for a lazy
/// one.
pub(crate) fn node_view(
    config: &Config,
    node: Option<&Node>,
    disk: &Disk,
    member: &NodeSpec,
) -> NodeView {
    let mut fields = Vec::from([Field::disk("number", disk.sequence)]);
    let Some(node) = node else {
        return NodeView { fields, overlay_links: Some(Vec::new()), ..NodeView::default() };
    };
    for peer in &node.active_view {
        let kind = Value::Word(if peer.eager { "eager" } else { "lazy" });
        fields.push(Field::memory("link", kind).about(peer.id));
    }
    // One broadcast may be announced by several neighbours.
    let missing: BTreeSet<BroadcastId> = node.missing.iter().map(|missing| missing.id).collect();
    let count = |length: usize| length as u64;
    fields.extend(node.passive_view.iter().map(|id| Field::memory("passive", *id)));
    fields.extend([
        Field::memory("neighbours", count(node.active_view.len())),
        Field::memory("delivered", count(node.delivered.len())),
        Field::memory("duplicates", node.duplicates),
        Field::memory("missing", count(missing.len())),
    ]);
    let before = node.delivered.len().saturating_sub(CELLS_MAX);
    NodeView {
        role: role(node, member.id),
        vote_count: vote_count(config, node),
        strip: node.delivered.iter_from(before).map(cell).collect(),
        strip_before: before as u64,
        marks: marks(node),
        overlay_links: Some(node.active_view.iter().map(overlay_link).collect()),
        fields,
        ..NodeView::default()
    }
}

/// A node that has lost its neighbours still has the broadcasts that it has delivered.
pub(crate) fn hidden_roles(node: Option<&Node>, me: NodeId) -> Vec<u8> {
    let Some(last) = node.and_then(|node| node.delivered.last()) else { return Vec::new() };
    [role::INFORMED].into_iter().chain((last.origin == me).then_some(role::SOURCE)).collect()
}

/// Eager links are the tree, so they are drawn strong.
fn overlay_link(peer: &Peer) -> OverlayLink {
    OverlayLink { to: peer.id, strong: peer.eager }
}

fn role(node: &Node, me: NodeId) -> u8 {
    match node.delivered.last() {
        _ if node.active_view.is_empty() => role::OUTSIDE,
        Some(id) if id.origin == me => role::SOURCE,
        Some(_) => role::INFORMED,
        None => role::MEMBER,
    }
}

fn vote_count(config: &Config, node: &Node) -> Option<VoteCount> {
    let peers = |eager| {
        let peers = node.active_view.iter().filter(move |peer| peer.eager == eager);
        peers.map(|peer| peer.id).collect()
    };
    let of = config.active_view;
    Some(VoteCount { yes: peers(true), no: peers(false), of, enough: of })
}

fn cell(id: &BroadcastId) -> StripCell {
    let text = ShortText::format(format_args!("{}·{}", id.origin, id.sequence));
    StripCell { hue: u64::from(id.origin.0) + 1, text, state: CellState::Settled }
}

/// The neighbour that has announced a missing broadcast.
fn marks(node: &Node) -> Vec<StatusWord> {
    let announcer = node.missing.first().map(|missing| missing.announcer);
    announcer
        .map(|announcer| StatusWord { id: "misses", about: Some(announcer) })
        .into_iter()
        .collect()
}
