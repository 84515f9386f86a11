//! What the bus and the units remember, their timers, and what a unit can be told to do.

use alloc::collections::BTreeMap;
use alloc::vec::Vec;
use faultline_kernel::{NodeId, ProtocolAnswer, ProtocolRequest, Time, TimerName};
use serde::{Deserialize, Serialize};

/// Memory. Nothing is on disk.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Node {
    /// The bus.
    Bus(Bus),
    /// A control unit.
    Unit(Unit),
}

/// The memory of the bus. An arbitration is under way if frames wait and none is being sent.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Bus {
    pub(super) sending: Option<Frame>,
    /// At most one frame for each unit, the oldest first.
    pub(super) waiting: Vec<Frame>,
    /// When the guardian of each unit last let a frame through.
    pub(super) admitted: BTreeMap<NodeId, Time>,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(super) struct Frame {
    pub(super) unit: NodeId,
    pub(super) number: u32,
    /// When it began to wait.
    pub(super) since: Time,
    /// How many arbitrations it has lost.
    pub(super) losses: u32,
}

/// The memory of a control unit.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Unit {
    /// The number of its latest frame.
    pub(super) offered: u32,
    /// The number of the latest of its frames that it has seen on the bus.
    pub(super) sent: u32,
    /// The number of the frame that has to be sent before the current period ends.
    pub(super) due: u32,
    /// How many deadlines it has missed since it last saw a frame of its own.
    pub(super) missed: u32,
    pub(super) is_babbling: bool,
}

impl Node {
    pub(super) fn as_bus(&self) -> Option<&Bus> {
        if let Self::Bus(bus) = self { Some(bus) } else { None }
    }

    pub(super) fn as_unit(&self) -> Option<&Unit> {
        if let Self::Unit(unit) = self { Some(unit) } else { None }
    }
}

impl Bus {
    pub(super) fn sender(&self) -> Option<NodeId> {
        self.sending.map(|frame| frame.unit)
    }

    pub(super) fn waiting_frame(&self, unit: NodeId) -> Option<&Frame> {
        self.waiting.iter().find(|frame| frame.unit == unit)
    }
}

/// The timers.
#[derive(Clone, Copy, PartialEq, Eq, Debug, TimerName)]
pub enum Timer {
    /// The arbitration is decided.
    Arbitration,
    /// The frame on the bus is complete.
    Frame,
    /// A unit has its next frame.
    Period,
}

/// What a unit is told to do: `"send"`, `"babble"` or `"repair"`.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize, ProtocolRequest)]
#[serde(rename_all = "kebab-case")]
#[request(sample)]
pub enum Request {
    /// Send one frame.
    Send,
    /// Become faulty, and send frames without a pause.
    Babble,
    /// Stop babbling.
    Repair,
}

fn sample(count: u32) -> Request {
    match count % 13 {
        8 => Request::Babble,
        9.. => Request::Repair,
        _ => Request::Send,
    }
}

/// The answer to a client.
#[derive(Clone, Copy, PartialEq, Eq, Debug, ProtocolAnswer)]
pub enum ClientAnswer {
    /// The unit does as it was told.
    #[answer(done)]
    Accepted,
    /// The bus was asked.
    #[answer(id = "not-a-unit")]
    NotAUnit,
}
