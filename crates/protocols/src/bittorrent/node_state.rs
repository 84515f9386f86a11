//! What a peer keeps in memory and on disk, its timers, and what clients may ask.

use super::Config;
use alloc::collections::{BTreeMap, BTreeSet, VecDeque};
use alloc::vec::Vec;
use faultline_kernel::{NodeId, ProtocolAnswer, ProtocolRequest, RequestId, Time, TimerName};
use serde::{Deserialize, Serialize};

/// Memory.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Node {
    /// What is on its disk, or on the way there.
    pub file: Disk,
    /// The peers that it knows.
    pub peers: BTreeMap<NodeId, Peer>,
    /// The pieces that others have asked for, each with the peer that wants it. It sends the first.
    pub uploads: VecDeque<(NodeId, u32)>,
    /// How many pieces it has sent.
    pub sent: u32,
    /// When it last got a piece, or could hope for one.
    pub progress_at: Time,
    /// The clients that wait for the whole file.
    pub clients: Vec<RequestId>,
}

/// Disk: survives a crash. A scenario may give peers some pieces at the beginning.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Disk {
    /// The pieces that the peer has, by their numbers from 1.
    pub pieces: BTreeSet<u32>,
    /// Those of them that are damaged.
    #[serde(skip)]
    pub damaged: BTreeSet<u32>,
}

/// What a peer knows of another one.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Peer {
    /// The pieces that the other one has.
    pub pieces: BTreeSet<u32>,
    /// Whether this peer has told the other one that it is interested.
    pub wanted: bool,
    /// Whether the other one sends to this peer.
    pub sends: bool,
    /// The piece that this peer has asked the other one for, and when.
    pub asked: Option<(u32, Time)>,
    /// A measure of how much has come from the other one lately.
    pub received: u32,
    /// Whether the other one has sent a damaged piece.
    pub distrusted: bool,
    /// Whether the other one is interested in this peer.
    pub interested: bool,
    /// Whether this peer sends to the other one.
    pub unchoked: bool,
    /// Since when.
    pub unchoked_at: Time,
    /// When its last turn ended: this peer sent it a piece, or it did not ask for any.
    pub served_at: Time,
    /// Whether a turn of the other one has run out before a request came. It may still ask for one
    /// piece.
    pub missed_turn: bool,
}

impl Node {
    /// Whether it has the whole file.
    pub(super) fn is_complete(&self, config: &Config) -> bool {
        self.file.pieces.len() == config.pieces as usize
    }
}

/// The timers, in the order of `super::protocol_info::INFO`.
#[derive(Clone, Copy, PartialEq, Eq, Debug, TimerName)]
pub enum Timer {
    /// The first of the uploads is done.
    #[timer(shown)]
    Upload,
    /// The peer decides again to whom it sends.
    Round,
}

/// What a client asks for: the whole file.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize, ProtocolRequest)]
#[serde(deny_unknown_fields)]
#[request(id = "file")]
pub struct Request {}

/// The only answer to a client.
#[derive(Clone, Copy, PartialEq, Eq, Debug, ProtocolAnswer)]
pub enum ClientAnswer {
    /// The peer has the whole file.
    #[answer(done)]
    Complete,
}
