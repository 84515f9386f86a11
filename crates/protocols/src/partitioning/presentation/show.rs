//! How nodes are drawn. The ids used here have their texts in `en.ftl`.

use crate::partitioning::config::{Config, ROUTER, Rule};
use crate::partitioning::node_state::{Disk, Node, Router, Server};
use crate::partitioning::protocol_info::role;
use alloc::vec::Vec;
use faultline_kernel::{
    CellState, Field, NodeId, NodeSpec, NodeView, NumberBadge, OverlayLink, ShortText, StripCell,
};

/// With more keys, a server shows only how many there are.
pub(crate) const KEYS_SHOWN_MAX: usize = 24;

/// A node; `node` is `None` while it is down.
pub(crate) fn node_view(
    config: &Config,
    node: Option<&Node>,
    disk: &Disk,
    member: &NodeSpec,
) -> NodeView {
    if member.id == ROUTER {
        return router_view(node, disk);
    }
    let keys = disk.keys.len() as u32;
    let mut fields = Vec::from([Field::disk("keys", keys)]);
    let server = match node {
        Some(Node::Server(server)) => Some(server),
        Some(Node::Router(_)) | None => None,
    };
    if let Some(server) = server {
        fields.push(Field::memory("queue", server.queue.len() as u32));
        fields.push(Field::memory("answered", server.answered));
    }
    let queue = server.filter(|server| !server.queue.is_empty());
    NodeView {
        role: match () {
            () if queue.is_some() => role::BUSY,
            () if disk.list.contains(member.id) => role::SERVER,
            () => role::OUTSIDE,
        },
        badge: Some(NumberBadge { number: keys.into() }),
        strip: queue.map_or_else(|| keys_of(disk), queue_of),
        strip_is_queue: true,
        overlay_links: Some(neighbours(config, disk, member.id)),
        fields,
        ..NodeView::default()
    }
}

/// The servers next to it on the ring, if each has a single position there.
fn neighbours(config: &Config, disk: &Disk, server: NodeId) -> Vec<OverlayLink> {
    let servers = &disk.list.servers;
    let is_ring = config.rule == Rule::Ring && config.ring.len() == config.servers as usize;
    let place = servers.iter().position(|other| *other == server);
    let Some(place) = place.filter(|_| is_ring && servers.len() > 1) else { return Vec::new() };
    let at = |distance: usize| servers[(place + distance) % servers.len()];
    let mut neighbours = Vec::from([at(1), at(servers.len() - 1)]);
    neighbours.dedup();
    neighbours.into_iter().map(|to| OverlayLink { to, strong: true }).collect()
}

fn router_view(node: Option<&Node>, disk: &Disk) -> NodeView {
    let list = &disk.list;
    let mut fields = Vec::from([Field::disk("servers", list.servers.len() as u32)]);
    if let Some(Node::Router(Router { open, last_moved, .. })) = node {
        let held = open.values().filter(|open| open.server.is_none()).count();
        fields.push(Field::memory("open", open.len() as u32));
        fields.push(Field::memory("held", held as u32));
        fields.push(Field::memory("moved", *last_moved));
    }
    let link = |to: &NodeId| OverlayLink { to: *to, strong: false };
    let links = list.servers.iter().map(link).collect();
    NodeView { role: role::ROUTER, overlay_links: Some(links), fields, ..NodeView::default() }
}

/// The keys of a server.
fn keys_of(disk: &Disk) -> Vec<StripCell> {
    let shown = disk.keys.iter().filter(|_| disk.keys.len() <= KEYS_SHOWN_MAX);
    shown.map(|key| cell(*key, CellState::Settled)).collect()
}

/// The keys that the requests in its queue are about. It works on the first one.
fn queue_of(server: &Server) -> Vec<StripCell> {
    let state = |place| if place == 0 { CellState::Settled } else { CellState::Tentative };
    let requests = server.queue.iter().enumerate();
    requests.map(|(place, (_, key, _))| cell(*key, state(place))).collect()
}

fn cell(key: u32, state: CellState) -> StripCell {
    StripCell { hue: key.into(), text: ShortText::format(format_args!("{key}")), state }
}
