//! The graph: which service is waiting for which, and how far the latest order has come.

use super::breaker::{self, State};
use super::{Moment, count_in_outage, gateway, orders};
use crate::shared::presentation::picture_parts::{named, warn};
use crate::shared::presentation::service_cards::counted;
use crate::shared::presentation::service_graph::{
    last_deed, linked, number_row, set_status, words,
};
use crate::shop::config::{CATALOGUE, DATABASE, GATEWAY, LOGIN, ORDERS, PAYMENT};
use crate::shop::protocol_info::note;
use crate::shop::services::sold;
use crate::shop::{OrderState, Payment, Step};
use alloc::vec;
use alloc::vec::Vec;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{
    Card, Content, Graph, Illustration, Phrase, Row, Sign, Structure, Tint, Trail,
};

/// Which service calls which.
const CALLS: [(NodeId, NodeId); 6] = [
    (GATEWAY, LOGIN),
    (GATEWAY, CATALOGUE),
    (GATEWAY, ORDERS),
    (CATALOGUE, DATABASE),
    (ORDERS, DATABASE),
    (ORDERS, PAYMENT),
];
/// What the last note of the gateway means once it has no request left.
const GATEWAY_DEEDS: &[(u8, &str, Tint)] = &[
    (note::ASKS_CATALOGUE, "showed-goods", Tint::Plain),
    (note::ASKS_ORDERS, "has-answered", Tint::Plain),
    (note::GIVES_UP, "timed-out", Tint::Warning),
];
const FAILURES: &[(u8, &str, Tint)] = &[
    (note::IS_DECLINED, "was-declined", Tint::Warning),
    (note::IS_IN_DOUBT, "cancelled", Tint::Warning),
    (note::FAILS_AT_ONCE, "failed-fast", Tint::Warning),
];

pub(super) fn picture(moment: &Moment<'_>) -> Illustration {
    let cards = vec![
        gateway_card(moment),
        service(Sign::new("KeyRound"), "login", Phrase::new("knows-customers"), 1),
        catalogue_card(moment),
        orders_card(moment),
        payment_card(moment),
        database_card(moment),
    ];
    let links = CALLS.map(|(from, to)| link(moment, from, to)).into();
    let tiers = vec![vec![GATEWAY], vec![LOGIN, CATALOGUE, ORDERS], vec![DATABASE, PAYMENT]];
    let needed = vec![GATEWAY, LOGIN, ORDERS, PAYMENT, DATABASE];
    let graph = Graph::of_boxes(lines_of_orders(moment)).needing(needed.len(), needed);
    linked(cards, links, Structure::Tiers(tiers), graph)
}

fn lines_of_orders(moment: &Moment<'_>) -> u8 {
    if moment.config.breaker.is_some() { 3 } else { 2 }
}

fn service(sign: Sign, name: &'static str, status: Phrase, lines: u8) -> Card {
    let mut card = named(sign, Phrase::new(name), status, Some(Tint::Plain));
    card.box_lines = Some(lines);
    card
}

fn catalogue_card(moment: &Moment<'_>) -> Card {
    let mut card = service(Sign::new("BookOpen"), "catalogue", Phrase::new("shows-goods"), 1);
    if [note::GIVES_UP, note::ASKS_CATALOGUE].iter().all(|kind| count_in_outage(moment, *kind) > 0)
    {
        warn(&mut card, Phrase::new("needs-database"));
    }
    card
}

fn payment_card(moment: &Moment<'_>) -> Card {
    let mut card = service(Sign::new("CreditCard"), "payment", Phrase::new("charges-cards"), 2);
    card.rows.push(match moment.storages[PAYMENT.index()].disk.payments.last_key_value() {
        Some((&number, Payment::Charged)) => record(number, "charged", Tint::Good),
        Some((&number, Payment::Returned)) => record(number, "not-charged", Tint::Warning),
        None => Row::disk("no-order", Content::Blank),
    });
    card
}

fn database_card(moment: &Moment<'_>) -> Card {
    let orders = &moment.storages[DATABASE.index()].disk.orders;
    let stock = counted("stock", moment.config.items.saturating_sub(sold(orders)));
    let mut card = service(Sign::new("Database"), "database", stock, 2);
    card.rows.push(match orders.last_key_value() {
        Some((&number, OrderState::Reserved)) => record(number, "reserved", Tint::Hue(1)),
        Some((&number, OrderState::Complete)) => record(number, "complete", Tint::Good),
        Some((&number, OrderState::Cancelled)) => record(number, "cancelled", Tint::Warning),
        None => Row::disk("no-order", Content::Blank),
    });
    card
}

