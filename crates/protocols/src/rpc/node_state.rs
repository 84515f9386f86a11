//! What a node keeps in memory and on disk, its timers, and what clients may ask.

use super::Key;
use alloc::collections::{BTreeMap, BTreeSet, VecDeque};
use alloc::vec::Vec;
use faultline_kernel::{NodeId, ProtocolAnswer, ProtocolRequest, RequestId, Time, TimerName};
use serde::{Deserialize, Serialize};

/// Memory.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Node {
    /// A caller.
    Caller(Caller),
    /// The server.
    Server(Server),
}

/// The memory of a caller.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Caller {
    /// Its calls without a reply, by the numbers of their orders.
    pub open: BTreeMap<u32, OpenCall>,
    /// The last order for which it has had a reply.
    pub last_paid: Option<u32>,
    /// For how many orders it has had a reply.
    pub paid: u32,
}

/// A call without a reply.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct OpenCall {
    /// The client that has sent the order.
    pub client: RequestId,
    /// When it did.
    pub since: Time,
    /// How often the caller has called.
    pub attempts: u32,
}

/// The memory of the server.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Server {
    /// Its calls. It works on the first one, and the others wait.
    pub queue: VecDeque<QueuedCall>,
    /// The keys of the calls that it has carried out, if it recognises calls by them.
    pub known: BTreeSet<Key>,
}

/// A call in the queue.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct QueuedCall {
    /// The caller.
    pub from: NodeId,
    /// Its key.
    pub key: Key,
    /// From when on no client waits for it any more, by the server's clock.
    pub expires: Option<Time>,
}

/// Disk: all payments, in their order. Only the server has any.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Disk {
    /// The keys of the calls that caused them.
    pub payments: Vec<Key>,
}

/// A payment that is written to disk, together with the key of its call.
#[derive(Clone, Copy, Debug)]
pub struct Payment(pub Key);

impl Disk {
    pub(super) fn add(&mut self, payment: Payment) {
        self.payments.push(payment.0);
    }
}

/// The timers.
#[derive(Clone, Copy, PartialEq, Eq, Debug, TimerName)]
#[timer(key, from_key)]
pub enum Timer {
    /// The server has done its work on a call.
    #[timer(shown)]
    Work,
    /// A caller has waited long enough for the reply about this order.
    #[timer(shown)]
    Retry(u32),
}

fn key(timer: Timer) -> u32 {
    match timer {
        Timer::Work => 0,
        // Orders are counted from 1.
        Timer::Retry(order) => order,
    }
}

fn from_key(key: u32) -> Timer {
    if key == 0 { Timer::Work } else { Timer::Retry(key) }
}

/// What a client asks for.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize, ProtocolRequest)]
#[serde(rename_all = "kebab-case")]
pub enum Request {
    /// An order that is to be paid.
    Pay,
}

/// The answer to a client.
#[derive(Clone, Copy, PartialEq, Eq, Debug, ProtocolAnswer)]
pub enum ClientAnswer {
    /// The order is paid.
    #[answer(done)]
    Paid,
    /// No reply came until the deadline. The order may be paid or not.
    GivenUp,
    /// The node is the server, and takes only calls.
    #[answer(redirect = NodeId(0))]
    AskCaller,
}
