//! The views of the shop, and the cards and links that they share.

mod breaker;
mod saga;
mod waiting;

use super::config::{CATALOGUE, DATABASE, GATEWAY, LOGIN, ORDERS, PAYMENT};
use super::protocol_info::note;
use super::services::sold;
use super::{Gateway, Node, OrderState, Orders, Payment, Shop, Step};
use crate::shared::declare::service_cards::counted;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Card, Content, Density, Figure, FigurePlace, Illustrated, Illustration, Phrase, Row, Sign,
    Tint, Trace,
};
use faultline_kernel::{Choice, NodeId};

/// Which service calls which.
const CALLS: [(NodeId, NodeId); 6] = [
    (GATEWAY, LOGIN),
    (GATEWAY, CATALOGUE),
    (GATEWAY, ORDERS),
    (CATALOGUE, DATABASE),
    (ORDERS, DATABASE),
    (ORDERS, PAYMENT),
];

type Moment<'a> = Illustrated<'a, Shop>;

#[derive(Clone, Copy, PartialEq, Eq, Debug, Choice)]
pub(super) enum View {
    /// Which service calls which, and what is stored about the latest order.
    Overview,
    /// The steps of an order along the time, and those that undo them.
    Saga,
    /// The requests that hold the gateway's workers, and those that queue for one.
    Workers,
    /// The number of customers without an answer over time.
    Waiting,
    /// The state of the circuit breaker along the time.
    Breaker,
}

pub(super) fn illustrate(moment: &Moment<'_>) -> Illustration {
    let mut picture = graph(moment);
    match moment.view::<View>() {
        View::Overview => add_records(&mut picture, moment),
        View::Saga => show(&mut picture, Figure::Lanes(saga::lanes(moment)), FigurePlace::Alone),
        View::Workers => waiting::add(&mut picture, moment, Figure::Grid(waiting::grid(moment))),
        View::Waiting => waiting::add(&mut picture, moment, Figure::Chart(waiting::chart(moment))),
        View::Breaker => breaker::add(&mut picture, moment),
    }
    picture
}

fn show(picture: &mut Illustration, figure: Figure, place: FigurePlace) {
    picture.figure = Some(figure);
    picture.figure_place = place;
    picture.has_quiet_clients = true;
}

fn gateway<'a>(moment: &Moment<'a>) -> Option<&'a Gateway> {
    if let Node::Gateway(gateway) = moment.memory(GATEWAY)? { Some(gateway) } else { None }
}

fn orders<'a>(moment: &Moment<'a>) -> Option<&'a Orders> {
    if let Node::Orders(orders) = moment.memory(ORDERS)? { Some(orders) } else { None }
}

/// The numbers of the open orders that are at this step.
fn orders_at(moment: &Moment<'_>, step: Step) -> Vec<u32> {
    let open = orders(moment).into_iter().flat_map(|orders| orders.open.values());
    open.filter(|order| order.step == step).map(|order| order.purchase.number).collect()
}

fn warn(card: &mut Card, status: Phrase) {
    card.status = Some(status);
    card.tint = Some(Tint::Warning);
    card.is_filled = true;
}

/// The services without rows, and their links.
fn graph(moment: &Moment<'_>) -> Illustration {
    let card = |sign, name, status| {
        let mut card = Card::new(sign, Some(Phrase::new(name)));
        card.status = Some(status);
        card
    };
    let sold = sold(&moment.storages[DATABASE.index()].disk.orders);
    let stock = counted("stock", moment.config.items.saturating_sub(sold));
    let mut picture = Illustration::default();
    picture.cards = Vec::from([
        card(Sign::new("DoorOpen"), "gateway", Phrase::new("is-door")),
        card(Sign::new("KeyRound"), "login", Phrase::new("knows-customers")),
        card(Sign::new("BookOpen"), "catalogue", Phrase::new("shows-goods")),
        card(Sign::new("ClipboardList"), "orders", Phrase::new(orders_status(moment))),
        card(Sign::new("CreditCard"), "payment", Phrase::new("charges-cards")),
        card(Sign::new("Database"), "database", stock),
    ]);
    let (busy, workers) = (gateway(moment).map_or(0, |it| it.visits.len()), moment.config.workers);
    let load = counted("workers", busy).with("workers", workers as u64);
    if busy >= workers {
        warn(&mut picture.cards[GATEWAY.index()], load);
    } else if busy > 1 {
        picture.cards[GATEWAY.index()].status = Some(load);
    }
    if breaker::state(moment) == Some(breaker::State::Open) {
        warn(&mut picture.cards[ORDERS.index()], Phrase::new("breaker-is-open"));
    }
    picture.traces = Some(CALLS.map(|(from, to)| Trace::line(from, to)).into());
    picture.density = Some(Density::Medium);
    mark_outage(&mut picture, moment);
    picture
}

fn orders_status(moment: &Moment<'_>) -> &'static str {
    let is_at = |step| !orders_at(moment, step).is_empty();
    match orders(moment).map_or(0, |orders| orders.open.len()) {
        0 => "is-idle",
        _ if is_at(Step::Charge) => "waits-for-payment",
        _ if is_at(Step::Cancel) || is_at(Step::Refund) => "undoes",
        _ => "waits-for-database",
    }
}

/// While the database is down, the services that have called it in vain.
fn mark_outage(picture: &mut Illustration, moment: &Moment<'_>) {
    let crash = moment.past.crashes().into_iter().rfind(|(_, node)| *node == DATABASE);
    let Some((since, _)) = crash.filter(|_| moment.memory(DATABASE).is_none()) else { return };
    let count = |kind| moment.notes(&[kind]).iter().filter(|note| note.time > since).count();
    if count(note::GIVES_UP) > 0 && count(note::ASKS_CATALOGUE) > 0 {
        warn(&mut picture.cards[CATALOGUE.index()], Phrase::new("needs-database"));
    }
    if let repeats @ 1.. = count(note::CALLS_AGAIN) {
        warn(&mut picture.cards[ORDERS.index()], counted("repeats", repeats));
    }
}

/// What the database and the payment service have on disk about their latest order.
fn add_records(picture: &mut Illustration, moment: &Moment<'_>) {
    let disk = |node: NodeId| &moment.storages[node.index()].disk;
    let order = disk(DATABASE).orders.values().next_back().map(|state| match state {
        OrderState::Reserved => ("reserved", Tint::Hue(1)),
        OrderState::Complete => ("complete", Tint::Good),
        OrderState::Cancelled => ("cancelled", Tint::Warning),
    });
    let payment = disk(PAYMENT).payments.values().next_back().map(|payment| match payment {
        Payment::Charged => ("charged", Tint::Good),
        Payment::Returned => ("not-charged", Tint::Warning),
    });
    // The two may be different orders, so each row has its number.
    let order = order.zip(disk(DATABASE).orders.keys().next_back());
    let payment = payment.zip(disk(PAYMENT).payments.keys().next_back());
    for (node, record) in [(DATABASE, order), (PAYMENT, payment)] {
        picture.cards[node.index()].rows.push(match record {
            Some(((id, tint), number)) => {
                let label = Phrase::new("latest-order").with("number", *number);
                Row::new(label, Content::Words(Phrase::new(id), tint)).on_disk()
            }
            None => Row::disk("no-order", Content::Blank),
        });
    }
}
