//! What must hold at every moment, checked whenever a node has changed.

use super::config::BROKER;
use super::protocol_info::property;
use super::{Config, Event, Node, PubSub, Session, Topic};
use crate::shared::collections::number_set::NumberSet;
use crate::shared::declare::progress_deadlines::{is_late, stable_period};
use alloc::collections::BTreeMap;
use alloc::vec::Vec;
use faultline_kernel::{
    ClusterState, NodeId, PropertyChecker, Span, StablePeriod, Time, Violations,
};

/// What the checker remembers.
#[derive(Clone, Hash, Debug, Default)]
pub struct CheckerState {
    /// How many acknowledgements of the publisher it has checked.
    confirmed: u32,
    /// How many events are on the broker's disk.
    known: usize,
    /// The numbers of all events that the broker has stored, also on a disk that is lost.
    stored: NumberSet,
    /// The order in which events were published.
    order: PublishOrder,
    /// What it has seen of each subscriber, in the order of all nodes.
    subscribers: Vec<SeenSubscriber>,
}

/// The place of an event in the order of publishing: the highest number so far, and how many events
/// with lower numbers had followed a higher one by then.
type Rank = (u32, usize);

#[derive(Clone, Hash, Debug, Default)]
struct PublishOrder {
    highest: u32,
    /// The events that followed one with a higher number.
    late: BTreeMap<u32, Rank>,
    /// The events on the disks with which the run begins. They have no rank.
    given: NumberSet,
}

#[derive(Clone, Hash, Debug, Default)]
struct SeenSubscriber {
    /// The first and the last event that wait for it on the broker's disk.
    waiting: Option<[Event; 2]>,
    /// Whether the broker's disk has a session of it.
    has_session: bool,
    /// The first event of its queue, how often that stands there, and since when it has been there.
    first: Option<(Event, usize, Time)>,
    /// The most events that it has had to work on at once.
    backlog_max: usize,
    /// How many processed events are on its disk, and their numbers.
    processed: (usize, NumberSet),
    /// The numbers of all events that it has processed, also on a disk that is lost.
    ever_processed: NumberSet,
    /// The events that were lost with the broker's disk, and that it has only in its memory.
    only_received: Vec<Event>,
    /// For each topic the latest event that it has processed.
    latest: BTreeMap<Topic, Rank>,
}

impl PropertyChecker<PubSub> for CheckerState {
    fn check(
        &mut self,
        changed: NodeId,
        cluster: &ClusterState<'_, PubSub>,
        violations: &mut Violations,
    ) {
        if self.subscribers.is_empty() {
            self.begin(cluster);
        }
        match cluster.node(changed) {
            Some(Node::Publisher(publisher)) => {
                publisher.last_published.into_iter().for_each(|event| self.order.add(event));
                let is_new =
                    core::mem::replace(&mut self.confirmed, publisher.stored) != publisher.stored;
                let last = publisher.last_stored.map(|event| event.number);
                if let Some(number) = last.filter(|it| is_new && !self.stored.contains(*it)) {
                    violations.report(property::NOTHING_LOST, number.into(), BROKER, Some(changed));
                }
            }
            Some(Node::Broker(broker)) => {
                for session in &broker.record.sessions {
                    check_first_event(self, session, cluster, violations);
                }
            }
            Some(Node::Subscriber(subscriber)) => {
                let seen = &mut self.subscribers[changed.index()];
                seen.backlog_max = seen.backlog_max.max(subscriber.queue.len());
                check_processed(self, changed, cluster, violations);
            }
            None if !cluster.config.level.acknowledges() => {
                self.subscribers[changed.index()].latest.clear()
            }
            None => check_received(&mut self.subscribers[changed.index()], changed, violations),
        }
        if changed == BROKER && cluster.config.level.acknowledges() {
            check_queues(self, cluster, violations);
        }
    }
}

impl CheckerState {
    /// Takes in the disks with which the run begins.
    fn begin(&mut self, cluster: &ClusterState<'_, PubSub>) {
        for storage in cluster.storages {
            let (broker, processed) = (&storage.disk.broker, &storage.disk.processed);
            let waiting = broker.sessions.iter().flat_map(|session| &session.queue);
            let events = waiting.chain(&broker.retained).chain(processed);
            self.order.given.extend(events.map(|event| event.number));
            let mut seen = SeenSubscriber::default();
            seen.ever_processed.extend(processed.iter().map(|event| event.number));
            self.subscribers.push(seen);
        }
    }
}

impl PublishOrder {
    fn add(&mut self, event: Event) {
        let rank = (self.highest, self.late.len() + 1);
        if event.number < self.highest {
            self.late.entry(event.number).or_insert(rank);
        }
        self.highest = self.highest.max(event.number);
    }

    fn rank(&self, event: Event) -> Option<Rank> {
        let rank = self.late.get(&event.number).copied().unwrap_or((event.number, 0));
        (!self.given.contains(event.number)).then_some(rank)
    }
}