/// What a service has on disk about its latest order, which may not be that of another service.
fn record(number: u32, id: &'static str, tint: Tint) -> Row {
    Row::new(Phrase::new("latest-order").with("number", number), words(id, tint)).on_disk()
}

/// The caller of a step, the service that it calls, and the caller's status meanwhile.
fn call(step: Step) -> (NodeId, NodeId, &'static str) {
    match step {
        Step::Login => (GATEWAY, LOGIN, "awaits-login"),
        Step::Look => (GATEWAY, CATALOGUE, "awaits-catalogue"),
        Step::Order => (GATEWAY, ORDERS, "awaits-orders"),
        Step::Reserve => (ORDERS, DATABASE, "step-reserve"),
        Step::Charge => (ORDERS, PAYMENT, "step-charge"),
        Step::Finish => (ORDERS, DATABASE, "step-complete"),
        Step::Cancel => (ORDERS, DATABASE, "step-cancel"),
        Step::Refund => (ORDERS, PAYMENT, "step-refund"),
    }
}

fn link(moment: &Moment<'_>, from: NodeId, to: NodeId) -> Trail {
    let visits = gateway(moment).into_iter().flat_map(|gateway| gateway.visits.values());
    let open = orders(moment).into_iter().flat_map(|orders| orders.open.values());
    let calls = visits.map(|visit| visit.step).chain(open.map(|order| order.step)).map(call);
    match calls.filter(|&(caller, service, _)| (caller, service) == (from, to)).count() {
        0 => Trail::arrow(from, to, Tint::Quiet),
        count => Trail::arrow(from, to, Tint::Plain).saying(counted("open-calls", count)),
    }
}

fn gateway_card(moment: &Moment<'_>) -> Card {
    let mut card = service(Sign::new("DoorOpen"), "gateway", Phrase::new("is-door"), 2);
    let Some(gateway) = gateway(moment) else { return card };
    let load =
        counted("workers", gateway.visits.len()).with("workers", moment.config.workers as u64);
    if !gateway.waiting.is_empty() {
        warn(&mut card, load);
        card.rows.push(number_row("in-queue", gateway.waiting.len()).showing(&["waiting"]));
        return card;
    }
    if let Some((_, visit)) = gateway.visits.last_key_value() {
        let (.., status) = call(visit.step);
        set_status(&mut card, Phrase::new(status), Tint::Plain);
    } else if let Some((status, tint)) = last_deed(moment, GATEWAY, GATEWAY_DEEDS, "number") {
        set_status(&mut card, status, tint);
    }
    card.rows.push(Row::memory("its-workers", Content::plain(load)));
    card
}

fn orders_card(moment: &Moment<'_>) -> Card {
    let mut card = service(
        Sign::new("ClipboardList"),
        "orders",
        Phrase::new("is-idle"),
        lines_of_orders(moment),
    );
    let Some(orders) = orders(moment) else { return card };
    let (status, tint) = match orders.open.last_key_value() {
        Some((_, order)) => {
            let is_undoing = matches!(order.step, Step::Cancel | Step::Refund);
            let (.., status) = call(order.step);
            (Phrase::new(status), if is_undoing { Tint::Warning } else { Tint::Plain })
        }
        None => last_failure(moment).unwrap_or((Phrase::new("is-idle"), Tint::Plain)),
    };
    set_status(&mut card, status, tint);
    card.rows.push(number_row("open-orders", orders.open.len()).showing(&["open"]));
    let state = breaker::state(moment).map(|state| match state {
        State::Closed => words("is-closed", Tint::Good),
        State::Open => words("is-open", Tint::Warning),
        State::HalfOpen => words("is-half-open", Tint::Warning),
    });
    card.rows.extend(state.map(|state| Row::memory("breaker", state)));
    card
}

/// Why an order has failed, until the next one reserves an item.
fn last_failure(moment: &Moment<'_>) -> Option<(Phrase, Tint)> {
    let kinds: Vec<u8> = FAILURES.iter().map(|(kind, ..)| *kind).chain([note::RESERVES]).collect();
    if moment.notes(&kinds).pop()?.kind == note::RESERVES {
        return None;
    }
    last_deed(moment, ORDERS, FAILURES, "number")
}
