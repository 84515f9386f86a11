//! What the broker keeps on disk.

use super::{Event, Filter, Stamp, Topic};
use alloc::collections::{BTreeMap, BTreeSet};
use alloc::vec::Vec;
use faultline_kernel::NodeId;
use serde::{Deserialize, Serialize};

/// The disk of the broker.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct BrokerRecord {
    /// The subscribers.
    pub sessions: Vec<Session>,
    /// The last event of each topic that retains it.
    pub retained: Vec<Event>,
    /// The numbers of all events that it has stored.
    pub known: Vec<u32>,
    /// For each topic the stamp of the last event that it has stored.
    pub latest: BTreeMap<Topic, Stamp>,
    /// The subscribers to which it has sent the release of their first event.
    pub released: BTreeSet<NodeId>,
}

/// What the broker keeps for a subscriber, also while that is down.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Session {
    /// The subscriber.
    pub subscriber: NodeId,
    /// Which events it wants.
    pub filter: Filter,
    /// The events that it has not acknowledged, in their order.
    pub queue: Vec<Event>,
}

/// A change to the disk of the broker.
#[derive(Clone, Copy, Debug)]
pub enum BrokerWrite {
    /// There is a new subscriber. If `queue` is set, the retained events wait for it.
    Subscribe {
        /// The subscriber.
        subscriber: NodeId,
        /// Which events it wants.
        filter: Filter,
        /// Whether events wait until they are acknowledged.
        queue: bool,
    },
    /// There is an event. If `queue` is set, it waits for the subscribers of its topic.
    Store {
        /// The event.
        event: Event,
        /// Whether events wait until they are acknowledged.
        queue: bool,
        /// Whether it waits for all subscribers, which is a mistake.
        ignore_filters: bool,
    },
    /// A subscriber has acknowledged its first event.
    Remove {
        /// The subscriber.
        subscriber: NodeId,
    },
    /// The event with this stamp is the last one of its topic.
    Advance(Topic, Stamp),
    /// The first event of this subscriber is released, and must not be sent again.
    Release(NodeId),
}

impl BrokerRecord {
    pub(super) fn apply(&mut self, write: BrokerWrite) {
        match write {
            BrokerWrite::Subscribe { subscriber, filter, queue } => {
                let wanted = self.retained.iter().filter(|it| queue && filter.matches(it.topic));
                let queue = wanted.copied().collect();
                self.sessions.push(Session { subscriber, filter, queue });
            }
            BrokerWrite::Store { event, queue, ignore_filters } => {
                self.known.push(event.number);
                self.retain(event);
                for session in &mut self.sessions {
                    if queue && (ignore_filters || session.filter.matches(event.topic)) {
                        session.queue.push(event);
                    }
                }
            }
            BrokerWrite::Remove { subscriber } => {
                let session = self.sessions.iter_mut().find(|it| it.subscriber == subscriber);
                if let Some(session) = session.filter(|session| !session.queue.is_empty()) {
                    session.queue.remove(0);
                }
                self.released.remove(&subscriber);
            }
            BrokerWrite::Advance(topic, stamp) => {
                self.latest.insert(topic, stamp);
            }
            BrokerWrite::Release(subscriber) => {
                self.released.insert(subscriber);
            }
        }
    }

    fn retain(&mut self, event: Event) {
        let known = self.retained.iter_mut().find(|it| it.topic == event.topic);
        match known {
            Some(known) => *known = event,
            None if event.topic.is_retained() => self.retained.push(event),
            None => {}
        }
    }

    /// The first event that this subscriber has not acknowledged.
    pub(super) fn first(&self, subscriber: NodeId) -> Option<Event> {
        self.sessions.iter().find(|it| it.subscriber == subscriber)?.queue.first().copied()
    }
}