/// No event leaves the queue of a subscriber before it was processed, and a new one goes to all
/// subscribers that want it.
fn check_queues(
    state: &mut CheckerState,
    cluster: &ClusterState<'_, PubSub>,
    violations: &mut Violations,
) {
    let disk = &cluster.disk(BROKER).broker;
    let new = disk.known.get(state.known..).unwrap_or_default();
    state.known = disk.known.len();
    state.stored.extend(new.iter().copied());
    for subscriber in cluster.config.subscriber_nodes() {
        let seen = &mut state.subscribers[subscriber.index()];
        let session = disk.sessions.iter().find(|session| session.subscriber == subscriber);
        let queue = session.map_or(&[][..], |session| &session.queue);
        let ends = queue.first().zip(queue.last()).map(|(first, last)| [*first, *last]);
        let before = core::mem::replace(&mut seen.waiting, ends).into_iter().flatten();
        if !core::mem::replace(&mut seen.has_session, session.is_some()) {
            continue;
        }
        let is_lost = |event: &Event| !seen.ever_processed.contains(event.number);
        let lost = if let Some(session) = session {
            let gone = before.take(1).filter(|event| Some(event) != queue.first());
            let last = disk.sessions.iter().flat_map(|it| it.queue.iter().rev().take(new.len()));
            let stored = last.chain(&disk.retained).filter(|event| new.contains(&event.number));
            let wanted = stored.filter(|event| session.filter.matches(event.topic)).copied();
            gone.chain(wanted)
                .filter(is_lost)
                .find(|event| !queue.iter().rev().any(|it| it == event))
        } else {
            // The disk is lost. What the subscriber has received it will still process.
            seen.first = None;
            let is_received = |event: &Event| match cluster.node(subscriber) {
                Some(Node::Subscriber(node)) => node.queue.contains(event),
                _ => false,
            };
            let (received, lost): (Vec<_>, Vec<_>) = before.filter(is_lost).partition(is_received);
            seen.only_received.extend(received);
            lost.first().copied()
        };
        if let Some(lost) = lost {
            violations.report(property::NOTHING_LOST, lost.number.into(), BROKER, Some(subscriber));
        }
    }
}

/// A subscriber has crashed, so it has lost the events that it had only in its memory.
fn check_received(seen: &mut SeenSubscriber, subscriber: NodeId, violations: &mut Violations) {
    let mut received = core::mem::take(&mut seen.only_received).into_iter();
    if let Some(lost) = received.find(|event| !seen.ever_processed.contains(event.number)) {
        violations.report(property::NOTHING_LOST, lost.number.into(), BROKER, Some(subscriber));
    }
}

/// Checks what a subscriber has processed since the last time: it wanted it, had not processed it
/// before, nor any later event of the same topic.
fn check_processed(
    state: &mut CheckerState,
    subscriber: NodeId,
    cluster: &ClusterState<'_, PubSub>,
    violations: &mut Violations,
) {
    let seen = &mut state.subscribers[subscriber.index()];
    let processed = &cluster.disk(subscriber).processed;
    if processed.len() < seen.processed.0 {
        // The disk is lost.
        (seen.processed, seen.latest) = Default::default();
    }
    for event in &processed[seen.processed.0..] {
        let number = event.number.into();
        seen.ever_processed.insert(event.number);
        if !cluster.config.filter_of(subscriber).matches(event.topic) {
            violations.report(property::ONLY_SUBSCRIBED, number, subscriber, None);
        }
        if !seen.processed.1.insert(event.number) && cluster.config.level.recognises() {
            violations.report(property::PROCESSED_ONCE, number, subscriber, None);
        }
        let Some(rank) = state.order.rank(*event) else { continue };
        if seen.latest.insert(event.topic, rank) > Some(rank) {
            violations.report(property::ORDER_KEPT, number, subscriber, None);
        }
    }
    seen.processed.0 = processed.len();
}

/// If some event never arrives, it becomes the first in the queue of its subscriber at some time,
/// and remains it. If its copies follow it, the time begins again for each of them. It begins when
/// the event is the first on disk too: until then the broker's message waits for the disk.
fn check_first_event(
    state: &mut CheckerState,
    session: &Session,
    cluster: &ClusterState<'_, PubSub>,
    violations: &mut Violations,
) {
    let Some(seen) = state.subscribers.get_mut(session.subscriber.index()) else { return };
    let sessions = &cluster.disk(BROKER).broker.sessions;
    let on_disk = sessions.iter().find(|stored| stored.subscriber == session.subscriber);
    let is_first_on_disk = |event: &&Event| on_disk.and_then(|it| it.queue.first()) == Some(event);
    seen.first = session.queue.first().filter(is_first_on_disk).map(|first| {
        let copies = session.queue.iter().take_while(|event| *event == first).count();
        let known = seen.first.filter(|(event, before, _)| event == first && *before <= copies);
        (*first, copies, known.map_or(cluster.now, |(.., since)| since))
    });
    let (Some((event, _, since)), Some(period)) = (seen.first, stable_period(cluster)) else {
        return;
    };
    let within = deadline(cluster.config, session.subscriber, seen.backlog_max, period);
    if is_late(cluster.now, period, since, within) {
        let (number, subscriber) = (event.number.into(), Some(session.subscriber));
        violations.report(property::ARRIVES_IN_TIME, number, BROKER, subscriber);
    }
}

/// The event is sent again, and waits behind copies of earlier ones on which the subscriber works.
fn deadline(config: &Config, subscriber: NodeId, backlog_max: usize, period: StablePeriod) -> Span {
    // The event and its acknowledgement, and an earlier copy with its own; perhaps the release.
    let messages = if config.second_handshake { 6 } else { 4 };
    let work = config.work_of(subscriber).0 * backlog_max.max(2) as u64;
    Span(config.retry.0 + work + messages * period.max_delay.0)
}
