//! The messages.

use super::{Filter, Place, Topic};
use faultline_kernel::ProtocolMessage;
use serde::{Deserialize, Serialize};

/// The messages.
///
/// ```text
/// subscriber                        broker
///  │── Subscribe(filter) ────────────►│  writes it to disk
///  │◄────────────────────  Subscribed │
///
/// publisher                         broker                       each subscriber of the topic
///  │── Publish(event) ───────────────►│  writes it to disk                    │
///  │◄────────────────── Stored(event) │── Deliver(event) ─────────────────────►│
///  │                                  │◄────────────────── Acknowledge(event) │
/// ```
///
/// With delivery at most once there is no `Stored` and no `Acknowledge`. With the second handshake
/// they are MQTT's PUBREC, and on both hops two more messages follow:
///
/// ```text
/// sender                           receiver
///  │── Release(event) ───────────────►│  PUBREL: the event will not be sent again
///  │◄──────────────── Complete(event) │  PUBCOMP
/// ```
///
/// Where several events are on their way at once, each has its [`Place`] with it.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, ProtocolMessage)]
pub enum Message {
    /// The subscriber wants the events whose topics match this filter.
    #[message(Round, 'S', Request, fields(filter = _0))]
    Subscribe(Filter),
    /// The subscriber will get them.
    #[message(Round, 'S', Reply)]
    Subscribed,
    /// The broker is to pass on this event.
    #[message(Square, 'E', Request, fields(event = _0.number, topic = _0.topic))]
    Publish(Event),
    /// The broker has stored the event.
    #[message(Square, 'A', Reply, fields(event = _0.number, topic = _0.topic))]
    Stored(Event),
    /// An event for a subscriber.
    #[message(Diamond, 'E', Request, fields(event = _0.number, topic = _0.topic))]
    Deliver(Event),
    /// The subscriber has processed the event.
    #[message(Diamond, 'A', Reply, fields(event = _0.number, topic = _0.topic))]
    Acknowledge(Event),
    /// `Publish`, for an event that has to wait for its turn.
    #[message(same_as = Publish)]
    PublishInOrder(Event, Place),
    /// `Deliver`, for an event that has to wait for its turn.
    #[message(same_as = Deliver)]
    DeliverInOrder(Event, Place),
    /// The broker has restarted, and has no subscription of the receiver.
    #[message(Round, 'S', Refusal)]
    NoSession,
    /// The sender has the acknowledgement, and will not send the event again.
    #[message(Triangle, 'R', Request, fields(event = _0.number, topic = _0.topic))]
    Release(Event),
    /// The receiver knows that.
    #[message(Triangle, 'C', Reply, fields(event = _0.number, topic = _0.topic))]
    Complete(Event),
}

/// An event: something has happened.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Event {
    /// Its number. No two events have the same.
    pub number: u32,
    /// Its topic.
    pub topic: Topic,
}
