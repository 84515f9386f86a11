//! The picture: the subscriptions, the broker's queue for each subscriber, and the events that each
//! has processed. The other focuses have only the topics or the queues, or are timelines.

mod queues;
mod timeline;

use super::config::{BROKER, PUBLISHER};
use super::{BrokerRecord, Config, Disk, Event, Filter, Node, PubSub, Topic};
use crate::shared::declare::service_cards::{cells, counted, last_repeated, log};
use crate::shared::declare::service_lanes::TIMELINE_STAGE;
use alloc::vec;
use faultline_kernel::illustration::{
    Card, Cell, Content, Figure, FigurePlace, Illustrated, Illustration, Phrase, Row, Sign, Tint,
    Trace,
};
use faultline_kernel::{NodeId, NodeSpec, Value};

/// The card of the broker lists the queues of so many subscribers.
const QUEUES_MAX: usize = 6;
/// With more subscribers, the picture needs all of any stage.
const MAGNIFIED_SUBSCRIBERS_MAX: u32 = 3;

type Moment<'a> = Illustrated<'a, PubSub>;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Focus {
    Usual,
    /// Which topics each subscriber wants, and which it got.
    Topics,
    /// The deliveries to all subscribers.
    Deliveries,
    /// Those to the first subscriber, and the numbers that it knows.
    First,
    /// Those to the last subscriber, which may come late.
    Last,
    /// How long the subscribers work.
    Work,
}

pub(super) fn illustrate(moment: &Moment<'_>) -> Illustration {
    let (config, mut picture) = (moment.config, Illustration::default());
    let focus = match moment.focus {
        "topics" => Focus::Topics,
        "deliveries" => Focus::Deliveries,
        "first" => Focus::First,
        "last" => Focus::Last,
        "work" | "queues" => Focus::Work,
        _ => Focus::Usual,
    };
    let record = &moment.storages[BROKER.index()].disk.broker;
    for (member, node, disk) in moment.nodes() {
        picture.cards.push(match member.id {
            PUBLISHER => publisher_card(node),
            BROKER => broker_card(config, record, focus),
            _ => subscriber_card(moment, focus, (member, node, disk)),
        });
    }
    let subscription = |subscriber: NodeId| match record
        .sessions
        .iter()
        .find(|session| session.subscriber == subscriber)
    {
        Some(_) if focus == Focus::Topics => Trace::line(BROKER, subscriber),
        Some(it) => Trace::arrow(BROKER, subscriber, Tint::Quiet).saying(Phrase::of(it.filter)),
        None => Trace::line(BROKER, subscriber).weak(),
    };
    let subscriptions = config.subscriber_nodes().map(subscription);
    picture.traces = Some(subscriptions.chain([Trace::line(PUBLISHER, BROKER)]).collect());
    if !matches!(focus, Focus::Usual | Focus::Topics) {
        picture.figure = Some(match moment.focus {
            "queues" => Figure::Tree(queues::board(moment)),
            _ => Figure::Lanes(timeline::lanes(moment, focus)),
        });
        picture.figure_place = FigurePlace::Alone;
        picture.has_quiet_clients = true;
    }
    picture.has_quiet_clients |= focus == Focus::Topics;
    let is_sparse = config.subscribers <= MAGNIFIED_SUBSCRIBERS_MAX;
    picture.stage_needed = is_sparse.then_some(TIMELINE_STAGE);
    picture
}

fn event_phrase(id: &'static str, event: Value) -> Phrase {
    Phrase::new(id).with("event", event)
}

/// An event in the colour of its topic. If it is the only one of its row, it says what it is.
fn cell(event: Event, row_len: usize, filled: bool) -> Cell {
    let id = match event.topic {
        _ if row_len > 1 => "event",
        Topic::NewOrder => "new-order",
        Topic::PaidOrder => "paid-order",
        Topic::Price => "price",
    };
    Cell::new(event_phrase(id, event.number.into()), Tint::Hue(event.topic as u64 + 1), filled)
}

fn events<'a>(all: impl ExactSizeIterator<Item = &'a Event>, filled: bool) -> Content {
    let len = all.len();
    cells(all.map(|event| cell(*event, len, filled)), len)
}

