//! What the unit tests of the handlers share.

use super::{Accounts, Content, GlobalSnapshot, Message, Node, Request};
use crate::shared::test_helpers::{RecordingCx, config_with};
use alloc::vec::Vec;
use faultline_kernel::{NodeId, Protocol, RequestId};

/// A node that has just started, with what it does.
pub(super) struct TestNode {
    pub(super) node: Node,
    pub(super) cx: RecordingCx<GlobalSnapshot>,
}

impl TestNode {
    /// The node of this number among three, from 0.
    pub(super) fn new(me: u32, knobs: &[(&str, u64)]) -> Self {
        let Ok(config) = config_with(knobs) else { panic!("all values go together") };
        let mut cx = RecordingCx::with(me, config);
        let node = super::node_state::boot(&super::Disk::default(), &mut cx);
        Self { node, cx }
    }

    /// A client wants a snapshot; returns what the node sends then.
    pub(super) fn take_snapshot(&mut self) -> Vec<(u32, Content)> {
        self.cx.clear();
        GlobalSnapshot::on_request(
            &mut self.node,
            RequestId(0),
            Request::Count { count: Accounts::All },
            &mut self.cx,
        );
        self.sent()
    }

    /// It receives the next message of a channel; returns what it sends then, without the
    /// acknowledgement.
    pub(super) fn receive(&mut self, from: u32, content: Content) -> Vec<(u32, Content)> {
        self.cx.clear();
        let number = self.node.durable.channels[from as usize].received + 1;
        let message = Message::InOrder { number, content };
        GlobalSnapshot::on_message(&mut self.node, NodeId(from), message, &mut self.cx);
        self.sent()
    }

    fn sent(&self) -> Vec<(u32, Content)> {
        let content = |(to, message): &(NodeId, Message)| match message {
            Message::InOrder { content, .. } => Some((to.0, *content)),
            Message::Acknowledge { .. } => None,
        };
        self.cx.sent.iter().filter_map(content).collect()
    }
}
