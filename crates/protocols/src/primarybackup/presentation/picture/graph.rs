//! The graph: each server with its role and its data, and arrows from a primary to its backups.

use super::super::show::node_view;
use super::{Moment, awaited, server};
use crate::primarybackup::protocol_info::role;
use crate::shared::presentation::picture_parts::labelled;
use crate::shared::replication::group_picture::{group_graph, server_card};
use crate::shared::replication::replica_group::View;
use alloc::vec;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{
    Card, Graph, Illustration, Participation, Phrase, Sign, Structure, Tint, Trail,
};

pub(super) fn picture(moment: &Moment<'_>) -> Illustration {
    let group = &moment.config.group;
    let view = &moment.storages[group.view_service().index()].disk.view;
    let mut graph = Graph::of_boxes(2);
    graph.key =
        vec![labelled("applied", Tint::Plain, true), labelled("only-stored", Tint::Plain, false)];
    let cards = group.servers().map(|me| card(moment, me, view)).collect();
    let mut picture = group_graph(group, cards, view, graph);
    picture.structure = Structure::Ring;
    for me in group.servers() {
        let Some(primary) = server(moment, me).and_then(|it| it.primary.as_ref()) else { continue };
        let arrows = primary.confirmed.keys().map(|backup| {
            let tint = if is_replaced(me, view) { Tint::Warning } else { Tint::Plain };
            let mut arrow = Trail::arrow(me, *backup, tint);
            arrow.is_weak = is_ignored(moment, me, view);
            arrow
        });
        picture.trails.get_or_insert_default().extend(arrows);
    }
    picture
}

/// A server that acts as the primary has a crown in the colour of its own view.
fn card(moment: &Moment<'_>, me: NodeId, view: &View) -> Card {
    let (disk, server) = (&moment.storages[me.index()].disk, server(moment, me));
    let mut card = server_card(Sign::SERVER, server.map(|server| &server.replica), disk);
    let Some(server) = server else { return card };
    let own_view = &server.replica.durable.view;
    if server.primary.is_some() {
        card.sign = Some(Sign::CROWN);
        card.tint = Some(Tint::Hue(own_view.number));
        card.is_filled = true;
    }
    let role = node_view(moment.memory(me), disk, &moment.members[me.index()]).role;
    card.participation = match role {
        role::OUTSIDE => Participation::Outside,
        role::BEHIND => Participation::Learner,
        _ => Participation::Member,
    };
    card.status = Some(match (role, awaited(server)) {
        (role::LEADER, _) if is_ignored(moment, me, view) => Phrase::new("thinks-it-leads"),
        (role::LEADER, Some(backups)) => Phrase::new("awaits").with("backups", backups),
        (role::LEADER, None) => Phrase::new("primary"),
        (role::BACKUP, _) => Phrase::new("obeys").with("primary", own_view.first()),
        (role::OUTSIDE, _) => Phrase::new("is-outside"),
        _ => Phrase::new("is-joining"),
    });
    card
}

/// Whether the view service has appointed another primary.
fn is_replaced(primary: NodeId, view: &View) -> bool {
    view.first().is_some_and(|appointed| appointed != primary)
}

/// Whether the backups refuse the updates of a primary, once they know of the new view.
fn is_ignored(moment: &Moment<'_>, primary: NodeId, view: &View) -> bool {
    is_replaced(primary, view) && !moment.config.relaxations.obey_old_views
}
