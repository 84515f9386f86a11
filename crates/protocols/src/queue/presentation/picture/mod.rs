//! The views of a message queue, and what they all read of it.

mod graph;
mod bars;
mod places;
mod timeline;
mod totals;
mod traffic;

use crate::queue::config::BROKER;
use crate::queue::{BrokerRecord, ConsumerState, MessageQueue, Node, Payment, QueuedPayment};
use crate::shared::presentation::picture_parts::show;
use crate::shared::presentation::service_cards::{cells, counted, dots};
use crate::shared::presentation::service_graph::{keep_rows_of, set_rows, set_status};
use alloc::vec;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Cell, Content, Density, Figure, FigurePlace, Illustrated, Illustration, Phrase, Row, Structure,
    Tint,
};
use faultline_kernel::{Choice, NodeId, Value};

/// So many consumers have a lane or a box, and so many payments have space for their names.
const FEW: usize = 3;
/// The colour of payments that are too many to have one each.
const WAITING: Tint = Tint::Hue(2);

type Moment<'a> = Illustrated<'a, MessageQueue>;

#[derive(Clone, Copy, PartialEq, Eq, Debug, Choice)]
pub(crate) enum View {
    /// Where each payment is now, and which deliveries are not acknowledged.
    Graph,
    /// The nodes above the numbers of payments that have come, wait and are done. If there
    /// can be dead letters, only the nodes, with each payment by name.
    Overview,
    /// Each payment from the producer to the ledger.
    Timeline,
    /// What the consumers do with the oldest payment.
    Consumers,
    /// The queue by partitions, and the order in which payments are recorded.
    Partitions,
    /// The places of the queue, and what was refused or set aside.
    Places,
}

pub(crate) fn illustrate(moment: &Moment<'_>) -> Illustration {
    let mut picture = graph::picture(moment);
    picture.density = (consumers(moment).len() < FEW).then_some(Density::Medium);
    let figure = match moment.view::<View>() {
        View::Graph => return traffic::with_traffic(picture),
        // A dead letter would be missing from the totals, and the graph has each payment by name.
        View::Overview if moment.config.deliveries_max.is_some() => return picture,
        View::Overview => Figure::Chart(totals::chart(moment)),
        View::Timeline => Figure::Lanes(timeline::from_producer(moment)),
        View::Consumers => {
            let ledger = &mut picture.cards[moment.config.ledger().index()];
            Figure::Lanes(timeline::of_oldest_payment(moment, ledger))
        }
        View::Partitions => {
            set_rows(&mut picture, BROKER, partition_rows(moment));
            picture.cards[BROKER.index()].status.get_or_insert(Phrase::new("has-work"));
            picture.density = picture.density.map(|_| Density::Dense);
            Figure::Lanes(timeline::from_broker(moment, None))
        }
        View::Places => Figure::Tree(places::board(moment)),
    };
    keep_rows_of(&mut picture, &[BROKER]);
    picture.has_quiet_clients = true;
    if let Figure::Chart(_) = figure {
        add_totals(&mut picture, moment, figure);
    } else {
        show(&mut picture, figure, FigurePlace::Alone);
    }
    picture
}

/// Above the totals, the payments have no names, and the nodes stand in the order of their path.
fn add_totals(picture: &mut Illustration, moment: &Moment<'_>, chart: Figure) {
    let len = record(moment).queue.len();
    let queue = Row::new(Phrase::default(), dots(core::iter::repeat(WAITING), len));
    set_rows(picture, BROKER, vec![queue.on_disk()]);
    if !is_full(moment) {
        set_status(&mut picture.cards[BROKER.index()], counted("queued", len), WAITING);
    }
    picture.trails.iter_mut().flatten().for_each(|link| link.words = None);
    picture.structure = Structure::Groups;
    picture.has_much_traffic = true;
    show(picture, chart, FigurePlace::Below(54));
}

fn record<'a>(moment: &Moment<'a>) -> &'a BrokerRecord {
    match moment.memory(BROKER) {
        Some(Node::Broker(broker)) => &broker.record,
        Some(_) | None => &moment.storages[BROKER.index()].disk.broker,
    }
}

fn recorded<'a>(moment: &Moment<'a>) -> &'a [QueuedPayment] {
    &moment.storages[moment.config.ledger().index()].disk.ledger
}

fn is_full(moment: &Moment<'_>) -> bool {
    moment.config.capacity.is_some_and(|max| record(moment).queue.len() >= max as usize)
}

fn consumers(moment: &Moment<'_>) -> Vec<NodeId> {
    let members = moment.members.iter();
    members.filter(|member| member.class == "consumer").map(|member| member.id).collect()
}

/// The payment that a consumer checks, or is having recorded.
fn payment_at(moment: &Moment<'_>, node: NodeId) -> Option<Payment> {
    let Node::Consumer(consumer) = moment.memory(node)? else { return None };
    match consumer.state {
        ConsumerState::Working(queued) | ConsumerState::Recording(queued) => Some(queued.payment),
        ConsumerState::Free(_) => None,
    }
}

/// Each payment has a colour of its own, from the number at the end of its name.
fn tint(payment: Value) -> Tint {
    let Value::Label(name) = payment else { return Tint::Plain };
    Tint::Hue(name.as_str().get(1..).and_then(|number| number.parse().ok()).unwrap_or(1))
}

fn cell(payment: Payment, filled: bool) -> Cell {
    let tint = if payment.faulty { Tint::Warning } else { tint(payment.label().into()) };
    Cell::new(Phrase::of(payment.label()), tint, filled)
}

fn about(id: &'static str, payment: impl Into<Value>) -> Phrase {
    Phrase::new(id).with("payment", payment)
}

/// The payments of the queue that pass a test. One that a consumer has got is filled.
fn queued_cells(moment: &Moment<'_>, is_wanted: impl Fn(Payment) -> bool) -> Content {
    let is_delivered = |offset| match moment.memory(BROKER) {
        Some(Node::Broker(broker)) => broker.delivered.get(offset).is_some(),
        Some(_) | None => false,
    };
    let wanted = || record(moment).queue.iter().filter(|queued| is_wanted(queued.payment));
    cells(wanted().map(|it| cell(it.payment, is_delivered(it.offset))), wanted().count())
}

fn partition_rows(moment: &Moment<'_>) -> Vec<Row> {
    let row = |number: u32| {
        let queue = queued_cells(moment, |it| moment.config.partition(it.account) == number);
        Row::new(Phrase::new("partition").with("number", number + 1), queue).on_disk()
    };
    (0..moment.config.partitions).map(row).collect()
}

/// Whether many payments wait, and a free consumer is exchanging messages with the broker.
fn is_between_payments(moment: &Moment<'_>, consumer: NodeId) -> bool {
    let ways = [(consumer, BROKER), (BROKER, consumer)];
    record(moment).queue.len() > FEW
        && moment.in_flight.iter().any(|&(from, to, _)| ways.contains(&(from, to)))
}
