//! Hinted handoff: a replica that has missed a write gets it later (DeCandia and others 2007 §4.6).
//!
//! A hint is a copy, with the node that should have it. It is on disk before the copy is sent, and
//! is deleted when that node has confirmed the copy.

use super::node_state::{Disk, Node, Timer};
use super::protocol_info::note;
use super::versions::Versions;
use super::{Leaderless, Message, StorePurpose};
use crate::shared::kv::kv_store::Key;
use faultline_kernel::{Cx, NodeId, Note};

/// Starts a node. It goes on with the hints on its disk.
pub(super) fn boot(disk: &Disk, cx: &mut impl Cx<Leaderless>) -> Node {
    if !disk.hints.is_empty() {
        cx.set_timer(Timer::Handoff, cx.config().timeout);
    }
    Node { durable: disk.clone(), ..Node::default() }
}

/// Adds a hint. The caller writes it to disk.
pub(super) fn keep_hint(
    node: &mut Node,
    replica: NodeId,
    key: Key,
    versions: &Versions,
    cx: &mut impl Cx<Leaderless>,
) {
    if node.durable.hints.is_empty() {
        cx.set_timer(Timer::Handoff, cx.config().timeout);
    }
    node.durable.hints.entry((replica, key)).or_default().merge(versions);
}

/// A node has confirmed a copy. That the hint is gone need not be on disk at once.
pub(super) fn on_stored(
    node: &mut Node,
    from: NodeId,
    key: Key,
    versions: &Versions,
    cx: &mut impl Cx<Leaderless>,
) {
    let hints = &mut node.durable.hints;
    let is_confirmed = hints.get(&(from, key)).is_some_and(|hint| versions.covers(hint));
    if is_confirmed {
        hints.remove(&(from, key));
        if hints.is_empty() {
            cx.cancel_timer(Timer::Handoff);
        }
    }
}

/// Sends what is not confirmed yet. A replica may have been down, or a message lost.
pub(super) fn on_timeout(node: &mut Node, cx: &mut impl Cx<Leaderless>) {
    if node.durable.hints.is_empty() {
        return;
    }
    cx.set_timer(Timer::Handoff, cx.config().timeout);
    for ((replica, key), versions) in &node.durable.hints {
        let args = [(*replica).into(), versions.label(*key).into()];
        cx.note(|| Note::new(note::HANDS_OFF, &args));
        let (purpose, versions) = (StorePurpose::Handoff, versions.clone());
        let message = Message::Store { purpose, key: *key, versions, stands_in_for: None };
        cx.send(*replica, message);
    }
}
