//! A replica answers with its copy, and takes what is newer (Gifford 1979; Attiya, Bar-Noy and
//! Dolev 1995).

use super::node_state::Node;
use super::protocol_info::note;
use super::versions::Versions;
use super::{Leaderless, Message, StorePurpose, hinted_handoff};
use crate::shared::kv::kv_store::Key;
use faultline_kernel::{Cx, NodeId, Note, RequestId};

/// A coordinator wants to know the copy.
pub(super) fn on_read(
    node: &mut Node,
    from: NodeId,
    request: RequestId,
    key: Key,
    cx: &mut impl Cx<Leaderless>,
) {
    let versions = node.durable.copies.get(&key).cloned().unwrap_or_default();
    cx.send(from, Message::Found { request, versions });
}

/// The node is to have this copy. Messages arrive in any order, so it may have a newer one already.
/// It confirms only what is on its disk.
pub(super) fn on_store(
    node: &mut Node,
    from: NodeId,
    (purpose, key, versions): (StorePurpose, Key, Versions),
    stands_in_for: Option<NodeId>,
    cx: &mut impl Cx<Leaderless>,
) {
    let copy = node.durable.copies.entry(key).or_default();
    let is_new = !copy.covers(&versions);
    if is_new {
        copy.merge(&versions);
        if copy.has_siblings() {
            let many = Some(copy.iter().count() as u64).filter(|count| *count > 2);
            let args = [copy.label(key).into(), many.into()];
            cx.note(|| Note::new(note::KEEPS_SIBLINGS, &args));
        }
    } else if *copy != versions {
        let args = [versions.label(key).into(), copy.label(key).into()];
        cx.note(|| Note::new(note::IGNORES_OLDER, &args));
    }
    if let Some(replica) = stands_in_for {
        let args = [replica.into(), versions.label(key).into()];
        cx.note(|| Note::new(note::STANDS_IN, &args));
        hinted_handoff::keep_hint(node, replica, key, &versions, cx);
    }
    if is_new || stands_in_for.is_some() {
        cx.save(node.durable.clone());
    }
    cx.send(from, Message::Stored { purpose, key, versions });
}
