//! The picture: where each payment is on its way from the producer to the ledger, and over time
//! either the same on lanes, or the length of a queue that has a limit.

mod payment_lanes;

use super::config::{BROKER, PRODUCER};
use super::protocol_info::note;
use super::{
    Broker, BrokerRecord, Config, ConsumerState, MessageQueue, Node, Payment, Producer,
    QueuedPayment,
};
use crate::shared::declare::service_cards::{cells, counted, dots, last_repeated, log};
use alloc::vec;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Card, Cell, Chart, Content, Figure, FigurePlace, Illustrated, Illustration, Phrase, Row,
    Series, Sign, Tint, Trace,
};
use faultline_kernel::{NodeSpec, Time, Value};

/// More waiting payments are dots, because their names have no space.
const NAMED_MAX: usize = 3;
/// With more consumers, lanes have no space.
const LANES_CONSUMERS_MAX: u32 = 3;

pub(super) fn illustrate(moment: &Illustrated<'_, MessageQueue>) -> Illustration {
    let (config, mut picture) = (moment.config, Illustration::default());
    let at_broker = &moment.storages[BROKER.index()];
    let broker = if let Some(Node::Broker(it)) = &at_broker.node { Some(it) } else { None };
    let record = broker.map_or(&at_broker.disk.broker, |broker| &broker.record);
    for ((member, node, disk), clock) in moment.nodes().zip(moment.clocks) {
        picture.cards.push(match (member.id, node) {
            (_, Some(Node::Producer(producer))) => producer_card(producer),
            (PRODUCER, _) => producer_card(&Producer::default()),
            (BROKER, _) => broker_card(config, record, broker, *clock),
            (id, _) if id == config.ledger() => ledger_card(&disk.ledger),
            _ => consumer_card(moment, member, node, broker),
        });
    }
    let consumers = moment.members.iter().filter(|member| member.class == "consumer");
    let ways = consumers.flat_map(|it| [(BROKER, it.id), (it.id, config.ledger())]);
    let ways = [(PRODUCER, BROKER)].into_iter().chain(ways);
    picture.traces = Some(ways.map(|(from, to)| Trace::arrow(from, to, Tint::Quiet)).collect());
    let recorded = moment.storages[config.ledger().index()].disk.ledger.len();
    let tally =
        Phrase::new("tally").with("stored", record.stored).with("recorded", recorded as u64);
    picture.tally = Some((tally, Tint::Plain));
    if config.capacity.is_some() || config.consumers > LANES_CONSUMERS_MAX {
        picture.figure = Some(Figure::Chart(lengths(moment, record.queue.len() as u64)));
        picture.figure_place = FigurePlace::Below(40);
    } else {
        picture.figure = Some(Figure::Lanes(payment_lanes::lanes(moment, record)));
        picture.figure_place = FigurePlace::Below(55);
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

fn broker_card(config: &Config, record: &BrokerRecord, broker: Option<&Broker>, now: Time) -> Card {
    let mut card = Card::new(Sign::new("ListOrdered"), Some(Phrase::new("broker")));
    let sent = |queued: &QueuedPayment| broker.and_then(|it| it.delivered.get(queued.offset));
    let delivered: Vec<_> = record.queue.iter().filter_map(|it| Some((it, sent(it)?))).collect();
    let waiting = record.queue.iter().filter(|it| sent(it).is_none());
    let waiting = waiting.map(|it| cell(it.payment, false));
    let waiting = match record.queue.len() - delivered.len() {
        len @ ..=NAMED_MAX => cells(waiting, len),
        len => dots(waiting.map(|cell| cell.tint), len),
    };
    let hidden = cells(delivered.iter().map(|it| cell(it.0.payment, true)), delivered.len());
    let mut hidden = Row::memory("delivered", hidden);
    // The bar is the visibility timeout that runs out next.
    let first = delivered.iter().map(|it| it.1.at + config.visibility).min();
    hidden.bar = first.map(|until| [until.since(now).0, config.visibility.0]);
    card.rows = vec![Row::disk("waiting", waiting)];
    card.rows.extend(config.level.acknowledges().then_some(hidden));
    if config.deliveries_max.is_some() {
        let dead = record.dead_letters.iter().map(|it| Phrase::of(it.payment.label()));
        let dead = dead.map(|label| Cell::new(label, Tint::Warning, true));
        card.rows.push(Row::disk("dead-letters", cells(dead, record.dead_letters.len())));
    }
    let is_full = config.capacity.is_some_and(|max| record.queue.len() >= max as usize);
    card.tint = is_full.then_some(Tint::Warning);
    card.status = Some(match delivered.iter().find(|it| it.1.attempts > 1) {
        _ if is_full => Phrase::new("is-full"),
        Some((queued, sent)) => about("redelivered", queued.payment).with("count", sent.attempts),
        None => counted("queued", record.queue.len()),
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
    card.rows.push(Row::memory("work", Content::Timer));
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

fn ledger_card(recorded: &[QueuedPayment]) -> Card {
    let mut card = Card::new(Sign::new("BookText"), Some(Phrase::new("ledger")));
    let number = |queued: &QueuedPayment| queued.payment.number;
    let repeated = last_repeated(recorded, number);
    card.tint = repeated.map(|_| Tint::Warning);
    card.status = Some(match repeated {
        Some(queued) => about("has-duplicate", queued.payment),
        None => counted("recorded", recorded.len()),
    });
    let entries = log(recorded, number, |queued| cell(queued.payment, true));
    card.rows.push(Row::new(Phrase::default(), entries).on_disk());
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
    chart.threshold = moment.config.capacity.map(|max| (max.into(), Phrase::new("capacity")));
    chart
}
