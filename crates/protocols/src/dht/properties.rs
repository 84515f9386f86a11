//! What must hold some time after the last change to the ring.
//!
//! Chord promises nothing for the moments after a node has joined or crashed: until the others have
//! noticed, a lookup may end at the wrong node. What it promises is that this passes. So the
//! checker waits for a few periods after each change, and then compares with the true ring.
//!
//! All this holds only if messages arrive in time. After a partition there may be two rings, and
//! nothing in the protocol unites them again.

use super::lookup::Purpose;
use super::node_state::{Found, Stage, key_of};
use super::protocol_info::property;
use super::{Config, Dht, Node};
use crate::shared::declare::role_groups::nodes;
use alloc::collections::BTreeMap;
use alloc::vec::Vec;
use faultline_kernel::{ClusterState, NodeId, PropertyChecker, Span, Time, Violations};

/// What the checker remembers.
#[derive(Clone, Hash, Debug, Default)]
pub struct CheckerState {
    observed: Vec<ObservedNode>,
    /// When a node last joined the ring or left it, and how many did shortly before.
    last_change: Time,
    changes: u64,
}

/// What the checker remembers of a node.
#[derive(Clone, Hash, Debug, Default)]
struct ObservedNode {
    is_member: bool,
    /// Since when it has tried to join.
    joining_since: Option<Time>,
    /// The lookups for clients.
    lookups: BTreeMap<u32, ObservedLookup>,
    /// The number of the last lookup that was checked.
    found: u32,
}

/// What the checker remembers of a lookup.
#[derive(Clone, Copy, Hash, Debug)]
struct ObservedLookup {
    began: Time,
    /// How many nodes it has asked, and when the last one.
    hops: u32,
    asked: Time,
}

impl PropertyChecker<Dht> for CheckerState {
    fn check(
        &mut self,
        changed: NodeId,
        cluster: &ClusterState<'_, Dht>,
        violations: &mut Violations,
    ) {
        self.observed.resize(cluster.storages.len(), ObservedNode::default());
        self.observe_ring(changed, cluster);
        let in_time = |period| in_time(cluster.config, period);
        let Some(period) = cluster.stable_period.filter(|period| in_time(period.max_delay)) else {
            self.last_change = cluster.now;
            return;
        };
        let Some(node) = cluster.node(changed) else { return };
        let settled_at =
            self.last_change.max(period.since) + settling_time(cluster.config, self.changes);
        let observed = &mut self.observed[changed.index()];
        let mut report = |property| violations.report(property, 0, changed, None);
        if cluster.now > settled_at && !has_right_neighbour(node, changed, cluster) {
            report(property::ONE_RING);
        }
        if observed
            .joining_since
            .is_some_and(|since| cluster.now > since.max(settled_at) + joining_time(cluster.config))
        {
            report(property::ONE_RING);
        }
        if let Some(found) = node.last_found.filter(|found| found.number != observed.found) {
            observed.found = found.number;
            let began = observed.lookups.remove(&found.number).map_or(cluster.now, |it| it.began);
            if began > settled_at && !is_right_owner(found, cluster) {
                report(property::RIGHT_OWNER);
            }
        }
        let is_late = |lookup: ObservedLookup| {
            // Until the ring has settled, others may send it to a crashed node again and again.
            let goes_on = cluster.now.since(lookup.asked).0 <= 3 * cluster.config.answer.0;
            let calm = if goes_on { settled_at } else { self.last_change.max(period.since) };
            cluster.now > lookup.began.max(calm) + lookup_time(cluster.config)
        };
        if observed.observe_lookups(node, cluster.now).any(is_late) {
            report(property::LOOKUPS_END);
        }
    }
}

/// Whether answers come before nodes stop waiting for them.
fn in_time(config: &Config, max_delay: Span) -> bool {
    2 * max_delay.0 < config.answer.0.min(config.stabilize.0)
}

/// Several nodes that join at the same place are found one after the other. A node that has crashed
/// is forgotten by its successor after a few periods.
fn settling_time(config: &Config, changes: u64) -> Span {
    Span((changes + 8) * config.stabilize.0)
}

/// A node may have to ask all others in vain, a few times, until one has started a new ring.
fn joining_time(config: &Config) -> Span {
    Span(4 * u64::from(config.nodes) * config.answer.0 + 4 * config.stabilize.0)
}

/// Without fingers, a lookup may go through all nodes. Some may not answer.
fn lookup_time(config: &Config) -> Span {
    Span((u64::from(config.nodes) + 8) * config.answer.0)
}

fn members<'a>(cluster: &'a ClusterState<'_, Dht>) -> impl Iterator<Item = NodeId> + 'a {
    let is_member = |id: &NodeId| cluster.node(*id).is_some_and(Node::is_member);
    nodes(0..cluster.config.nodes).filter(is_member)
}

/// Whether the first successor of a node is the next node in the ring.
fn has_right_neighbour(node: &Node, id: NodeId, cluster: &ClusterState<'_, Dht>) -> bool {
    let others = members(cluster).filter(|other| *other != id);
    let next = cluster.config.owner(cluster.config.position(id), others);
    !node.is_member() || node.successors.first().copied() == next
}

fn is_right_owner(found: Found, cluster: &ClusterState<'_, Dht>) -> bool {
    cluster.config.owner(key_of(found.text), members(cluster)) == Some(found.owner)
}

impl CheckerState {
    /// Notices whether a node has joined the ring or left it.
    fn observe_ring(&mut self, changed: NodeId, cluster: &ClusterState<'_, Dht>) {
        let observed = &mut self.observed[changed.index()];
        let node = cluster.node(changed);
        let joins = node.is_some_and(|node| matches!(node.stage, Stage::Joining(_)));
        observed.joining_since = joins.then(|| observed.joining_since.unwrap_or(cluster.now));
        let is_member = node.is_some_and(Node::is_member);
        if core::mem::replace(&mut observed.is_member, is_member) == is_member {
            return;
        }
        if cluster.now > self.last_change + settling_time(cluster.config, self.changes) {
            self.changes = 0;
        }
        self.changes += u64::from(cluster.now > Time::ZERO);
        self.last_change = cluster.now;
    }
}

impl ObservedNode {
    /// The lookups for clients that have not ended.
    fn observe_lookups(&mut self, node: &Node, now: Time) -> impl Iterator<Item = ObservedLookup> {
        let for_client = |number: &u32| {
            matches!(node.lookups.get(number).map(|it| it.purpose), Some(Purpose::Client(..)))
        };
        self.lookups.retain(|number, _| for_client(number));
        for (number, lookup) in node.lookups.iter().filter(|(number, _)| for_client(number)) {
            let new = ObservedLookup { began: now, hops: lookup.hops, asked: now };
            let known = self.lookups.entry(*number).or_insert(new);
            if known.hops != new.hops {
                *known = ObservedLookup { began: known.began, ..new };
            }
        }
        self.lookups.values().copied()
    }
}
