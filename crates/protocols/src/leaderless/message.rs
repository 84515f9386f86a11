//! The messages.

use super::versions::Versions;
use crate::shared::kv::kv_requests::name;
use crate::shared::kv::kv_store::Key;
use faultline_kernel::{NodeId, ProtocolMessage, RequestId};

/// A message between the node that a client has asked, the coordinator, and a replica. The two may
/// be the same node.
///
/// ```text
/// coordinator                     every replica
///  │── Read ───────────────────────►│
///  │◄────────────── Found { copy } │
///
///  a read has the newest copy of R replicas now. If W of them have it, it is done.
///  a write has seen what there is, and can choose a higher version.
///
///  │── Store { copy } ─────────────►│  takes what is new to it, and writes it to disk
///  │◄───────────── Stored { copy } │
///
///  W replicas have the copy: the read or the write is done.
/// ```
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, ProtocolMessage)]
pub enum Message {
    /// Asks a replica for its copy.
    #[message(Diamond, 'R', Request, fields(key = name(*key)))]
    Read {
        /// The request of the client for which the coordinator asks.
        request: RequestId,
        /// The variable.
        key: Key,
    },
    /// The copy of a replica.
    #[message(Diamond, 'R', Reply, fields(value = versions.values(), version = versions.counter()))]
    Found {
        /// The request for which it was asked.
        request: RequestId,
        /// The copy.
        versions: Versions,
    },
    /// A copy that the receiver is to have.
    #[message(
        Square, 'W', Request,
        when = { purpose: StorePurpose::Client(_), .. },
        fields(copy = versions.label(*key), version = versions.counter()),
    )]
    #[message(
        Triangle, 'W', Request, id = "repair",
        when = { purpose: StorePurpose::ReadRepair, .. },
    )]
    #[message(Round, 'W', Request, id = "handoff", when = { purpose: StorePurpose::Handoff, .. })]
    Store {
        /// Why it is sent.
        purpose: StorePurpose,
        /// The variable.
        key: Key,
        /// The copy.
        versions: Versions,
        /// In a sloppy quorum: the replica that should have it instead of the receiver.
        stands_in_for: Option<NodeId>,
    },
    /// The sender has this copy on disk, or a newer one.
    #[message(
        Square, 'W', Reply,
        fields(copy = versions.label(*key), version = versions.counter()),
    )]
    Stored {
        /// Why it was sent.
        purpose: StorePurpose,
        /// The variable.
        key: Key,
        /// The copy that was sent.
        versions: Versions,
    },
}

/// Why a copy is sent to a replica.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum StorePurpose {
    /// A client waits until enough replicas have it.
    Client(RequestId),
    /// A read has shown that the replica has an older copy.
    ReadRepair,
    /// The replica has not confirmed a write.
    Handoff,
}
