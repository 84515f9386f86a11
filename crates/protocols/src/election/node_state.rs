//! What a server keeps in memory, its timers, and what clients may ask.

use super::Election;
use super::message::RingMessage;
use alloc::collections::VecDeque;
use faultline_kernel::{
    Cx, NodeId, ProtocolAnswer, ProtocolRequest, RequestId, Span, SpanRange, TimerName,
};
use serde::{Deserialize, Serialize};

/// Memory.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Node {
    /// The server that leads, as far as this one knows.
    pub leader: Option<NodeId>,
    /// Whether it takes part in an election.
    pub takes_part: bool,
    /// Whether a server with a higher number has answered in this election.
    pub higher_answered: bool,
    /// Whether the leader has not answered yet.
    pub leader_silent: bool,
    /// Messages for the ring. The first one is on its way.
    pub outgoing: VecDeque<(RingMessage, u32)>,
    /// How many servers on the ring were skipped because they did not answer.
    pub skipped: u32,
    /// The clients that wait for a leader.
    pub clients: VecDeque<RequestId>,
}

/// Disk: whether the server was ever started. It forgets all else in a crash.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Disk {
    /// It was.
    pub started: bool,
}

/// Starts a server. One that comes back after a crash begins an election, because its number may be
/// the highest.
pub(super) fn boot(disk: Disk, cx: &mut impl Cx<Election>) -> Node {
    let mut node = Node::default();
    cx.save(Disk { started: true });
    let watch = cx.config().watch;
    let first = cx.span(SpanRange::new(watch, Span(2 * watch.0)));
    cx.set_timer(Timer::Watch, first);
    if disk.started {
        super::start_election(&mut node, cx);
    }
    node
}

/// The timers.
#[derive(Clone, Copy, PartialEq, Eq, Debug, TimerName)]
pub enum Timer {
    /// It is time to ask the leader whether it is still there.
    Watch,
    /// The next server on the ring should have answered.
    Ring,
    /// The servers with higher numbers should have answered.
    #[timer(shown)]
    Answer,
    /// The election should be over.
    Election,
}

/// What a client asks for.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize, ProtocolRequest)]
#[serde(rename_all = "kebab-case")]
pub enum Request {
    /// A leader is to be elected.
    Elect,
}

/// The answer to a client.
#[derive(Clone, Copy, PartialEq, Eq, Debug, ProtocolAnswer)]
pub enum ClientAnswer {
    /// There is a leader.
    #[answer(done)]
    Elected,
}
