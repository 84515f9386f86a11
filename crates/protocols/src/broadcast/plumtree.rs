//! Broadcasts over a tree (PT §3.4, §3.5): eager push, lazy push, PRUNE, GRAFT.

use super::node_state::{
    AnnouncedBroadcast, BroadcastId, ClientAnswer, DiskWrite, MISSING_MAX, Node, Timer,
};
use super::protocol_info::note;
use super::{Broadcast, Message};
use faultline_kernel::{Cx, NodeId, Note, RequestId, Span};

/// A client asks for a broadcast. Its number is on disk before it is sent, so that the node goes on
/// counting after a crash.
pub(super) fn broadcast(node: &mut Node, request: RequestId, cx: &mut impl Cx<Broadcast>) {
    node.sequence += 1;
    cx.save(DiskWrite { sequence: node.sequence });
    let id = BroadcastId { origin: cx.me(), started_at: node.started_at, sequence: node.sequence };
    cx.note(|| Note::new(note::BEGINS_BROADCAST, &[id.sequence.into()]));
    cx.answer(request, ClientAnswer::Sent);
    deliver(node, id, None, cx);
}

/// Delivers a broadcast and passes it on: eager push sends the broadcast itself, lazy push only
/// announces it with IHAVE.
fn deliver(node: &mut Node, id: BroadcastId, from: Option<NodeId>, cx: &mut impl Cx<Broadcast>) {
    node.delivered.push(id);
    node.known.insert(id);
    node.missing.retain(|missing| missing.id != id);
    if node.missing.is_empty() {
        cx.cancel_timer(Timer::Missing);
    }
    for peer in node.active_view.iter().filter(|peer| Some(peer.id) != from) {
        let message = if peer.eager { Message::Gossip { id } } else { Message::IHave { id } };
        cx.send(peer.id, message);
    }
}

/// A broadcast arrives. A duplicate shows that the eager links contain a cycle, so this link
/// becomes lazy.
pub(super) fn on_gossip(
    node: &mut Node,
    from: NodeId,
    id: BroadcastId,
    cx: &mut impl Cx<Broadcast>,
) {
    if node.known.contains(id) {
        node.duplicates += 1;
        cx.note(|| Note::new(note::PRUNES, &[from.into()]));
        set_eager(node, from, false);
        cx.send(from, Message::Prune);
        if cx.config().sabotage.deliver_again {
            cx.note(|| Note::new(note::DELIVERS_AGAIN, &[]));
            node.delivered.push(id);
        }
        return;
    }
    cx.note(|| Note::new(note::DELIVERS, &[id.origin.into(), id.sequence.into(), from.into()]));
    set_eager(node, from, true);
    deliver(node, id, Some(from), cx);
}

fn set_eager(node: &mut Node, peer: NodeId, eager: bool) {
    if let Some(peer) = node.peer(peer) {
        peer.eager = eager;
    }
}

/// A neighbour has received a duplicate from this node.
pub(super) fn on_prune(node: &mut Node, from: NodeId, cx: &mut impl Cx<Broadcast>) {
    if node.has_neighbour(from) {
        cx.note(|| Note::new(note::IS_PRUNED, &[from.into()]));
        set_eager(node, from, false);
    }
}

/// A neighbour announces a broadcast. It may still arrive over another link, so the node waits.
pub(super) fn on_i_have(
    node: &mut Node,
    from: NodeId,
    id: BroadcastId,
    cx: &mut impl Cx<Broadcast>,
) {
    if node.known.contains(id) || node.missing.len() >= MISSING_MAX {
        return;
    }
    let graft_at = cx.now() + cx.config().graft_timeout;
    if node.missing.is_empty() {
        cx.set_timer(Timer::Missing, cx.config().graft_timeout);
    }
    node.missing.push(AnnouncedBroadcast { id, announcer: from, graft_at });
}

/// An announced broadcast has not arrived. The link to the neighbour that announced it becomes
/// eager, and GRAFT asks for the broadcast. If that does not help, the next neighbour that
/// announced it is asked.
pub(super) fn on_missing(node: &mut Node, cx: &mut impl Cx<Broadcast>) {
    let now = cx.now();
    while let Some(index) = node.missing.iter().position(|missing| missing.graft_at <= now) {
        let AnnouncedBroadcast { id, announcer, .. } = node.missing.remove(index);
        let again = now + cx.config().graft_timeout;
        let others = node.missing.iter_mut().filter(|missing| missing.id == id);
        if node.active_view.iter().any(|peer| peer.id == announcer) {
            others.for_each(|missing| missing.graft_at = again);
            cx.note(|| Note::new(note::GRAFTS, &[announcer.into()]));
            set_eager(node, announcer, true);
            cx.send(announcer, Message::Graft { id });
        }
    }
    if let Some(next) = node.missing.iter().map(|missing| missing.graft_at).min() {
        cx.set_timer(Timer::Missing, Span(next.since(now).0.max(1)));
    }
}

