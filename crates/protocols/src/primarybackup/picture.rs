//! The picture: each server's copy, an arrow from every primary to the backups that it counts on,
//! the view service, and what the clients were told.

use super::config::Relaxations;
use super::node_state::{Node, Server};
use super::protocol_info::role;
use super::{Disk, PrimaryBackup, show};
use crate::shared::kv::kv_picture;
use crate::shared::replication::group_picture::{server_card, servers, service_card, watched};
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Card, Content, Figure, FigurePlace, Illustrated, Illustration, Lanes, Phrase, Row, Sign,
    Structure, Tint, Trace,
};
use faultline_kernel::{NodeId, NodeSpec};

pub(super) fn illustrate(moment: &Illustrated<'_, PrimaryBackup>) -> Illustration {
    let (mut picture, mut traces) = (Illustration::default(), Vec::new());
    let group = &moment.config.group;
    for (member, node, disk) in moment.nodes() {
        let (server, service) = match node {
            Some(Node::Server(server)) => (Some(server), None),
            Some(Node::ViewService(service)) => (None, Some(service)),
            None => (None, None),
        };
        let backups = server.iter().flat_map(|it| &it.primary).flat_map(|it| it.confirmed.keys());
        traces.extend(backups.map(|backup| Trace::arrow(member.id, *backup, Tint::Quiet)));
        traces.extend(service.iter().flat_map(|service| watched(group, service)));
        picture.cards.push(match member.id == group.view_service() {
            true => service_card(Sign::new("Eye"), group, service, view_rows(disk)),
            false => card(member, node, server, disk),
        });
    }
    // The first primary, its backups, and the view service.
    let others = group.servers().skip(1).collect();
    let tiers = [Vec::from([NodeId(0)]), others, Vec::from([group.view_service()])];
    picture.structure = Structure::Tiers(tiers.into());
    picture.traces = Some(traces);
    if moment.config.relaxations.local_reads {
        // Which read is stale shows only beside the write that it overlaps.
        let mut lanes = Lanes::new(group.servers().collect());
        (lanes.clients_above, lanes.clients_below) = (1, 1);
        (picture.figure, picture.figure_place) = (Some(Figure::Lanes(lanes)), FigurePlace::Alone);
        return picture;
    }
    let requests = moment.past.requests();
    // Where a promise is given up, the order of requests matters more than how long they take.
    let (figure, share) = if moment.config.relaxations == Relaxations::default() {
        (Figure::Bars(kv_picture::waits(moment, &requests)), 20)
    } else {
        (
            Figure::Lanes(kv_picture::history::<PrimaryBackup>(
                group.servers().collect(),
                &requests,
            )),
            30,
        )
    };
    picture.figure = Some(figure);
    picture.figure_place = FigurePlace::Below(share);
    picture
}

fn view_rows(disk: &Disk) -> Vec<Row> {
    let all: Vec<NodeId> = disk.view.servers().collect();
    let (primary, backups) = all.split_at(all.len().min(1));
    let row = |label, nodes| Row::disk(label, servers(nodes, Tint::Plain));
    Vec::from([row("primary", primary), row("backups", backups)])
}

fn card(member: &NodeSpec, node: Option<&Node>, server: Option<&Server>, disk: &Disk) -> Card {
    let view = show::node_view(node, disk, member);
    let sign = if view.role == role::LEADER { Sign::CROWN } else { Sign::SERVER };
    let mut card = server_card(sign, server.map(|server| &server.replica), disk);
    let primary = server.and_then(|server| server.replica.durable.view.first());
    let primary = primary.filter(|_| view.role != role::OUTSIDE);
    card.status = (view.role == role::OUTSIDE).then(|| Phrase::new("is-outside"));
    card.rows.push(match view.role {
        role::LEADER => {
            Row::memory("copies", view.vote_count.map(Content::Votes).unwrap_or_default())
        }
        _ => Row::disk("obeys", servers(primary.as_slice(), Tint::Plain)),
    });
    card
}
