//! Distributed locks: leases, and fencing tokens for those that outlast them.
//!
//! Workers add to a number in a store. Each reads it, works for a time, and writes the new value.
//! If two do so at once, one of the two additions is lost. So a worker first gets a lock from a
//! lock service.
//!
//! A worker that crashes cannot give its lock back. So it has it as a lease, for a limited time
//! (Gray and Cheriton 1989). But a worker may be paused after it has found its lease valid, or its
//! message may be slow. Then it writes when another worker has the lock. Therefore each lease has a
//! token, a higher number than all before it, and the store refuses a token that is lower than one
//! that it has seen (Burrows 2006; Kleppmann 2016).
//!
//! With `compare_and_set` there is no lock: the store accepts a new value only if the old one is
//! still what the worker has read.
//!
//! Left out: Chubby's replicas, so the lock service forgets its tokens with its disk. Workers do
//! not renew a lease while they work, and they poll for the lock instead of waiting in a queue, so
//! one of them may never get it.
//!
//! Read [`Message`] first, then `lock_service.rs`, `worker.rs` and `store.rs`.

mod protocol_info;
mod config;
mod lock_service;
mod message;
mod node_state;
mod presentation;
mod properties;
mod store;
mod worker;
#[cfg(test)]
mod tests;

pub use config::{Config, Sabotage};
pub use lock_service::{LockRecord, LockService};
pub use message::Message;
pub use node_state::{ClientAnswer, Disk, Node, Request, Timer};
pub use properties::CheckerState;
pub use store::StoreRecord;
pub use worker::{Lease, TaskPhase, WorkerTask};

use alloc::vec::Vec;
use faultline_kernel::illustration::{Illustrated, Illustration};
use faultline_kernel::playground::{Playground, Situation};
use faultline_kernel::{
    Choice, Cx, Metric, NodeId, NodeSpec, NodeStorage, NodeView, ProtocolInfo, RequestId,
};
use presentation::{picture, playground, show};

/// The protocol.
#[derive(Clone, Copy, Debug)]
pub struct Locks;

/// The name under which `lab/scenario/build.rs` finds the protocol.
pub type ThisProtocol = Locks;

impl faultline_kernel::Protocol for Locks {
    const INFO: ProtocolInfo = protocol_info::INFO;
    const METRICS: &'static [Metric] = protocol_info::METRICS;
    const VIEWS: &'static [&'static str] = <picture::View as Choice>::NAMES;
    type Config = Config;
    type Node = Node;
    type Disk = Disk;
    /// The new content.
    type Write = Disk;
    type Message = Message;
    type Timer = Timer;
    type Request = Request;
    type Answer = ClientAnswer;
    type CheckerState = CheckerState;

    fn boot(disk: &Disk, member: &NodeSpec, cx: &mut impl Cx<Self>) -> Node {
        match member.id {
            config::LOCK_SERVICE => Node::LockService(lock_service::boot(disk, cx)),
            config::STORE => Node::Store(disk.store.clone()),
            _ => Node::Worker(None),
        }
    }

    fn on_message(node: &mut Node, from: NodeId, message: Message, cx: &mut impl Cx<Self>) {
        match (node, message) {
            (Node::LockService(service), Message::Acquire { asked_at }) => {
                lock_service::on_acquire(service, from, asked_at, cx);
            }
            (Node::LockService(service), Message::Release { token }) => {
                lock_service::on_release(service, from, token, cx);
            }
            (Node::Store(record), Message::Read { request, token }) => {
                store::on_read(record, from, request, token, cx);
            }
            (Node::Store(record), Message::Write { request, token, expected, value }) => {
                store::on_write(record, from, (request, token), (expected, value), cx);
            }
            (Node::Worker(work), Message::Grant { asked_at, token }) => {
                worker::on_grant(work, asked_at, token, cx);
            }
            (Node::Worker(work), Message::Taken { asked_at }) => worker::on_taken(work, asked_at),
            (Node::Worker(work), Message::Value { request, token, value }) => {
                worker::on_value(work, (request, token), value, cx);
            }
            (Node::Worker(work), Message::Written { request }) => {
                worker::on_written(work, request, cx);
            }
            (Node::Worker(work), Message::Refused { request, token }) => {
                worker::on_refused(work, request, token, cx);
            }
            // No node sends any of the others there.
            (Node::LockService(_) | Node::Store(_) | Node::Worker(_), _) => {}
        }
    }

    fn on_timer(node: &mut Node, timer: Timer, cx: &mut impl Cx<Self>) {
        match (node, timer) {
            (Node::LockService(service), Timer::Lease) => lock_service::on_lease_end(service, cx),
            (Node::Worker(Some(work)), Timer::Work) => worker::on_work_done(work, cx),
            (Node::Worker(Some(work)), Timer::Write) => worker::write(work, cx),
            (Node::Worker(Some(work)), Timer::Retry) => worker::on_retry(work, cx),
            _ => {}
        }
    }

    fn on_request(node: &mut Node, id: RequestId, _: Request, cx: &mut impl Cx<Self>) {
        match node {
            Node::Worker(work) => worker::on_request(work, id, cx),
            Node::LockService(_) | Node::Store(_) => cx.answer(id, ClientAnswer::NotWorker),
        }
    }

    fn write(disk: &mut Disk, write: Disk) {
        *disk = write;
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

    fn hidden_roles(_: &Config, storage: &NodeStorage<Self>, _: &NodeSpec) -> Vec<u8> {
        show::hidden_roles(storage.node.as_ref())
    }
}
