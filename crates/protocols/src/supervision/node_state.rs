//! What a node keeps in memory and on disk, its timers, and what clients may ask.

use super::{Address, Order, Supervisor, Worker};
use faultline_kernel::{ProtocolAnswer, ProtocolRequest, RequestId, TimerName};
use serde::{Deserialize, Serialize};

/// Memory.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Node {
    /// A supervisor.
    Supervisor(Supervisor),
    /// A worker.
    Worker(Worker),
}

/// Whether an actor runs, and under which address.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct Life {
    /// Its last address.
    pub address: Address,
    /// Whether it runs.
    pub state: LifeState,
}

/// Whether an actor runs.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub enum LifeState {
    /// It was not started yet, or its supervisor has stopped it.
    #[default]
    Stopped,
    /// It runs.
    Running,
    /// It has ended without having been told to.
    Failed,
}

impl Life {
    pub(super) fn is_running(self) -> bool {
        self.state == LifeState::Running
    }
}

/// Disk: how often the actor was started, and the last address. So its supervisor can be told of a
/// crash of the whole machine.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Disk {
    /// The last address.
    pub address: Address,
    /// How often the actor was started.
    pub starts: u32,
}

/// The actor starts, with this address.
#[derive(Clone, Copy, Debug)]
pub struct Start(pub Address);

impl Disk {
    pub(super) fn apply(&mut self, start: Start) {
        *self = Self { address: start.0, starts: self.starts.saturating_add(1) };
    }
}

impl Node {
    pub(super) fn life(&self) -> Life {
        match self {
            Self::Supervisor(node) => node.life,
            Self::Worker(node) => node.life,
        }
    }

    pub(super) fn life_mut(&mut self) -> &mut Life {
        match self {
            Self::Supervisor(node) => &mut node.life,
            Self::Worker(node) => &mut node.life,
        }
    }
}

/// The timers.
#[derive(Clone, Copy, PartialEq, Eq, Debug, TimerName)]
pub enum Timer {
    /// The node has waited long enough for a reply.
    Retry,
    /// A worker has done its work on an order.
    #[timer(shown)]
    Work,
}

/// What a client asks for.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize, ProtocolRequest)]
#[serde(rename_all = "kebab-case")]
pub enum Request {
    /// An order.
    Order,
    /// An order at which the program of the worker fails.
    Faulty,
}

impl Request {
    pub(super) fn order(self, client: RequestId) -> Order {
        Order { client, faulty: self == Self::Faulty }
    }
}

/// The answer to a client.
#[derive(Clone, Copy, PartialEq, Eq, Debug, ProtocolAnswer)]
pub enum ClientAnswer {
    /// The order is done.
    #[answer(done)]
    Done,
    /// Supervisors take no orders.
    #[answer(redirect = _0)]
    AskWorker(faultline_kernel::NodeId),
}