fn publisher_card(node: Option<&Node>) -> Card {
    let mut card = Card::new(Sign::new("Store"), Some(Phrase::new("publisher")));
    let last = if let Some(Node::Publisher(it)) = node { it.last_published } else { None };
    card.status = last.map(|event| event_phrase("published", event.number.into()));
    card
}

fn broker_card(config: &Config, record: &BrokerRecord, focus: Focus) -> Card {
    let mut card = Card::new(Sign::new("Share2"), Some(Phrase::new("broker")));
    let has_queues = config.level.acknowledges();
    card.status = Some(Phrase::new(match focus {
        Focus::Topics | Focus::Last => "passes-on",
        _ if has_queues => "has-queues",
        Focus::Usual | Focus::Deliveries | Focus::First | Focus::Work => "sends-once",
    }));
    if focus == Focus::Usual {
        let listed = config.subscriber_nodes().take(if has_queues { QUEUES_MAX } else { 0 });
        let queue = |it: NodeId| Row::new(Phrase::of(it), queue_of(record, it)).on_disk();
        card.rows = listed.map(queue).collect();
        card.rows.push(Row::disk("retained", events(record.retained.iter(), true)));
    }
    card
}

fn queue_of(record: &BrokerRecord, subscriber: NodeId) -> Content {
    let session = record.sessions.iter().find(|session| session.subscriber == subscriber);
    session.map_or(Content::Nothing, |it| events(it.queue.iter(), false))
}

fn subscriber_card(
    moment: &Moment<'_>,
    focus: Focus,
    (member, node, disk): (&NodeSpec, Option<&Node>, &Disk),
) -> Card {
    let filter = moment.config.filter_of(member.id);
    let (sign, name, job, wish) = match filter {
        Filter::NewOrders => (Sign::new("Mail"), "mailer", "mails", "wants-new"),
        Filter::Orders => (Sign::new("Package"), "warehouse", "packs", "wants-orders"),
        Filter::Everything => (Sign::new("ChartColumn"), "analytics", "counts", "wants-all"),
    };
    let round = member.rank as usize / Filter::ALL.len();
    let mut card = Card::new(sign, Some(counted(name, round + 1)));
    let subscriber = if let Some(Node::Subscriber(it)) = node { Some(it) } else { None };
    let (processed, number) = (&disk.processed, |event: &Event| event.number);
    let working = subscriber.and_then(|it| it.queue.front());
    let last = working.or(processed.last());
    let is_unwanted = last.is_some_and(|event| !filter.matches(event.topic));
    card.is_filled = is_unwanted || last_repeated(processed, number).is_some();
    let first = moment.config.subscriber_nodes().next().map(|it| moment.config.work_of(it));
    let is_slow = focus == Focus::Work && first < Some(moment.config.work_of(member.id));
    card.tint = (card.is_filled || is_slow).then_some(Tint::Warning);
    card.status = Some(match working {
        _ if !subscriber.is_some_and(|it| it.subscribed) => Phrase::new("has-no-subscription"),
        _ if focus == Focus::Work => {
            Phrase::new("needs").with("work", moment.config.work_of(member.id))
        }
        _ if focus == Focus::Topics => Phrase::new(wish),
        Some(event) => event_phrase("works", event.number.into()),
        None if focus == Focus::First => counted("has-mailed", processed.len()),
        None => Phrase::new(job),
    });
    card.rows = match focus {
        Focus::Topics => {
            let tint = if is_unwanted { Tint::Warning } else { Tint::Good };
            let got = last.map(|event| Cell::new(Phrase::of(event.topic), tint, true));
            let wants = Row::memory("wants", Content::plain(Phrase::of(filter)));
            vec![wants, Row::disk("got", Content::Cells(got.into_iter().collect(), 0))]
        }
        Focus::Work => {
            let sessions = &moment.storages[BROKER.index()].disk.broker.sessions;
            let queue = sessions.iter().find(|it| it.subscriber == member.id).map(|it| &it.queue);
            let all =
                queue.into_iter().flatten().map(|it| timeline::numbered(it.number.into(), true));
            vec![Row::disk("queue", cells(all, queue.map_or(0, |it| it.len())))]
        }
        // A row on disk would seem to be the numbers, whose place the lane shows.
        Focus::First | Focus::Last => vec![],
        Focus::Usual | Focus::Deliveries => {
            vec![Row::disk("done", log(processed, number, |it| cell(*it, processed.len(), true)))]
        }
    };
    card
}
