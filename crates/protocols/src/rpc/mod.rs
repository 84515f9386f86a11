//! Remote procedure calls: a caller asks a server to do something, and waits for its reply.
//!
//! Each order of a client is to be paid: the caller calls the server, and the server pays. If no
//! reply comes, either the call was lost, or the reply was, or the server is slow. The caller
//! cannot tell which. If it calls again, the order may be paid twice; if not, perhaps never.
//!
//! With an *idempotency key*, here the number of the order, the server recognises a call that it
//! has carried out, and only repeats its reply. The key is on disk together with the payment.
//!
//! Repeated calls are also work. A server that is slow for a moment gets more calls because of it,
//! and may remain slow. Three things help: callers wait longer after each attempt (*back-off*), and
//! for random times (*jitter*), and the server leaves out calls for which no client waits any more
//! (*deadlines*).
//!
//! Left out: keys never expire, and the server has no replica. A caller keeps nothing on disk, so a
//! client that orders again after the caller's crash makes a new order with a new key. There is no
//! budget for retries, and no call can be cancelled.
//!
//! Sources: Birrell and Nelson, "Implementing remote procedure calls", 1984; Brooker, "Exponential
//! backoff and jitter", 2015; Bronson and others, "Metastable failures in distributed systems",
//! 2021.
//!
//! Read [`Message`] first, then `caller.rs` and `server.rs`.

mod protocol_info;
mod caller;
mod config;
mod message;
mod node_state;
mod presentation;
mod properties;
mod server;
#[cfg(test)]
mod tests;

pub use config::{Config, Sabotage};
pub use message::{Key, Message};
pub use node_state::{
    Caller, ClientAnswer, Disk, Node, OpenCall, Payment, QueuedCall, Request, Server, Timer,
};
pub use properties::CheckerState;

use faultline_kernel::illustration::{Illustrated, Illustration};
use faultline_kernel::inspection::WholeValue;
use faultline_kernel::playground::{Playground, Situation};
use faultline_kernel::{
    Choice, Cx, Metric, NodeId, NodeSpec, NodeStorage, NodeView, ProtocolInfo, RequestId,
};
use presentation::{picture, playground, show};

/// The protocol.
#[derive(Clone, Copy, Debug)]
pub struct RemoteCalls;

/// The name under which `lab/scenario/build.rs` finds the protocol.
pub type ThisProtocol = RemoteCalls;

impl faultline_kernel::Protocol for RemoteCalls {
    const INFO: ProtocolInfo = protocol_info::INFO;
    const METRICS: &'static [Metric] = protocol_info::METRICS;
    const VIEWS: &'static [&'static str] = <picture::View as Choice>::NAMES;
    type Config = Config;
    type Node = Node;
    type Disk = Disk;
    type Write = Payment;
    type Message = Message;
    type Timer = Timer;
    type Request = Request;
    type Answer = ClientAnswer;
    type CheckerState = CheckerState;

    fn boot(disk: &Disk, _member: &NodeSpec, cx: &mut impl Cx<Self>) -> Node {
        match cx.me() == cx.config().server() {
            true => Node::Server(server::start(disk, cx)),
            false => Node::Caller(Caller::default()),
        }
    }

    fn on_message(node: &mut Node, from: NodeId, message: Message, cx: &mut impl Cx<Self>) {
        match (node, message) {
            (Node::Server(node), Message::Call { key, time_left }) => {
                server::on_call(node, from, key, time_left, cx);
            }
            (Node::Caller(node), Message::Reply { order }) => caller::on_reply(node, order, cx),
            (Node::Caller(node), Message::Refuse { order }) => caller::on_refuse(node, order, cx),
            // No node sends these.
            (Node::Server(_), Message::Reply { .. } | Message::Refuse { .. })
            | (Node::Caller(_), Message::Call { .. }) => {}
        }
    }

    fn on_timer(node: &mut Node, timer: Timer, cx: &mut impl Cx<Self>) {
        match (node, timer) {
            (Node::Caller(node), Timer::Retry(order)) => caller::on_retry_timeout(node, order, cx),
            (Node::Server(node), Timer::Work) => server::on_work_done(node, cx),
            (Node::Caller(_), Timer::Work) | (Node::Server(_), Timer::Retry(_)) => {}
        }
    }

    fn on_request(node: &mut Node, id: RequestId, _: Request, cx: &mut impl Cx<Self>) {
        match node {
            Node::Caller(node) => caller::on_request(node, id, cx),
            Node::Server(_) => cx.answer(id, ClientAnswer::AskCaller),
        }
    }

    fn write(disk: &mut Disk, payment: Payment) {
        disk.add(payment);
    }

    fn playground(situation: &Situation<'_, Self>) -> Playground {
        playground::playground(situation)
    }

    fn illustrate(moment: &Illustrated<'_, Self>) -> Illustration {
        picture::illustrate(moment)
    }

    fn node_view(_: &Config, node: Option<&Node>, disk: &Disk, member: &NodeSpec) -> NodeView {
        show::node_view(node, disk, member)
    }

    fn whole_field(
        _: &Config,
        storage: &NodeStorage<Self>,
        _: &NodeSpec,
        id: &str,
    ) -> Option<alloc::vec::Vec<WholeValue>> {
        let orders = storage.disk.payments.iter().map(|key| WholeValue::new([key.order]));
        (id == "paid-orders").then(|| orders.collect())
    }
}
