//! The logical clocks of the nodes, which survive a crash.

use super::Mutex;
use super::node_state::Node;
use super::protocol_info::note;
use crate::shared::causality::lamport_clock;
use faultline_kernel::{Cx, Note};

/// Advances the clock, beyond the timestamp of a message if one was received, and returns it. It is
/// on disk before any later message leaves the node.
pub(super) fn advance(node: &mut Node, received: u64, cx: &mut impl Cx<Mutex>) -> u64 {
    let clock = lamport_clock::advance(&mut node.durable.clock, received);
    cx.save(node.durable);
    clock
}

/// Broken on purpose: the node has restarted, and its clock is 0 again.
pub(super) fn forget(node: &mut Node, cx: &mut impl Cx<Mutex>) {
    cx.note(|| Note::new(note::FORGETS_CLOCK, &[node.durable.clock.into()]));
    node.durable.clock = 0;
}
