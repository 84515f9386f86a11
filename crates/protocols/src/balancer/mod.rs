//! A load balancer: one node takes all requests and passes each to one of several servers.
//!
//! A server works on one request at a time, and the others wait in its queue. How long clients wait
//! depends on which server the balancer picks: a random one, each in turn, the one with the fewest
//! requests, or the better one of two that it draws.
//!
//! The balancer checks all the time which servers answer, and uses no others. A request whose
//! server does not answer in time goes to another one. So a server may do some work in vain, and
//! what the requests do has to be harmless if it is done twice.
//!
//! If there is a database, every request needs it after its server: then more servers help only as
//! long as the database is not busy all the time.
//!
//! Left out: a second balancer, so its crash ends all open requests. Queues have no limit, a
//! request is passed on again without limit, and a server is never told to drop one. A server that
//! restarts between two checks loses its queue unnoticed: those requests wait for their timeout.
//!
//! Sources: Mitzenmacher, "The power of two choices in randomized load balancing", 2001;
//! Mitzenmacher, "How useful is old information?", 2000; Amdahl, "Validity of the single processor
//! approach to achieving large scale computing capabilities", 1967.
//!
//! Read [`Message`] first, then `choice.rs`, `forwarding.rs`, `health_checks.rs` and `worker.rs`.

mod protocol_info;
mod forwarding;
mod choice;
mod config;
mod health_checks;
mod message;
mod node_state;
mod presentation;
mod properties;
mod worker;
#[cfg(test)]
mod tests;

pub use config::{Config, Policy, Sabotage};
pub use message::Message;
pub use node_state::{
    Balancer, ClientAnswer, Node, OpenRequest, QueuedRequest, Request, Server, Timer, Worker,
};
pub use properties::CheckerState;

use alloc::vec::Vec;
use config::BALANCER;
use faultline_kernel::illustration::{Illustrated, Illustration};
use faultline_kernel::inspection::WholeValue;
use faultline_kernel::playground::{Playground, Situation};
use faultline_kernel::{
    Choice, Cx, Metric, NodeId, NodeSpec, NodeStorage, NodeView, ProtocolInfo, RequestId,
};
use presentation::{picture, playground, show};

/// The protocol.
#[derive(Clone, Copy, Debug)]
pub struct LoadBalancing;

/// The name under which `lab/scenario/build.rs` finds the protocol.
pub type ThisProtocol = LoadBalancing;

impl faultline_kernel::Protocol for LoadBalancing {
    const INFO: ProtocolInfo = protocol_info::INFO;
    const METRICS: &'static [Metric] = protocol_info::METRICS;
    const VIEWS: &'static [&'static str] = <picture::View as Choice>::NAMES;
    type Config = Config;
    type Node = Node;
    type Disk = ();
    type Write = ();
    type Message = Message;
    type Timer = Timer;
    type Request = Request;
    type Answer = ClientAnswer;
    type CheckerState = CheckerState;

    fn boot((): &(), _member: &NodeSpec, cx: &mut impl Cx<Self>) -> Node {
        match cx.me() {
            BALANCER => Node::Balancer(health_checks::start(cx)),
            _ => Node::Worker(Worker::default()),
        }
    }

    fn on_message(node: &mut Node, from: NodeId, message: Message, cx: &mut impl Cx<Self>) {
        match (node, message) {
            (Node::Balancer(node), Message::Response { request }) => {
                forwarding::on_response(node, from, request, cx);
            }
            (Node::Balancer(node), Message::Alive { queue }) => {
                health_checks::on_alive(node, from, queue, cx);
            }
            (Node::Worker(node), Message::Request { request }) => {
                worker::on_request(node, from, request, cx);
            }
            (Node::Worker(node), Message::Check) => worker::on_check(node, from, cx),
            (Node::Worker(_), Message::Response { request }) => {
                worker::on_database_response(request, cx);
            }
            // No node sends these.
            (Node::Balancer(_), Message::Request { .. } | Message::Check)
            | (Node::Worker(_), Message::Alive { .. }) => {}
        }
    }

    fn on_timer(node: &mut Node, timer: Timer, cx: &mut impl Cx<Self>) {
        match (node, timer) {
            (Node::Balancer(node), Timer::Check) => health_checks::on_check_timeout(node, cx),
            (Node::Balancer(node), Timer::Response) => forwarding::on_response_timeout(node, cx),
            (Node::Worker(node), Timer::Work) => worker::on_work_done(node, cx),
            (Node::Balancer(_), Timer::Work)
            | (Node::Worker(_), Timer::Check | Timer::Response) => {}
        }
    }

    fn on_request(node: &mut Node, id: RequestId, _: Request, cx: &mut impl Cx<Self>) {
        match node {
            Node::Balancer(node) => forwarding::on_request(node, id, cx),
            Node::Worker(_) => cx.answer(id, ClientAnswer::AskBalancer),
        }
    }

    fn write((): &mut (), (): ()) {}

    fn playground(situation: &Situation<'_, Self>) -> Playground {
        playground::playground(situation)
    }

    fn illustrate(moment: &Illustrated<'_, Self>) -> Illustration {
        picture::illustrate(moment)
    }

    fn node_view(config: &Config, node: Option<&Node>, (): &(), member: &NodeSpec) -> NodeView {
        show::node_view(config, node, member)
    }

    fn hidden_roles(_: &Config, storage: &NodeStorage<Self>, _: &NodeSpec) -> Vec<u8> {
        show::hidden_roles(storage.node.as_ref())
    }

    fn whole_field(
        config: &Config,
        storage: &NodeStorage<Self>,
        _: &NodeSpec,
        id: &str,
    ) -> Option<Vec<WholeValue>> {
        show::whole_field(config, storage.node.as_ref()?, id)
    }
}
