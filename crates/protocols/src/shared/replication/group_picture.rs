//! What the pictures of replicated servers share: each copy of the data, and the view service.

use crate::shared::kv::kv_picture;
use crate::shared::replication::replica::Replica;
use crate::shared::replication::replica_group::{Disk, names};
use crate::shared::replication::view_service::ViewService;
use alloc::vec::Vec;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{Card, Content, Phrase, Row, Sign, Tint};

/// How many updates a row lists; no card has space for more.
const UPDATES_MAX: u64 = 6;

fn view_phrase(view: u64) -> Option<Phrase> {
    (view > 0).then(|| Phrase::new("view").with("view", view))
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
    card.chip = view_phrase(view.number).map(|words| (words, Tint::Plain));
    card.rows.push(match replica.map(|replica| kv_picture::variables(&replica.store)) {
        None => Row::disk("updates", Content::Log(updates, earlier)),
        Some(values) => Row::memory("value", Content::Cells([values, updates].concat(), earlier)),
    });
    card
}

/// The view service, with some servers of its view in the row `label`.
pub(crate) fn service_card(
    sign: Sign,
    service: Option<&ViewService>,
    label: &'static str,
    servers: &[NodeId],
) -> Card {
    let mut card = Card::new(sign, Some(Phrase::new("view-service")));
    let view = service.and_then(|service| view_phrase(service.durable.view.number));
    card.status = Some(view.unwrap_or_else(|| Phrase::new("no-view")));
    let names = names(servers).map(|names| Content::plain(Phrase::of(names)));
    card.rows.push(Row::disk(label, names.unwrap_or_default()));
    card
}

/// Tags a server that the view service presumes down: one that runs is in an old view.
/// Returns whether it does.
pub(crate) fn mark_dropped(
    card: &mut Card,
    server: NodeId,
    replica: Option<&Replica>,
    service: Option<&ViewService>,
) -> bool {
    let Some(service) = service.filter(|it| !it.running.contains(&server)) else { return false };
    let view = replica.map(|it| it.durable.view.number);
    let old = view.filter(|view| (1..service.durable.view.number).contains(view));
    let words = old.map(|view| Phrase::new("old-view").with("view", view));
    if view.is_none() || old.is_some() {
        card.chip = Some((words.unwrap_or_else(|| Phrase::new("silent")), Tint::Warning));
    }
    if old.is_some() {
        card.tint = Some(Tint::Warning);
    }
    old.is_some()
}
