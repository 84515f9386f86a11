//! The messages, and the posts of the chat.

use super::Timestamps;
use super::presentation::show::CLOCKS;
use crate::shared::consensus::ballot::Decree;
use faultline_kernel::{NodeId, ProtocolMessage, Time};

/// An event, by the node at which it took place and its number there, from 1.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub struct EventId {
    /// The node.
    pub node: NodeId,
    /// How many events there were at this node, with this one.
    pub number: u32,
}

/// A post in the chat.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Post {
    /// The event of writing it. It tells posts apart, and the checker the causes of an event.
    pub id: EventId,
    /// What its author wrote.
    pub text: Decree,
    /// What the clocks of its author showed.
    pub timestamps: Timestamps,
}

/// The messages.
///
/// ```text
/// server                                other servers
///  │── Post { text, timestamps } ───────────────────►│  put it into the order of the timestamps
///
/// server                                first server
///  │── AskTime { asked_at } ───────────────────►│
///  │◄──────────────── Time { asked_at, time } ──│  what time is it, if that took 25 ms?
/// ```
///
/// A post that is lost is not sent again.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, ProtocolMessage)]
pub enum Message {
    /// A client has posted something at the sender.
    #[message(
        Square, 'P', Request,
        fields(
            text = _0.text, author = _0.id.node, ..CLOCKS.into_iter().zip(_0.timestamps.values()),
        ),
    )]
    Post(Post),
    /// The sender wants to set its wall clock.
    #[message(Round, 'T', Request, fields(asked_at = asked_at.since(Time::ZERO)))]
    AskTime {
        /// What it shows now.
        asked_at: Time,
    },
    /// The answer.
    #[message(
        Round, 'T', Reply,
        fields(asked_at = asked_at.since(Time::ZERO), wall = time.since(Time::ZERO)),
    )]
    Time {
        /// The same as in the question.
        asked_at: Time,
        /// What the wall clock of the sender showed.
        time: Time,
    },
}
