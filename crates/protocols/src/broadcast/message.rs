//! The messages between nodes.

use super::node_state::BroadcastId;
use alloc::vec::Vec;
use faultline_kernel::{NodeId, ProtocolMessage};

/// The messages. Their names are those of the papers; accept, refuse and heartbeat stand for what a
/// TCP connection does there.
///
/// ```text
/// joining (HPV §4.2)
///
/// new node            contact            its neighbours     last node of the walk
///  │── Join ───────────►│── ForwardJoin ──────►│── ForwardJoin ──►│
///  │◄──────── Accept ───│                                         │
///  │◄──────────────────────────────── Neighbour { urgent } ───────│
///  │── Accept ───────────────────────────────────────────────────►│
///
/// replacing a neighbour (HPV §4.3)
///
/// node                             node from its passive view
///  │── Neighbour { urgent } ──────────────────►│
///  │◄──────────────────── Accept or Refuse ────│  refused if its active view is full
///
/// a broadcast (PT §3.4, §3.5)
///
/// node                eager neighbour          lazy neighbour
///  │── Gossip ──────────────►│  delivers it         │
///  │◄───────────── Prune ────│  or has it already   │
///  │── IHave ────────────────────────────────────►│  waits; if the broadcast
///  │◄──────────────────────────────────── Graft ──│  does not come, it asks for it
///  │── Gossip ───────────────────────────────────►│
/// ```
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, ProtocolMessage)]
pub enum Message {
    /// A new node joins.
    #[message(Triangle, 'J', Request)]
    Join,
    /// A random walk that finds neighbours for a new node.
    #[message(Triangle, 'F', Request)]
    ForwardJoin {
        /// The new node.
        new: NodeId,
        /// How many steps are left.
        ttl: u32,
    },
    /// Asks the receiver to be a neighbour.
    #[message(Diamond, 'N', Request, fields())]
    Neighbour {
        /// Whether the receiver must accept: the sender has no neighbour, or the receiver is
        /// joining.
        urgent: bool,
    },
    /// The sender has added the receiver to its active view.
    #[message(Diamond, 'N', Reply)]
    Accept,
    /// The active view of the sender is full.
    #[message(Diamond, 'N', Refusal)]
    Refuse,
    /// The receiver is not in the active view of the sender any more.
    #[message(Triangle, 'D', Refusal)]
    Disconnect,
    /// Shows a neighbour that the sender is alive.
    #[message(Round, '♥', Request, routine, id = "alive")]
    Heartbeat,
    /// A random walk with some nodes that the origin knows.
    #[message(Diamond, 'S', Request, routine, fields(origin, ttl, nodes = nodes.len() as u64))]
    Shuffle {
        /// The node that started the shuffle.
        origin: NodeId,
        /// How many steps are left.
        ttl: u32,
        /// The nodes.
        nodes: Vec<NodeId>,
    },
    /// Some nodes that the last node of the walk knows.
    #[message(Diamond, 'S', Reply, routine, fields(nodes = nodes.len() as u64))]
    ShuffleReply {
        /// The nodes.
        nodes: Vec<NodeId>,
    },
    /// A broadcast: eager push.
    #[message(Square, 'G', Request, fields(origin = id.origin, number = id.sequence))]
    Gossip {
        /// The broadcast.
        id: BroadcastId,
    },
    /// Announces a broadcast: lazy push.
    #[message(Round, 'I', Request, fields(origin = id.origin, number = id.sequence))]
    IHave {
        /// The broadcast.
        id: BroadcastId,
    },
    /// Makes the link lazy.
    #[message(Square, 'P', Refusal)]
    Prune,
    /// Makes the link eager, and asks for a broadcast.
    #[message(Square, 'G', Reply, fields(origin = id.origin, number = id.sequence))]
    Graft {
        /// The broadcast.
        id: BroadcastId,
    },
}
