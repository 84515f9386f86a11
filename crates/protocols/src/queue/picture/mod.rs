//! The picture: where each payment is on its way from the producer to the ledger, and the length of
//! the queue over time. The focus `contents` has the queue as a row, and the others follow each
//! payment on lanes.

mod contents;
mod payment_lanes;

use super::config::{BROKER, PRODUCER};
use super::protocol_info::note;
use super::{
    Broker, BrokerRecord, ConsumerState, MessageQueue, Node, Payment, Producer, QueuedPayment,
};
use crate::shared::declare::service_cards::{cells, counted, dots, last_repeated, log};
use crate::shared::declare::service_lanes::TIMELINE_STAGE;
use alloc::vec;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Card, Cell, Chart, Figure, FigurePlace, Illustrated, Illustration, Phrase, Row, Series, Sign,
    Tint, Trace,
};
use faultline_kernel::{NodeSpec, Time, Value};

/// More waiting payments are dots, because their names have no space.
const NAMED_MAX: usize = 3;
/// So many partitions can have a row each.
const PARTITIONS_MAX: u32 = 4;
/// With more consumers, the picture needs all of any stage.
const MAGNIFIED_CONSUMERS_MAX: u32 = 2;

pub(super) fn illustrate(moment: &Illustrated<'_, MessageQueue>) -> Illustration {
    let (config, mut picture) = (moment.config, Illustration::default());
    let at_broker = &moment.storages[BROKER.index()];
    let broker = if let Some(Node::Broker(it)) = &at_broker.node { Some(it) } else { None };
    let record = broker.map_or(&at_broker.disk.broker, |broker| &broker.record);
    let is_timeline = matches!(moment.focus, "timeline" | "consumers" | "first" | "partitions");
    for (member, node, disk) in moment.nodes() {
        picture.cards.push(match (member.id, node) {
            (_, Some(Node::Producer(producer))) => producer_card(producer),
            (PRODUCER, _) => producer_card(&Producer::default()),
            (BROKER, _) => broker_card(moment, record, broker),
            (id, _) if id == config.ledger() => ledger_card(&disk.ledger, is_timeline),
            _ => consumer_card(moment, member, node, broker),
        });
    }
    let consumers = moment.members.iter().filter(|member| member.class == "consumer");
    let ways = consumers.flat_map(|it| [(BROKER, it.id), (it.id, config.ledger())]);
    let ways = [(PRODUCER, BROKER)].into_iter().chain(ways);
    picture.traces = Some(ways.map(|(from, to)| Trace::arrow(from, to, Tint::Quiet)).collect());
    picture.stage_needed = (config.consumers <= MAGNIFIED_CONSUMERS_MAX).then_some(TIMELINE_STAGE);
    if is_timeline {
        picture.figure = Some(Figure::Lanes(payment_lanes::lanes(moment, record)));
        picture.figure_place = FigurePlace::Alone;
        picture.has_quiet_clients = true;
        if config.deliveries_max.is_some() || moment.focus == "partitions" {
            // All deliveries of a payment should be in sight, or all partitions.
            picture.stage_needed = picture.stage_needed.map(|_| [800, 480]);
        }
    } else if moment.focus == "contents" {
        picture.figure = Some(Figure::Grid(contents::grid(moment, record, broker)));
        (picture.figure_place, picture.has_much_traffic) = (FigurePlace::Below(46), true);
    } else {
        picture.figure = Some(Figure::Chart(lengths(moment, record.queue.len() as u64)));
        picture.figure_place = FigurePlace::Below(50);
        picture.has_much_traffic = true;
    }
    picture
}

/// A payment in the colour of its account.
fn cell(payment: Payment, filled: bool) -> Cell {
    Cell::new(Phrase::of(payment.label()), Tint::Hue(payment.account as u64 + 1), filled)
}

fn about(id: &'static str, payment: Payment) -> Phrase {
    Phrase::new(id).with("payment", payment.label())
}

fn producer_card(producer: &Producer) -> Card {
    let mut card = Card::new(Sign::new("Send"), Some(Phrase::new("producer")));
    card.status = Some(counted("unconfirmed", producer.open.len()));
    card
}

