//! The graph: each server with its place in the chain and its data, and an arrow to the next one.

use super::super::show::node_view;
use super::Moment;
use crate::chain::node_state::{Node, Server};
use crate::chain::protocol_info::role;
use crate::shared::replication::group_picture::{group_graph, server_card};
use crate::shared::replication::replica_group::View;
use alloc::vec::Vec;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{
    Card, Content, Graph, Illustration, Participation, Phrase, Row, Sign, Structure, Tint, Trail,
};

pub(super) fn picture(moment: &Moment<'_>) -> Illustration {
    let group = &moment.config.group;
    let view = &moment.storages[group.view_service().index()].disk.view;
    let mut graph = Graph::of_boxes(3);
    graph.keeps_places = true;
    let cards = group.servers().map(|me| card(moment, me, view)).collect();
    let mut picture = group_graph(group, cards, view, graph);
    // The number of the view gets a line of its own, so that its servers can be called the chain.
    let service = &mut picture.cards[group.view_service().index()];
    if let Some(number) = service.rows.first_mut() {
        let servers = core::mem::replace(&mut number.content, Content::Blank);
        service.rows.insert(1, Row::disk("chain", servers));
    }
    picture.structure = in_a_row(moment);
    picture.trails.get_or_insert_default().extend(links(moment));
    picture
}

fn card(moment: &Moment<'_>, me: NodeId, view: &View) -> Card {
    let (disk, server) = (&moment.storages[me.index()].disk, server(moment, me));
    let is_dropped = disk.view.number < view.number && view.servers().all(|id| id != me);
    let role = node_view(moment.memory(me), disk, &moment.members[me.index()]).role;
    let (status, tint) = match role {
        role::OUTSIDE => ("is-outside", Tint::Plain),
        role::JOINING => ("is-joining", Tint::Plain),
        role::TAIL | role::ALONE if is_dropped => ("is-old-tail", Tint::Warning),
        _ if is_dropped => ("is-unaware", Tint::Warning),
        role::HEAD if moment.config.read_anywhere => ("is-reading-head", Tint::Plain),
        role::MIDDLE if moment.config.read_anywhere => ("is-reading", Tint::Plain),
        role::HEAD => ("is-head", Tint::Plain),
        role::TAIL => ("is-tail", Tint::Good),
        role::ALONE => ("is-alone", Tint::Good),
        _ => ("is-middle", Tint::Plain),
    };
    let mut card = server_card(Sign::SERVER, server.map(|server| &server.replica), disk);
    card.status = Some(Phrase::new(status));
    card.tint = Some(tint);
    card.is_filled = tint != Tint::Plain;
    card.participation = match role {
        role::JOINING => Participation::Learner,
        _ if is_dropped || role == role::OUTSIDE => Participation::Outside,
        _ => Participation::Member,
    };
    // The updates that the tail has not acknowledged get a row of their own.
    if let Some(Row { content: Content::Cells(cells, earlier), .. }) = card.rows.first_mut() {
        let updates = cells.split_off(cells.partition_point(|cell| cell.filled));
        let pending = Content::Cells(updates, core::mem::take(earlier));
        card.rows.push(Row::memory("pending", pending));
    }
    card
}

/// The servers from left to right, below the view service.
fn in_a_row(moment: &Moment<'_>) -> Structure {
    let group = &moment.config.group;
    let column = |half_steps: u32| u8::try_from(half_steps).unwrap_or(u8::MAX);
    let row = group.servers().map(|server| [column(2 * server.0), 1]);
    Structure::Places(row.chain([[column(group.servers - 1), 0]]).collect())
}

/// An arrow from each server to the one that it takes to be next.
pub(super) fn links(moment: &Moment<'_>) -> Vec<Trail> {
    let arrow = |me| {
        let [_, next] = server(moment, me).filter(|it| it.is_in_chain())?.neighbours();
        Some(Trail::arrow(me, next?, Tint::Plain))
    };
    moment.config.group.servers().filter_map(arrow).collect()
}

fn server<'a>(moment: &Moment<'a>, me: NodeId) -> Option<&'a Server> {
    if let Node::Server(server) = moment.memory(me)? { Some(server) } else { None }
}
