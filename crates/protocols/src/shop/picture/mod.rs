//! The picture: which service calls which, the workers of the gateway, the circuit breaker, and
//! what each service has stored about the latest order. The focuses show the steps of an order, the
//! customers who wait, or the breaker over time.

mod breaker_lanes;
mod saga_lanes;
mod waiting;

use super::config::{CATALOGUE, DATABASE, GATEWAY, LOGIN, ORDERS, PAYMENT};
use super::protocol_info::note;
use super::services::sold;
use super::{
    Breaker, Config, Disk, Gateway, Node, OrderState, Orders, Payment, Request, Shop, Step,
};
use crate::shared::declare::service_cards::{cells, counted, dots};
use crate::shared::declare::service_lanes::TIMELINE_STAGE;
use alloc::collections::BTreeMap;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Card, Cell, Content, Figure, FigurePlace, Illustrated, Illustration, PastNote, Phrase, Row,
    Sign, Structure, Tint, Trace,
};
use faultline_kernel::{Span, Time};

/// The colour of a step that takes another one back.
const UNDOING: Tint = Tint::Hue(2);
/// Payment is slow if an order has waited so long for it.
const SLOW_MIN: Span = Span::millis(100);
/// The notes about the steps of an order, each with its word and its colour.
const STEPS: [(u8, &str, Tint); 8] = [
    (note::RESERVES, "reserved", Tint::Hue(1)),
    (note::IS_SOLD_OUT, "sold-out", Tint::Warning),
    (note::CHARGES, "charged", Tint::Hue(1)),
    (note::DECLINES, "declined", Tint::Warning),
    (note::COMPLETES, "complete", Tint::Good),
    (note::CANCELS, "cancelled", UNDOING),
    (note::RETURNS_MONEY, "refunded", UNDOING),
    (note::WILL_NOT_CHARGE, "not-charged", UNDOING),
];

type Moment<'a> = Illustrated<'a, Shop>;

pub(super) fn illustrate(moment: &Moment<'_>) -> Illustration {
    let (config, mut picture) = (moment.config, Illustration::default());
    let steps = moment.past.notes_made_known(&STEPS.map(|(kind, ..)| kind));
    let mut payment_link = Trace::line(ORDERS, PAYMENT);
    for ((member, node, disk), clock) in moment.nodes().zip(moment.clocks) {
        let mut card = match (member.id, node) {
            (_, Some(Node::Gateway(gateway))) => gateway_card(config, gateway),
            (GATEWAY, _) => gateway_card(config, &Gateway::default()),
            (_, Some(Node::Orders(orders))) => {
                if orders.breaker.open_until.is_some_and(|until| *clock < until) {
                    payment_link.tint = Tint::Warning;
                    payment_link = payment_link.weak().saying(Phrase::new("breaker-is-open"));
                }
                orders_card(config, orders, disk, *clock)
            }
            (ORDERS, _) => orders_card(config, &Orders::default(), disk, *clock),
            (PAYMENT, _) => payment_card(disk, &steps),
            (DATABASE, _) => database_card(config, disk),
            (LOGIN, _) => service_card(Sign::new("KeyRound"), "login", "knows-customers"),
            _ => service_card(Sign::new("BookOpen"), "catalogue", "shows-goods"),
        };
        let has_rows = match moment.focus {
            "waiting" | "breaker" => member.id == GATEWAY,
            "saga" | "workers" => false,
            "services" => matches!(member.id, DATABASE | PAYMENT),
            _ => true,
        };
        card.rows.retain(|_| has_rows);
        if (moment.focus, member.id) == ("breaker", GATEWAY) {
            // Before a lane there is no space for the workers.
            card.rows.remove(0);
        }
        if let ("breaker", Some(Node::Orders(orders))) = (moment.focus, node) {
            show_switch(&mut card, &orders.breaker, *clock);
        }
        picture.cards.push(card);
    }
    let calls = [
        (GATEWAY, LOGIN),
        (GATEWAY, CATALOGUE),
        (GATEWAY, ORDERS),
        (CATALOGUE, DATABASE),
        (ORDERS, DATABASE),
    ];
    let links = calls.into_iter().map(|(from, to)| Trace::line(from, to));
    picture.traces = Some(links.chain([payment_link]).collect());
    picture.stage_needed = Some(TIMELINE_STAGE);
    mark_outage(&mut picture, moment);
    add_figure(&mut picture, moment, &steps);
    picture
}

