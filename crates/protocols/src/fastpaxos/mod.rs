//! Fast Paxos: without competition a value is chosen two message delays after it was proposed.
//!
//! Paxos needs three: from proposer to coordinator, to acceptors, to learners. Here the coordinator
//! starts a *fast* round in advance and sends an "any" message to the acceptors. From then on
//! proposers send their values directly to the acceptors, and each acceptor accepts the first value
//! that it receives.
//!
//! The price is that a fast round may end without a chosen value: if two proposers send values at
//! the same time, some acceptors accept one value and some the other. The coordinator notices this
//! *collision* and resolves it in a *classic* round. One of the two values may already have been
//! chosen, and the coordinator has to find out which. For this, fast quorums must be larger than
//! majorities: any two of them and any classic quorum must have an acceptor in common. With five
//! acceptors a fast quorum has four.
//!
//! Left out: uncoordinated recovery (§3.2), a way back for a node that has lost its disk, and retry
//! times that grow. While a round trip takes longer than the retry time, a coordinator gives up
//! every round before the promises arrive.
//!
//! Source: Lamport, "Fast Paxos", 2005, to which the section numbers refer. What Fast Paxos has in
//! common with Paxos is explained in more detail in `../paxos`.
//!
//! Read [`Message`] first, then `coordinator.rs`, `pick_value.rs`, `acceptor.rs`, `collision.rs`,
//! `learn.rs` and `request.rs`.

mod protocol_info;
mod questions;
mod acceptor;
mod collision;
mod config;
mod coordinator;
mod disk;
mod learn;
mod message;
mod node_state;
mod pick_value;
mod presentation;
mod properties;
mod request;
mod role_assignment;
#[cfg(test)]
mod test_helpers;

pub use crate::shared::consensus::ballot::{Ballot, Decree, Vote};
pub use config::{Config, Sabotage};
pub use disk::{Disk, DiskWrite};
pub use message::Message;
pub use node_state::{
    Acceptor, ClientAnswer, Coordinator, Learner, Node, Phase, Proposer, Request, Role, Timer,
};
pub use properties::CheckerState;
pub use role_assignment::RoleAssignment;

use faultline_kernel::illustration::{Illustrated, Illustration};
use faultline_kernel::playground::{Playground, Situation};
use faultline_kernel::{
    Choice, Cx, KeyedRng, Metric, NodeId, NodeSpec, NodeView, ProtocolInfo, RequestId,
};
use presentation::{picture, playground, show};

/// The protocol.
#[derive(Clone, Copy, Debug)]
pub struct FastPaxos;

/// The name under which `lab/scenario/build.rs` finds the protocol.
pub type ThisProtocol = FastPaxos;

impl faultline_kernel::Protocol for FastPaxos {
    const INFO: ProtocolInfo = protocol_info::INFO;
    const METRICS: &'static [Metric] = protocol_info::METRICS;
    const QUESTIONS: &'static [faultline_kernel::questions::Question] = questions::QUESTIONS;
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
        node_state::start(disk, member, cx)
    }

    fn on_message(node: &mut Node, from: NodeId, message: Message, cx: &mut impl Cx<Self>) {
        match message {
            Message::Prepare { round } => acceptor::on_prepare(node, from, round, cx),
            Message::Promise { round, accepted } => {
                coordinator::on_promise(node, from, round, accepted, cx);
            }
            Message::Refused { round, promised } => {
                coordinator::on_refused(node, from, round, promised, cx);
            }
            Message::Any { round } => acceptor::on_any(node, from, round, cx),
            Message::Accept(vote) => acceptor::on_accept(node, from, vote, cx),
            Message::Propose { value } => {
                acceptor::on_propose(node, value, cx);
                coordinator::on_propose(node, from, value, cx);
            }
            Message::Accepted(vote) => {
                collision::on_accepted(node, from, vote, cx);
                learn::on_accepted(node, from, vote, cx);
            }
            Message::Chosen(vote) => learn::on_chosen(node, from, vote, cx),
            Message::CatchUp => {
                acceptor::on_catch_up(node, from, cx);
                coordinator::on_catch_up(node, from, cx);
            }
        }
    }

    fn on_timer(node: &mut Node, _: Timer, cx: &mut impl Cx<Self>) {
        request::on_timeout(node, cx);
    }

    fn on_request(node: &mut Node, id: RequestId, request: Request, cx: &mut impl Cx<Self>) {
        request::on_request(node, id, request.propose, cx);
    }

    fn write(disk: &mut Disk, write: DiskWrite) {
        disk.write(&write);
    }

    fn illustrate(moment: &Illustrated<'_, Self>) -> Illustration {
        picture::illustrate(moment)
    }

    fn playground(situation: &Situation<'_, Self>) -> Playground {
        playground::playground(situation)
    }

    fn is_quorum(config: &Config, _: &Node, reaches: &dyn Fn(NodeId) -> bool) -> bool {
        config.classic_quorum.is_within_reach(config.roles.acceptors(), reaches)
    }

    fn node_view(config: &Config, node: Option<&Node>, disk: &Disk, member: &NodeSpec) -> NodeView {
        show::node_view(config, node, disk, member)
    }

    fn random_request(_: &Config, _: u64, _: u64, rng: &mut KeyedRng) -> Option<Request> {
        Some(Request { propose: Decree::random(rng) })
    }
}
