//! What the pictures of replicated servers share: each copy of the data, and the view service.

use crate::shared::kv::kv_picture;
use crate::shared::replication::replica::Replica;
use crate::shared::replication::replica_group::{Disk, GroupConfig, names};
use crate::shared::replication::view_service::ViewService;
use alloc::vec::Vec;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{Card, Content, Phrase, Row, Sign, Tint, Trace};

/// How many updates a row lists; no card has space for more.
const UPDATES_MAX: u64 = 6;

fn view_phrase(view: u64) -> Option<Phrase> {
    (view > 0).then(|| Phrase::new("view").with("view", view))
}

/// A server with its view, its variables, and the updates that it has not carried out. One that is
/// down has only the updates on its disk.
pub(crate) fn server_card(sign: Sign, replica: Option<&Replica>, disk: &Disk) -> Card {
    let Disk { view, log, .. } = replica.map_or(disk, |replica| &replica.durable);
    let applied = replica.map_or(0, |replica| replica.applied);
    let hidden = log.len().saturating_sub(UPDATES_MAX).max(applied);
    let updates = log.after(hidden).map(|(_, update)| kv_picture::command(update.command, false));
    let updates = Content::Log(updates.collect(), hidden - applied);
    let values = replica.map(|replica| kv_picture::variables(&replica.store)).unwrap_or_default();
    let mut card = Card::new(sign, None);
    card.chip = view_phrase(view.number).map(|words| (words, Tint::Plain));
    card.rows = Vec::from([
        Row::memory("value", Content::Cells(values, 0)),
        Row::disk(if replica.is_some() { "pending" } else { "updates" }, updates),
    ]);
    card
}

/// Some servers by their names.
pub(crate) fn servers(servers: &[NodeId], tint: Tint) -> Content {
    names(servers).map_or(Content::Nothing, |names| Content::Words(Phrase::of(names), tint))
}

/// The view service with the rows of its view, and the servers that it takes to have crashed.
pub(crate) fn service_card(
    sign: Sign,
    config: &GroupConfig,
    service: Option<&ViewService>,
    view_rows: Vec<Row>,
) -> Card {
    let is_silent = |server: &NodeId| service.is_some_and(|it| !it.running.contains(server));
    let silent: Vec<NodeId> = config.servers().filter(is_silent).collect();
    let mut card = Card::new(sign, Some(Phrase::new("view-service")));
    let view = service.and_then(|service| view_phrase(service.durable.view.number));
    card.status = Some(view.unwrap_or_else(|| Phrase::new("no-view")));
    card.rows = view_rows;
    card.rows.push(Row::memory("silent", servers(&silent, Tint::Warning)));
    card
}

/// A faint line from the view service to each server that it takes to be running.
pub(crate) fn watched(config: &GroupConfig, service: &ViewService) -> Vec<Trace> {
    let line = |server: &NodeId| Trace::line(config.view_service(), *server).weak();
    service.running.iter().map(line).collect()
}
