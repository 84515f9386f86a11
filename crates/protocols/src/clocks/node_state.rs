//! What a node keeps in memory and on disk, its timer, and what clients may ask.

use super::message::{EventId, Post};
use super::{Clocks, Timestamps, VectorClock, wall_clock_sync};
use crate::shared::consensus::ballot::Decree;
use alloc::vec::Vec;
use faultline_kernel::{Cx, ProtocolAnswer, ProtocolRequest, TimerName};
use serde::{Deserialize, Serialize};

/// Memory.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Node {
    /// What is on its disk as well, or soon will be.
    pub durable: Disk,
    /// The post that it has written or received last since it started. Only the checker needs this.
    pub last_post: Option<Post>,
}

/// Starts a node. Its clocks go on from what is on its disk.
pub(super) fn boot(disk: &Disk, cx: &mut impl Cx<Clocks>) -> Node {
    let mut node = Node { durable: disk.clone(), last_post: None };
    if disk.event.number == 0 {
        node.durable.clocks.vector = VectorClock::new(cx.config().nodes);
    }
    wall_clock_sync::start(cx);
    node
}

/// Disk: survives a crash. A change is a whole new content.
///
/// A scenario cannot set it: the checker has to know the causes of every event.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Disk {
    /// What the clocks showed at the last event.
    #[serde(skip)]
    pub clocks: Timestamps,
    /// The last event.
    #[serde(skip)]
    pub event: LastEvent,
    /// What has to be added to the clock of the machine to get the time of day, in microseconds.
    #[serde(skip)]
    pub correction_us: i64,
    /// The last posts, in the order of their timestamps.
    #[serde(skip)]
    pub posts: Vec<Post>,
}

/// An event, as the checker has to know it. No clock depends on it.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct LastEvent {
    /// How many events there were at this node; 0 if there was none.
    pub number: u32,
    /// The writing of the post that was received, if it was a receipt.
    pub cause: Option<EventId>,
}

/// The only timer.
#[derive(Clone, Copy, PartialEq, Eq, Debug, TimerName)]
pub enum Timer {
    /// It is time to set the wall clock.
    #[timer(shown)]
    Sync,
}

/// What a client asks for: to post this.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize, ProtocolRequest)]
#[serde(deny_unknown_fields)]
#[request(id = "post", fields(text = post))]
#[request(sample = |number| Self { post: Decree::post(number) })]
pub struct Request {
    /// The text.
    pub post: Decree,
}

/// The answer to a client.
#[derive(Clone, Copy, PartialEq, Eq, Debug, ProtocolAnswer)]
pub enum ClientAnswer {
    /// The server has posted it.
    #[answer(done)]
    Posted,
}