fn add_figure(picture: &mut Illustration, moment: &Moment<'_>, steps: &[PastNote]) {
    let (figure, place) = match moment.focus {
        "saga" => (Figure::Lanes(saga_lanes::lanes(moment, steps)), FigurePlace::Alone),
        "breaker" => (Figure::Lanes(breaker_lanes::lanes(moment)), FigurePlace::Alone),
        "waiting" => (Figure::Chart(waiting::chart(moment)), FigurePlace::Below(40)),
        "workers" => (Figure::Grid(waiting::workers(moment)), FigurePlace::Below(40)),
        _ => return,
    };
    if place != FigurePlace::Alone {
        // Two rows leave space for the figure. An order goes along the lower one.
        picture.structure =
            Structure::Places(Vec::from([[0, 1], [0, 0], [1, 0], [1, 1], [2, 1], [2, 0]]));
    }
    match moment.focus {
        "waiting" => picture.stage_needed = Some([800, 480]),
        "workers" => mark_waits(picture, moment, steps),
        _ => {}
    }
    (picture.figure, picture.figure_place) = (Some(figure), place);
    picture.has_quiet_clients = true;
}

/// The numbers of the orders that wait for Payment to charge a card.
fn charging<'a>(moment: &Moment<'a>) -> impl Iterator<Item = u32> + use<'a> {
    let memory = &moment.storages[ORDERS.index()].node;
    let open = if let Some(Node::Orders(orders)) = memory { Some(&orders.open) } else { None };
    open.into_iter().flatten().filter(|it| it.1.step == Step::Charge).map(|it| *it.0)
}

fn warn(card: &mut Card, status: Phrase) {
    (card.status, card.tint, card.is_filled) = (Some(status), Some(Tint::Warning), true);
}

/// While the database is down, the services that have called it in vain.
fn mark_outage(picture: &mut Illustration, moment: &Moment<'_>) {
    let crash = moment.past.crashes().into_iter().rfind(|it| it.1 == DATABASE);
    let Some((since, _)) = crash.filter(|_| moment.storages[DATABASE.index()].node.is_none())
    else {
        return;
    };
    let count = |kind| moment.past.notes(&[kind]).iter().filter(|it| it.0 > since).count();
    let (failures, repeats) = (count(note::GIVES_UP), count(note::CALLS_AGAIN));
    if failures > 0 && count(note::ASKS_CATALOGUE) > 0 {
        warn(&mut picture.cards[CATALOGUE.index()], Phrase::new("needs-database"));
    }
    if repeats > 0 {
        warn(&mut picture.cards[ORDERS.index()], counted("repeats", repeats));
    }
}

/// The orders that wait for Payment also wait on the way there, and so hold the gateway's workers.
fn mark_waits(picture: &mut Illustration, moment: &Moment<'_>, steps: &[PastNote]) {
    picture.has_much_traffic = true;
    let oldest = charging(moment).next();
    let reserved = steps.iter().rfind(|it| {
        oldest.is_some_and(|own| it.2.args[0] == own.into()) && it.2.kind == note::RESERVES
    });
    if reserved.is_some_and(|it| moment.now.since(it.0) >= SLOW_MIN) {
        warn(&mut picture.cards[PAYMENT.index()], Phrase::new("is-slow"));
        picture.cards[ORDERS.index()].tint = Some(Tint::Warning);
    }
    picture.cards[LOGIN.index()].is_idle = true;
    picture.cards[DATABASE.index()].is_idle = true;
    if let Some(Node::Gateway(gateway)) = &moment.storages[GATEWAY.index()].node
        && gateway.visits.values().all(|it| it.request != Request::Look)
    {
        let card = &mut picture.cards[CATALOGUE.index()];
        (card.status, card.tint) = (Some(Phrase::new("has-no-work")), Some(Tint::Good));
    }
    let charging = charging(moment).count();
    for trace in picture.traces.iter_mut().flatten().filter(|_| charging > 0) {
        if [(GATEWAY, ORDERS), (ORDERS, PAYMENT)].contains(&(trace.from, trace.to)) {
            let arrow = Trace::arrow(trace.from, trace.to, Tint::Hue(2));
            *trace = arrow.saying(counted("calls-wait", charging));
        }
    }
}

fn step_word(kind: u8) -> Option<&'static str> {
    STEPS.iter().find(|step| step.0 == kind).map(|step| step.1)
}

fn service_card(sign: Sign, name: &'static str, status: &'static str) -> Card {
    let mut card = Card::new(sign, Some(Phrase::new(name)));
    card.status = Some(Phrase::new(status));
    card
}

fn request_cell(request: Request) -> Cell {
    match request {
        Request::Look => Cell::new(Phrase::new("look"), Tint::Hue(1), true),
        Request::Order | Request::OrderWithoutMoney => {
            Cell::new(Phrase::new("buy"), Tint::Hue(2), true)
        }
    }
}

/// What each worker of the gateway does.
fn worker_cells(config: &Config, gateway: &Gateway) -> Vec<Cell> {
    let free = |_| Cell::new(Phrase::new("free"), Tint::Quiet, false);
    let busy = gateway.visits.values().map(|visit| request_cell(visit.request));
    busy.chain((gateway.visits.len()..config.workers).map(free)).collect()
}

