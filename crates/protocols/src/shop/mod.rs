//! A small shop of microservices: each part of it is a program on a computer of its own.
//!
//! Customers ask the gateway. It knows which service does what: one knows the customers, one shows
//! the goods, one carries out orders, and one charges cards. The stock and the orders are in a
//! database.
//!
//! If a service is slow, the others wait for it, and those that wait for them wait too. Timeouts
//! limit that, and a *circuit breaker* stops calling a service that does not reply.
//!
//! An order changes the database and the account of the customer. No transaction spans both. So it
//! is a *saga*: if a later step fails, the earlier ones are taken back.
//!
//! Left out: replicas and backups. A database without its disk has a full stock again, and an order
//! service without its disk leaves its open orders half done: no job looks for them. A customer who
//! orders again after an error makes a new order.
//!
//! Sources: Garcia-Molina and Salem, "Sagas", 1987; Nygard, "Release it!", 2007; Newman, "Building
//! microservices", 2021.
//!
//! Read [`Message`] first, then `gateway.rs`, `orders.rs`, `breaker.rs` and `services.rs`.

mod protocol_info;
mod breaker;
mod config;
mod gateway;
mod message;
mod node_state;
mod orders;
mod presentation;
mod properties;
mod services;
#[cfg(test)]
mod tests;

pub use config::{Config, Sabotage};
pub use message::{Message, Purchase, Step};
pub use node_state::{
    Breaker, ClientAnswer, Disk, DiskWrite, Gateway, Node, OpenOrder, OrderState, Orders, Payment,
    Request, Timer, Visit,
};
pub use properties::CheckerState;

use alloc::vec::Vec;
use faultline_kernel::illustration::{Illustrated, Illustration, Phrase};
use faultline_kernel::playground::{Playground, Situation};
use faultline_kernel::{
    Choice, Cx, KeyedRng, Metric, NodeId, NodeSpec, NodeView, ProtocolInfo, RequestId,
};
use presentation::{picture, playground, show};

/// The protocol.
#[derive(Clone, Copy, Debug)]
pub struct Shop;

/// The name under which `lab/scenario/build.rs` finds the protocol.
pub type ThisProtocol = Shop;

impl faultline_kernel::Protocol for Shop {
    const INFO: ProtocolInfo = protocol_info::INFO;
    const METRICS: &'static [Metric] = protocol_info::METRICS;
    const VIEWS: &'static [&'static str] = <picture::View as Choice>::NAMES;
    type Config = Config;
    type Node = Node;
    type Disk = Disk;
    type Write = DiskWrite;
    type Message = Message;
    type Timer = Timer;
    type Request = Request;
    type Answer = ClientAnswer;
    type CheckerState = CheckerState;

    fn boot(disk: &Disk, member: &NodeSpec, cx: &mut impl Cx<Self>) -> Node {
        match member.id {
            config::GATEWAY => Node::Gateway(Gateway::default()),
            config::ORDERS => Node::Orders(orders::start(disk, cx)),
            config::PAYMENT => Node::Payment(disk.payments.clone()),
            config::DATABASE => Node::Database(disk.orders.clone()),
            _ => Node::Stateless,
        }
    }

    fn on_message(node: &mut Node, from: NodeId, message: Message, cx: &mut impl Cx<Self>) {
        match (node, message) {
            (Node::Gateway(node), Message::Reply(step, purchase, is_done)) => {
                gateway::on_reply(node, (step, purchase, is_done), cx);
            }
            (Node::Stateless, message) => services::pass_on(message, cx),
            (Node::Orders(node), Message::Call(_, purchase)) => {
                orders::on_order(node, purchase, cx);
            }
            (Node::Orders(node), Message::Reply(step, purchase, is_done)) => {
                orders::on_reply(node, (step, purchase, is_done), cx);
            }
            (Node::Payment(node), Message::Call(step, purchase)) => {
                services::pay(node, from, (step, purchase), cx);
            }
            (Node::Database(node), Message::Call(step, purchase)) => {
                services::store(node, from, (step, purchase), cx);
            }
            // No node sends these.
            (Node::Gateway(_), Message::Call(..))
            | (Node::Payment(_) | Node::Database(_), Message::Reply(..)) => {}
        }
    }

    fn on_timer(node: &mut Node, Timer(number): Timer, cx: &mut impl Cx<Self>) {
        match node {
            Node::Gateway(node) => gateway::on_timeout(node, number, cx),
            Node::Orders(node) => orders::on_timeout(node, number, cx),
            // They set no timer.
            Node::Stateless | Node::Payment(_) | Node::Database(_) => {}
        }
    }

    fn on_request(node: &mut Node, id: RequestId, request: Request, cx: &mut impl Cx<Self>) {
        match node {
            Node::Gateway(node) => gateway::on_request(node, id, request, cx),
            Node::Stateless | Node::Orders(_) | Node::Payment(_) | Node::Database(_) => {
                cx.answer(id, ClientAnswer::AskGateway);
            }
        }
    }

    fn write(disk: &mut Disk, write: DiskWrite) {
        disk.write(write);
    }

    fn message_rows(_: &Config, message: &Message) -> Option<Vec<Phrase>> {
        Some(presentation::message_rows::message_rows(message))
    }

    fn playground(situation: &Situation<'_, Self>) -> Playground {
        playground::playground(situation)
    }

    fn illustrate(moment: &Illustrated<'_, Self>) -> Illustration {
        picture::illustrate(moment)
    }

    fn node_view(config: &Config, node: Option<&Node>, disk: &Disk, member: &NodeSpec) -> NodeView {
        show::node_view(config, node, disk, member)
    }

    fn random_request(_: &Config, _: u64, _: u64, rng: &mut KeyedRng) -> Option<Request> {
        Some(match rng.below(4) {
            0 => Request::Look,
            1 => Request::OrderWithoutMoney,
            _ => Request::Order,
        })
    }
}
