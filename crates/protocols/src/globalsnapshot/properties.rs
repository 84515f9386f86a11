//! What must hold, checked after every event.
//!
//! A snapshot does not have to show a state in which the system really was at some moment. But it
//! has to be one that could have been (Chandy and Lamport 1985). Here that means two things: no
//! money is missing or counted twice, and no server has recorded money as received that its sender
//! has not recorded as paid.

use super::protocol_info::property;
use super::{Config, Disk, GlobalSnapshot, LocalSnapshot, SnapshotId};
use crate::shared::declare::progress_deadlines::{is_late, stable_period};
use crate::shared::declare::role_groups::nodes;
use alloc::collections::{BTreeMap, BTreeSet};
use alloc::vec::Vec;
use faultline_kernel::{
    ClusterState, NodeId, PropertyChecker, Span, StablePeriod, Time, Violations,
};

/// What the checker remembers of the last snapshot that each server has begun.
#[derive(Clone, Hash, Debug, Default)]
pub struct CheckerState {
    snapshots: BTreeMap<NodeId, ObservedSnapshot>,
}

#[derive(Clone, Hash, Debug, Default)]
struct ObservedSnapshot {
    number: u32,
    since: Time,
    /// Whether the sum was known when it was last checked.
    is_over: bool,
    /// For each server that has recorded its balance: how many payments it had sent to each other
    /// one then, and received from it.
    payments: BTreeMap<NodeId, Vec<[u32; 2]>>,
    /// The servers that have had this on disk. Others may know of it, so nothing undoes it.
    saved: BTreeSet<NodeId>,
}

impl PropertyChecker<GlobalSnapshot> for CheckerState {
    fn check(
        &mut self,
        changed: NodeId,
        cluster: &ClusterState<'_, GlobalSnapshot>,
        violations: &mut Violations,
    ) {
        let Some(node) = cluster.node(changed) else { return self.forget_unsaved(changed) };
        let number = node.durable.collected.as_ref().map_or(0, |collected| collected.number);
        if self.snapshots.get(&changed).is_some_and(|observed| observed.number > number) {
            // A crash has undone the beginning of the snapshot. No other server has heard of it.
            self.snapshots.remove(&changed);
        }
        if let Some(collected) = &node.durable.collected {
            let id = SnapshotId { initiator: changed, number: collected.number };
            let observed = self.observe(id, cluster.now);
            let sum = collected.sum(cluster.config.nodes);
            let is_new = sum.is_some() && !core::mem::replace(&mut observed.is_over, sum.is_some());
            if is_new && sum != Some(cluster.config.all_money()) {
                violations.report(property::SUM_IS_RIGHT, id.number.into(), changed, None);
            }
            if sum.is_none() {
                check_deadline(id, observed.since, cluster, violations);
            }
        }
        for local in &node.durable.snapshots {
            let observed = self.snapshots.get_mut(&local.snapshot.initiator);
            if let Some(observed) = observed.filter(|it| it.number == local.snapshot.number) {
                observed.check_local_snapshot(changed, local, violations);
            }
        }
        self.observe_disk(changed, cluster.disk(changed));
    }
}

fn check_deadline(
    snapshot: SnapshotId,
    since: Time,
    cluster: &ClusterState<'_, GlobalSnapshot>,
    violations: &mut Violations,
) {
    let Some(stable_period) = stable_period(cluster) else { return };
    if is_late(cluster.now, stable_period, since, deadline(cluster.config, stable_period)) {
        let number = snapshot.number.into();
        violations.report(property::ENDS_IN_TIME, number, snapshot.initiator, None);
    }
}

/// Markers from the first server, markers from the others, and reports follow one another. Each of
/// them may have to wait until something that was lost before the stable period is sent again.
fn deadline(config: &Config, stable_period: StablePeriod) -> Span {
    const MESSAGES: u64 = 3;
    Span(MESSAGES * (config.retry.0 + 2 * stable_period.max_delay.0))
}

impl CheckerState {
    fn observe_disk(&mut self, server: NodeId, disk: &Disk) {
        for local in &disk.snapshots {
            let observed = self.snapshots.get_mut(&local.snapshot.initiator);
            if let Some(observed) = observed.filter(|it| it.number == local.snapshot.number) {
                observed.saved.insert(server);
            }
        }
    }

    /// A server has crashed. What it had recorded only in memory is undone: it may pay more before
    /// it records its balance again.
    fn forget_unsaved(&mut self, server: NodeId) {
        for observed in self.snapshots.values_mut().filter(|it| !it.saved.contains(&server)) {
            observed.payments.remove(&server);
        }
    }

