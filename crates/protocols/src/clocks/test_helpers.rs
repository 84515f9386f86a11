//! What the unit tests of the handlers share.

use super::{Clocks, Message, Node, Post};
use crate::shared::consensus::ballot::Decree;
use crate::shared::test_helpers::config_with;
use faultline_kernel::{NodeId, Protocol, ProtocolConfig, RequestId};

/// A node that has just started, with what it does.
pub(super) struct TestNode {
    pub(super) node: Node,
    pub(super) cx: crate::shared::test_helpers::RecordingCx<Clocks>,
}

impl TestNode {
    /// The node of this number among three, from 0.
    pub(super) fn new(me: u32, knobs: &[(&str, u64)]) -> Self {
        let Ok(config) = config_with(knobs) else { panic!("all values go together") };
        let mut cx = crate::shared::test_helpers::RecordingCx::<Clocks>::with(me, config);
        let member = &cx.config.members()[me as usize];
        Self { node: Clocks::boot(&super::Disk::default(), member, &mut cx), cx }
    }

    /// A client posts something at this node.
    pub(super) fn post(&mut self, text: &str) -> Post {
        let text = Decree::new(text).expect("it is short");
        super::chat::on_request(&mut self.node, RequestId(0), text, &mut self.cx);
        let Some((_, Message::Post(post))) = self.cx.sent.last() else { panic!("it sends it") };
        *post
    }

    /// It receives a post.
    pub(super) fn receive(&mut self, post: Post) {
        Clocks::on_message(&mut self.node, NodeId(0), Message::Post(post), &mut self.cx);
    }
}