fn broker_card(
    moment: &Illustrated<'_, MessageQueue>,
    record: &BrokerRecord,
    broker: Option<&Broker>,
) -> Card {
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
        let all = dots(core::iter::repeat(contents::WAITING), record.queue.len());
        card.rows = vec![Row::new(Phrase::default(), all).on_disk()];
    }
    if moment.focus == "partitions" && config.partitions <= PARTITIONS_MAX {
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
    card.tint = Some(if card.is_filled { Tint::Warning } else { Tint::Hue(1) });
    card.status = Some(match card.is_filled {
        true => Phrase::new("is-full"),
        false => counted("queued", record.queue.len()),
    });
    card
}

fn consumer_card(
    moment: &Illustrated<'_, MessageQueue>,
    member: &NodeSpec,
    node: Option<&Node>,
    broker: Option<&Broker>,
) -> Card {
    let config = moment.config;
    let name = Phrase::new("consumer").with("number", member.rank + 1);
    let mut card = Card::new(Sign::new("Cog"), Some(name));
    let Some(Node::Consumer(consumer)) = node else { return card };
    let is_slow = config.work_of(member.id) > config.work;
    card.status = Some(match consumer.state {
        ConsumerState::Working(it) if is_slow => about("checks-slowly", it.payment),
        ConsumerState::Working(it) => about("checks", it.payment),
        ConsumerState::Recording(it) => about("records", it.payment),
        ConsumerState::Free(_) => {
            // It has failed on a payment for which the broker still waits.
            let failures = moment.past.notes(&[note::FAILS]);
            let failure = failures.iter().rfind(|it| it.1 == member.id).map(|it| it.2.args[0]);
            let mut queue = broker.iter().flat_map(|broker| &broker.record.queue);
            match failure.and_then(|label| queue.find(|it| label == it.payment.label().into())) {
                Some(queued) => {
                    card.tint = Some(Tint::Warning);
                    about("has-failed", queued.payment)
                }
                None => Phrase::new("is-idle").with("count", consumer.done),
            }
        }
    });
    card
}

fn ledger_card(recorded: &[QueuedPayment], is_timeline: bool) -> Card {
    let mut card = Card::new(Sign::new("BookText"), Some(Phrase::new("ledger")));
    let number = |queued: &QueuedPayment| queued.payment.number;
    let repeated = last_repeated(recorded, number);
    card.tint = Some(if repeated.is_some() { Tint::Warning } else { Tint::Good });
    card.is_filled = repeated.is_some();
    card.status = Some(match repeated {
        Some(queued) => about("has-duplicate", queued.payment),
        None => counted("recorded", recorded.len()),
    });
    let entries = log(recorded, number, |queued| cell(queued.payment, true));
    card.rows.extend(is_timeline.then(|| Row::disk("has", entries)));
    card
}

/// The length of the queue over time. It is counted back from now, as the first notes may be gone.
fn lengths(moment: &Illustrated<'_, MessageQueue>, mut length: u64) -> Chart {
    let kinds = [note::STORES, note::DELETES, note::DELIVERS_AND_DELETES, note::SETS_ASIDE];
    let mut points = Vec::new();
    for (time, _, told) in moment.past.notes(&kinds).into_iter().rev() {
        points.push((time, length));
        length = match (told.kind, told.args[1]) {
            (note::STORES, Value::Number(ahead)) => ahead,
            _ => length + 1,
        };
    }
    points.extend((length == 0).then_some((Time::ZERO, 0)));
    points.reverse();
    let series = Series::steps(None, Tint::Hue(1), points);
    let mut chart = Chart::new(Phrase::new("lengths"), vec![series]);
    let refused = moment.past.notes(&[note::REFUSES]);
    let capacity = counted("capacity", refused.len());
    chart.threshold = moment.config.capacity.map(|max| (max.into(), capacity));
    chart.marks.extend(refused.first().map(|it| (it.0, Phrase::new("refuses"), Tint::Warning)));
    chart
}
