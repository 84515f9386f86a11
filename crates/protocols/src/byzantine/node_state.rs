//! What a general remembers, his timer, and what he answers to clients.

use super::config::COMMANDER;
use super::message::Order;
use alloc::collections::BTreeMap;
use alloc::vec::Vec;
use faultline_kernel::{NodeId, ProtocolAnswer, RequestId, Time, TimerName};

/// What a general remembers. He writes nothing down: after a crash he knows of no order.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Node {
    /// When he was last started.
    pub started_at: Time,
    /// The last order that he knows of.
    pub known_order: Option<KnownOrder>,
    /// The client of the commander.
    pub client: Option<RequestId>,
}

/// What a general knows of an order of the commander.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct KnownOrder {
    /// When the commander first sent it: the paper's T0.
    pub began_at: Time,
    /// What he has been told, by the path on which it came. The commander has his order from a
    /// client, so its path is empty.
    ///
    /// With signed messages there is one entry for each different order: the paper's set V.
    pub heard: BTreeMap<Vec<NodeId>, Order>,
    /// What he does; `None` before the last round is over.
    pub decided: Option<Order>,
}

/// The only timer.
#[derive(Clone, Copy, PartialEq, Eq, Debug, TimerName)]
pub enum Timer {
    /// The last round is over.
    #[timer(shown)]
    Decide,
}

/// The answer to a client.
#[derive(Clone, Copy, PartialEq, Eq, Debug, ProtocolAnswer)]
pub enum ClientAnswer {
    /// All generals have decided by now.
    #[answer(done)]
    AllHaveDecided,
    /// Messages about another order may still be on their way.
    Busy,
    /// Only the commander gives orders.
    #[answer(redirect = COMMANDER)]
    NotCommander,
}
