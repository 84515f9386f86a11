//! The messages.

use super::node_state::ServerList;
use super::presentation::show::KEYS_SHOWN_MAX;
use alloc::vec::Vec;
use faultline_kernel::{ProtocolMessage, RequestId, Value};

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
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, ProtocolMessage)]
pub enum Message {
    /// A client wants this key.
    #[message(Diamond, 'R', Request, fields(key))]
    Read {
        /// The number of its request.
        request: RequestId,
        /// The key.
        key: u32,
        /// The list by which the receiver is its owner.
        version: u32,
    },
    /// The value of the key, if the sender has it. What it is does not matter here.
    #[message(Diamond, 'R', Reply, fields(found = Value::Word(if *found { "yes" } else { "no" })))]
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
    #[message(
        Round, 'L', Request,
        fields(..list.servers.iter().map(|server| ("server", (*server).into()))),
    )]
    Change {
        /// It.
        list: ServerList,
    },
    /// By the new list these keys belong to the receiver.
    #[message(Square, 'K', Request, fields(keys = keys.len() as u32, ..key_fields(keys)))]
    Keys {
        /// The list.
        list: ServerList,
        /// The keys, with their values.
        keys: Vec<u32>,
    },
    /// The sender has the keys on disk that it got by this list.
    #[message(Square, 'K', Reply, fields())]
    Stored {
        /// The list.
        version: u32,
    },
    /// The sender has no keys of others any more.
    #[message(Round, 'L', Reply, fields(given = moved))]
    Finished {
        /// The list by which they belong to others.
        version: u32,
        /// How many there were.
        moved: u32,
    },
}

/// The keys one by one, if they are few.
fn key_fields(keys: &[u32]) -> impl Iterator<Item = (&'static str, Value)> {
    keys.iter().filter(|_| keys.len() <= KEYS_SHOWN_MAX).map(|key| ("key", (*key).into()))
}
