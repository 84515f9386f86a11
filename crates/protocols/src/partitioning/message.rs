//! The messages.

use super::node_state::ServerList;
use super::protocol_info::message;
use super::show::KEYS_SHOWN_MAX;
use alloc::vec::Vec;
use faultline_kernel::{MessageView, ProtocolMessage, RequestId, Value};

/// The messages. Lists of servers have numbers: the version.
///
/// ```text
/// router                                    owner of the key
///  │── Read { request, key, version } ───────►│
///  │◄───── Reply { request, version, found } ─│
///
/// router                    server                    new owner of some of its keys
///  │── Change { list } ─────►│                          │
///  │                         │── Keys { list, keys } ──►│  writes them to disk
///  │                         │◄──── Stored { version } ─│
///  │◄── Finished { version } ─│  deletes them
/// ```
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Message {
    /// A client wants this key.
    Read {
        /// The number of its request.
        request: RequestId,
        /// The key.
        key: u32,
        /// The list by which the receiver is its owner.
        version: u32,
    },
    /// The value of the key, if the sender has it. What it is does not matter here.
    Reply {
        /// The number of the request.
        request: RequestId,
        /// The list by which the sender was asked.
        version: u32,
        /// Whether it has the key.
        found: bool,
    },
    /// There is a new list of servers. One with the number 0 asks a server for its own, which it
    /// sends in the same way.
    Change {
        /// It.
        list: ServerList,
    },
    /// By the new list these keys belong to the receiver.
    Keys {
        /// The list.
        list: ServerList,
        /// The keys, with their values.
        keys: Vec<u32>,
    },
    /// The sender has the keys on disk that it got by this list.
    Stored {
        /// The list.
        version: u32,
    },
    /// The sender has no keys of others any more.
    Finished {
        /// The list by which they belong to others.
        version: u32,
        /// How many there were.
        moved: u32,
    },
}

impl ProtocolMessage for Message {
    fn kind(&self) -> u8 {
        match self {
            Self::Read { .. } => message::READ,
            Self::Reply { .. } => message::REPLY,
            Self::Change { .. } => message::CHANGE,
            Self::Keys { .. } => message::KEYS,
            Self::Stored { .. } => message::STORED,
            Self::Finished { .. } => message::FINISHED,
        }
    }

    fn view(&self) -> MessageView {
        match self {
            Self::Read { key, .. } => [("key", (*key).into())].into(),
            Self::Reply { found, .. } => {
                [("found", Value::Word(if *found { "yes" } else { "no" }))].into()
            }
            Self::Change { list } => {
                list.servers.iter().map(|server| ("server", (*server).into())).collect()
            }
            Self::Keys { keys, .. } => {
                let listed = keys.iter().filter(|_| keys.len() <= KEYS_SHOWN_MAX);
                let count = ("keys", (keys.len() as u32).into());
                core::iter::once(count).chain(listed.map(|key| ("key", (*key).into()))).collect()
            }
            Self::Stored { .. } => Vec::new(),
            Self::Finished { moved, .. } => [("given", (*moved).into())].into(),
        }
    }
}