    /// What is known of the last snapshot of this server, which is the given one or a newer one.
    fn observe(&mut self, snapshot: SnapshotId, now: Time) -> &mut ObservedSnapshot {
        let number = snapshot.number;
        let new = || ObservedSnapshot { number, since: now, ..ObservedSnapshot::default() };
        let observed = self.snapshots.entry(snapshot.initiator).or_insert_with(new);
        if observed.number < number {
            *observed = new();
        }
        observed
    }
}

impl ObservedSnapshot {
    /// Compares the recording of a server, when it is new, with those of all others. A crash can
    /// undo a recording that is not on disk; then the server records its balance again.
    fn check_local_snapshot(
        &mut self,
        node: NodeId,
        local: &LocalSnapshot,
        violations: &mut Violations,
    ) {
        let payments = || local.channels.iter().map(|channel| channel.payments);
        if self.payments.get(&node).is_some_and(|known| known.iter().copied().eq(payments())) {
            return;
        }
        self.payments.insert(node, payments().collect());
        let count = u32::try_from(local.channels.len()).unwrap_or(u32::MAX);
        for other in nodes(0..count).filter(|other| *other != node) {
            let Some(of_other) = self.payments.get(&other) else { continue };
            let [sent, received] = self.payments[&node][other.index()];
            let [sent_back, received_back] = of_other[node.index()];
            if received > sent_back || received_back > sent {
                let number = self.number.into();
                violations.report(property::CAUSES, number, node, Some(other));
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::super::test_helpers::TestNode;
    use super::super::{Accounts, Content, Request};
    use super::*;
    use faultline_kernel::{Connectivity, NodeStorage, Protocol, ProtocolConfig, RequestId};

    /// Three servers, and the properties that have broken.
    struct TestCluster {
        servers: [TestNode; 3],
        state: CheckerState,
        violations: Violations,
    }

    impl TestCluster {
        fn new(knobs: &[(&str, u64)]) -> Self {
            let servers = [0, 1, 2].map(|node| TestNode::new(node, knobs));
            Self { servers, state: CheckerState::default(), violations: Violations::default() }
        }

        /// A client asks the first server for something.
        fn ask(&mut self, request: Request) {
            let server = &mut self.servers[0];
            server.cx.clear();
            GlobalSnapshot::on_request(&mut server.node, RequestId(0), request, &mut server.cx);
            self.check(0);
        }

        /// A server receives this from another one, and what it sends then is lost.
        fn receive(&mut self, node: usize, from: u32, content: Content) {
            self.servers[node].receive(from, content);
            self.check(node);
        }

        fn check(&mut self, changed: usize) {
            let storage = |server: &TestNode| NodeStorage::<GlobalSnapshot> {
                node: Some(server.node.clone()),
                disk: server.node.durable.clone(),
            };
            let config = self.servers[0].cx.config;
            let cluster = ClusterState {
                config: &config,
                members: &config.members(),
                storages: &self.servers.each_ref().map(storage),
                now: Time::ZERO,
                stable_period: None,
                faults: Connectivity::NONE,
            };
            let changed = NodeId(u32::try_from(changed).expect("there are three"));
            self.state.check(changed, &cluster, &mut self.violations);
        }

        fn broken(&mut self) -> Vec<u8> {
            self.violations.take().iter().map(|violation| violation.property).collect()
        }
    }

    const SNAPSHOT: SnapshotId = SnapshotId { initiator: NodeId(0), number: 1 };
    const COUNT_ALL: Request = Request::Count { count: Accounts::All };
    const PAYMENT: Request = Request::Pay { pay: 20, to: Some(NodeId(1)) };

    #[test]
    fn a_sum_without_the_money_on_its_way_is_a_violation() {
        for (second_part, broken) in [(120, [].as_slice()), (100, &[property::SUM_IS_RIGHT])] {
            let mut cluster = TestCluster::new(&[]);
            cluster.ask(PAYMENT);
            cluster.ask(COUNT_ALL);
            for (from, part) in [(1, second_part), (2, 100)] {
                cluster.receive(0, from, Content::Marker { snapshot: SNAPSHOT });
                cluster.receive(0, from, Content::Report { snapshot: SNAPSHOT, part });
            }
            assert_eq!(cluster.broken(), broken);
        }
    }

    #[test]
    fn money_that_is_received_before_it_was_paid_is_a_violation() {
        let mut cluster = TestCluster::new(&[]);
        cluster.ask(COUNT_ALL);
        cluster.ask(PAYMENT);
        cluster.receive(1, 0, Content::Money { amount: 20 });
        assert_eq!(cluster.broken(), []);
        cluster.receive(1, 0, Content::Marker { snapshot: SNAPSHOT });
        assert_eq!(cluster.broken(), [property::CAUSES], "the marker was overtaken");
    }
}
