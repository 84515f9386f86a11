//! What a node keeps in memory and on disk, its timers, and what clients may ask.

use super::broadcast_set::BroadcastSet;
use alloc::vec::Vec;
use faultline_kernel::{CowVec, NodeId, ProtocolAnswer, ProtocolRequest, Time, TimerName};
use serde::{Deserialize, Serialize};

/// The limit on announcements of missing broadcasts; further ones are ignored.
pub(super) const MISSING_MAX: usize = 64;

/// Memory.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Node {
    /// When it started, by its own clock.
    pub started_at: Time,
    /// The active view: its neighbours.
    pub active_view: Vec<Peer>,
    /// The passive view: other nodes that may replace a neighbour.
    pub passive_view: Vec<NodeId>,
    /// Whether it has no neighbours yet, or none any more, and is joining.
    pub joining: bool,
    /// Whether it has sent JOIN to the first node already.
    pub tried_first_contact: bool,
    /// The node that it has asked to be its neighbour, and when.
    pub asked: Option<(NodeId, Time)>,
    /// How many nodes of the passive view, from its start, it has not asked yet to be its
    /// neighbour.
    pub candidates_left: u32,
    /// The nodes that it named in its last shuffle.
    pub sent_in_shuffle: Vec<NodeId>,
    /// How many broadcasts it has started.
    pub sequence: u32,
    /// The broadcasts that it has delivered.
    pub delivered: CowVec<BroadcastId>,
    /// The same as a set, in which duplicates are looked up.
    pub known: BroadcastSet,
    /// The broadcasts that were announced and have not arrived.
    pub missing: Vec<AnnouncedBroadcast>,
    /// How many duplicates it has received.
    pub duplicates: u32,
}

/// A neighbour.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Peer {
    /// The neighbour.
    pub id: NodeId,
    /// When it was last heard from, by the own clock.
    pub last_heard_at: Time,
    /// Whether the link is eager: broadcasts are pushed over it, and not only announced.
    pub eager: bool,
}

/// Identifies a broadcast.
///
/// The number is not enough. If the origin loses its disk and starts again, it counts from 1 once
/// more, and the others would take its next broadcasts for duplicates.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct BroadcastId {
    /// The node that started it.
    pub origin: NodeId,
    /// [`Node::started_at`] of the origin.
    pub started_at: Time,
    /// Its number there, from 1.
    pub sequence: u32,
}

/// A broadcast that was announced by IHAVE and has not arrived.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct AnnouncedBroadcast {
    /// The broadcast.
    pub id: BroadcastId,
    /// The neighbour that has it.
    pub announcer: NodeId,
    /// When a GRAFT is sent for it.
    pub graft_at: Time,
}

impl Node {
    /// The neighbour with this id.
    pub(super) fn peer(&mut self, id: NodeId) -> Option<&mut Peer> {
        self.active_view.iter_mut().find(|peer| peer.id == id)
    }

    /// Whether this node is a neighbour.
    pub(super) fn has_neighbour(&self, id: NodeId) -> bool {
        self.active_view.iter().any(|peer| peer.id == id)
    }
}

/// What survives a crash.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Disk {
    /// How many broadcasts the node has started.
    #[serde(rename = "number")]
    pub sequence: u32,
}

/// A change to the disk.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct DiskWrite {
    /// The new value of [`Disk::sequence`].
    pub sequence: u32,
}

/// The timers.
#[derive(Clone, Copy, PartialEq, Eq, Debug, TimerName)]
pub enum Timer {
    /// The node joins.
    #[timer(shown)]
    Join,
    /// The node sends heartbeats, and removes silent neighbours.
    Tick,
    /// The node starts a shuffle.
    Shuffle,
    /// A broadcast that was announced has not arrived in time.
    #[timer(shown)]
    Missing,
}

/// What a client asks for: a broadcast.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize, ProtocolRequest)]
#[serde(deny_unknown_fields)]
#[request(id = "broadcast")]
pub struct Request {}

/// The answer to a client.
#[derive(Clone, PartialEq, Eq, Debug, ProtocolAnswer)]
pub enum ClientAnswer {
    /// The broadcast has started.
    #[answer(done)]
    Sent,
}
