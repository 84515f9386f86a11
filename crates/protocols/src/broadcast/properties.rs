//! What must hold at every moment, checked whenever a node has changed.
//!
//! That links are symmetric, and that the eager ones form a spanning tree, holds only some time
//! after the last fault. The expectations of the scenarios and the tests under random faults check
//! it then.

use super::Broadcast;
use super::broadcast_set::BroadcastSet;
use super::node_state::Node;
use super::protocol_info::property;
use alloc::vec::Vec;
use faultline_kernel::{ClusterState, NodeId, PropertyChecker, Violations};

/// What the checker remembers of each node.
#[derive(Clone, Hash, Debug, Default)]
pub struct CheckerState {
    nodes: Vec<ObservedNode>,
}

#[derive(Clone, Hash, Debug, Default)]
struct ObservedNode {
    /// What it had delivered since its start when it was last checked.
    deliveries: Deliveries,
    /// The highest number of a broadcast that was ever on its disk.
    started: u32,
}

#[derive(Clone, Hash, Debug, Default)]
struct Deliveries {
    count: usize,
    broadcasts: BroadcastSet,
    has_duplicate: bool,
}

impl PropertyChecker<Broadcast> for CheckerState {
    fn check(
        &mut self,
        changed: NodeId,
        cluster: &ClusterState<'_, Broadcast>,
        violations: &mut Violations,
    ) {
        self.nodes.resize(cluster.storages.len(), ObservedNode::default());
        let observed = &mut self.nodes[changed.index()];
        observed.started = observed.started.max(cluster.disk(changed).sequence);
        let Some(node) = cluster.node(changed) else {
            observed.deliveries = Deliveries::default();
            return;
        };
        let overlap = node.active_view.iter().map(|peer| peer.id);
        let overlap = overlap.chain(node.passive_view.iter().copied());
        let mut overlap = overlap.filter(|id| *id == changed || is_in_views_twice(node, *id));
        if let Some(other) = overlap.next() {
            violations.report(property::VIEWS_DISJOINT, 0, changed, Some(other));
        }
        let deliveries = &mut observed.deliveries;
        let before = core::mem::replace(&mut deliveries.count, node.delivered.len());
        if before < node.delivered.len() {
            for id in node.delivered.iter_from(before) {
                deliveries.has_duplicate |= !deliveries.broadcasts.insert(*id);
            }
            check_delivered(node, changed, &self.nodes, violations);
        }
    }
}

/// Whether a node is in the two views more than once.
fn is_in_views_twice(node: &Node, id: NodeId) -> bool {
    let active_view = node.active_view.iter().filter(|peer| peer.id == id).count();
    active_view + node.passive_view.iter().filter(|known| **known == id).count() > 1
}

fn check_delivered(
    node: &Node,
    changed: NodeId,
    nodes: &[ObservedNode],
    violations: &mut Violations,
) {
    let Some(last) = node.delivered.last() else { return };
    if nodes[changed.index()].deliveries.has_duplicate {
        violations.report(property::DELIVERED_ONCE, u64::from(last.sequence), changed, None);
    }
    // The number of a broadcast is on the disk of its origin before any other node receives it.
    if last.origin != changed && nodes[last.origin.index()].started < last.sequence {
        let (number, origin) = (last.sequence.into(), Some(last.origin));
        violations.report(property::DELIVERED_WAS_SENT, number, changed, origin);
    }
}

#[cfg(test)]
mod tests {
    use super::super::test_helpers::{RecordingCx, linked};
    use super::super::{BroadcastId, Config, Disk};
    use super::*;
    use faultline_kernel::{NodeStorage, ProtocolConfig, Time};

    /// The properties that node 0 violates, among nodes that have started three broadcasts each.
    fn violations_of(node: Node) -> Vec<u8> {
        let config: Config = RecordingCx::new(0).config;
        let storage = |_| NodeStorage { node: Some(Node::default()), disk: Disk { sequence: 3 } };
        let mut storages: Vec<NodeStorage<Broadcast>> = (0..config.nodes).map(storage).collect();
        storages[0].node = Some(node);
        let members = config.members();
        let cluster = ClusterState {
            config: &config,
            members: &members,
            storages: &storages,
            now: Time::ZERO,
            stable_period: None,
            faults: faultline_kernel::Connectivity::NONE,
        };
        let (mut state, mut violations) = (CheckerState::default(), Violations::default());
        // The others first: their broadcasts must be known when node 0 is checked.
        for node in (0..config.nodes).rev() {
            state.check(NodeId(node), &cluster, &mut violations);
        }
        violations.take().iter().map(|violation| violation.property).collect()
    }

    fn delivered(ids: &[(u32, u32)]) -> Node {
        let id = |(origin, sequence): &(u32, u32)| BroadcastId {
            origin: NodeId(*origin),
            started_at: Time::ZERO,
            sequence: *sequence,
        };
        Node { delivered: ids.iter().map(id).collect(), ..Node::default() }
    }

    #[test]
    fn a_node_must_not_be_in_both_views_twice_in_one_or_in_its_own() {
        let mut node = linked(&[1, 2]);
        node.passive_view = [NodeId(3)].into();
        assert_eq!(violations_of(node.clone()), []);
        node.passive_view.push(NodeId(2));
        assert_eq!(violations_of(node), [property::VIEWS_DISJOINT]);
        assert_eq!(violations_of(linked(&[1, 1])), [property::VIEWS_DISJOINT]);
        assert_eq!(violations_of(linked(&[0])), [property::VIEWS_DISJOINT]);
    }

    #[test]
    fn a_broadcast_must_be_delivered_once_and_only_if_it_was_started() {
        assert_eq!(violations_of(delivered(&[(1, 1), (1, 3), (2, 1)])), []);
        assert_eq!(violations_of(delivered(&[(1, 1), (2, 1), (1, 1)])), [property::DELIVERED_ONCE]);
        assert_eq!(violations_of(delivered(&[(1, 4)])), [property::DELIVERED_WAS_SENT]);
    }
}