/// A neighbour asks for a broadcast that it misses, and for an eager link.
pub(super) fn on_graft(
    node: &mut Node,
    from: NodeId,
    id: BroadcastId,
    cx: &mut impl Cx<Broadcast>,
) {
    if node.has_neighbour(from) {
        cx.note(|| Note::new(note::IS_GRAFTED, &[from.into()]));
        set_eager(node, from, true);
    }
    if node.known.contains(id) {
        cx.send(from, Message::Gossip { id });
    }
}

#[cfg(test)]
mod tests {
    use super::super::test_helpers::{RecordingCx, linked};
    use super::*;
    use faultline_kernel::Time;

    const ID: BroadcastId = BroadcastId { origin: NodeId(5), started_at: Time::ZERO, sequence: 1 };

    #[test]
    fn a_new_broadcast_is_pushed_over_eager_links_and_announced_over_lazy_ones() {
        let mut cx = RecordingCx::new(0);
        let mut node = linked(&[1, 2, 3]);
        set_eager(&mut node, NodeId(1), false);
        set_eager(&mut node, NodeId(3), false);
        on_gossip(&mut node, NodeId(1), ID, &mut cx);
        let sent =
            [(NodeId(2), Message::Gossip { id: ID }), (NodeId(3), Message::IHave { id: ID })];
        assert_eq!(cx.sent, sent);
        assert!(node.active_view[0].eager, "the link that brought it is eager");
    }

    #[test]
    fn a_broadcast_after_the_loss_of_the_disk_is_no_duplicate() {
        let mut cx = RecordingCx::new(0);
        let mut node = linked(&[5]);
        on_gossip(&mut node, NodeId(5), ID, &mut cx);
        on_gossip(&mut node, NodeId(5), BroadcastId { started_at: Time(9), ..ID }, &mut cx);
        assert_eq!((node.delivered.len(), node.duplicates), (2, 0));
    }

    #[test]
    fn a_duplicate_is_answered_with_prune() {
        let mut cx = RecordingCx::new(0);
        let mut node = linked(&[1, 2]);
        on_gossip(&mut node, NodeId(1), ID, &mut cx);
        cx.sent.clear();
        on_gossip(&mut node, NodeId(2), ID, &mut cx);
        assert_eq!(cx.sent, [(NodeId(2), Message::Prune)]);
        assert_eq!(
            (node.active_view[1].eager, node.delivered.len(), node.duplicates),
            (false, 1, 1)
        );
    }

    #[test]
    fn a_missing_broadcast_is_grafted_from_one_announcer_after_the_other() {
        let mut cx = RecordingCx::new(0);
        let mut node = linked(&[1, 2]);
        for peer in [1, 2] {
            set_eager(&mut node, NodeId(peer), false);
        }
        on_i_have(&mut node, NodeId(1), ID, &mut cx);
        on_i_have(&mut node, NodeId(2), ID, &mut cx);
        for announcer in [NodeId(1), NodeId(2)] {
            cx.now = Time(cx.now.0 + 60_000);
            on_missing(&mut node, &mut cx);
            assert_eq!(cx.sent.pop(), Some((announcer, Message::Graft { id: ID })));
            assert_eq!(cx.sent, []);
        }
        assert!(node.missing.is_empty() && node.active_view.iter().all(|peer| peer.eager));
        on_gossip(&mut node, NodeId(2), ID, &mut cx);
        on_i_have(&mut node, NodeId(1), ID, &mut cx);
        assert!(node.missing.is_empty(), "it has arrived");
    }

    #[test]
    fn the_timer_stops_when_all_announced_broadcasts_have_arrived() {
        let mut cx = RecordingCx::new(0);
        let mut node = linked(&[1, 2]);
        let other = BroadcastId { sequence: 2, ..ID };
        on_i_have(&mut node, NodeId(1), ID, &mut cx);
        on_i_have(&mut node, NodeId(1), other, &mut cx);
        assert_eq!(cx.timers, [(Timer::Missing, Some(Span(60_000)))]);
        on_gossip(&mut node, NodeId(2), ID, &mut cx);
        assert_eq!(cx.timers.len(), 1, "another one is still missing");
        on_gossip(&mut node, NodeId(2), other, &mut cx);
        assert_eq!(cx.timers.pop(), Some((Timer::Missing, None)));
    }

    #[test]
    fn a_graft_makes_the_link_eager_and_is_answered_with_the_broadcast() {
        let mut cx = RecordingCx::new(0);
        let mut node = linked(&[1, 2]);
        on_gossip(&mut node, NodeId(1), ID, &mut cx);
        set_eager(&mut node, NodeId(2), false);
        cx.sent.clear();
        on_graft(&mut node, NodeId(2), ID, &mut cx);
        assert_eq!(cx.sent, [(NodeId(2), Message::Gossip { id: ID })]);
        assert!(node.active_view[1].eager);
    }
}
