//! The picture: where each payment is on its way from the producer to the ledger, and the length of
//! the queue over time. The focus `contents` adds what has come and gone, `places` draws the queue
//! large, and the others follow payments on lanes.

mod payment_bars;
mod payment_lanes;
mod places;
mod totals;

use super::config::{BROKER, PRODUCER};
use super::protocol_info::note;
use super::{
    Broker, BrokerRecord, ConsumerState, Message, MessageQueue, Node, Payment, Producer,
    QueuedPayment,
};
use crate::shared::declare::service_cards::{cells, counted, dots, last_repeated};
use crate::shared::declare::service_lanes::TIMELINE_STAGE;
use alloc::vec;
use faultline_kernel::illustration::{
    Card, Cell, Figure, FigurePlace, Illustrated, Illustration, InFlight, Phrase, Row, Sign, Tint,
    Trace,
};
use faultline_kernel::{NodeSpec, Value};

/// More waiting payments are dots, because their names have no space.
const NAMED_MAX: usize = 3;
/// So many partitions can have a row each.
const PARTITIONS_MAX: u32 = 4;
/// With more consumers, the picture needs all of any stage.
const MAGNIFIED_CONSUMERS_MAX: u32 = 2;
/// The colour of a long queue.
const WAITING: Tint = Tint::Hue(2);

type Moment<'a> = Illustrated<'a, MessageQueue>;

