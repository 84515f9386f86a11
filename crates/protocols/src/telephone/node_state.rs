//! What cells and phones remember, their timers, and what the user of a phone can do.

use super::Config;
use alloc::vec::Vec;
use faultline_kernel::{NodeId, ProtocolAnswer, ProtocolRequest, RequestId, TimerName};
use serde::{Deserialize, Serialize};

/// Memory. Nothing is on disk, so a crash ends the node's calls.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Node {
    /// The base station of a cell.
    Cell(Cell),
    /// A phone.
    Phone(Phone),
}

/// The memory of a cell.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Cell {
    /// The reserved circuits: at most one for each phone.
    pub(super) reserved: Vec<Circuit>,
}

/// The memory of a phone.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Phone {
    /// The cell in which it is.
    pub(super) cell: NodeId,
    /// The circuit of its call. During a handover this is still in the old cell.
    pub(super) circuit: Option<Circuit>,
    /// The request for which it awaits a circuit. Its id is the number of the attempt.
    pub(super) asking: Option<RequestId>,
    /// How its last call failed.
    pub(super) failure: Option<Failure>,
}

/// A reserved circuit, as one of its ends sees it.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(super) struct Circuit {
    /// The other end.
    pub(super) peer: NodeId,
    /// Its number in the cell, from 1.
    pub(super) number: u32,
    pub(super) attempt: u32,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(super) enum Failure {
    Blocked,
    NoSignal,
    Dropped,
}

impl Node {
    pub(super) fn as_cell(&self) -> Option<&Cell> {
        if let Self::Cell(cell) = self { Some(cell) } else { None }
    }

    pub(super) fn as_phone(&self) -> Option<&Phone> {
        if let Self::Phone(phone) = self { Some(phone) } else { None }
    }
}

impl Cell {
    pub(super) fn free_circuits(&self, config: &Config) -> impl Iterator<Item = u32> + use<'_> {
        (1..=config.circuits).filter(|number| self.reserved.iter().all(|it| it.number != *number))
    }

    pub(super) fn circuit_of(&self, phone: NodeId) -> Option<Circuit> {
        self.reserved.iter().copied().find(|circuit| circuit.peer == phone)
    }
}

impl Phone {
    pub(super) fn idle_in(cell: NodeId) -> Self {
        Self { cell, circuit: None, asking: None, failure: None }
    }

    pub(super) fn is_idle(&self) -> bool {
        self.circuit.is_none() && self.asking.is_none()
    }

    pub(super) fn talks_through(&self, cell: NodeId) -> bool {
        self.circuit.is_some_and(|circuit| circuit.peer == cell)
    }
}

/// The timers.
#[derive(Clone, Copy, PartialEq, Eq, Debug, TimerName)]
pub enum Timer {
    /// A phone sends the next voice message.
    Voice,
    /// Nothing has been heard from this node for [`Config::timeout`].
    Silence(NodeId),
}

/// What the user of a phone does: `"call"`, `"move"` or `"hang-up"`.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize, ProtocolRequest)]
#[serde(rename_all = "kebab-case")]
#[request(sample)]
pub enum Request {
    /// Makes a call.
    Call,
    /// Moves to the other cell.
    Move,
    /// Ends the call.
    HangUp,
}

fn sample(count: u32) -> Request {
    match count % 7 {
        5 => Request::Move,
        6 => Request::HangUp,
        _ => Request::Call,
    }
}

/// The answer to the user.
#[derive(Clone, Copy, PartialEq, Eq, Debug, ProtocolAnswer)]
pub enum ClientAnswer {
    /// The call has a circuit.
    #[answer(done)]
    Connected,
    /// The phone has hung up, or has moved without a call.
    #[answer(done)]
    Done,
    /// The phone got no circuit.
    NoCircuit,
    /// The phone has a call already, or is still waiting for a circuit.
    InUse,
    /// A cell was asked.
    #[answer(id = "not-a-phone")]
    NotAPhone,
}
