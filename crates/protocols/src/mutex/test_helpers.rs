//! What the unit tests of the handlers share.

use super::{Message, Mutex, Node, Request, Timer};
use crate::shared::test_helpers::config_with;
use alloc::vec::Vec;
use faultline_kernel::{NodeId, Protocol, RequestId};

/// The context of a node.
pub(super) type RecordingCx = crate::shared::test_helpers::RecordingCx<Mutex>;

pub(super) const COORDINATOR: u64 = 0;
pub(super) const TOKEN_RING: u64 = 1;
pub(super) const LAMPORT: u64 = 2;
pub(super) const RICART_AGRAWALA: u64 = 3;
pub(super) const MAEKAWA: u64 = 4;

/// A node that has just started, with what it does.
pub(super) struct TestNode {
    pub(super) node: Node,
    pub(super) cx: RecordingCx,
}

impl TestNode {
    /// The node of this number among three, from 0.
    pub(super) fn new(me: u32, algorithm: u64) -> Self {
        let config = config_with(&[("nodes", 3), ("algorithm", algorithm)]);
        let mut cx = RecordingCx::with(me, config.expect("they fit together"));
        let node = super::node_state::boot(&super::Disk::default(), &mut cx);
        cx.clear();
        Self { node, cx }
    }

    /// A client wants it to enter.
    pub(super) fn ask(&mut self) {
        Mutex::on_request(&mut self.node, RequestId(0), Request::Enter, &mut self.cx);
    }

    /// It receives a message; returns what it sends then.
    pub(super) fn receive(&mut self, from: u32, message: Message) -> Vec<(u32, Message)> {
        self.cx.clear();
        Mutex::on_message(&mut self.node, NodeId(from), message, &mut self.cx);
        self.sent()
    }

    /// A timer runs out; returns what it sends then.
    pub(super) fn fire(&mut self, timer: Timer) -> Vec<(u32, Message)> {
        self.cx.clear();
        Mutex::on_timer(&mut self.node, timer, &mut self.cx);
        self.sent()
    }

    /// What it has sent.
    pub(super) fn sent(&self) -> Vec<(u32, Message)> {
        self.cx.sent.iter().map(|(to, message)| (to.0, message.clone())).collect()
    }

    /// Whether it is in the critical section.
    pub(super) fn is_inside(&self) -> bool {
        self.node.own.as_ref().is_some_and(|own| own.inside)
    }
}
