//! The picture: the subscriptions, the broker's queue for each subscriber, and the events that each
//! has processed.

use super::config::{BROKER, PUBLISHER};
use super::{BrokerRecord, Config, Disk, Event, Filter, Node, PubSub, Topic};
use crate::shared::declare::service_cards::{cells, counted, last_repeated, log};
use alloc::vec;
use faultline_kernel::illustration::{
    Card, Cell, Content, Illustrated, Illustration, Phrase, Row, Sign, Tint, Trace,
};
use faultline_kernel::{NodeId, NodeSpec};

/// The card of the broker lists the queues of so many subscribers.
const QUEUES_MAX: usize = 6;

pub(super) fn illustrate(moment: &Illustrated<'_, PubSub>) -> Illustration {
    let (config, mut picture) = (moment.config, Illustration::default());
    let record = &moment.storages[BROKER.index()].disk.broker;
    for (member, node, disk) in moment.nodes() {
        picture.cards.push(match member.id {
            PUBLISHER => publisher_card(node),
            BROKER => broker_card(config, record),
            _ => subscriber_card(config, member, node, disk),
        });
    }
    let subscription = |subscriber: NodeId| match record
        .sessions
        .iter()
        .find(|session| session.subscriber == subscriber)
    {
        Some(it) => Trace::arrow(BROKER, subscriber, Tint::Quiet).saying(Phrase::of(it.filter)),
        None => Trace::line(BROKER, subscriber).weak(),
    };
    let subscriptions = config.subscriber_nodes().map(subscription);
    picture.traces =
        Some(subscriptions.chain([Trace::arrow(PUBLISHER, BROKER, Tint::Quiet)]).collect());
    picture
}

/// An event in the colour of its topic. If it is the only one of its row, it says what it is.
fn cell(event: Event, row_len: usize, filled: bool) -> Cell {
    let id = match event.topic {
        _ if row_len > 1 => "event",
        Topic::NewOrder => "new-order",
        Topic::PaidOrder => "paid-order",
        Topic::Price => "price",
    };
    Cell::new(
        Phrase::new(id).with("event", event.number),
        Tint::Hue(event.topic as u64 + 1),
        filled,
    )
}

fn events<'a>(all: impl ExactSizeIterator<Item = &'a Event>, filled: bool) -> Content {
    let len = all.len();
    cells(all.map(|event| cell(*event, len, filled)), len)
}

fn publisher_card(node: Option<&Node>) -> Card {
    let mut card = Card::new(Sign::new("Store"), Some(Phrase::new("publisher")));
    let last = if let Some(Node::Publisher(it)) = node { it.last_published } else { None };
    card.rows.push(Row::memory("published", events(last.iter(), true)));
    card
}

fn broker_card(config: &Config, record: &BrokerRecord) -> Card {
    let mut card = Card::new(Sign::new("Share2"), Some(Phrase::new("broker")));
    let has_queues = config.level.acknowledges();
    card.status = Some(Phrase::new(if has_queues { "has-queues" } else { "sends-once" }));
    for subscriber in config.subscriber_nodes().take(if has_queues { QUEUES_MAX } else { 0 }) {
        let session = record.sessions.iter().find(|session| session.subscriber == subscriber);
        let queue = session.map_or(Content::Nothing, |it| events(it.queue.iter(), false));
        card.rows.push(Row::new(Phrase::of(subscriber), queue).on_disk());
    }
    card.rows.push(Row::disk("retained", events(record.retained.iter(), true)));
    card
}

fn subscriber_card(config: &Config, member: &NodeSpec, node: Option<&Node>, disk: &Disk) -> Card {
    let filter = config.filter_of(member.id);
    let (sign, name) = match filter {
        Filter::NewOrders => (Sign::new("Mail"), "mailer"),
        Filter::Orders => (Sign::new("Package"), "warehouse"),
        Filter::Everything => (Sign::new("ChartColumn"), "analytics"),
    };
    let round = member.rank as usize / Filter::ALL.len();
    let mut card = Card::new(sign, Some(counted(name, round + 1)));
    let subscriber = if let Some(Node::Subscriber(it)) = node { Some(it) } else { None };
    let (processed, number) = (&disk.processed, |event: &Event| event.number);
    let unwanted = processed.last().filter(|event| !filter.matches(event.topic));
    let repeated = last_repeated(processed, number);
    let is_slow = config.work_of(member.id) > config.work;
    card.status = Some(match (repeated, unwanted) {
        (Some(event), _) => Phrase::new("has-repeated").with("event", event.number),
        (_, Some(event)) => Phrase::new("has-unwanted").with("topic", event.topic),
        _ if !subscriber.is_some_and(|it| it.subscribed) => Phrase::new("has-no-subscription"),
        _ => Phrase::new(if is_slow { "wants-slowly" } else { "wants" }).with("filter", filter),
    });
    card.tint = repeated.or(unwanted).map(|_| Tint::Warning);
    let working = subscriber.map_or(Content::Nothing, |it| events(it.queue.iter(), false));
    let done = log(processed, number, |event| cell(*event, processed.len(), true));
    card.rows = vec![Row::disk("done", done), Row::memory("working", working)];
    card
}
