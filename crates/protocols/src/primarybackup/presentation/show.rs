//! How nodes are drawn. The ids used here have their texts in `en.ftl`.

use crate::primarybackup::node_state::{Node, Primary, Server};
use crate::primarybackup::protocol_info::role;
use crate::primarybackup::{Disk, ServerStatus, ViewService};
use crate::shared::replication::replica::{Replica, cells_on_disk, variables};
use crate::shared::replication::replica_group::names;
use alloc::vec::Vec;
use faultline_kernel::inspection::WholeValue;
use faultline_kernel::{Field, NodeId, NodeSpec, NodeView, NumberBadge, OverlayLink, VoteCount};

/// A node; `node` is `None` while it is down.
pub(crate) fn node_view(node: Option<&Node>, disk: &Disk, member: &NodeSpec) -> NodeView {
    let view = match node {
        Some(Node::Server(server)) => server_view(server, member.id),
        Some(Node::ViewService(service)) => service_view(service),
        None if member.class == "server" => {
            let (strip_before, strip) = cells_on_disk(&disk.log);
            NodeView { role: role::BACKUP, strip, strip_before, ..NodeView::default() }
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

fn server_view(server: &Server, me: NodeId) -> NodeView {
    let Server { replica, primary } = server;
    let view = &replica.durable.view;
    let (strip_before, strip) = replica.strip();
    let mut fields: Vec<Field> = [
        Field::disk("updates", replica.durable.log.len()),
        Field::memory("variables", variables(replica)),
        Field::memory("primary", view.first()),
    ]
    .into();
    let confirmed = primary.iter().flat_map(|primary| &primary.confirmed);
    fields.extend(confirmed.map(|(backup, upto)| Field::memory("confirmed", *upto).about(*backup)));
    let role = match replica.status {
        _ if primary.is_some() => role::LEADER,
        ServerStatus::Restarted => role::OUTSIDE,
        _ if !view.servers().any(|server| server == me) => role::OUTSIDE,
        ServerStatus::Behind => role::BEHIND,
        ServerStatus::UpToDate => role::BACKUP,
    };
    // A link is drawn as strong if the primary counts on the backup, and the backup obeys it.
    let link = |to: NodeId| OverlayLink { to, strong: true };
    let backups = primary.iter().flat_map(|primary| primary.confirmed.keys().copied());
    let obeyed = view.first().filter(|_| [role::BEHIND, role::BACKUP].contains(&role));
    NodeView {
        role,
        vote_count: primary.as_ref().and_then(|primary| vote_count(server, primary, me)),
        strip,
        strip_before,
        overlay_links: Some(backups.chain(obeyed).map(link).collect()),
        fields,
        ..NodeView::default()
    }
}

/// Which servers have the first update that is not confirmed yet.
fn vote_count(server: &Server, primary: &Primary, me: NodeId) -> Option<VoteCount> {
    let replica = &server.replica;
    let next = replica.applied + 1;
    let has_it = |(_, confirmed): &(&NodeId, &Option<u64>)| **confirmed >= Some(next);
    let backups = primary.confirmed.iter().filter(has_it).map(|(backup, _)| *backup);
    let mut yes: Vec<NodeId> = backups.chain([me]).collect();
    yes.sort_unstable();
    let of = u32::try_from(primary.confirmed.len()).unwrap_or(u32::MAX).saturating_add(1);
    (replica.waiting() > 0).then_some(VoteCount { yes, no: Vec::new(), of, enough: of })
}

fn service_view(service: &ViewService) -> NodeView {
    let servers: Vec<NodeId> = service.durable.view.servers().collect();
    let link = |to: &NodeId| OverlayLink { to: *to, strong: false };
    NodeView {
        role: role::VIEW_SERVICE,
        overlay_links: Some(service.running.iter().map(link).collect()),
        fields: [
            Field::disk("primary", servers.first().copied()),
            Field::disk("backups", names(servers.get(1..).unwrap_or_default())),
        ]
        .into(),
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
            let disk = node.and_then(Node::server).map_or(disk, |server| &server.replica.durable);
            return Some(Replica::of(disk.clone()).store.whole_values());
        }
        ("updates", None) if is_server => WholeValue::new([disk.log.len()]),
        ("primary", None) if !is_server => WholeValue::new(disk.view.first()),
        ("backups", _) if !is_server => WholeValue::new(disk.view.servers().skip(1)),
        _ => return None,
    };
    Some([value].into())
}
