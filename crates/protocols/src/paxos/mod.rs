//! Paxos: proposers propose values, acceptors choose one of them, and learners learn which.
//!
//! Exactly one value is to be chosen, although nodes crash and messages are lost. A value is chosen
//! when a *quorum* of acceptors, by default a majority, has accepted it in the same *ballot*. Every
//! ballot has its own number and belongs to one proposer.
//!
//! In phase 1 a proposer asks the acceptors to promise that they will accept nothing in a lower
//! ballot. An acceptor that promises also reports the last value it has accepted. In phase 2 the
//! proposer proposes a value: the one reported from the highest ballot, or its own if none was
//! reported. An acceptor accepts it unless it has promised a higher ballot in the meantime.
//!
//! Any two quorums have an acceptor in common. So once a value is chosen, every later proposer gets
//! it reported by at least one acceptor, and proposes it again. Only quorums of different phases
//! need to intersect, so the sizes for the two phases can differ.
//!
//! Promises, accepted values, and the ballots of proposers are on disk before any message has them.
//!
//! Left out: a way back for a node that has lost its disk, which here takes part at once, and retry
//! times that grow. While a round trip takes longer than the retry time, a proposer gives up every
//! ballot before the promises arrive.
//!
//! Sources: Lamport, "The part-time parliament", 1998, and "Paxos made simple", 2001, to which the
//! section numbers refer; Howard, Malkhi, Spiegelman, "Flexible Paxos", 2016.
//!
//! # Where the rules of "Paxos made simple" are
//!
//! The files at the top of this folder are the paper's algorithm. Read [`Message`] first; then
//! `on_message` below leads to every handler.
//!
//! | rule | file | function or type |
//! |---|---|---|
//! | phase 1 (a): send a prepare request | `prepare.rs` | `begin` |
//! | phase 1 (b): promise, and report what was accepted | `prepare.rs` | `on_prepare` |
//! | phase 2 (a): wait for the promises of a majority | `prepare.rs` | `on_promise` |
//! | phase 2 (a): propose the reported value, if any | `accept.rs` | `begin` |
//! | phase 2 (b): accept, unless a higher ballot was promised | `accept.rs` | `on_accept` |
//! | learn the chosen value (§2.3) | `learn.rs` | `on_accepted` |
//! | abandon a ballot, and start a higher one (§2.2, §2.4) | `retry.rs` | `on_refused` |
//! | stable storage (§2.5) | `disk.rs`, `node_state.rs` | [`Disk`], `start` |
//!
//! `role_assignment.rs` says which node plays which role, and `shared/consensus/ballot.rs` how
//! ballots are numbered. The folders are not needed to understand these rules:
//!
//! - `extensions/` has the distinguished proposer, learners that ask what they have missed, and
//!   the ballot numbers that a script gives.
//! - `variants/` has the rules that are wrong or changed on purpose. A function has at most one
//!   statement that calls `variants::`; skip it, and what remains is the correct rule.
//! - `properties/` tests the checker, `presentation/` describes the pictures, and `scenarios/` has
//!   the stories.

mod message;
mod node_state;
mod disk;
mod request;
mod prepare;
mod accept;
mod learn;
mod retry;
mod role_assignment;

mod config;
mod protocol_info;
mod questions;

mod extensions;
mod variants;
mod properties;
mod presentation;
#[cfg(test)]
mod test_helpers;

pub use crate::shared::consensus::ballot::{Ballot, Decree, Vote};
pub use crate::shared::consensus::quorum::{Acceptors, Quorum};
pub use config::Config;
pub use disk::{Disk, DiskWrite};
pub use message::Message;
pub use node_state::{Acceptor, ClientAnswer, Learner, Node, Phase, Proposer, Request, Timer};
pub use properties::CheckerState;
pub use role_assignment::RoleAssignment;
pub use variants::rule_changes::RuleChanges;
pub use variants::sabotage::Sabotage;

