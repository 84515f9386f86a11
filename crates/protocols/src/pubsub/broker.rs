//! The broker knows the subscribers, and passes each event to those who want it.

use super::config::PUBLISHER;
use super::node_state::{DiskWrite, Timer};
use super::protocol_info::note;
use super::{
    BrokerRecord, BrokerWrite, Event, Filter, HeldEvents, Message, Place, PubSub, Stamp, Stamps,
};
use crate::shared::collections::number_set::NumberSet;
use crate::shared::delivery::Unacknowledged;
use alloc::vec::Vec;
use faultline_kernel::{Cx, NodeId, Note, Time};

/// The memory of the broker.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Broker {
    /// What it knows, as it is or will be on disk.
    pub record: BrokerRecord,
    /// The event that each subscriber has been sent and has not acknowledged yet.
    pub sent: Unacknowledged<NodeId, Event>,
    /// The numbers of all events that it has stored.
    pub known: NumberSet,
    /// Events that have overtaken an earlier one.
    pub held: HeldEvents,
    /// The order of the events that it sends without waiting for acknowledgements.
    pub stamps: Stamps,
}

impl Broker {
    fn save(&mut self, write: BrokerWrite, cx: &mut impl Cx<PubSub>) {
        self.record.apply(write);
        cx.save(DiskWrite::Broker(write));
    }

    /// Sends an event once. It may be lost.
    fn send_once(&mut self, to: NodeId, event: Event, cx: &mut impl Cx<PubSub>) {
        let place = self.stamps.next(to, event.topic, cx);
        cx.send(to, Message::DeliverInOrder(event, place));
    }

    /// What a subscriber gets about its first event, until it replies.
    fn message(&self, to: NodeId, event: Event) -> Message {
        if self.record.released.contains(&to) {
            Message::Release(event)
        } else {
            Message::Deliver(event)
        }
    }
}

/// The broker starts, and goes on with the events on its disk.
pub(super) fn start(disk: &BrokerRecord, cx: &mut impl Cx<PubSub>) -> Broker {
    let known = disk.known.clone().into();
    let mut broker = Broker { record: disk.clone(), known, ..Broker::default() };
    if cx.now() > Time::ZERO {
        report_missing_sessions(&broker, cx);
        deliver(&mut broker, cx);
    }
    broker
}

/// A broker that has restarted may have lost subscriptions with its disk. In MQTT the subscribers
/// connect again, and learn from the reply that their sessions are gone (§3.2.2.1.1). Here there
/// are no connections, so the broker tells them until they have subscribed.
pub(super) fn report_missing_sessions(broker: &Broker, cx: &mut impl Cx<PubSub>) {
    for subscriber in cx.config().subscriber_nodes() {
        if broker.record.sessions.iter().all(|session| session.subscriber != subscriber) {
            cx.send(subscriber, Message::NoSession);
            cx.set_timer(Timer::Subscribe, cx.config().retry);
        }
    }
}

/// A subscriber wants the events whose topics match its filter. It asks again if it hears nothing,
/// and after each start.
pub(super) fn on_subscribe(
    broker: &mut Broker,
    subscriber: NodeId,
    filter: Filter,
    cx: &mut impl Cx<PubSub>,
) {
    let queue = cx.config().level.acknowledges();
    if broker.record.sessions.iter().all(|session| session.subscriber != subscriber) {
        cx.note(|| Note::new(note::ADDS_SUBSCRIBER, &[subscriber.into(), filter.into()]));
        broker.save(BrokerWrite::Subscribe { subscriber, filter, queue }, cx);
        for event in broker.record.retained.clone().iter().filter(|it| filter.matches(it.topic)) {
            let args = [subscriber.into(), event.topic.into(), event.number.into()];
            cx.note(|| Note::new(note::HAS_RETAINED, &args));
            if !queue {
                broker.send_once(subscriber, *event, cx);
            }
        }
    }
    cx.send(subscriber, Message::Subscribed);
    deliver(broker, cx);
}

/// An event comes from the publisher, perhaps before its turn, or after a later one.
pub(super) fn on_publish(
    broker: &mut Broker,
    event: Event,
    place: Place,
    cx: &mut impl Cx<PubSub>,
) {
    let latest = broker.record.latest.get(&event.topic).copied();
    match broker.held.arrive((event, place), latest, cx) {
        Some(in_turn) => {
            in_turn.into_iter().for_each(|(it, stamp)| take(broker, it, Some(stamp), cx))
        }
        None if cx.config().level.acknowledges() && broker.known.contains(event.number) => {
            recognise(event, cx);
        }
        // It is sent at most once, or its publisher has crashed: no acknowledgement is awaited.
        None => {
            cx.note(|| Note::new(note::IS_OVERTAKEN, &[event.number.into(), event.topic.into()]))
        }
    }
}

