//! The messages, and the posts of the chat.

use super::Timestamps;
use super::protocol_info::message;
use super::show::CLOCKS;
use crate::shared::consensus::ballot::Decree;
use alloc::vec;
use faultline_kernel::{MessageView, NodeId, ProtocolMessage, Time, Value};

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
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Message {
    /// A client has posted something at the sender.
    Post(Post),
    /// The sender wants to set its wall clock.
    AskTime {
        /// What it shows now.
        asked_at: Time,
    },
    /// The answer.
    Time {
        /// The same as in the question.
        asked_at: Time,
        /// What the wall clock of the sender showed.
        time: Time,
    },
}

impl ProtocolMessage for Message {
    fn kind(&self) -> u8 {
        match self {
            Self::Post(_) => message::POST,
            Self::AskTime { .. } => message::ASK_TIME,
            Self::Time { .. } => message::TIME,
        }
    }

    fn view(&self) -> MessageView {
        let time = |time: Time| Value::from(time.since(Time::ZERO));
        match self {
            Self::Post(post) => {
                let text = [("text", post.text.into()), ("author", post.id.node.into())];
                text.into_iter().chain(CLOCKS.into_iter().zip(post.timestamps.values())).collect()
            }
            Self::AskTime { asked_at } => vec![("asked-at", time(*asked_at))],
            Self::Time { asked_at, time: shown } => {
                vec![("asked-at", time(*asked_at)), ("wall", time(*shown))]
            }
        }
    }
}