use alloc::vec::Vec;
use extensions::{catch_up, leader};
use faultline_kernel::illustration::{Illustrated, Illustration};
use faultline_kernel::playground::{Playground, Sentence, Situation};
use faultline_kernel::reasons::{Delivery, Reasons};
use faultline_kernel::{
    Choice, Cx, Damage, DamageKind, DamageRefusal, KeyedRng, Metric, NodeId, NodeSpec, NodeStorage,
    NodeView, ProtocolInfo, RequestId,
};
use presentation::{picture, playground, show};
use variants::damage;

/// The protocol.
#[derive(Clone, Copy, Debug)]
pub struct Paxos;

/// The name under which `lab/scenario/build.rs` finds the protocol.
pub type ThisProtocol = Paxos;

impl faultline_kernel::Protocol for Paxos {
    const INFO: ProtocolInfo = protocol_info::INFO;
    const METRICS: &'static [Metric] = protocol_info::METRICS;
    const QUESTIONS: &'static [faultline_kernel::questions::Question] = questions::QUESTIONS;
    const VIEWS: &'static [&'static str] = <picture::View as Choice>::NAMES;
    const DAMAGES: &'static [DamageKind] = damage::DAMAGES;
    type Config = Config;
    type Node = Node;
    type Disk = Disk;
    type Write = DiskWrite;
    type Message = Message;
    type Timer = Timer;
    type Request = Request;
    type Answer = ClientAnswer;
    type CheckerState = CheckerState;

    fn boot(disk: &Disk, _member: &NodeSpec, cx: &mut impl Cx<Self>) -> Node {
        node_state::start(disk, cx)
    }

    fn on_message(node: &mut Node, from: NodeId, message: Message, cx: &mut impl Cx<Self>) {
        match message {
            Message::Prepare { ballot } => prepare::on_prepare(node, from, ballot, cx),
            Message::Promise { ballot, accepted } => {
                prepare::on_promise(node, from, ballot, accepted, cx);
            }
            Message::PrepareRefused { ballot, promised }
            | Message::AcceptRefused { ballot, promised } => {
                retry::on_refused(node, from, ballot, promised, cx);
            }
            Message::Accept(vote) => accept::on_accept(node, from, vote, cx),
            Message::Accepted(vote) => {
                accept::on_accepted(node, from, vote, cx);
                learn::on_accepted(node, from, vote, cx);
            }
            Message::Chosen(vote) => learn::on_chosen(node, from, vote, cx),
            // The other messages belong to extensions.
            Message::CatchUp => catch_up::on_catch_up(node, from, cx),
            Message::Heartbeat => leader::on_heartbeat(node, from, cx),
            Message::Forward { value } => leader::on_forward(node, from, value, cx),
        }
    }

    fn on_timer(node: &mut Node, timer: Timer, cx: &mut impl Cx<Self>) {
        match timer {
            Timer::Retry => retry::on_timeout(node, cx),
            Timer::CatchUp => catch_up::on_timeout(node, cx),
            Timer::Heartbeat => leader::send_heartbeats(cx),
        }
    }

    fn on_request(node: &mut Node, id: RequestId, request: Request, cx: &mut impl Cx<Self>) {
        request::on_request(node, id, request.propose, cx);
    }

    fn damage(
        config: &Config,
        storages: &mut [NodeStorage<Self>],
        node: NodeId,
        damage: &Damage,
    ) -> Result<(), DamageRefusal> {
        damage::damage(config, storages, node, damage)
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

    fn outcomes(situation: &Situation<'_, Self>) -> Option<Vec<Sentence>> {
        Some(presentation::outcomes::outcomes(situation))
    }

    fn reasons(delivery: &Delivery<'_, Self>) -> Option<Reasons> {
        presentation::reasons::reasons(delivery)
    }

    fn is_quorum(config: &Config, _: &Node, reaches: &dyn Fn(NodeId) -> bool) -> bool {
        config.phase2_quorum.is_within_reach(config.roles.acceptors(), reaches)
    }

    fn node_view(_: &Config, node: Option<&Node>, disk: &Disk, member: &NodeSpec) -> NodeView {
        show::node_view(node, disk, member)
    }

    fn random_request(_: &Config, _: u64, _: u64, rng: &mut KeyedRng) -> Option<Request> {
        Some(Request { propose: Decree::random(rng) })
    }
}
