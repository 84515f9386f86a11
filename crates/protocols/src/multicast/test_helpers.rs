//! What the unit tests share.

use super::{Content, Disk, Message, Multicast, Node};
use crate::shared::consensus::ballot::Decree;
use crate::shared::test_helpers::{RecordingCx, config_with};
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use faultline_kernel::{NodeId, Protocol, RequestId};

pub(super) const FIFO: u64 = 1;
pub(super) const CAUSAL: u64 = 2;
pub(super) const SEQUENCER: u64 = 3;
pub(super) const AGREED_TIMESTAMPS: u64 = 4;

/// A server, with what it does.
pub(super) struct TestServer {
    pub(super) node: Node,
    pub(super) cx: RecordingCx<Multicast>,
}

impl TestServer {
    /// The server of this number, from 0.
    pub(super) fn new(me: u32, knobs: &[(&str, u64)]) -> Self {
        let Ok(config) = config_with(knobs) else { panic!("the knobs go together") };
        let mut cx = RecordingCx::with(me, config);
        Self { node: super::node_state::boot(&Disk::default(), &mut cx), cx }
    }

    /// A client posts something there; returns what it sends then.
    pub(super) fn post(&mut self, text: &str) -> Vec<Message> {
        let post = Content::Post { post: Decree::new(text).expect("it is short") };
        Multicast::on_request(&mut self.node, RequestId(0), post, &mut self.cx);
        self.sent()
    }

    /// It receives a message; returns what it sends then.
    pub(super) fn receive(&mut self, from: u32, message: Message) -> Vec<Message> {
        Multicast::on_message(&mut self.node, NodeId(from), message, &mut self.cx);
        self.sent()
    }

    /// What it has delivered.
    pub(super) fn texts(&self) -> Vec<String> {
        let delivered = self.node.durable.deliveries();
        delivered.map(|message| message.content.label().to_string()).collect()
    }

    fn sent(&mut self) -> Vec<Message> {
        self.cx.sent.drain(..).map(|(_, message)| message).collect()
    }
}
