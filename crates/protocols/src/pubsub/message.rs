//! The messages.

use super::protocol_info::message;
use super::{Filter, Place, Topic};
use alloc::vec::Vec;
use faultline_kernel::{MessageView, ProtocolMessage};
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
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Message {
    /// The subscriber wants the events whose topics match this filter.
    Subscribe(Filter),
    /// The subscriber will get them.
    Subscribed,
    /// The broker is to pass on this event.
    Publish(Event),
    /// The broker has stored the event.
    Stored(Event),
    /// An event for a subscriber.
    Deliver(Event),
    /// The subscriber has processed the event.
    Acknowledge(Event),
    /// `Publish`, for an event that has to wait for its turn.
    PublishInOrder(Event, Place),
    /// `Deliver`, for an event that has to wait for its turn.
    DeliverInOrder(Event, Place),
    /// The broker has restarted, and has no subscription of the receiver.
    NoSession,
    /// The sender has the acknowledgement, and will not send the event again.
    Release(Event),
    /// The receiver knows that.
    Complete(Event),
}

impl ProtocolMessage for Message {
    fn kind(&self) -> u8 {
        match self {
            Self::Subscribe(_) => message::SUBSCRIBE,
            Self::Subscribed => message::SUBSCRIBED,
            Self::Publish(_) | Self::PublishInOrder(..) => message::PUBLISH,
            Self::Stored(_) => message::STORED,
            Self::Deliver(_) | Self::DeliverInOrder(..) => message::DELIVER,
            Self::Acknowledge(_) => message::ACKNOWLEDGE,
            Self::NoSession => message::NO_SESSION,
            Self::Release(_) => message::RELEASE,
            Self::Complete(_) => message::COMPLETE,
        }
    }

    fn view(&self) -> MessageView {
        match *self {
            Self::Subscribe(filter) => [("filter", filter.into())].into(),
            Self::Subscribed | Self::NoSession => Vec::new(),
            Self::Publish(event)
            | Self::Stored(event)
            | Self::Deliver(event)
            | Self::Acknowledge(event)
            | Self::PublishInOrder(event, _)
            | Self::DeliverInOrder(event, _)
            | Self::Release(event)
            | Self::Complete(event) => {
                [("event", event.number.into()), ("topic", event.topic.into())].into()
            }
        }
    }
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
