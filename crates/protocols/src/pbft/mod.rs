//! Practical Byzantine fault tolerance: several servers keep the same data, although some of them
//! lie.
//!
//! There are 3f + 1 *replicas*, and at most f of them may be faulty in any way. One of them is the
//! *primary*. It gives each request of a client a number, and all replicas execute the requests in
//! the order of the numbers. The primary may lie as well. So the others compare what it has told
//! them, and a request is executed only if a quorum of 2f + 1 replicas knows that a quorum has been
//! told the same. A client believes a result if f + 1 replicas give it.
//!
//! If a request is not executed in time, the replicas enter the next *view*, in which another one
//! of them is the primary. What may have been executed keeps its number.
//!
//! Clients are nodes here, and their users are what other protocols call clients. A replica has on
//! disk what it says, so that it counts as correct after a restart. The replicas that a knob names
//! are traitors: see `traitor.rs`.
//!
//! Left out: proactive recovery, so a replica that has lost its disk counts as one of the f faulty
//! ones; batches of requests; and the shortcut for reads.
//!
//! Source: Castro and Liskov, "Practical Byzantine fault tolerance", 1999.
//!
//! Read [`Message`] first, then `client.rs`, `agreement.rs`, `view_change.rs`, `checkpoints.rs` and
//! `catch_up.rs`.

mod protocol_info;
mod agreement;
mod catch_up;
mod checkpoints;
mod client;
mod config;
mod message;
mod node_state;
mod presentation;
mod properties;
mod traitor;
mod view_change;
#[cfg(test)]
mod tests;

pub use crate::shared::kv::kv_store::{Command, CommandId, Key, KvStore, Operation, Outcome};
pub use config::{Config, Sabotage};
pub use message::{Assignment, Checkpoint, Message, ViewChange};
pub use node_state::{Client, ClientAnswer, Disk, DiskWrite, Node, Replica, Request, Slot, Timer};
pub use properties::CheckerState;

use crate::shared::kv::kv_requests;
use alloc::vec::Vec;
use core::ops::Range;
use faultline_kernel::illustration::{Illustrated, Illustration};
use faultline_kernel::inspection::{LogEntry, WholeValue};
use faultline_kernel::playground::{Playground, Situation};
use faultline_kernel::{
    Cx, KeyedRng, Metric, NodeId, NodeSpec, NodeStorage, NodeView, ProtocolInfo, RequestId, Time,
};
use presentation::{picture, playground, show};

/// The protocol.
#[derive(Clone, Copy, Debug)]
pub struct Pbft;

/// The name under which `lab/scenario/build.rs` finds the protocol.
pub type ThisProtocol = Pbft;

/// How many messages of later views a replica keeps.
const EARLY_MAX: usize = 64;

/// A replica receives a message.
fn on_replica_message(
    replica: &mut Replica,
    from: NodeId,
    message: Message,
    cx: &mut impl Cx<Pbft>,
) {
    if let Message::PrePrepare(vote) | Message::Prepare(vote) | Message::Commit(vote) = &message {
        if view_change::is_ahead(replica, vote.view) {
            if replica.early.len() < EARLY_MAX {
                replica.early.push((from, message));
            }
            return;
        }
        if vote.view < replica.view {
            return;
        }
    }
    match message {
        Message::Request(command) => agreement::on_request(replica, from, command, cx),
        Message::PrePrepare(vote) => agreement::on_pre_prepare(replica, from, vote, cx),
        Message::Prepare(vote) => agreement::on_prepare(replica, from, vote, cx),
        Message::Commit(vote) => agreement::on_commit(replica, from, vote, cx),
        Message::Checkpoint(it) => checkpoints::on_checkpoint(replica, from, it, cx),
        Message::StableCheckpoint(it) => checkpoints::adopt(replica, it, cx),
        Message::ViewChange(change) => view_change::on_view_change(replica, change, cx),
        Message::NewView { view, changes } => {
            view_change::on_new_view(replica, view, changes, cx);
        }
        Message::Status { view, executed, stable } => {
            catch_up::on_status(replica, from, (view, executed, stable), cx);
        }
        Message::Committed(assignment) => catch_up::on_committed(replica, assignment, cx),
        // Only clients get replies.
        Message::Reply { .. } => {}
    }
}

impl faultline_kernel::Protocol for Pbft {
    const INFO: ProtocolInfo = protocol_info::INFO;
    const VIEWS: &'static [&'static str] = <picture::View as faultline_kernel::Choice>::NAMES;
    const METRICS: &'static [Metric] = protocol_info::METRICS;
    type Config = Config;
    type Node = Node;
    type Disk = Disk;
    type Write = DiskWrite;
    type Message = Message;
    type Timer = Timer;
    type Request = Request;
    type Answer = ClientAnswer;
    type CheckerState = CheckerState;

    fn boot(disk: &Disk, _: &NodeSpec, cx: &mut impl Cx<Self>) -> Node {
        if !cx.config().is_replica(cx.me()) {
            return Node::Client(client::start(disk.serial, cx));
        }
        let mut replica = disk.replica.as_deref().cloned().unwrap_or_default();
        (replica.loses_patience, replica.retries) = (false, false);
        if disk.replica.is_some() || cx.now() > Time::ZERO {
            // It asks what it has missed.
            catch_up::on_retry(&mut replica, cx);
        }
        catch_up::finish_step(&mut replica, cx);
        Node::Replica(replica)
    }

    fn on_message(node: &mut Node, from: NodeId, message: Message, cx: &mut impl Cx<Self>) {
        match node {
            Node::Replica(replica) => {
                if cx.config().is_traitor(cx.me()) {
                    traitor::confirm(from, &message, cx);
                }
                on_replica_message(replica, from, message, cx);
                catch_up::finish_step(replica, cx);
            }
            Node::Client(client) => {
                if let Message::Reply { view, command_id, outcome } = message {
                    client::on_reply(client, from, view, (command_id, outcome), cx);
                }
            }
        }
    }

    fn on_timer(node: &mut Node, timer: Timer, cx: &mut impl Cx<Self>) {
        match node {
            Node::Client(client) => client::on_retry(client, cx),
            Node::Replica(replica) => {
                match timer {
                    Timer::Patience => view_change::on_patience_lost(replica, cx),
                    Timer::Retry => catch_up::on_retry(replica, cx),
                }
                catch_up::finish_step(replica, cx);
            }
        }
    }

    fn on_request(node: &mut Node, id: RequestId, request: Request, cx: &mut impl Cx<Self>) {
        match node {
            Node::Client(client) => client::on_request(client, id, request.into(), cx),
            Node::Replica(_) => {
                let client = cx.config().client(1);
                cx.answer(id, ClientAnswer::AskClient(client));
            }
        }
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

    fn node_view(config: &Config, node: Option<&Node>, disk: &Disk, member: &NodeSpec) -> NodeView {
        show::node_view(config, node, disk, member)
    }

    fn hidden_roles(config: &Config, storage: &NodeStorage<Self>, member: &NodeSpec) -> Vec<u8> {
        show::hidden_roles(config, storage.node.as_ref(), member.id)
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

    fn random_request(_: &Config, _: u64, number: u64, rng: &mut KeyedRng) -> Option<Request> {
        Some(kv_requests::random(number, rng).into())
    }
}
