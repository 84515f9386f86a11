//! What a node keeps in memory and on disk, its timers, and what clients may ask.

use super::config::PUBLISHER;
use super::{Broker, BrokerRecord, BrokerWrite, Event, Publisher, Subscriber, Topic};
use alloc::vec::Vec;
use faultline_kernel::{ProtocolAnswer, ProtocolRequest, RequestId, TimerName};
use serde::{Deserialize, Serialize};

/// Memory.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Node {
    /// The publisher.
    Publisher(Publisher),
    /// The broker.
    Broker(Broker),
    /// A subscriber.
    Subscriber(Subscriber),
}

/// Disk: only the broker and the subscribers write anything there.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Disk {
    /// That of the broker.
    pub broker: BrokerRecord,
    /// That of a subscriber: all events that it has processed, in their order.
    pub processed: Vec<Event>,
}

/// A change to the disk.
#[derive(Clone, Copy, Debug)]
pub enum DiskWrite {
    /// That of the broker.
    Broker(BrokerWrite),
    /// A subscriber has processed an event.
    Processed(Event),
}

impl Disk {
    pub(super) fn apply(&mut self, write: DiskWrite) {
        match write {
            DiskWrite::Broker(write) => self.broker.apply(write),
            DiskWrite::Processed(event) => self.processed.push(event),
        }
    }
}

/// The timers.
#[derive(Clone, Copy, PartialEq, Eq, Debug, TimerName)]
pub enum Timer {
    /// The publisher or the broker has waited long enough for an acknowledgement, or a receiver for
    /// an earlier event.
    Retry,
    /// A subscriber has processed an event.
    #[timer(shown)]
    Work,
    /// A subscriber subscribes, for the first time or again; the broker asks for subscriptions.
    Subscribe,
}

/// What a client does.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize, ProtocolRequest)]
#[serde(rename_all = "kebab-case")]
#[request(sample = |count| Self::ALL[count as usize % Self::ALL.len()])]
pub enum Request {
    /// It orders something.
    Order,
    /// It pays for an order.
    Pay,
    /// It changes the price of the lamp.
    SetPrice,
}

impl Request {
    pub(super) const ALL: [Self; 3] = [Self::Order, Self::Pay, Self::SetPrice];

    /// The event of which the publisher tells the others. Events are counted from 1.
    pub(super) fn event(self, id: RequestId) -> Event {
        let topic = match self {
            Self::Order => Topic::NewOrder,
            Self::Pay => Topic::PaidOrder,
            Self::SetPrice => Topic::Price,
        };
        Event { number: id.0.saturating_add(1), topic }
    }
}

/// The answer to a client.
#[derive(Clone, Copy, PartialEq, Eq, Debug, ProtocolAnswer)]
pub enum ClientAnswer {
    /// The broker has stored the event.
    #[answer(done)]
    Accepted,
    /// The event is on its way to the broker. It may be lost.
    #[answer(done)]
    Sent,
    /// Only the publisher takes requests.
    #[answer(redirect = PUBLISHER)]
    AskPublisher,
}
