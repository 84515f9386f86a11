//! How nodes are drawn. The ids used here have their texts in `en.ftl`.

use crate::chain::node_state::{Node, Server};
use crate::chain::protocol_info::role;
use crate::chain::{Disk, ViewService};
use crate::shared::replication::replica::{Replica, cells_on_disk, variables};
use crate::shared::replication::replica_group::names;
use alloc::vec::Vec;
use faultline_kernel::inspection::WholeValue;
use faultline_kernel::{Field, NodeId, NodeSpec, NodeView, NumberBadge, OverlayLink};

/// A node; `node` is `None` while it is down.
pub(crate) fn node_view(node: Option<&Node>, disk: &Disk, member: &NodeSpec) -> NodeView {
    let view = match node {
        Some(Node::Server(server)) => server_view(server),
        Some(Node::ViewService(service)) => service_view(service),
        None if member.class == "server" => {
            let (strip_before, strip) = cells_on_disk(&disk.log);
            NodeView { role: role::OUTSIDE, strip, strip_before, ..NodeView::default() }
        }
        None => NodeView { role: role::VIEW_SERVICE, ..NodeView::default() },
    };
    NodeView {
        badge: (disk.view.number > 0).then_some(NumberBadge { number: disk.view.number }),
        overlay_links: Some(view.overlay_links.unwrap_or_default()),
        fields: [Field::disk("view", disk.view.number)].into_iter().chain(view.fields).collect(),
        ..view
    }
}

/// A server has its place in the chain even while it waits for the data.
pub(crate) fn hidden_roles(node: Option<&Node>) -> Vec<u8> {
    let server = node.and_then(Node::server).filter(|server| server.is_in_chain());
    Vec::from_iter(server.map(|server| place(server.neighbours())))
}

fn place(neighbours: [Option<NodeId>; 2]) -> u8 {
    match neighbours {
        [None, None] => role::ALONE,
        [None, Some(_)] => role::HEAD,
        [Some(_), Some(_)] => role::MIDDLE,
        [Some(_), None] => role::TAIL,
    }
}

fn server_view(server: &Server) -> NodeView {
    let replica = &server.replica;
    let neighbours = server.neighbours();
    let (strip_before, strip) = replica.strip();
    let link = |to: NodeId| OverlayLink { to, strong: true };
    let links = neighbours.into_iter().flatten().filter(|_| server.is_in_chain());
    NodeView {
        role: match neighbours {
            _ if !server.is_in_chain() => role::OUTSIDE,
            _ if !server.is_ready() => role::JOINING,
            _ => place(neighbours),
        },
        strip,
        strip_before,
        overlay_links: Some(links.map(link).collect()),
        fields: [
            Field::disk("updates", replica.durable.log.len()),
            Field::memory("acknowledged", server.acknowledged),
            Field::memory("variables", variables(replica)),
            Field::memory("before", neighbours[0]),
            Field::memory("behind", neighbours[1]),
        ]
        .into(),
        ..NodeView::default()
    }
}

fn service_view(service: &ViewService) -> NodeView {
    let servers: Vec<NodeId> = service.durable.view.servers().collect();
    let link = |to: &NodeId| OverlayLink { to: *to, strong: false };
    NodeView {
        role: role::VIEW_SERVICE,
        overlay_links: Some(service.running.iter().map(link).collect()),
        fields: [Field::disk("servers", names(&servers))].into(),
        ..NodeView::default()
    }
}

pub(crate) fn whole_field(
    node: Option<&Node>,
    disk: &Disk,
    member: &NodeSpec,
    id: &str,
) -> Option<Vec<WholeValue>> {
    let is_server = member.class == "server";
    let value = match (id, node) {
        ("variables", Some(Node::Server(server))) => {
            return Some(server.replica.store.whole_values());
        }
        ("newest", _) => {
            let server = node.and_then(Node::server);
            let disk = server.map_or(disk, |server| &server.replica.durable);
            return Some(Replica::of(disk.clone()).store.whole_values());
        }
        ("updates", None) if is_server => WholeValue::new([disk.log.len()]),
        ("servers", _) if !is_server => WholeValue::new(disk.view.servers()),
        _ => return None,
    };
    Some([value].into())
}