fn gateway_card(config: &Config, gateway: &Gateway) -> Card {
    let (busy, waiting) = (gateway.visits.len(), &gateway.waiting);
    let mut card = Card::new(Sign::new("DoorOpen"), Some(Phrase::new("gateway")));
    card.status = Some(match busy {
        ..=1 if config.workers > 1 => Phrase::new("is-door"),
        _ => counted("workers", busy).with("workers", config.workers as u64),
    });
    card.is_filled = busy >= config.workers;
    card.tint = card.is_filled.then_some(Tint::Warning);
    let workers = worker_cells(config, gateway).into_iter();
    card.rows = Vec::from([
        Row::new(Phrase::default(), cells(workers, config.workers)),
        Row::memory(
            "waiting",
            dots(waiting.iter().map(|it| request_cell(it.1).tint), waiting.len()),
        ),
    ]);
    card
}

fn orders_card(config: &Config, orders: &Orders, disk: &Disk, now: Time) -> Card {
    let mut card = Card::new(Sign::new("ClipboardList"), Some(Phrase::new("orders")));
    let count = |steps: &[Step]| orders.open.values().filter(|it| steps.contains(&it.step)).count();
    let (charging, undoing) = (count(&[Step::Charge]), count(&[Step::Cancel, Step::Refund]));
    card.is_filled = orders.breaker.open_until.is_some_and(|until| now < until);
    card.tint = card.is_filled.then_some(Tint::Warning);
    card.status = Some(match orders.open.len() {
        _ if card.is_filled => Phrase::new("breaker-is-open"),
        0 => Phrase::new("is-idle"),
        _ if charging > 0 => Phrase::new("charges"),
        _ if undoing > 0 => Phrase::new("undoes"),
        _ => Phrase::new("waits-for-database"),
    });
    card.rows.extend(config.breaker.map(|_| breaker_row(config, &orders.breaker, now)));
    let open = disk
        .open
        .keys()
        .map(|it| Cell::new(Phrase::new("order").with("number", *it), Tint::Hue(2), false));
    card.rows.push(match config.breaker {
        Some(_) => Row::memory("failures", Content::plain(Phrase::of(orders.breaker.failures))),
        None => Row::disk("open-orders", cells(open, disk.open.len())),
    });
    card
}

/// The breaker as the heading of a card: a plug that is in or out.
fn show_switch(card: &mut Card, breaker: &Breaker, now: Time) {
    let (sign, id, tint) = match breaker.open_until {
        None => (Sign::new("Plug"), "breaker-is-closed", Tint::Good),
        Some(until) if now < until => (Sign::new("Unplug"), "breaker-is-open", Tint::Warning),
        Some(_) => (Sign::new("Plug"), "is-half-open", Tint::Hue(1)),
    };
    (card.sign, card.status) = (Some(sign), Some(Phrase::new(id)));
    (card.tint, card.is_filled) = (Some(tint), true);
}

/// While the breaker is open, the bar is the time until a call may try again.
fn breaker_row(config: &Config, breaker: &Breaker, now: Time) -> Row {
    let row = |id, tint| Row::memory("breaker", Content::Words(Phrase::new(id), tint));
    match breaker.open_until {
        None => row("is-closed", Tint::Good),
        Some(until) if now < until => {
            row("is-open", Tint::Warning).with_bar(until.since(now).0, config.breaker_pause.0)
        }
        Some(_) => row("is-half-open", Tint::Hue(1)),
    }
}

/// The latest record of a disk, as a word with its colour.
fn record_rows<T: Copy>(
    records: &BTreeMap<u32, T>,
    look: impl Fn(u32, T) -> (&'static str, Tint),
) -> Vec<Row> {
    let row = |(number, record): (&u32, &T)| {
        let (id, tint) = look(*number, *record);
        let label = Phrase::new("latest-order");
        Row::new(label, Content::Words(Phrase::new(id), tint)).on_disk()
    };
    Vec::from([records.last_key_value().map_or_else(|| Row::disk("no-order", Content::Blank), row)])
}

fn payment_card(disk: &Disk, steps: &[PastNote]) -> Card {
    let mut card = service_card(Sign::new("CreditCard"), "payment", "charges-cards");
    card.rows = record_rows(&disk.payments, |number, payment| match payment {
        Payment::Charged => ("charged", Tint::Good),
        // The disk does not say why the customer has the money.
        Payment::Returned => {
            let last = steps.iter().rfind(|it| it.1 == PAYMENT && it.2.args[0] == number.into());
            let why = last.filter(|it| it.2.kind != note::CHARGES);
            (why.and_then(|it| step_word(it.2.kind)).unwrap_or("not-charged"), Tint::Warning)
        }
    });
    card
}

fn database_card(config: &Config, disk: &Disk) -> Card {
    let mut card = Card::new(Sign::new("Database"), Some(Phrase::new("database")));
    card.status = Some(counted("stock", config.items.saturating_sub(sold(&disk.orders))));
    card.rows = record_rows(&disk.orders, |_, state| match state {
        OrderState::Reserved => ("reserved", Tint::Hue(1)),
        OrderState::Complete => ("complete", Tint::Good),
        OrderState::Cancelled => ("cancelled", Tint::Warning),
    });
    card
}
