//! Checks [`Protocol::ignores`]: if a protocol declares that a node ignores a message, its handler
//! must have no effect, then and later.
//!
//! In builds with debug assertions every delivery is checked.

use crate::node_cx::NodeCx;
use faultline_kernel::{NodeId, Protocol};

/// Delivers an ignored message to a copy of the node.
///
/// # Panics
/// If that changes the node, or has any effect but a note.
pub(crate) fn assert_ignored<P: Protocol>(
    node: &P::Node,
    from: NodeId,
    message: &P::Message,
    cx: &mut NodeCx<'_, '_, '_, '_, P>,
) {
    let mut copy = node.clone();
    // With a context of another type, every handler would be compiled once more.
    cx.is_dry_run = true;
    P::on_message(&mut copy, from, message.clone(), cx);
    cx.is_dry_run = false;
    assert!(copy == *node, "{}: a message that should be ignored changes a node", P::INFO.id);
}

/// Checks after a handler that its node still ignores every message that it ignored before. All
/// messages in flight serve as examples.
///
/// # Panics
/// If it no longer ignores one of them.
pub(crate) fn assert_still_ignored<'a, P: Protocol>(
    config: &P::Config,
    before: u8,
    after: u8,
    mut messages: impl Iterator<Item = &'a P::Message>,
) where
    P::Message: 'a,
{
    let is_noticed = |message: &P::Message| {
        P::ignores(config, before, message) && !P::ignores(config, after, message)
    };
    let still_ignored = before == after || !messages.any(is_noticed);
    assert!(still_ignored, "{}: a node reacts to a message that it ignored before", P::INFO.id);
}
