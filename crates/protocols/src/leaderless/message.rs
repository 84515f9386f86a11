//! The messages.

use super::protocol_info::message;
use super::versions::Versions;
use crate::shared::kv::kv_requests::name;
use crate::shared::kv::kv_store::Key;
use faultline_kernel::{MessageView, NodeId, ProtocolMessage, RequestId};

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
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Message {
    /// Asks a replica for its copy.
    Read {
        /// The request of the client for which the coordinator asks.
        request: RequestId,
        /// The variable.
        key: Key,
    },
    /// The copy of a replica.
    Found {
        /// The request for which it was asked.
        request: RequestId,
        /// The copy.
        versions: Versions,
    },
    /// A copy that the receiver is to have.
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
    Stored {
        /// Why it was sent.
        purpose: StorePurpose,
        /// The variable.
        key: Key,
        /// The copy that was sent.
        versions: Versions,
    },
}

impl ProtocolMessage for Message {
    fn kind(&self) -> u8 {
        match self {
            Self::Read { .. } => message::READ,
            Self::Found { .. } => message::FOUND,
            Self::Store { purpose: StorePurpose::Client(_), .. } => message::STORE,
            Self::Store { purpose: StorePurpose::ReadRepair, .. } => message::REPAIR,
            Self::Store { purpose: StorePurpose::Handoff, .. } => message::HANDOFF,
            Self::Stored { .. } => message::STORED,
        }
    }

    fn view(&self) -> MessageView {
        match self {
            Self::Read { key, .. } => [("key", name(*key))].into(),
            Self::Found { versions, .. } => {
                [("value", versions.values().into()), ("version", versions.counter().into())].into()
            }
            Self::Store { key, versions, .. } | Self::Stored { key, versions, .. } => {
                [("copy", versions.label(*key).into()), ("version", versions.counter().into())]
                    .into()
            }
        }
    }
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
