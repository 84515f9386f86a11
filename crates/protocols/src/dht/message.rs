//! The messages.

use super::protocol_info::message;
use crate::shared::ring_position::Position;
use alloc::vec::Vec;
use faultline_kernel::{MessageView, NodeId, ProtocolMessage};

/// A message between nodes.
///
/// ```text
/// node                                   a node nearer to the key
///  │── Find { number, key } ──────────────►│  to whom does this key belong?
///  │◄──────────── Closer { number, nodes } ─│  these nodes are nearer: ask the first one
///  │◄───────────── Owner { number, nodes } ─│  to the first of these
///
/// node                                   its successor
///  │── AskNeighbours ─────────────────────►│  is there a node between us?
///  │◄─── Neighbours { before, after } ─────│
///  │── Notify ────────────────────────────►│  I am just before you
/// ```
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Message {
    /// The sender looks up a key.
    Find {
        /// The number of the lookup at the sender.
        number: u32,
        /// The position of the key.
        key: Position,
    },
    /// The sender does not know the owner.
    Closer {
        /// The number of the lookup.
        number: u32,
        /// Nodes between the sender and the key, the best one first.
        nodes: Vec<NodeId>,
    },
    /// The sender is the last node before the key.
    Owner {
        /// The number of the lookup.
        number: u32,
        /// Its successors. The key belongs to the first one.
        nodes: Vec<NodeId>,
    },
    /// The sender takes the receiver for its successor, and asks for its neighbours.
    AskNeighbours,
    /// The answer.
    Neighbours {
        /// The predecessor.
        before: Option<NodeId>,
        /// The successors.
        after: Vec<NodeId>,
    },
    /// The sender may be the receiver's predecessor.
    Notify,
}

impl ProtocolMessage for Message {
    fn kind(&self) -> u8 {
        match self {
            Self::Find { .. } => message::FIND,
            Self::Closer { .. } => message::CLOSER,
            Self::Owner { .. } => message::OWNER,
            Self::AskNeighbours => message::ASK_NEIGHBOURS,
            Self::Neighbours { .. } => message::NEIGHBOURS,
            Self::Notify => message::NOTIFY,
        }
    }

    fn view(&self) -> MessageView {
        let of_nodes = |id, nodes: &[NodeId]| -> MessageView {
            nodes.iter().map(|node| (id, (*node).into())).collect()
        };
        match self {
            Self::Find { key, .. } => Vec::from([("key", (*key).into())]),
            Self::Closer { nodes, .. } => of_nodes("closer", nodes),
            Self::Owner { nodes, .. } => of_nodes("successor", &nodes[..nodes.len().min(1)]),
            Self::Neighbours { before, after } => {
                let mut fields = Vec::from([("predecessor", (*before).into())]);
                fields.extend(of_nodes("successor", after));
                fields
            }
            Self::AskNeighbours | Self::Notify => Vec::new(),
        }
    }
}
