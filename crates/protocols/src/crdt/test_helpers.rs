//! What the unit tests share.

use super::{Crdt, Disk, Message, Node, Request};
use crate::shared::consensus::ballot::Decree;
use crate::shared::test_helpers::{RecordingCx, config_with};
use alloc::vec::Vec;
use faultline_kernel::{NodeId, Protocol, RequestId};

pub(super) fn word(text: &str) -> Decree {
    Decree::new(text).expect("it is short")
}

/// A replica, with what it does.
pub(super) struct TestReplica {
    pub(super) node: Node,
    pub(super) cx: RecordingCx<Crdt>,
}

impl TestReplica {
    /// The replica of this number among three, from 0.
    pub(super) fn new(me: u32, knobs: &[(&str, u64)]) -> Self {
        let Ok(config) = config_with(knobs) else { panic!("the knobs go together") };
        let mut cx = RecordingCx::with(me, config);
        Self { node: super::exchange::boot(&Disk::default(), &mut cx), cx }
    }

    /// A client asks it for a change; returns what it sends then.
    pub(super) fn ask(&mut self, request: Request) -> Vec<Message> {
        Crdt::on_request(&mut self.node, RequestId(0), request, &mut self.cx);
        self.sent()
    }

    /// It receives a message; returns what it sends then.
    pub(super) fn receive(&mut self, from: u32, message: Message) -> Vec<Message> {
        Crdt::on_message(&mut self.node, NodeId(from), message, &mut self.cx);
        self.sent()
    }

    fn sent(&mut self) -> Vec<Message> {
        self.cx.sent.drain(..).map(|(_, message)| message).collect()
    }
}
