//! What the pictures of replicated servers share: each copy of the data, and the view service.

use crate::shared::kv::kv_picture;
use crate::shared::replication::replica::Replica;
use crate::shared::replication::replica_group::{Disk, GroupConfig, View, names};
use alloc::vec;
use alloc::vec::Vec;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{
    Card, Content, Graph, Illustration, Phrase, Row, Sign, Tint, Trail,
};

/// How many updates a row lists; no card has space for more.
const UPDATES_MAX: u64 = 6;

/// The graph of these servers and their view service, which has this view.
pub(crate) fn group_graph(
    group: &GroupConfig,
    servers: Vec<Card>,
    view: &View,
    graph: Graph,
) -> Illustration {
    let mut graph = graph.needing(1, vec![group.view_service()]);
    graph.routine = Some(Phrase::new("ping"));
    let mut picture = Illustration { cards: servers, ..Illustration::default() };
    picture.cards.push(service_card(group, view));
    let watches = |server| Trail::line(group.view_service(), server);
    picture.trails = Some(view.servers().map(watches).collect());
    picture.hue_field = Some("update");
    picture.graph = Some(graph);
    picture
}

/// A server with its view, its variables, and hollow the updates that it has not carried out. One
/// that is down has only the updates on its disk.
pub(crate) fn server_card(sign: Sign, replica: Option<&Replica>, disk: &Disk) -> Card {
    let Disk { view, log, .. } = replica.map_or(disk, |replica| &replica.durable);
    let applied = replica.map_or(0, |replica| replica.applied);
    let hidden = log.len().saturating_sub(UPDATES_MAX).max(applied);
    let updates = log.after(hidden).map(|(_, update)| kv_picture::command(update.command, false));
    let (updates, earlier): (Vec<_>, _) = (updates.collect(), hidden - applied);
    let mut card = Card::new(sign, None);
    card.chip =
        (view.number > 0).then(|| (Phrase::new("view").with("view", view.number), Tint::Plain));
    card.rows.push(match replica.map(|replica| kv_picture::variables(&replica.store)) {
        None => Row::disk("updates", Content::Log(updates, earlier)),
        Some(values) => Row::memory("value", Content::Cells([values, updates].concat(), earlier)),
    });
    card
}

/// The servers that are in the view, and those that have been dropped from it.
fn service_card(group: &GroupConfig, view: &View) -> Card {
    let inside: Vec<NodeId> = view.servers().collect();
    let outside: Vec<NodeId> = group.servers().filter(|id| !inside.contains(id)).collect();
    let list = |servers: &[NodeId], tint| {
        names(servers).map(|names| Content::Words(Phrase::of(names), tint)).unwrap_or_default()
    };
    let mut card = Card::new(Sign::new("Eye"), Some(Phrase::new("view-service")));
    if view.number == 0 {
        card.status = Some(Phrase::new("no-view"));
    } else {
        let label = Phrase::new("view").with("view", view.number);
        card.rows = vec![
            Row::new(label, list(&inside, Tint::Plain)).on_disk().showing(&["view"]),
            Row::disk("dropped", list(&outside, Tint::Warning)),
        ];
    }
    card
}