pub(super) fn illustrate(moment: &Moment<'_>) -> Illustration {
    let (config, mut picture) = (moment.config, Illustration::default());
    let at_broker = &moment.storages[BROKER.index()];
    let broker = if let Some(Node::Broker(it)) = &at_broker.node { Some(it) } else { None };
    let record = broker.map_or(&at_broker.disk.broker, |broker| &broker.record);
    let is_timeline = matches!(moment.focus, "timeline" | "consumers" | "first" | "partitions");
    let followed = payment_lanes::followed(moment, record);
    for (member, node, disk) in moment.nodes() {
        picture.cards.push(match (member.id, node) {
            (_, Some(Node::Producer(producer))) => producer_card(producer),
            (PRODUCER, _) => producer_card(&Producer::default()),
            (BROKER, _) => broker_card(moment, record, broker),
            (id, _) if id == config.ledger() => ledger_card(&disk.ledger, followed),
            _ => consumer_card(moment, member, node, broker),
        });
    }
    let consumers = moment.members.iter().filter(|member| member.class == "consumer");
    let ways = consumers.flat_map(|it| [(BROKER, it.id), (it.id, config.ledger())]);
    let ways = [(PRODUCER, BROKER)].into_iter().chain(ways);
    picture.traces = Some(ways.map(|(from, to)| Trace::arrow(from, to, Tint::Quiet)).collect());
    picture.stage_needed = (config.consumers <= MAGNIFIED_CONSUMERS_MAX).then_some(TIMELINE_STAGE);
    if is_timeline {
        picture.figure = Some(Figure::Lanes(payment_lanes::lanes(moment, record, followed)));
        picture.figure_place = FigurePlace::Alone;
        if config.deliveries_max.is_some() || moment.focus == "partitions" {
            // All deliveries of a payment should be in sight, or all partitions.
            picture.stage_needed = picture.stage_needed.map(|_| [800, 480]);
        }
    } else if moment.focus == "places" {
        picture.figure = Some(Figure::Tree(places::board(moment, record)));
        (picture.figure_place, picture.stage_needed) = (FigurePlace::Alone, Some(TIMELINE_STAGE));
    } else {
        let (chart, percent) = match moment.focus {
            "contents" => (totals::totals(moment, record), 62),
            _ => (totals::lengths(moment, record), 50),
        };
        picture.figure = Some(Figure::Chart(chart));
        (picture.figure_place, picture.has_much_traffic) = (FigurePlace::Below(percent), true);
    }
    picture.has_quiet_clients = !moment.focus.is_empty();
    picture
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

fn producer_card(producer: &Producer) -> Card {
    let mut card = Card::new(Sign::new("Send"), Some(Phrase::new("producer")));
    card.status = Some(counted("unconfirmed", producer.open.len()));
    card
}

fn broker_card(moment: &Moment<'_>, record: &BrokerRecord, broker: Option<&Broker>) -> Card {
    let config = moment.config;
    let mut card = Card::new(Sign::new("ListOrdered"), Some(Phrase::new("broker")));
    let is_out =
        |it: &QueuedPayment| broker.is_some_and(|to| to.delivered.get(it.offset).is_some());
    // A payment that a consumer has got is filled.
    let queue = record.queue.iter().map(|it| cell(it.payment, is_out(it)));
    card.rows = vec![match record.queue.len() {
        len @ ..=NAMED_MAX => Row::disk("queue", cells(queue, len)),
        len => Row::new(Phrase::default(), dots(queue.map(|cell| cell.tint), len)).on_disk(),
    }];
    if moment.focus == "contents" {
        let all = dots(core::iter::repeat(WAITING), record.queue.len());
        card.rows = vec![Row::new(Phrase::default(), all).on_disk()];
    }
    if moment.focus == "partitions"
        && config.deliveries_max.is_none()
        && config.partitions <= PARTITIONS_MAX
    {
        let row = |number: u32| {
            let own =
                record.queue.iter().filter(|it| config.partition(it.payment.account) == number);
            let queue = cells(own.clone().map(|it| cell(it.payment, is_out(it))), own.count());
            Row::new(Phrase::new("partition").with("number", number + 1), queue).on_disk()
        };
        card.rows = (0..config.partitions).map(row).collect();
    }
    if config.deliveries_max.is_some() {
        let dead = record.dead_letters.iter().map(|it| Phrase::of(it.payment.label()));
        let dead = dead.map(|label| Cell::new(label, Tint::Warning, true));
        card.rows.push(match record.dead_letters.len() {
            0 => Row::blank(),
            len => Row::disk("dead-letters", cells(dead, len)),
        });
    }
    card.is_filled = config.capacity.is_some_and(|max| record.queue.len() >= max as usize);
    let usual = if moment.focus == "contents" { WAITING } else { Tint::Plain };
    card.tint = Some(if card.is_filled { Tint::Warning } else { usual });
    card.status = Some(match card.is_filled {
        true => Phrase::new("is-full"),
        false => counted("queued", record.queue.len()),
    });
    card
}

fn consumer_card(
    moment: &Moment<'_>,
    member: &NodeSpec,
    node: Option<&Node>,
    broker: Option<&Broker>,
) -> Card {
    let config = moment.config;
    let name = Phrase::new("consumer").with("number", member.rank + 1);
    let mut card = Card::new(Sign::new("Cog"), Some(name));
    let Some(Node::Consumer(consumer)) = node else { return card };
    card.tint = Some(Tint::Plain);
    let is_slow = config.work_of(member.id) > config.work;
    card.status = Some(match consumer.state {
        ConsumerState::Working(it) if is_slow => about("checks-slowly", it.payment.label()),
        ConsumerState::Working(it) => about("checks", it.payment.label()),
        ConsumerState::Recording(it) => about("checks", it.payment.label()),
        ConsumerState::Free(_) => {
            // It has failed on a payment for which the broker still waits.
            let failures = moment.past.notes(&[note::FAILS]);
            let failure = failures.iter().rfind(|it| it.1 == member.id).map(|it| it.2.args[0]);
            let mut queue = broker.iter().flat_map(|broker| &broker.record.queue);
            match failure.and_then(|label| queue.find(|it| label == it.payment.label().into())) {
                Some(queued) => {
                    card.tint = Some(Tint::Warning);
                    about("has-failed", queued.payment.label())
                }
                None if moment.in_flight.iter().any(|it| is_served(it, member)) => {
                    Phrase::new("fetches")
                }
                None => Phrase::new("is-idle"),
            }
        }
    });
    card
}

/// Whether a message asks for the next payment of a consumer, or brings it.
fn is_served((from, to, message): &InFlight<'_, MessageQueue>, consumer: &NodeSpec) -> bool {
    matches!(message, Message::Fetch { .. } | Message::Deliver(_))
        && [*from, *to].contains(&consumer.id)
}

/// Where one payment is followed, the ledger speaks of that one alone.
fn ledger_card(recorded: &[QueuedPayment], followed: Option<Value>) -> Card {
    let mut card = Card::new(Sign::new("BookText"), Some(Phrase::new("ledger")));
    let repeated = last_repeated(recorded, |queued| queued.payment.number);
    let has = |payment| recorded.iter().rev().any(|it| payment == it.payment.label().into());
    let (status, tint) = match (repeated, followed) {
        (Some(queued), _) => (about("has-duplicate", queued.payment.label()), Tint::Warning),
        (None, Some(payment)) if has(payment) => (about("has", payment), Tint::Good),
        (None, Some(payment)) => (about("lacks", payment), Tint::Plain),
        (None, None) if recorded.is_empty() => (counted("recorded", 0), Tint::Plain),
        (None, None) => (counted("recorded", recorded.len()), Tint::Good),
    };
    (card.status, card.tint, card.is_filled) = (Some(status), Some(tint), repeated.is_some());
    card
}
