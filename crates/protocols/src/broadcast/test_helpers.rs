//! What the tests of the rules need: a context, and nodes with neighbours.

use super::Broadcast;
use super::node_state::{Node, Peer};
use faultline_kernel::{NodeId, Time};

/// The context of one of nine nodes, each with at most four neighbours.
pub(super) type RecordingCx = crate::shared::test_helpers::RecordingCx<Broadcast>;

impl RecordingCx {
    pub(super) fn new(me: u32) -> Self {
        Self::with(me, crate::shared::test_helpers::default_config())
    }
}

/// A node with these neighbours, all of them eager.
pub(super) fn linked(peers: &[u32]) -> Node {
    let peer = |id: &u32| Peer { id: NodeId(*id), last_heard_at: Time::ZERO, eager: true };
    Node { active_view: peers.iter().map(peer).collect(), ..Node::default() }
}
