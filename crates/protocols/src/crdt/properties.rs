//! What must hold, checked whenever the disk of a replica has changed.
//!
//! The data of a replica may depend only on which updates it has: not on their order, nor on how
//! often and in what way they came. So the checker applies the same updates one by one, in the
//! order of their stamps, and compares. It finds a merge that loses something, and an update that
//! counts twice. That two replicas with the same updates are equal follows from it.

use super::node_state::Node;
use super::protocol_info::property;
use super::update::Update;
use super::{Crdt, Replica, VersionVector};
use crate::shared::declare::progress_deadlines::{is_late, stable_period};
use alloc::collections::BTreeMap;
use alloc::vec::Vec;
use faultline_kernel::{
    ClusterState, NodeId, PropertyChecker, Span, StablePeriod, Time, Violations,
};

/// What the checker remembers.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct CheckerState {
    replicas: Vec<ObservedReplica>,
    /// When a replica was last started.
    last_start: Time,
    /// The updates that every replica has had, applied one by one.
    common: Replica,
    /// All others, by author and number.
    updates: BTreeMap<(NodeId, u32), Update>,
}

/// What the checker remembers of a replica.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
struct ObservedReplica {
    /// The last change to its disk.
    revision: u32,
    /// When it was started, by its own clock.
    started_at: Option<Time>,
    /// What it should have: the same updates, one by one.
    expected: Replica,
    /// Updates that others had at this time. It has to get them.
    awaited: Option<(VersionVector, Time)>,
}

impl PropertyChecker<Crdt> for CheckerState {
    const EQUALS: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn check(
        &mut self,
        changed: NodeId,
        cluster: &ClusterState<'_, Crdt>,
        violations: &mut Violations,
    ) {
        self.replicas.resize(cluster.storages.len(), ObservedReplica::default());
        let (node, disk) = (cluster.node(changed), cluster.disk(changed));
        if let Some(update) = node.and_then(|node| node.last_update.as_ref()) {
            self.remember(update);
        }
        if disk.revision < self.replicas[changed.index()].revision {
            // Its disk is lost, and with it the updates that no other replica has.
            self.replicas.iter_mut().for_each(|replica| replica.awaited = None);
            self.replicas[changed.index()].expected = self.common.clone();
        }
        let observed = &mut self.replicas[changed.index()];
        let started_at = node.map(|node: &Node| node.started_at);
        if core::mem::replace(&mut observed.started_at, started_at) != started_at {
            self.last_start = cluster.now;
        }
        check_arrival(observed, self.last_start, changed, cluster, violations);
        let is_changed = core::mem::replace(&mut observed.revision, disk.revision) != disk.revision;
        // After a lost disk there is nothing to compare with until it has the common updates again.
        if !is_changed || !disk.replica.seen.covers(&observed.expected.seen) {
            return;
        }
        apply_up_to(&mut observed.expected, &disk.replica.seen, &self.updates);
        if observed.expected.data != disk.replica.data {
            let place = disk.replica.seen.total();
            violations.report(property::SAME_UPDATES_SAME_DATA, place.into(), changed, None);
        }
        self.forget_common_updates();
    }
}

impl CheckerState {
    /// A replica has made this update. If a crash undoes it, the next one has the same number.
    fn remember(&mut self, update: &Update) {
        let key @ (author, number) = (update.stamp.by, update.number);
        if number > self.common.seen.of(author) && self.updates.get(&key) != Some(update) {
            self.updates.insert(key, update.clone());
        }
    }

    fn forget_common_updates(&mut self) {
        let mut common = VersionVector::default();
        for (author, _) in self.replicas[0].expected.seen.iter() {
            let counts = self.replicas.iter().map(|replica| replica.expected.seen.of(author));
            common.add(author, counts.min().unwrap_or_default());
        }
        for key in apply_up_to(&mut self.common, &common, &self.updates) {
            self.updates.remove(&key);
        }
    }
}

