//! What a node keeps in memory and on disk, its timer, and what clients may ask.

use super::config::MONEY_MAX;
use super::{
    CollectedParts, GlobalSnapshot, LocalSnapshot, Message, ReliableChannel, reliable_channel,
};
use alloc::vec::Vec;
use faultline_kernel::{Cx, NodeId, ProtocolAnswer, ProtocolRequest, RequestId, TimerName};
use serde::de::Error;
use serde::{Deserialize, Deserializer, Serialize};

/// Memory.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Node {
    /// What is on its disk as well, or soon will be.
    pub durable: Disk,
    /// The client that waits for the sum.
    pub client: Option<RequestId>,
    /// The messages of the handler that runs. Between two handlers there are none.
    pub outgoing: Vec<(NodeId, Message)>,
}

/// Disk: survives a crash. A change is a whole new content.
///
/// A scenario can only set `money`, because what one server has paid must be somewhere else.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Disk {
    /// The money that the server has at first, if that differs from the knob `money`.
    #[serde(deserialize_with = "bounded_money", skip_serializing_if = "Option::is_none")]
    pub money: Option<u32>,
    /// The money of the server.
    #[serde(skip)]
    pub balance: u32,
    /// The channels to and from each server; that to itself is not used. There are none before the
    /// first start.
    #[serde(skip)]
    pub channels: Vec<ReliableChannel>,
    /// What it has recorded for snapshots that are under way, and for the last one that is over.
    #[serde(skip)]
    pub snapshots: Vec<LocalSnapshot>,
    /// The last snapshot that it has begun itself.
    #[serde(skip)]
    pub collected: Option<CollectedParts>,
}

/// With more money, the sum of all accounts could overflow.
fn bounded_money<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Option<u32>, D::Error> {
    match u32::deserialize(deserializer)? {
        money @ ..=MONEY_MAX => Ok(Some(money)),
        _ => Err(D::Error::custom(format_args!("a server can start with at most {MONEY_MAX}"))),
    }
}

/// Starts a node. If it crashed, it goes on from its disk, and sends again what the others have not
/// acknowledged.
pub(super) fn boot(disk: &Disk, cx: &mut impl Cx<GlobalSnapshot>) -> Node {
    let mut node = Node { durable: disk.clone(), ..Node::default() };
    if disk.channels.is_empty() {
        let config = *cx.config();
        node.durable.balance = config.first_money(cx.me());
        node.durable.channels = (0..config.nodes).map(|_| ReliableChannel::default()).collect();
        reliable_channel::save_and_send(&mut node, cx);
    }
    reliable_channel::on_resend_timeout(&mut node, cx);
    node
}

/// The only timer.
#[derive(Clone, Copy, PartialEq, Eq, Debug, TimerName)]
pub enum Timer {
    /// Acknowledgements are missing.
    Resend,
}

/// What a client asks for.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize, ProtocolRequest)]
#[serde(untagged, deny_unknown_fields)]
#[request(sample, examples = || [0, 3].map(Self::sample).into())]
pub enum Request {
    /// The server is to pay something.
    #[request(when = { pay, to: Some(to) }, fields(amount = pay, to))]
    #[request(id = "pay-any", fields(amount = pay))]
    Pay {
        /// The amount.
        pay: u32,
        /// The receiver; without it, any other server.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        to: Option<NodeId>,
    },
    /// How much money is there?
    #[request(id = "balance", when = { count: Accounts::Own }, fields())]
    #[request(id = "snapshot", when = { count: Accounts::All })]
    Count {
        /// On which accounts.
        count: Accounts,
    },
}

/// Every fourth one is for a snapshot.
fn sample(number: u32) -> Request {
    match number % 4 {
        3 => Request::Count { count: Accounts::All },
        place => Request::Pay { pay: 10 + 10 * place, to: None },
    }
}

/// The accounts on which a server is to count the money.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Accounts {
    /// Only its own.
    Own,
    /// All of them, with a snapshot.
    All,
}

/// The answer to a client.
#[derive(Clone, Copy, PartialEq, Eq, Debug, ProtocolAnswer)]
pub enum ClientAnswer {
    /// The money is on its way.
    #[answer(done, outcome = Done)]
    Paid,
    /// The server does not have so much, or the receiver does not exist.
    #[answer(outcome = Refused)]
    Refused,
    /// The balance of the server.
    #[answer(done, outcome = Found((*_0).into()))]
    Told(u32),
    /// The sum of all parts of a snapshot.
    #[answer(done, outcome = Found((*_0).into()))]
    Counted(u32),
    /// The last snapshot of this server is not over yet, or too much waits for the receiver.
    #[answer(outcome = Refused)]
    Busy,
}
