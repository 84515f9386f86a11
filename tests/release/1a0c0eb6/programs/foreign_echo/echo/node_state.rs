//! What a node keeps in memory and on disk, its timer, and what clients may ask.

use super::protocol_info::{answer, request, timer};
use alloc::vec::Vec;
use faultline_kernel::{
    Knob, NodeSpec, ProtocolAnswer, ProtocolConfig, ProtocolRequest, RequestId, RequestView, Span,
    TimerName,
};
use serde::{Deserialize, Serialize};

/// The knobs, read into a type of their own.
#[derive(Clone, Debug)]
pub struct Config {
    /// How many nodes the ring has.
    pub nodes: u32,
    /// How long a node waits for a reply before it sends its request again.
    pub retry_after: Span,
}

impl ProtocolConfig for Config {
    const KNOBS: &'static [Knob] =
        &[Knob::count("nodes", 2, 3, 9), Knob::millis("patience_ms", 1, 100, 10_000)];

    fn from_values(values: &[u64]) -> Result<Self, &'static str> {
        let nodes = u32::try_from(values[0]).map_err(|_| "nodes")?;
        Ok(Self { nodes, retry_after: Span::millis(values[1]) })
    }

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
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Timer {
    /// Runs out when no reply has come for [`Config::retry_after`].
    Retry,
}

impl TimerName for Timer {
    fn from_key(_key: u32) -> Self {
        Self::Retry
    }

    fn kind(self) -> u8 {
        timer::RETRY
    }
}

/// What a client asks for.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Request {
    /// The number that the neighbour is to send back. Links of older releases call it a word.
    #[serde(alias = "word")]
    pub number: u32,
}

impl ProtocolRequest for Request {
    fn sample(count: u32) -> Self {
        Self { number: count }
    }

    fn view(&self) -> RequestView {
        RequestView::new(request::SEND, &[self.number.into()])
    }
}

/// The answer to a client.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ClientAnswer {
    /// The number came back.
    Echoed,
    /// The node still waits for another number, and did nothing.
    Busy,
}

impl ProtocolAnswer for ClientAnswer {
    fn kind(&self) -> u8 {
        match self {
            Self::Echoed => answer::ECHOED,
            Self::Busy => answer::BUSY,
        }
    }
}
