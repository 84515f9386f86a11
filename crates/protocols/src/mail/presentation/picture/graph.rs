//! The graph: where each email is now, and which server is waiting for the next one.

use super::{IN_TRANSIT, Moment};
use crate::mail::config::next_server;
use crate::mail::protocol_info::note;
use crate::mail::{Disk, Mail, MailKind};
use crate::shared::presentation::picture_parts::named;
use crate::shared::presentation::service_cards::{cells, log};
use crate::shared::presentation::service_graph::{last_deed, linked, queue_row};
use alloc::vec;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{
    Card, Cell, Content, Graph, Illustration, Phrase, Row, Sign, Structure, Tint, Trail,
};

/// What the last note of a server means while it has mail in its queue, and once it has none.
const ATTEMPTS: &[(u8, &str, Tint)] = &[
    (note::KEEPS, "keeps-copy", Tint::Plain),
    (note::TRIES_AGAIN, "keeps-trying", Tint::Warning),
    (note::RETURNS, "gave-up", Tint::Warning),
];
const RESULTS: &[(u8, &str, Tint)] = &[
    (note::KEEPS, "passed-on", Tint::Plain),
    (note::TRIES_AGAIN, "passed-on", Tint::Plain),
    (note::RETURNS, "gave-up", Tint::Warning),
    (note::SETS_ASIDE, "gave-up", Tint::Warning),
    (note::DELETES_EARLY, "kept-no-copy", Tint::Warning),
    (note::DELIVERS, "delivered", Tint::Good),
    (note::DELIVERS_RETURN, "got-bounce", Tint::Warning),
    (note::DELIVERS_TWICE, "delivered-twice", Tint::Warning),
    (note::KNOWS_MAIL, "discards", Tint::Good),
];

pub(super) fn picture(moment: &Moment<'_>) -> Illustration {
    let servers = moment.node_ids();
    let cards = servers.iter().map(|server| card(moment, *server)).collect();
    let link = |pair: &[NodeId]| {
        let waiting = waits(moment, pair[0], pair[1]).or_else(|| waits(moment, pair[1], pair[0]));
        waiting.unwrap_or(Trail::line(pair[0], pair[1]))
    };
    let links = servers.windows(2).map(link).collect();
    let chain = Structure::Tiers(servers.iter().map(|server| vec![*server]).collect());
    let mut graph = Graph::of_boxes(3).needing(servers.len(), servers);
    graph.keeps_places = true;
    linked(cards, links, chain, graph)
}

/// What a server has on its disk, or is writing there.
fn stored<'a>(moment: &Moment<'a>, server: NodeId) -> &'a Disk {
    moment.memory(server).map_or(&moment.storages[server.index()].disk, |node| &node.durable)
}

fn card(moment: &Moment<'_>, server: NodeId) -> Card {
    let last = moment.config.servers - 1;
    let (sign, name) = match server.0 {
        0 => (Sign::new("Mailbox"), Phrase::new("first")),
        rank if rank == last => (Sign::new("Mailbox"), Phrase::new("last")),
        rank => (Sign::SERVER, Phrase::new("relay").with("number", rank).with("count", last - 1)),
    };
    let (queue, inbox) =
        (&stored(moment, server).queue, &moment.storages[server.index()].disk.mailbox);
    let (deeds, otherwise) =
        if queue.is_empty() { (RESULTS, "is-ready") } else { (ATTEMPTS, "keeps-copy") };
    let deed = last_deed(moment, server, deeds, "mail");
    let (status, tint) = deed.unwrap_or((Phrase::new(otherwise), Tint::Plain));
    let mut card = named(sign, name, status, Some(tint));

    let queued = cells(queue.iter().map(|queued| cell(&queued.mail, false)), queue.len());
    card.rows = vec![queue_row(queued, queue.len()).showing(&["queued"])];
    let is_relay = (1..last).contains(&server.0);
    if !queue.is_empty() && moment.memory(server).is_some() {
        card.rows.push(Row::memory("retry-in", Content::Timer));
    } else if !(is_relay && inbox.is_empty()) {
        let mails = log(inbox, |mail| (mail.id, mail.kind), |mail| cell(mail, true));
        card.rows.push(Row::disk("inbox", mails));
    }
    card
}

fn cell(mail: &Mail, is_delivered: bool) -> Cell {
    let (text, tint) = match mail.kind {
        MailKind::Original if is_delivered => (Phrase::of(mail.text), Tint::Good),
        MailKind::Original => (Phrase::of(mail.text), IN_TRANSIT),
        MailKind::Bounce => (Phrase::new("bounce"), Tint::Warning),
    };
    Cell::new(text, tint, is_delivered)
}

fn waits(moment: &Moment<'_>, server: NodeId, next: NodeId) -> Option<Trail> {
    let mut queue = moment.memory(server)?.durable.queue.iter();
    let mail = queue.find(|queued| next_server(server, queued.mail.to) == Some(next))?.mail;
    let mut notes = moment.notes(&[note::KEEPS, note::RETURNS, note::TRIES_AGAIN]);
    notes.retain(|noted| noted.node == server && noted.value("mail") == mail.text.into());
    let retries = notes.iter().rev().take_while(|noted| noted.kind == note::TRIES_AGAIN).count();
    let tint = if retries > 0 { Tint::Warning } else { Tint::Plain };
    let attempt = Phrase::new("attempt").with("number", retries as u64 + 1);
    Some(Trail::arrow(server, next, tint).saying(attempt))
}
