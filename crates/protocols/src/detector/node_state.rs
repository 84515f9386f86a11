//! What a node keeps in memory and on disk, its timers, and what clients may ask.

use super::message::Heartbeat;
use super::window::SamplingWindow;
use alloc::vec::Vec;
use faultline_kernel::{NodeId, ProtocolAnswer, ProtocolRequest, Span, Time, TimerName};
use serde::{Deserialize, Serialize};

/// Memory.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Node {
    /// The last heartbeat that it sent.
    pub own_heartbeat: Heartbeat,
    /// When it sent that, by its own clock.
    pub heartbeat_sent_at: Time,
    /// How many whole heartbeat intervals have passed since it started.
    pub intervals: u32,
    /// What it knows of every node, by index; its own entry is not used.
    pub peers: Vec<Peer>,
}

/// What a node knows of another.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Peer {
    /// The newest heartbeat received.
    pub last_heartbeat: Heartbeat,
    /// When that arrived, by the receiver's clock; before the first one, when the receiver started.
    pub received_at: Time,
    /// The same as a value of [`Node::intervals`].
    pub received_interval: u32,
    /// The intervals between its last heartbeats.
    pub window: SamplingWindow,
    /// The silence after which the node is suspected.
    pub suspicion_timeout: Span,
    /// Whether the last interval was longer than that.
    pub was_late: bool,
    /// Whether the node is suspected.
    pub suspected: bool,
}

/// What survives a crash.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct Disk {
    /// The generation of the last start; 0 before the first one.
    ///
    /// A generation is the time at which the node started, but always above the last one on disk.
    /// So it rises even if the disk was replaced, as long as the clock was not set back (so does
    /// the generation number of Apache Cassandra).
    #[serde(rename = "life")]
    pub generation: u64,
}

/// The timers.
#[derive(Clone, Copy, PartialEq, Eq, Debug, TimerName)]
pub enum Timer {
    /// The next heartbeat is due.
    #[timer(id = "beat")]
    SendHeartbeat,
    /// This node has been silent for its suspicion timeout.
    #[timer(shown, id = "watch")]
    SilenceTimeout(NodeId),
}

/// What an application may ask.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize, ProtocolRequest)]
#[serde(rename_all = "kebab-case")]
pub enum Request {
    /// Whether the node suspects any other.
    #[serde(rename = "ask")]
    #[request(id = "ask")]
    AnySuspected,
}

/// The answer to an application.
#[derive(Clone, Copy, PartialEq, Eq, Debug, ProtocolAnswer)]
pub enum ClientAnswer {
    /// No node is suspected.
    #[answer(done, id = "none")]
    NoneSuspected,
    /// At least one is; which, is in the node's fields.
    #[answer(done, id = "some")]
    SomeSuspected,
}
