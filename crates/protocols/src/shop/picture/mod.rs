//! The picture: which service calls which, the workers of the gateway, the circuit breaker, and
//! what each service has stored about the latest orders.

mod breaker_lanes;

use super::config::{CATALOGUE, DATABASE, GATEWAY, LOGIN, ORDERS, PAYMENT};
use super::protocol_info::note;
use super::services::sold;
use super::{
    Breaker, Config, Disk, Gateway, Node, OrderState, Orders, Payment, Request, Shop, Step,
};
use crate::shared::declare::service_cards::{cells, counted, dots};
use alloc::collections::BTreeMap;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Card, Cell, Content, Figure, FigurePlace, Illustrated, Illustration, PastNote, Phrase, Row,
    Sign, Structure, Tint, Trace,
};
use faultline_kernel::{Time, Value};

/// How many of the latest orders the database and the payment service list.
const RECORDS_MAX: usize = 2;

/// The notes about the steps of an order, each with its word.
const STEPS: [(u8, &str); 8] = [
    (note::RESERVES, "reserved"),
    (note::IS_SOLD_OUT, "sold-out"),
    (note::CHARGES, "charged"),
    (note::DECLINES, "declined"),
    (note::COMPLETES, "complete"),
    (note::CANCELS, "cancelled"),
    (note::RETURNS_MONEY, "refunded"),
    (note::WILL_NOT_CHARGE, "not-charged"),
];

pub(super) fn illustrate(moment: &Illustrated<'_, Shop>) -> Illustration {
    let (config, mut picture) = (moment.config, Illustration::default());
    let steps = moment.past.notes_made_known(&STEPS.map(|(kind, _)| kind));
    let mut payment_link = Trace::line(ORDERS, PAYMENT);
    for ((member, node, disk), clock) in moment.nodes().zip(moment.clocks) {
        picture.cards.push(match (member.id, node) {
            (_, Some(Node::Gateway(gateway))) => gateway_card(config, gateway),
            (GATEWAY, _) => gateway_card(config, &Gateway::default()),
            (_, Some(Node::Orders(orders))) => {
                if orders.breaker.open_until.is_some_and(|until| *clock < until) {
                    payment_link.tint = Tint::Warning;
                    payment_link = payment_link.weak().saying(Phrase::new("no-charges"));
                }
                orders_card(config, orders, disk, *clock)
            }
            (ORDERS, _) => orders_card(config, &Orders::default(), disk, *clock),
            (PAYMENT, _) => payment_card(disk, &steps),
            (DATABASE, _) => database_card(config, disk),
            (LOGIN, _) => service_card(Sign::new("KeyRound"), "login", "knows-customers"),
            _ => service_card(Sign::new("BookOpen"), "catalogue", "shows-goods"),
        });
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
    picture.tally = Some((tally(&moment.storages[DATABASE.index()].disk, &steps), Tint::Plain));
    if config.breaker.is_some() {
        // Two rows leave space for the lanes. An order goes along the lower one.
        picture.structure =
            Structure::Places(Vec::from([[0, 1], [0, 0], [1, 0], [1, 1], [2, 1], [2, 0]]));
        picture.figure = Some(Figure::Lanes(breaker_lanes::lanes(moment)));
        picture.figure_place = FigurePlace::Below(41);
    }
    picture
}

fn step_word(kind: u8) -> Option<&'static str> {
    STEPS.iter().find(|step| step.0 == kind).map(|step| step.1)
}

/// The steps of the only order, or else how many orders are in each state.
fn tally(database: &Disk, steps: &[PastNote]) -> Phrase {
    let orders = &database.orders;
    if let (1, Some(number)) = (orders.len(), orders.keys().next()) {
        let own = steps.iter().filter(|it| it.2.args[0] == Value::from(*number));
        let words = Phrase::list(own.filter_map(|it| step_word(it.2.kind)).map(Phrase::new));
        return Phrase::new("saga").with("number", *number).with_phrase("steps", words);
    }
    let count = |state| orders.values().filter(|it| **it == state).count() as u64;
    Phrase::new(if orders.is_empty() { "no-orders" } else { "totals" })
        .with("complete", count(OrderState::Complete))
        .with("reserved", count(OrderState::Reserved))
        .with("cancelled", count(OrderState::Cancelled))
}

fn service_card(sign: Sign, name: &'static str, status: &'static str) -> Card {
    let mut card = Card::new(sign, Some(Phrase::new(name)));
    card.status = Some(Phrase::new(status));
    card
}

fn gateway_card(config: &Config, gateway: &Gateway) -> Card {
    let cell = |request: Request| match request {
        Request::Look => Cell::new(Phrase::new("look"), Tint::Hue(1), true),
        Request::Order | Request::OrderWithoutMoney => {
            Cell::new(Phrase::new("buy"), Tint::Hue(2), true)
        }
    };
    let (busy, waiting) = (gateway.visits.len(), &gateway.waiting);
    let mut card = Card::new(Sign::new("DoorOpen"), Some(Phrase::new("gateway")));
    card.status = Some(counted("workers", busy).with("workers", config.workers as u64));
    card.tint = (busy >= config.workers).then_some(Tint::Warning);
    let free = (busy..config.workers).map(|_| Cell::new(Phrase::new("free"), Tint::Quiet, false));
    let workers = gateway.visits.values().map(|visit| cell(visit.request)).chain(free);
    card.rows = Vec::from([
        Row::new(Phrase::default(), cells(workers, config.workers)),
        Row::memory("waiting", dots(waiting.iter().map(|it| cell(it.1).tint), waiting.len())),
    ]);
    card
}

fn orders_card(config: &Config, orders: &Orders, disk: &Disk, now: Time) -> Card {
    let mut card = Card::new(Sign::new("ClipboardList"), Some(Phrase::new("orders")));
    let count = |steps: &[Step]| orders.open.values().filter(|it| steps.contains(&it.step)).count();
    let (charging, undoing) = (count(&[Step::Charge]), count(&[Step::Cancel, Step::Refund]));
    card.status = Some(match orders.open.len() {
        _ if orders.breaker.open_until.is_some_and(|until| now < until) => {
            Phrase::new("fails-fast")
        }
        0 => Phrase::new("is-idle"),
        _ if charging > 0 => counted("charges", charging),
        _ if undoing > 0 => counted("undoes", undoing),
        _ => Phrase::new("waits-for-database"),
    });
    card.rows.extend(config.breaker.map(|_| breaker_row(config, &orders.breaker, now)));
    let open = disk.open.keys().map(|it| Cell::new(Phrase::of(*it), Tint::Hue(2), false));
    card.rows.push(match config.breaker {
        Some(_) => Row::memory("failures", Content::plain(Phrase::of(orders.breaker.failures))),
        None => Row::disk("open-orders", cells(open, disk.open.len())),
    });
    card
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

/// The latest records of a disk, each as a word with its colour.
fn record_rows<T: Copy>(
    records: &BTreeMap<u32, T>,
    look: impl Fn(u32, T) -> (&'static str, Tint),
) -> Vec<Row> {
    let row = |(number, record): (&u32, &T)| {
        let (id, tint) = look(*number, *record);
        let label = Phrase::new("order").with("number", *number);
        Row::new(label, Content::Words(Phrase::new(id), tint)).on_disk()
    };
    let mut rows: Vec<Row> = records.iter().rev().take(RECORDS_MAX).map(row).collect();
    rows.resize_with(RECORDS_MAX, Row::blank);
    rows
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
