//! What a node keeps in memory and on disk, its timer, and what clients may ask.

use alloc::vec::Vec;
use faultline_kernel::{
    KnobSet, NodeSpec, ProtocolAnswer, ProtocolConfig, ProtocolRequest, RequestId, Span, TimerName,
    derived_knobs,
};
use serde::{Deserialize, Serialize};

/// The knobs, read into a type of their own.
#[derive(Clone, Debug, KnobSet)]
pub struct Config {
    /// How many nodes the ring has.
    #[knob(count, 2..=9, default = 3, extreme = [2])]
    pub nodes: u32,
    /// How long a node waits for a reply before it sends its request again.
    #[knob(millis, id = "patience_ms", 1..=10_000, default = 100, extreme = [5])]
    pub retry_after: Span,
}

impl ProtocolConfig for Config {
    derived_knobs!();

    fn members(&self) -> Vec<NodeSpec> {
        NodeSpec::peers(self.nodes, "node")
    }
}

/// Memory: lost in a crash.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Node {
    /// The number that it has sent and waits for; none while it is idle.
    pub asking: Option<u32>,
    /// The client that gets the answer.
    pub client: Option<RequestId>,
    /// How many numbers have come back.
    pub echoes: u32,
}

/// Disk: survives a crash.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Disk {
    /// The number that the node waits for.
    pub asking: Option<u32>,
}

/// The only timer.
#[derive(Clone, Copy, PartialEq, Eq, Debug, TimerName)]
pub enum Timer {
    /// Runs out when no reply has come for [`Config::retry_after`].
    #[timer(shown, id = "patience")]
    Retry,
}

/// What a client asks for.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize, ProtocolRequest)]
#[serde(deny_unknown_fields)]
#[request(id = "send", sample = |count| Self { number: count })]
pub struct Request {
    /// The number that the neighbour is to send back. Links of older releases call it a word.
    #[serde(alias = "word")]
    pub number: u32,
}

/// The answer to a client.
#[derive(Clone, PartialEq, Eq, Debug, ProtocolAnswer)]
pub enum ClientAnswer {
    /// The number came back.
    #[answer(done)]
    Echoed,
    /// The node still waits for another number, and did nothing.
    Busy,
}
