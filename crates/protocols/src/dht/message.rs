//! The messages.

use crate::shared::ring_position::Position;
use alloc::vec::Vec;
use faultline_kernel::{NodeId, ProtocolMessage, Value};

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
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, ProtocolMessage)]
pub enum Message {
    /// The sender looks up a key.
    #[message(Square, 'F', Request, fields(key))]
    Find {
        /// The number of the lookup at the sender.
        number: u32,
        /// The position of the key.
        key: Position,
    },
    /// The sender does not know the owner.
    #[message(Square, 'C', Reply, fields(..node_fields("closer", nodes)))]
    Closer {
        /// The number of the lookup.
        number: u32,
        /// Nodes between the sender and the key, the best one first.
        nodes: Vec<NodeId>,
    },
    /// The sender is the last node before the key.
    #[message(Square, 'O', Reply, fields(..node_fields("successor", nodes).take(1)))]
    Owner {
        /// The number of the lookup.
        number: u32,
        /// Its successors. The key belongs to the first one.
        nodes: Vec<NodeId>,
    },
    /// The sender takes the receiver for its successor, and asks for its neighbours.
    #[message(Round, 'A', Request, routine)]
    AskNeighbours,
    /// The answer.
    #[message(
        Round, 'A', Reply, routine,
        fields(predecessor = before, ..node_fields("successor", after)),
    )]
    Neighbours {
        /// The predecessor.
        before: Option<NodeId>,
        /// The successors.
        after: Vec<NodeId>,
    },
    /// The sender may be the receiver's predecessor.
    #[message(Round, 'N', Request, routine)]
    Notify,
}

fn node_fields(
    label: &'static str,
    nodes: &[NodeId],
) -> impl Iterator<Item = (&'static str, Value)> {
    nodes.iter().map(move |node| (label, (*node).into()))
}
