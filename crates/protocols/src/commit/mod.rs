//! Atomic commit: several databases make the changes of a transaction, or none of them does.
//!
//! A trip needs a flight, a hotel and a car. Each participant has one kind of them, and each books
//! one place or none of them does. A client asks the coordinator for the transaction.
//!
//! In two-phase commit the coordinator first asks every participant to prepare, and each votes. If
//! all vote yes the coordinator commits, else it aborts, and it tells the participants which. One
//! that has voted yes must wait for that. If the coordinator crashes now, it is blocked.
//!
//! Three-phase commit tells all participants that everyone has voted yes before anyone commits. So
//! those that are left can decide without the coordinator. But they take a silent node to have
//! crashed: if the network is partitioned instead, one side may commit and the other abort.
//!
//! In Paxos Commit the participants send their votes to acceptors. A node that does not learn the
//! outcome finds it out from a majority of them. No timeout has to be right for that.
//!
//! Every vote and every outcome is on disk before a message tells of it.
//!
//! Left out: several transactions at a time, and locks; timeouts that grow; and decisions by an
//! operator for a participant that is blocked. Transactions have numbers, not unique names: a
//! coordinator that has lost its disk counts from 1 again, and the participants ignore it until it
//! has passed the last number that they know.
//!
//! Sources: Gray, "Notes on data base operating systems", 1978; Skeen, "Nonblocking commit
//! protocols", 1981; Bernstein, Hadzilacos and Goodman, "Concurrency control and recovery in
//! database systems", 1987, chapter 7; Gray and Lamport, "Consensus on transaction commit", 2006.
//!
//! Read [`Message`] first, then `coordinator.rs`, `participant.rs` and `termination.rs`; for Paxos
//! Commit, `acceptor.rs` and `takeover.rs`.

mod protocol_info;
mod questions;
mod acceptor;
mod config;
mod coordinator;
mod disk;
mod message;
mod node_state;
mod participant;
mod presentation;
mod properties;
mod takeover;
mod termination;
#[cfg(test)]
mod tests;

pub use config::Config;
pub use disk::{Disk, DiskWrite, PaxosCommitState, TransactionState};
pub use message::{Content, Message};
pub use node_state::{ClientAnswer, InDoubtReport, Node, Request, Timer, Waiting};
pub use properties::CheckerState;

use alloc::vec::Vec;
use faultline_kernel::illustration::{Illustrated, Illustration};
use faultline_kernel::playground::{Playground, Sentence, Situation};
use faultline_kernel::{Choice, Cx, Metric, NodeId, NodeSpec, NodeView, ProtocolInfo, RequestId};
use presentation::{picture, playground, show};

/// The protocol.
#[derive(Clone, Copy, Debug)]
pub struct Commit;

/// The name under which `lab/scenario/build.rs` finds the protocol.
pub type ThisProtocol = Commit;

impl faultline_kernel::Protocol for Commit {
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

    fn boot(disk: &Disk, _member: &NodeSpec, cx: &mut impl Cx<Self>) -> Node {
        node_state::start(disk, cx)
    }

    fn on_message(node: &mut Node, from: NodeId, message: Message, cx: &mut impl Cx<Self>) {
        let Message { transaction, content } = message;
        let is_current = transaction == node.transaction();
        match content {
            Content::Prepare => participant::on_prepare(node, transaction, cx),
            Content::Outcome { commit } => {
                participant::on_outcome(node, from, transaction, commit, cx);
            }
            Content::Inquire { leads } => {
                termination::on_inquire(node, from, transaction, leads, cx);
            }
            Content::Vote { .. } if cx.config().is_acceptor(cx.me()) => {
                acceptor::on_vote(node, from, transaction, cx);
            }
            Content::NewBallot { ballot } => {
                acceptor::on_new_ballot(node, from, transaction, ballot, cx);
            }
            Content::Accept { ballot, yes } => {
                acceptor::on_accept(node, from, transaction, (ballot, yes), cx);
            }
            Content::Vote { yes } if is_current => coordinator::on_vote(node, from, yes, cx),
            Content::PreCommit if is_current => participant::on_pre_commit(node, from, cx),
            Content::PreCommitted if is_current => coordinator::on_pre_committed(node, from, cx),
            Content::Acknowledge if is_current => coordinator::on_acknowledge(node, from, cx),
            Content::Report { state, recovered } if is_current => {
                termination::on_report(node, from, InDoubtReport { state, recovered }, cx);
            }
            Content::Promise { ballot, accepted, yes } if is_current => {
                takeover::on_promise(node, from, ballot, (accepted, yes), cx);
            }
            Content::Accepted { ballot } if is_current => {
                takeover::on_accepted(node, from, ballot, cx);
            }
            Content::Refuse { promised } if is_current => takeover::on_refuse(node, promised, cx),
            // It is about an earlier transaction, and comes too late.
            Content::Vote { .. }
            | Content::PreCommit
            | Content::PreCommitted
            | Content::Acknowledge
            | Content::Report { .. }
            | Content::Promise { .. }
            | Content::Accepted { .. }
            | Content::Refuse { .. } => {}
        }
    }

    fn on_timer(node: &mut Node, timer: Timer, cx: &mut impl Cx<Self>) {
        let Timer::Answer = timer;
        match core::mem::replace(&mut node.waiting, Waiting::Idle) {
            Waiting::Idle => {}
            Waiting::Votes(missing) => coordinator::on_missing_votes(node, &missing, cx),
            Waiting::PreCommits(missing) => coordinator::on_missing_pre_commits(node, &missing, cx),
            Waiting::Acknowledgements(missing) => coordinator::repeat_commit(node, missing, cx),
            Waiting::Outcome => termination::on_missing_outcome(node, cx),
            Waiting::Reports(reports) => termination::on_reports(node, &reports, cx),
            Waiting::Promises(_) | Waiting::Acceptances { .. } => {
                takeover::on_missing_majority(node, cx);
            }
        }
    }

    fn on_request(node: &mut Node, id: RequestId, _: Request, cx: &mut impl Cx<Self>) {
        coordinator::on_request(node, id, cx);
    }

    fn write(disk: &mut Disk, write: DiskWrite) {
        disk.write(write);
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

    fn node_view(config: &Config, node: Option<&Node>, disk: &Disk, member: &NodeSpec) -> NodeView {
        show::node_view(config, node, disk, member)
    }
}
