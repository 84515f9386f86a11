//! The graph: which call each caller is waiting for, and what the server has paid.

use super::{FIRST_ATTEMPT, Moment, callers, key_cell, server_queue};
use crate::rpc::protocol_info::note;
use crate::rpc::{Caller, Key, Node};
use crate::shared::presentation::picture_parts::warn;
use crate::shared::presentation::service_cards::{cells, dots, last_repeated, log};
use crate::shared::presentation::service_graph::{
    last_deed, linked, needing_each, number_row, set_status, words,
};
use alloc::collections::BTreeSet;
use alloc::vec;
use alloc::vec::Vec;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{
    Card, Cell, Content, Illustration, Phrase, Row, Sign, Structure, Tint, Trail,
};

/// Among how many of the last payments a waiting call is recognised as a repeat.
const REPEATS_WITHIN: usize = 64;
/// What the last note of a caller means once it has no open call.
const CALLER_DEEDS: &[(u8, &str, Tint)] =
    &[(note::CALLS, "is-confirmed", Tint::Good), (note::GIVES_UP, "gave-up-on", Tint::Warning)];
const SERVER_DEEDS: &[(u8, &str, Tint)] = &[
    (note::PAYS, "has-paid", Tint::Good),
    (note::RECOGNISES, "knew-key", Tint::Good),
    (note::HAS_CALL, "knew-key", Tint::Good),
    (note::REFUSES, "has-refused", Tint::Warning),
    (note::SKIPS, "order-is-skipped", Tint::Warning),
];

pub(super) fn picture(moment: &Moment<'_>) -> Illustration {
    let (callers, server) = (callers(moment), moment.config.server());
    let cards = callers.iter().map(|node| caller_card(moment, *node));
    let cards = cards.chain([server_card(moment)]).collect();
    let links = callers.iter().map(|node| Trail::line(*node, server)).collect();
    let tiers = vec![callers, vec![server]];
    // That a crashed server answers no call needs no heading. Its space stays, so no node moves.
    let graph = needing_each(3, if moment.memory(server).is_some() { &tiers } else { &[] });
    linked(cards, links, Structure::Tiers(tiers), graph)
}

pub(super) fn caller<'a>(moment: &Moment<'a>, node: NodeId) -> Option<&'a Caller> {
    if let Node::Caller(caller) = moment.memory(node)? { Some(caller) } else { None }
}

fn caller_card(moment: &Moment<'_>, node: NodeId) -> Card {
    let name =
        Phrase::new("shop").with("number", (moment.config.callers > 1).then_some(node.0 + 1));
    let mut card = Card::new(Sign::new("Store"), Some(name));
    let Some(caller) = caller(moment, node) else { return card };
    let confirmed = number_row("confirmed", caller.paid as usize).showing(&["paid"]);
    let open = number_row("open-calls", caller.open.len());
    if let Some((order, call)) = caller.open.first_key_value() {
        let order = Phrase::new("order").with("order", *order);
        let attempt = Phrase::new("attempt").with("attempt", call.attempts);
        let tint = if call.attempts > 1 { Tint::Warning } else { Tint::Plain };
        set_status(&mut card, Phrase::list([order, attempt]), tint);
        let timer = if moment.config.deadline.is_some() { "timeout-in" } else { "retry-in" };
        card.rows = vec![Row::memory(timer, Content::Timer), open, confirmed.detail()];
    } else {
        let otherwise = (Phrase::new("is-idle"), Tint::Quiet);
        let (status, tint) = last_deed(moment, node, CALLER_DEEDS, "order").unwrap_or(otherwise);
        set_status(&mut card, status, tint);
        card.rows = vec![confirmed, open];
    }
    card
}

/// The payments and the keys. Calls that wait take the place of the keys.
fn server_card(moment: &Moment<'_>) -> Card {
    let server = moment.config.server();
    let payments = &moment.storages[server.index()].disk.payments;
    let mut card = Card::new(Sign::new("Landmark"), Some(Phrase::new("bank")));
    if let Some(key) = last_repeated(payments, |key| key.order) {
        warn(&mut card, Phrase::new("paid-again").with("order", key.order));
    } else {
        let otherwise = (Phrase::new("takes-calls"), Tint::Plain);
        let (status, tint) = last_deed(moment, server, SERVER_DEEDS, "order").unwrap_or(otherwise);
        set_status(&mut card, status, tint);
    }
    let paid = |key: &Key| Cell::new(Phrase::of(key.order), Tint::Good, true);
    card.rows.push(Row::disk("paid", log(payments, |key| key.order, paid)));
    let repeats = queued_repeats(moment);
    if repeats.len() > 1 {
        card.rows
            .extend([calls_row("queue", &repeats).showing(&["queue"]), keys_row(moment).detail()]);
    } else {
        card.rows.push(keys_row(moment));
    }
    card
}

fn keys_row(moment: &Moment<'_>) -> Row {
    let (config, server) = (moment.config, moment.config.server());
    let cell = |key: &Key| key_cell(config, *key);
    if !config.keys {
        Row::disk("keys", words("are-off", Tint::Quiet))
    } else if !config.sabotage.forget_keys {
        Row::disk("keys", log(&moment.storages[server.index()].disk.payments, |key| *key, cell))
    } else if let Some(Node::Server(server)) = moment.memory(server) {
        Row::memory("keys", cells(server.known.iter().map(cell), server.known.len()))
    } else {
        Row::memory("keys", Content::Nothing)
    }
}

/// For each call in the server's queue, whether it repeats an earlier one.
pub(super) fn queued_repeats(moment: &Moment<'_>) -> Vec<bool> {
    let payments = &moment.storages[moment.config.server().index()].disk.payments;
    let mut seen: BTreeSet<u32> =
        payments.iter().rev().take(REPEATS_WITHIN).map(|key| key.order).collect();
    server_queue(moment).into_iter().flatten().map(|call| !seen.insert(call.key.order)).collect()
}

/// A dot for each call, in which repeats are warnings.
pub(super) fn calls_row(label: &'static str, repeats: &[bool]) -> Row {
    let tint = |is_repeat: &bool| if *is_repeat { Tint::Warning } else { FIRST_ATTEMPT };
    Row::memory(label, dots(repeats.iter().map(tint), repeats.len()))
}
