//! Actors and supervisors: let it crash, and start it again.
//!
//! An *actor* has a state that no other can read or change, and a mailbox. It takes one message
//! after the other out of it, and can change its own state and send messages. If its program fails,
//! it does not try to repair itself. Its *supervisor* starts it again, in its initial state.
//!
//! Here a worker passes each order to the worker that was started before it, and the first one
//! completes it. So if an actor is restarted, those that were started later have an old address.
//! The *strategy* says which ones the supervisor restarts: only the one that has failed, all, or
//! that one and those started after it. If actors fail too often, restarting does not help: the
//! supervisor stops them, and then itself. Its own supervisor decides what to do then.
//! With `shutdown_ms` a supervisor kills a worker that takes too long to stop.
//!
//! In Erlang a supervisor creates its actors, and the runtime system tells it when one of them has
//! ended. Here every actor has a machine of its own, which is there from the beginning, and nothing
//! but messages connects them: an actor that has ended does nothing until its supervisor sends it a
//! message to start, and it is the actor's machine that reports its end. So a supervisor learns of
//! the crash of a whole machine only when that machine is up again.
//!
//! Left out: Erlang delivers the messages from one process to another in their order, and never
//! twice. Here orders may overtake one another, and a worker does a copy of an order again. All
//! actors are permanent, and a supervisor waits for a start without a time limit.
//!
//! Sources: Hewitt, Bishop and Steiger, "A universal modular ACTOR formalism for artificial
//! intelligence", 1973; Armstrong, "Making reliable distributed systems in the presence of software
//! errors", 2003; the OTP design principles; Schlichting and Schneider, "Fail-stop processors",
//! 1983.
//!
//! Read [`Message`] first, then `worker.rs`, `lifecycle.rs` and `supervisor.rs`.

mod protocol_info;
mod config;
mod lifecycle;
mod message;
mod node_state;
mod presentation;
mod properties;
mod supervisor;
#[cfg(test)]
mod tests;
mod worker;

pub use config::{Config, Sabotage, Strategy};
pub use message::{Address, Message, Order};
pub use node_state::{ClientAnswer, Disk, Life, LifeState, Node, Request, Start, Timer};
pub use properties::CheckerState;
pub use supervisor::{Child, ChildState, Supervisor};
pub use worker::Worker;

use faultline_kernel::illustration::{Illustrated, Illustration};
use faultline_kernel::playground::{Playground, Situation};
use faultline_kernel::{
    Choice, Cx, KeyedRng, Metric, NodeId, NodeSpec, NodeView, ProtocolInfo, RequestId,
};
use presentation::{picture, playground, show};

/// The protocol.
#[derive(Clone, Copy, Debug)]
pub struct Supervision;

/// The name under which `lab/scenario/build.rs` finds the protocol.
pub type ThisProtocol = Supervision;

impl faultline_kernel::Protocol for Supervision {
    const INFO: ProtocolInfo = protocol_info::INFO;
    const METRICS: &'static [Metric] = protocol_info::METRICS;
    const VIEWS: &'static [&'static str] = <picture::View as Choice>::NAMES;
    type Config = Config;
    type Node = Node;
    type Disk = Disk;
    type Write = Start;
    type Message = Message;
    type Timer = Timer;
    type Request = Request;
    type Answer = ClientAnswer;
    type CheckerState = CheckerState;

    fn boot(disk: &Disk, member: &NodeSpec, cx: &mut impl Cx<Self>) -> Node {
        lifecycle::boot(disk, member.class, cx)
    }

    fn on_message(node: &mut Node, from: NodeId, message: Message, cx: &mut impl Cx<Self>) {
        use ChildState::{Down, Running, Starting, Stopping};
        match (node, message) {
            (node, Message::Start { address, uses }) => {
                lifecycle::on_start(node, from, address, uses, cx);
            }
            (node, Message::Stop { address }) => lifecycle::on_stop(node, from, address, cx),
            (Node::Supervisor(node), Message::Started { address }) => {
                supervisor::on_reply(node, from, address, [Starting, Running], cx);
            }
            (Node::Supervisor(node), Message::Stopped { address }) => {
                supervisor::on_reply(node, from, address, [Stopping, Down], cx);
            }
            (Node::Supervisor(node), Message::Exited { address }) => {
                supervisor::on_exited(node, from, address, cx);
            }
            (Node::Worker(node), Message::Pass { address, order }) => {
                worker::on_pass(node, from, address, order, cx);
            }
            (node, Message::Remind { address }) => lifecycle::on_remind(node, from, address, cx),
            (Node::Worker(node), Message::Kill { address }) => worker::on_kill(node, address, cx),
            // No node sends any of the others there.
            (Node::Supervisor(_) | Node::Worker(_), _) => {}
        }
    }

    fn on_timer(node: &mut Node, timer: Timer, cx: &mut impl Cx<Self>) {
        match (node, timer) {
            (Node::Supervisor(node), Timer::Retry) => supervisor::on_retry_time(node, cx),
            (Node::Worker(node), Timer::Work) => worker::on_work_done(node, cx),
            (Node::Worker(node), Timer::Retry) => worker::on_retry_time(node, cx),
            (Node::Supervisor(_), Timer::Work) => {}
        }
    }

    fn on_request(node: &mut Node, id: RequestId, request: Request, cx: &mut impl Cx<Self>) {
        match node {
            Node::Worker(node) => worker::on_order(node, request.order(id), cx),
            Node::Supervisor(_) => {
                cx.answer(id, ClientAnswer::AskWorker(cx.config().last_worker()));
            }
        }
    }

    fn write(disk: &mut Disk, start: Start) {
        disk.apply(start);
    }

    fn playground(situation: &Situation<'_, Self>) -> Playground {
        playground::playground(situation)
    }

    fn illustrate(moment: &Illustrated<'_, Self>) -> Illustration {
        picture::illustrate(moment)
    }

    fn node_view(_: &Config, node: Option<&Node>, disk: &Disk, _: &NodeSpec) -> NodeView {
        show::node_view(node, disk)
    }

    fn random_request(_: &Config, _: u64, _: u64, rng: &mut KeyedRng) -> Option<Request> {
        Some(if rng.chance(50_000) { Request::Faulty } else { Request::Order })
    }
}