/// Applies the updates of this vector that the replica lacks, in the order of their stamps. So each
/// comes after its causes. Returns their authors and numbers.
fn apply_up_to(
    replica: &mut Replica,
    seen: &VersionVector,
    updates: &BTreeMap<(NodeId, u32), Update>,
) -> Vec<(NodeId, u32)> {
    let of_author = |(author, count): (NodeId, u32)| {
        let numbers = replica.seen.of(author) + 1..=count;
        numbers.filter_map(move |number| updates.get(&(author, number)))
    };
    let mut new: Vec<&Update> = seen.iter().flat_map(of_author).collect();
    new.sort_unstable_by_key(|update| update.stamp);
    new.iter().for_each(|update| replica.apply(update));
    new.iter().map(|update| (update.stamp.by, update.number)).collect()
}

/// After the last fault, a replica gets in time what the others had.
fn check_arrival(
    observed: &mut ObservedReplica,
    last_start: Time,
    changed: NodeId,
    cluster: &ClusterState<'_, Crdt>,
    violations: &mut Violations,
) {
    let Some(period) = stable_period(cluster) else {
        observed.awaited = None;
        return;
    };
    let seen = &cluster.disk(changed).replica.seen;
    match &observed.awaited {
        Some((awaited, since)) if !seen.covers(awaited) => {
            let since = last_start.max(*since);
            if is_late(cluster.now, period, since, deadline(cluster, period)) {
                let place = awaited.total();
                violations.report(property::UPDATES_ARRIVE, place.into(), changed, None);
            }
        }
        _ => {
            let mut all = VersionVector::default();
            cluster.storages.iter().for_each(|storage| all.merge(&storage.disk.replica.seen));
            observed.awaited = Some((all, cluster.now));
        }
    }
}

/// A replica asks each of the others in turn. The question and the answer each take a message.
fn deadline(cluster: &ClusterState<'_, Crdt>, period: StablePeriod) -> Span {
    let turns = u64::from(cluster.config.replicas) + 1;
    Span(turns * cluster.config.compare.0 + 4 * period.max_delay.0)
}

#[cfg(test)]
mod tests {
    use super::super::Request;
    use super::super::test_helpers::{TestReplica, word};
    use super::*;
    use faultline_kernel::{Connectivity, NodeStorage, ProtocolConfig};

    /// What breaks after these steps of two replicas: each asks for something, and then gets what
    /// the other one has sent.
    fn broken(knobs: &[(&str, u64)], requests: [Request; 2]) -> Vec<u8> {
        let mut pair = [0, 1].map(|me| TestReplica::new(me, knobs));
        let sent = [0, 1].map(|me| pair[me].ask(requests[me])[0].clone());
        let nodes = |pair: &[TestReplica; 2]| pair.each_ref().map(|one| one.node.clone());
        let before = nodes(&pair);
        pair[0].receive(1, sent[1].clone());
        pair[1].receive(0, sent[0].clone());
        let (mut state, mut violations) = (CheckerState::default(), Violations::default());
        for nodes in [before, nodes(&pair)] {
            let storages = nodes
                .map(|node| NodeStorage::<Crdt> { disk: node.durable.clone(), node: Some(node) });
            let config = &pair[0].cx.config;
            let cluster = ClusterState {
                config,
                members: &config.members(),
                storages: &storages,
                now: Time::ZERO,
                stable_period: None,
                faults: Connectivity::NONE,
            };
            for replica in [0, 1].map(NodeId) {
                state.check(replica, &cluster, &mut violations);
            }
        }
        violations.take().iter().map(|violation| violation.property).collect()
    }

    #[test]
    fn a_merge_that_loses_an_update_is_a_violation() {
        let count = Request::Increment { increment: 1 };
        let both = [property::SAME_UPDATES_SAME_DATA; 2];
        assert_eq!(broken(&[], [count; 2]), []);
        assert_eq!(broken(&[("by_operation", 1)], [count; 2]), []);
        assert_eq!(broken(&[("overwrite", 1)], [count; 2]), both);
        let words =
            [Request::Write { write: word("Rome") }, Request::Write { write: word("Oslo") }];
        assert_eq!(broken(&[], words), [], "the register keeps the later one everywhere");
    }
}
