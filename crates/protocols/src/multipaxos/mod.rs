//! Multi-Paxos: several servers agree on a log of commands, and one of them leads.
//!
//! The log has *slots*. For each slot Paxos chooses one command: a command is chosen when a
//! majority has accepted it in the same *ballot*. Every server is proposer, acceptor and learner at
//! once.
//!
//! A server that wants to lead starts a ballot, higher than all it has heard of, and asks the
//! others to promise that they will accept nothing in a lower one. This phase 1 is done once for
//! all slots. A promise reports the commands that the server has accepted, and up to which slot it
//! knows the chosen ones. With promises from a majority the server is the leader. It proposes the
//! reported commands again, each from the highest ballot in which its slot was reported, and a
//! no-op in every slot between them. From then on each command of a client takes one phase 2:
//! Accept, Accepted, Chosen.
//!
//! Servers apply the chosen commands in the order of slots. A server that is missing some asks for
//! them. Applied slots may be replaced by a snapshot of the variables. With leases the leader
//! answers reads from memory; without, a read takes a slot too.
//!
//! The two phases may also need different numbers of servers, as long as any *quorum* of phase 1
//! overlaps any of phase 2.
//!
//! Promises and accepted commands are on disk before any message has them.
//!
//! Left out: changes of the set of servers, and the rule of "Paxos made live" (§5.1) that a server
//! with an empty disk neither promises nor accepts until it has caught up. Here it does so at once,
//! and may break a promise that it has forgotten. Timeouts do not adapt to the network: no leader
//! is elected while a round trip takes longer than the longest election timeout.
//!
//! Sources: Lamport, "The part-time parliament", 1998, and "Paxos made simple", 2001; van Renesse
//! and Altinbuken, "Paxos made moderately complex", 2015; Howard, Malkhi, Spiegelman, "Flexible
//! Paxos", 2016. `../paxos` shows the agreement on a single value, with its roles on separate
//! nodes.
//!
//! Read [`Message`] first, then `election.rs`, `prepare.rs`, `propose.rs`, `learn.rs`, `request.rs`
//! and `lease.rs`; `log.rs` says what a server keeps.

mod protocol_info;
mod questions;
mod config;
mod disk;
mod earlier_operations;
mod election;
mod learn;
mod lease;
mod log;
mod message;
mod node_state;
mod presentation;
mod prepare;
mod properties;
mod propose;
mod request;
mod durable_sends;
#[cfg(test)]
mod test_helpers;

pub use crate::shared::consensus::ballot::Ballot;
pub use crate::shared::kv::kv_store::{Command, CommandId, Key, KvStore, Operation, Outcome};
pub use config::{Config, Sabotage};
pub use disk::{Disk, DiskWrite};
pub use log::{ConsecutiveVotes, Log, Vote};
pub use message::{Heartbeat, Message, Promise};
pub use node_state::{
    Candidate, CatchUpSource, ClientAnswer, GrantedLease, Leader, LocalReadRecord, Node, Proposal,
    Role, Timer,
};
pub use properties::CheckerState;

use crate::shared::kv::kv_requests;
use alloc::vec::Vec;
use core::ops::Range;
use faultline_kernel::illustration::{Illustrated, Illustration};
use faultline_kernel::inspection::{LogEntry, WholeValue};
use faultline_kernel::playground::{Playground, Situation};
use faultline_kernel::{
    Choice, Cx, KeyedRng, Metric, NodeId, NodeSpec, NodeStorage, NodeView, ProtocolInfo, RequestId,
    StripCell,
};
use presentation::{picture, playground, show};

/// The protocol.
#[derive(Clone, Copy, Debug)]
pub struct MultiPaxos;

/// The name under which `lab/scenario/build.rs` finds the protocol.
pub type ThisProtocol = MultiPaxos;

impl faultline_kernel::Protocol for MultiPaxos {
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
    type Request = Command;
    type Answer = ClientAnswer;
    type CheckerState = CheckerState;

    fn boot(disk: &Disk, _member: &NodeSpec, cx: &mut impl Cx<Self>) -> Node {
        node_state::start(disk, cx)
    }

    fn on_message(node: &mut Node, from: NodeId, message: Message, cx: &mut impl Cx<Self>) {
        match message {
            Message::Prepare { ballot } => prepare::on_prepare(node, from, ballot, cx),
            Message::Promise(promise) => prepare::on_promise(node, from, &promise, cx),
            Message::Refused { ballot, promised } => {
                election::on_refused(node, from, ballot, promised, cx);
            }
            Message::Accept { slot, vote } => propose::on_accept(node, from, slot, vote, cx),
            Message::Accepted { ballot, slot } => {
                propose::on_accepted(node, from, ballot, slot, cx);
            }
            Message::Chosen { first, votes } => learn::on_chosen(node, from, first, &votes, cx),
            Message::Heartbeat(heartbeat) => election::on_heartbeat(node, from, heartbeat, cx),
            Message::Granted { ballot, sent } => lease::on_granted(node, from, ballot, sent, cx),
            Message::CatchUp { first } => learn::on_catch_up(node, from, first, cx),
            Message::Snapshot { upto, store } => learn::on_snapshot(node, from, upto, &store, cx),
        }
    }

    fn on_timer(node: &mut Node, timer: Timer, cx: &mut impl Cx<Self>) {
        match timer {
            Timer::Election => election::on_timeout(node, cx),
            Timer::Heartbeat => election::on_heartbeat_due(node, cx),
        }
    }

    fn on_request(node: &mut Node, id: RequestId, request: Command, cx: &mut impl Cx<Self>) {
        request::on_request(node, id, request, cx);
    }

    fn write(disk: &mut Disk, write: DiskWrite) {
        disk.write(&write);
    }

    fn earlier_operations(_: &Config, disks: &[Disk]) -> Vec<faultline_kernel::EarlierOperation> {
        earlier_operations::on_disks(disks)
    }

    fn illustrate(moment: &Illustrated<'_, Self>) -> Illustration {
        picture::illustrate(moment)
    }

    fn playground(situation: &Situation<'_, Self>) -> Playground {
        playground::playground(situation)
    }

    fn is_quorum(config: &Config, _: &Node, reaches: &dyn Fn(NodeId) -> bool) -> bool {
        config.phase2_quorum.is_within_reach(0..config.servers, reaches)
    }

    fn node_view(config: &Config, node: Option<&Node>, disk: &Disk, _: &NodeSpec) -> NodeView {
        show::node_view(config, node, disk)
    }

    fn whole_field(
        _: &Config,
        storage: &NodeStorage<Self>,
        _: &NodeSpec,
        id: &str,
    ) -> Option<Vec<WholeValue>> {
        show::whole_field(storage.node.as_ref(), &storage.disk, id)
    }

    fn log_indexes(storage: &NodeStorage<Self>) -> Range<u64> {
        show::log_indexes(storage.node.as_ref(), &storage.disk)
    }

    fn log_entry(storage: &NodeStorage<Self>, index: u64) -> Option<LogEntry> {
        show::log_entry(storage.node.as_ref(), &storage.disk, index)
    }

    fn full_strip(node: Option<&Node>, disk: &Disk) -> Vec<StripCell> {
        show::all_cells(node, disk)
    }

    fn random_request(_: &Config, _: u64, number: u64, rng: &mut KeyedRng) -> Option<Command> {
        Some(kv_requests::random(number, rng))
    }
}