fn recognise(event: Event, cx: &mut impl Cx<PubSub>) {
    cx.note(|| Note::new(note::RECOGNISES, &[event.number.into()]));
    cx.send(PUBLISHER, Message::Stored(event));
}

/// It is the turn of this event. The acknowledgement waits until the event is on disk.
pub(super) fn take(
    broker: &mut Broker,
    event: Event,
    stamp: Option<Stamp>,
    cx: &mut impl Cx<PubSub>,
) {
    let (level, sabotage) = (cx.config().level, cx.config().sabotage);
    if level.recognises() && broker.known.contains(event.number) {
        return recognise(event, cx);
    }
    let ignore_filters = sabotage.ignore_filters;
    let sessions = broker.record.sessions.iter();
    let wanting = sessions.filter(|it| ignore_filters || it.filter.matches(event.topic));
    let subscribers: Vec<NodeId> = wanting.map(|session| session.subscriber).collect();
    let count = subscribers.len() as u32;
    let kind = if ignore_filters { note::PASSES_TO_ALL } else { note::PASSES_ON };
    cx.note(|| Note::new(kind, &[event.number.into(), event.topic.into(), count.into()]));
    let queue = level.acknowledges();
    broker.known.insert(event.number);
    broker.save(BrokerWrite::Store { event, queue, ignore_filters }, cx);
    if let Some(stamp) = stamp {
        broker.save(BrokerWrite::Advance(event.topic, stamp), cx);
    }
    match (queue, sabotage.confirm_early) {
        (true, true) => cx.send_without_waiting(PUBLISHER, Message::Stored(event)),
        (true, false) => cx.send(PUBLISHER, Message::Stored(event)),
        (false, _) => {
            subscribers.into_iter().for_each(|it| broker.send_once(it, event, cx));
        }
    }
    deliver(broker, cx);
}

/// Sends each subscriber the first event of its queue. The next one follows when that is
/// acknowledged. So a slow subscriber has a long queue, and the others do not notice it.
fn deliver(broker: &mut Broker, cx: &mut impl Cx<PubSub>) {
    for session in &broker.record.sessions {
        let (subscriber, first) = (session.subscriber, session.queue.first());
        if let Some(event) = first.filter(|_| broker.sent.get(subscriber).is_none()) {
            broker.sent.send(subscriber, *event, subscriber, cx.now());
            cx.send(subscriber, broker.message(subscriber, *event));
        }
    }
    set_timer(broker, cx);
}

fn set_timer(broker: &Broker, cx: &mut impl Cx<PubSub>) {
    match broker.sent.until_overdue(cx.now(), cx.config().retry) {
        // Then the timer is for the events that are held back.
        None if !cx.config().level.acknowledges() => {}
        Some(span) if !cx.config().sabotage.send_once => cx.set_timer(Timer::Retry, span),
        _ => cx.cancel_timer(Timer::Retry),
    }
}

/// A subscriber has processed an event.
pub(super) fn on_acknowledge(
    broker: &mut Broker,
    subscriber: NodeId,
    event: Event,
    cx: &mut impl Cx<PubSub>,
) {
    if !cx.config().second_handshake {
        finish(broker, subscriber, event, cx);
    } else if broker.record.first(subscriber) == Some(event)
        && !broker.record.released.contains(&subscriber)
    {
        cx.note(|| Note::new(note::RELEASES, &[subscriber.into(), event.number.into()]));
        broker.sent.remove(subscriber);
        broker.save(BrokerWrite::Release(subscriber), cx);
        deliver(broker, cx);
    }
}

/// The last reply about an event has come from a subscriber, which can get the next one.
pub(super) fn finish(
    broker: &mut Broker,
    subscriber: NodeId,
    event: Event,
    cx: &mut impl Cx<PubSub>,
) {
    if broker.record.first(subscriber) == Some(event) {
        broker.sent.remove(subscriber);
        broker.save(BrokerWrite::Remove { subscriber }, cx);
        deliver(broker, cx);
    }
}

/// Some subscribers have not acknowledged their events in time. The message may be lost, or the
/// subscriber may be down or slow.
pub(super) fn on_retry_time(broker: &mut Broker, cx: &mut impl Cx<PubSub>) {
    if !cx.config().level.acknowledges() {
        for (event, stamp) in broker.held.on_timeout(cx) {
            take(broker, event, Some(stamp), cx);
        }
    }
    if cx.config().sabotage.send_once {
        return;
    }
    let now = cx.now();
    for sent in broker.sent.send_again(now, cx.config().retry) {
        let args = [sent.to.into(), sent.content.number.into(), now.since(sent.at).into()];
        let is_released = broker.record.released.contains(&sent.to);
        let kind = if is_released { note::RELEASES_AGAIN } else { note::SENDS_AGAIN };
        cx.note(|| Note::new(kind, &args));
        cx.send(sent.to, broker.message(sent.to, sent.content));
    }
    set_timer(broker, cx);
}
