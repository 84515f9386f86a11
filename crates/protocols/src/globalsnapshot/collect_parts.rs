//! The server that began a snapshot collects the parts of all others, and adds them up.

use super::node_state::{ClientAnswer, Node};
use super::protocol_info::note;
use super::{Content, GlobalSnapshot, SnapshotId, marker_rules, reliable_channel};
use crate::shared::declare::role_groups::nodes;
use alloc::collections::BTreeMap;
use faultline_kernel::{Cx, NodeId, Note, RequestId};

/// The parts of a snapshot, at the server that began it.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct CollectedParts {
    /// The number of the snapshot.
    pub number: u32,
    /// The money that each server has reported.
    pub parts: BTreeMap<NodeId, u32>,
}

/// A client wants to know how much money there is.
pub(super) fn on_request(node: &mut Node, client: RequestId, cx: &mut impl Cx<GlobalSnapshot>) {
    let last = node.durable.collected.as_ref();
    if last.is_some_and(|collected| collected.sum(cx.config().nodes).is_none()) {
        cx.answer(client, ClientAnswer::Busy);
        return;
    }
    let number = last.map_or(0, |collected| collected.number) + 1;
    node.client = Some(client);
    node.durable.collected = Some(CollectedParts { number, parts: BTreeMap::new() });
    let snapshot = SnapshotId { initiator: cx.me(), number };
    if cx.config().sabotage.no_markers {
        ask_balances(node, snapshot, cx);
    } else {
        marker_rules::record(node, snapshot, cx);
    }
    reliable_channel::save_and_send(node, cx);
}

/// Broken on purpose: the server asks all others for their balances.
fn ask_balances(node: &mut Node, snapshot: SnapshotId, cx: &mut impl Cx<GlobalSnapshot>) {
    let me = cx.me();
    cx.note(|| Note::new(note::ASKS_BALANCES, &[]));
    for other in nodes(0..cx.config().nodes).filter(|other| *other != me) {
        reliable_channel::send(node, other, Content::Question { snapshot }, cx);
    }
    on_question(node, snapshot, cx);
}

/// Broken on purpose: the server answers with its balance, and does not look at its channels.
pub(super) fn on_question(node: &mut Node, snapshot: SnapshotId, cx: &mut impl Cx<GlobalSnapshot>) {
    marker_rules::begin_local_snapshot(node, snapshot, false, cx);
    report(node, snapshot, node.durable.balance, cx);
}

/// The part of this server is complete. It goes to the server that adds up.
pub(super) fn report(
    node: &mut Node,
    snapshot: SnapshotId,
    part: u32,
    cx: &mut impl Cx<GlobalSnapshot>,
) {
    match snapshot.initiator == cx.me() {
        true => on_report(node, snapshot.initiator, snapshot, part, cx),
        false => {
            reliable_channel::send(node, snapshot.initiator, Content::Report { snapshot, part }, cx)
        }
    }
}

/// The part of a server has arrived. With the last one the sum is known.
pub(super) fn on_report(
    node: &mut Node,
    from: NodeId,
    snapshot: SnapshotId,
    part: u32,
    cx: &mut impl Cx<GlobalSnapshot>,
) {
    let collected =
        node.durable.collected.as_mut().filter(|collected| collected.number == snapshot.number);
    let Some(collected) = collected else { return };
    collected.parts.insert(from, part);
    let Some(sum) = collected.sum(cx.config().nodes) else { return };
    let there_is = cx.config().all_money();
    let kind = if sum == there_is { note::ADDS_UP } else { note::MISCOUNTS };
    cx.note(|| Note::new(kind, &[sum.into(), there_is.into()]));
    if let Some(client) = node.client.take() {
        cx.answer(client, ClientAnswer::Counted(sum));
    }
}

impl CollectedParts {
    /// All money, if all of so many servers have reported theirs.
    pub(super) fn sum(&self, nodes: u32) -> Option<u32> {
        let is_complete = self.parts.len() == nodes as usize;
        is_complete.then(|| self.parts.values().copied().fold(0, u32::saturating_add))
    }
}

#[cfg(test)]
mod tests {
    use super::super::test_helpers::TestNode;
    use super::*;

    const SNAPSHOT: SnapshotId = SnapshotId { initiator: NodeId(0), number: 1 };

    #[test]
    fn the_client_is_answered_when_all_parts_are_there() {
        let mut node = TestNode::new(0, &[]);
        let marker = Content::Marker { snapshot: SNAPSHOT };
        assert_eq!(node.take_snapshot(), [(1, marker), (2, marker)]);
        on_request(&mut node.node, RequestId(1), &mut node.cx);
        assert_eq!(node.cx.answered, [(RequestId(1), ClientAnswer::Busy)]);
        for other in [1, 2] {
            node.receive(other, marker);
            node.receive(other, Content::Report { snapshot: SNAPSHOT, part: 90 + other });
        }
        assert_eq!(node.cx.answered, [(RequestId(0), ClientAnswer::Counted(283))]);
        assert_eq!(node.node.durable.collected.and_then(|collected| collected.sum(3)), Some(283));
    }

    #[test]
    fn without_markers_a_server_reports_what_it_has_when_it_is_asked() {
        let mut node = TestNode::new(1, &[("no_markers", 1)]);
        let sent = node.receive(0, Content::Question { snapshot: SNAPSHOT });
        assert_eq!(sent, [(0, Content::Report { snapshot: SNAPSHOT, part: 100 })]);
        node.receive(2, Content::Money { amount: 20 });
        assert_eq!(node.node.durable.snapshots[0].part(), 100);
    }
}
