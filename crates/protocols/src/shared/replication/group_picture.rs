//! What the pictures of replicated servers share: each copy of the data, and the view service.

use crate::shared::kv::kv_picture;
use crate::shared::replication::replica::Replica;
use crate::shared::replication::replica_group::{Disk, GroupConfig, names};
use crate::shared::replication::view_service::ViewService;
use alloc::vec::Vec;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{
    Card, Content, LaneEvent, PastNote, Phrase, Row, Sign, Tint, Trace,
};

/// How many updates a row lists; no card has space for more.
const UPDATES_MAX: u64 = 6;

fn view_phrase(view: u64) -> Option<Phrase> {
    (view > 0).then(|| Phrase::new("view").with("view", view))
}

/// A server with its view, its variables, and the updates that it has not carried out: in two rows,
/// or in one if it `is_low`. One that is down has only the updates on its disk.
pub(crate) fn server_card(
    sign: Sign,
    replica: Option<&Replica>,
    disk: &Disk,
    is_low: bool,
) -> Card {
    let Disk { view, log, .. } = replica.map_or(disk, |replica| &replica.durable);
    let applied = replica.map_or(0, |replica| replica.applied);
    let hidden = log.len().saturating_sub(UPDATES_MAX).max(applied);
    let updates = log.after(hidden).map(|(_, update)| kv_picture::command(update.command, false));
    let (updates, earlier): (Vec<_>, _) = (updates.collect(), hidden - applied);
    let data = |cells, more| Row::memory("value", Content::Cells(cells, more));
    let mut card = Card::new(sign, None);
    card.chip = view_phrase(view.number).map(|words| (words, Tint::Plain));
    card.rows = match replica.map(|replica| kv_picture::variables(&replica.store)) {
        None => Vec::from([Row::disk("updates", Content::Log(updates, earlier))]),
        Some(values) if is_low => Vec::from([data([values, updates].concat(), earlier)]),
        Some(values) if updates.is_empty() => {
            let none = Content::Words(Phrase::new("none"), Tint::Plain);
            Vec::from([data(values, 0), Row::memory("pending", none)])
        }
        Some(values) => {
            Vec::from([data(values, 0), Row::memory("pending", Content::Log(updates, earlier))])
        }
    };
    card.rows.resize(if is_low { 1 } else { 2 }, Row::blank());
    card
}

/// Some servers by their names.
pub(crate) fn servers(servers: &[NodeId]) -> Content {
    names(servers).map_or(Content::Nothing, |names| Content::plain(Phrase::of(names)))
}

/// The view service with the rows of its view.
pub(crate) fn service_card(sign: Sign, service: Option<&ViewService>, rows: Vec<Row>) -> Card {
    let mut card = Card::new(sign, Some(Phrase::new("view-service")));
    let view = service.and_then(|service| view_phrase(service.durable.view.number));
    card.status = Some(view.unwrap_or_else(|| Phrase::new("no-view")));
    card.rows = rows;
    card
}

/// A line from the view service to each server that it takes to have crashed.
pub(crate) fn presumed_down(config: &GroupConfig, service: &ViewService) -> Vec<Trace> {
    let line = |server| Trace::arrow(config.view_service(), server, Tint::Warning).weak();
    let silent = config.servers().filter(|server| !service.running.contains(server));
    silent.map(|server| line(server).saying(Phrase::new("silent"))).collect()
}

/// The moment of a note `is-silent` on the lane of the view service.
pub(crate) fn silence((time, node, note): &PastNote) -> LaneEvent {
    let words = Phrase::new("is-silent").with("server", note.args[0]);
    LaneEvent::new(*node, *time, Some(words), Tint::Warning)
}
