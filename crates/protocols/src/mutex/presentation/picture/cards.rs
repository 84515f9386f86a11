//! A server's card: whether it is inside, or what it still needs.

use super::{FEW, Moment, names, request_of, tint};
use crate::mutex::config::{Algorithm, COORDINATOR};
use crate::mutex::{Config, Disk, OwnRequest, Timestamp};
use alloc::vec::Vec;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{Card, Cell, Content, Illustration, Phrase, Row, Sign, Tint};

/// How many nodes a status names.
const NAMED_MAX: usize = 2;

/// A picture with a card for each server, to which a view adds what it is about.
pub(super) fn picture(moment: &Moment<'_>, add: impl Fn(&mut Card, NodeId)) -> Illustration {
    let mut picture = Illustration::default();
    for node in moment.node_ids() {
        let mut card = card(moment, node);
        add(&mut card, node);
        picture.cards.push(card);
    }
    picture
}

fn card(moment: &Moment<'_>, node: NodeId) -> Card {
    let mut card = Card::new(Sign::SERVER, None);
    card.status = Some(Phrase::new("idle"));
    card.tint = Some(Tint::Plain);
    if is_coordinator(moment.config, node) {
        card.sign = Some(Sign::new("TrafficCone"));
        card.name = Some(Phrase::new("coordinator"));
        card.status = Some(Phrase::new("decides"));
    }
    if let Some(request) = request_of(moment, node) {
        card.status = Some(status(moment.config, request));
        card.tint = Some(tint(node));
        if request.inside {
            card.sign = Some(Sign::new("Lock"));
            card.is_filled = true;
        }
    }
    card
}

pub(super) fn is_coordinator(config: &Config, node: NodeId) -> bool {
    config.algorithm == Algorithm::Coordinator && node == COORDINATOR
}

fn status(config: &Config, request: &OwnRequest) -> Phrase {
    let missing = request.missing(config);
    let can_name_missing = (1..=NAMED_MAX).contains(&missing.len())
        && !missing.contains(&request.at.node)
        && (config.algorithm == Algorithm::Maekawa || config.nodes <= FEW);
    match config.algorithm {
        Algorithm::TokenRing if request.inside => Phrase::new("inside-with-token"),
        _ if request.inside => Phrase::new("inside"),
        Algorithm::TokenRing => Phrase::new("wants-token"),
        Algorithm::Coordinator => Phrase::new("wants-grant"),
        _ if can_name_missing => Phrase::new("needs-from").with_phrase("nodes", names(&missing)),
        Algorithm::Lamport | Algorithm::RicartAgrawala | Algorithm::Maekawa => {
            let count = request.permissions.len() as u64;
            Phrase::new("some-agree").with("count", count).with("all", count + missing.len() as u64)
        }
    }
}

/// What a server has on its disk, or is writing to it.
pub(super) fn durable<'a>(moment: &Moment<'a>, node: NodeId) -> &'a Disk {
    moment.memory(node).map_or(&moment.storages[node.index()].disk, |memory| &memory.durable)
}

/// The requests that wait at a server, the next one first.
pub(super) fn queue(moment: &Moment<'_>, node: NodeId) -> Vec<Timestamp> {
    let Some(memory) = moment.memory(node) else { return Vec::new() };
    if moment.config.algorithm != Algorithm::Lamport {
        return memory.waiting.clone();
    }
    let mut known: Vec<Timestamp> = memory.known_requests().collect();
    known.sort_unstable();
    known
}

/// The same as a row.
pub(super) fn queue_row(moment: &Moment<'_>, node: NodeId) -> Row {
    let holds_replies = moment.config.algorithm == Algorithm::RicartAgrawala;
    let cell = |request: Timestamp| Cell::new(Phrase::of(request.node), tint(request.node), false);
    let cells = Content::Cells(queue(moment, node).into_iter().map(cell).collect(), 0);
    Row::memory(if holds_replies { "holds-reply-to" } else { "queue" }, cells)
}
