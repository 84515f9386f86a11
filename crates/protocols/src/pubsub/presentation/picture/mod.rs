//! The views of publish and subscribe, and what they all read of it.

mod graph;
mod queues;
mod timeline;
mod traffic;

use crate::pubsub::config::{BROKER, PUBLISHER};
use crate::pubsub::{BrokerRecord, Event, Filter, Node, PubSub, Session, Subscriber, Topic};
use crate::shared::presentation::box_lines::replace_status;
use crate::shared::presentation::service_cards::{cells, counted};
use crate::shared::presentation::service_graph::{fill_stage, keep_rows_of, set_rows};
use alloc::collections::BTreeSet;
use alloc::vec;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Cell, Content, Density, Figure, Illustrated, Illustration, Lanes, Phrase, Row, Tint,
};
use faultline_kernel::{Choice, NodeId, Value};

/// So many subscribers have space in a magnified picture, on lanes and on a board.
const FEW_SUBSCRIBERS: usize = 3;
/// The card of the broker lists the queues of so many subscribers.
const QUEUES_MAX: usize = 6;

type Moment<'a> = Illustrated<'a, PubSub>;

#[derive(Clone, Copy, PartialEq, Eq, Debug, Choice)]
pub(crate) enum View {
    /// The latest event, the filters, and what is queued or processed for each subscriber.
    Graph,
    /// The same with the broker's queue for each subscriber.
    Overview,
    /// Which topics each subscriber wants, and which it got.
    Topics,
    /// The deliveries to several subscribers along the time.
    Deliveries,
    /// The deliveries to one subscriber along the time.
    Subscriber,
    /// The queue of each subscriber beside its work.
    Queues,
}

pub(crate) fn illustrate(moment: &Moment<'_>) -> Illustration {
    let mut picture = graph::picture(moment);
    picture.density = (subscribers(moment).len() <= FEW_SUBSCRIBERS).then_some(Density::Medium);
    let view = moment.view::<View>();
    picture.has_quiet_clients = !matches!(view, View::Graph | View::Overview);
    match view {
        View::Graph => picture = traffic::with_traffic(picture),
        View::Overview => add_queues(&mut picture, moment),
        View::Topics => add_topics(&mut picture, moment),
        View::Deliveries => show_lanes(&mut picture, moment, timeline::of_several(moment)),
        View::Subscriber => show_lanes(&mut picture, moment, timeline::of_one(moment)),
        View::Queues => fill_stage(&mut picture, Figure::Tree(queues::board(moment))),
    }
    picture
}

fn subscribers(moment: &Moment<'_>) -> Vec<NodeId> {
    moment.config.subscriber_nodes().collect()
}

fn record<'a>(moment: &Moment<'a>) -> &'a BrokerRecord {
    &moment.storages[BROKER.index()].disk.broker
}

fn session<'a>(moment: &Moment<'a>, node: NodeId) -> Option<&'a Session> {
    record(moment).sessions.iter().find(|session| session.subscriber == node)
}

/// The events that the broker keeps for a subscriber.
fn queue_for<'a>(moment: &Moment<'a>, node: NodeId) -> &'a [Event] {
    session(moment, node).map_or(&[], |session| &session.queue)
}

fn subscriber<'a>(moment: &Moment<'a>, node: NodeId) -> Option<&'a Subscriber> {
    if let Node::Subscriber(subscriber) = moment.memory(node)? { Some(subscriber) } else { None }
}

fn at_work<'a>(moment: &Moment<'a>, node: NodeId) -> Option<&'a Event> {
    subscriber(moment, node)?.queue.front()
}

fn processed<'a>(moment: &Moment<'a>, node: NodeId) -> &'a [Event] {
    &moment.storages[node.index()].disk.processed
}

/// The event on which a subscriber works, or else the last that it has processed.
fn last_event<'a>(moment: &Moment<'a>, node: NodeId) -> Option<&'a Event> {
    at_work(moment, node).or(processed(moment, node).last())
}

fn about(id: &'static str, event: impl Into<Value>) -> Phrase {
    Phrase::new(id).with("event", event)
}

/// An event in the colour of its topic. If it is the only one of its row, it says what it is.
fn event_cell(event: Event, row: &[Event], filled: bool) -> Cell {
    let words = match event.topic {
        _ if row.len() > 1 => Phrase::of(event.number),
        Topic::NewOrder => about("new-order", event.number),
        Topic::PaidOrder => about("paid-order", event.number),
        Topic::Price => about("price", event.number),
    };
    Cell::new(words, Tint::Hue(event.topic as u64 + 1), filled)
}

/// Events that wait at the broker.
fn kept(events: &[Event]) -> Content {
    cells(events.iter().map(|event| event_cell(*event, events, false)), events.len())
}

/// The lanes show what each node did last, so the boxes say what has come of it: how many events
/// the broker still keeps, and how many emails have been sent.
fn show_lanes(picture: &mut Illustration, moment: &Moment<'_>, lanes: Lanes) {
    let queued = record(moment).sessions.iter().flat_map(|session| &session.queue);
    let events: BTreeSet<&Event> = queued.chain(&record(moment).retained).collect();
    replace_status(&mut picture.cards[BROKER.index()], Some(counted("keeps-events", events.len())));
    for node in subscribers(moment) {
        if moment.config.filter_of(node) == Filter::NewOrders && !moment.past.is_named(node) {
            let status = counted("has-mailed", processed(moment, node).len());
            replace_status(&mut picture.cards[node.index()], Some(status));
        }
    }
    fill_stage(picture, Figure::Lanes(lanes));
}

/// The broker has a row for each queue, so the links do not count them.
fn add_queues(picture: &mut Illustration, moment: &Moment<'_>) {
    if moment.config.level.acknowledges() {
        let queue = |node| Row::new(Phrase::of(node), kept(queue_for(moment, node))).on_disk();
        let queues = moment.subject.choose(&subscribers(moment), QUEUES_MAX).into_iter().map(queue);
        let mut retained = Row::disk("retained", kept(&record(moment).retained));
        retained.is_detail = record(moment).retained.is_empty();
        set_rows(picture, BROKER, queues.chain([retained]).collect());
        picture.trails.iter_mut().flatten().for_each(|link| link.words = None);
    }
}

/// The filter of each subscriber above the topic of its last event.
fn add_topics(picture: &mut Illustration, moment: &Moment<'_>) {
    keep_rows_of(picture, &[PUBLISHER]);
    picture.trails.iter_mut().flatten().for_each(|link| link.words = None);
    for node in subscribers(moment) {
        let (card, filter) = (&mut picture.cards[node.index()], moment.config.filter_of(node));
        if session(moment, node).is_some() {
            card.status = Some(Phrase::new(match filter {
                Filter::NewOrders => "wants-new",
                Filter::Orders => "wants-orders",
                Filter::Everything => "wants-all",
            }));
        }
        let got = last_event(moment, node).map(|event| {
            let tint = if filter.matches(event.topic) { Tint::Good } else { Tint::Warning };
            Cell::new(Phrase::of(event.topic), tint, true)
        });
        let wants = Row::memory("wants", Content::plain(Phrase::of(filter)));
        let got = Row::disk("got", Content::Cells(got.into_iter().collect(), 0));
        set_rows(picture, node, vec![wants, got]);
    }
}
