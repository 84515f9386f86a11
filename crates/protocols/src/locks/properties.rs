//! What must hold at every moment, checked whenever a node has changed.
//!
//! That only one worker finds its lease valid depends on clocks: they may differ only by
//! [`super::config::CLOCK_RATES`]. The store does not depend on them.

use super::config::{Config, FIRST_WORKER, LOCK_SERVICE, STORE};
use super::protocol_info::property;
use super::worker::TaskPhase;
use super::{Locks, Node};
use crate::shared::declare::progress_deadlines::{is_late, stable_period};
use alloc::collections::BTreeSet;
use faultline_kernel::{
    ClusterState, NodeId, PropertyChecker, Span, StablePeriod, Time, Violations,
};

/// What the checker remembers.
#[derive(Clone, Hash, Debug, Default)]
pub struct CheckerState {
    /// The token of the last write that the store has accepted.
    last_token: u64,
    /// How many additions it had accepted.
    additions: u32,
    /// The last worker to which the lock was lent, and its token.
    last_lent: Option<(NodeId, u64)>,
    /// The workers that have found their lease valid and have not written yet.
    checked: BTreeSet<NodeId>,
    /// The workers that work for a client.
    busy: BTreeSet<NodeId>,
    /// Since when there has been work, and nothing was stored.
    waits_since: Option<Time>,
}

impl PropertyChecker<Locks> for CheckerState {
    fn check(
        &mut self,
        changed: NodeId,
        cluster: &ClusterState<'_, Locks>,
        violations: &mut Violations,
    ) {
        let lock = &cluster.disk(LOCK_SERVICE).lock;
        self.last_lent = lock.holder.map(|holder| (holder, lock.token)).or(self.last_lent);
        if changed == STORE {
            check_store(self, cluster, violations);
        } else if changed >= FIRST_WORKER {
            check_worker(self, changed, cluster, violations);
        }
        check_progress(self, changed, cluster, violations);
    }
}

/// No write has a lower token than one before it, and each addition has counted.
///
/// The disk shows every write: the reply to one is queued before the next, so no two of them
/// become durable together.
fn check_store(
    state: &mut CheckerState,
    cluster: &ClusterState<'_, Locks>,
    violations: &mut Violations,
) {
    let store = &cluster.disk(STORE).store;
    if store.additions == state.additions {
        return;
    }
    let has_lost_disk = store.additions < state.additions;
    if store.last_token < state.last_token && !has_lost_disk {
        violations.report(property::TOKENS_RISE, store.last_token, STORE, None);
    }
    if store.value != store.additions || has_lost_disk {
        violations.report(property::NO_LOST_UPDATE, store.value.into(), STORE, None);
    }
    state.last_token = store.last_token;
    state.additions = store.additions;
    state.waits_since = None;
}

/// A worker that finds its lease valid is the last one to which the lock was lent.
fn check_worker(
    state: &mut CheckerState,
    changed: NodeId,
    cluster: &ClusterState<'_, Locks>,
    violations: &mut Violations,
) {
    let work = match cluster.node(changed) {
        Some(Node::Worker(Some(work))) => work,
        _ => {
            state.busy.remove(&changed);
            state.checked.remove(&changed);
            return;
        }
    };
    state.busy.insert(changed);
    if !matches!(work.phase, TaskPhase::Checked(_)) {
        state.checked.remove(&changed);
    } else if state.checked.insert(changed)
        && work.lease.is_some()
        && let Some((_, token)) = state.last_lent.filter(|(holder, _)| *holder != changed)
    {
        let holder = cluster.disk(LOCK_SERVICE).lock.holder;
        violations.report(property::ONE_HOLDER, token, changed, holder);
    }
}

/// While all nodes run and no message is lost, one of the workers gets on with its work.
fn check_progress(
    state: &mut CheckerState,
    changed: NodeId,
    cluster: &ClusterState<'_, Locks>,
    violations: &mut Violations,
) {
    if state.busy.is_empty() {
        state.waits_since = None;
        return;
    }
    let since = *state.waits_since.get_or_insert(cluster.now);
    let deadline =
        stable_period(cluster).and_then(|period| Some((period, deadline(cluster.config, period)?)));
    if deadline.is_some_and(|(period, within)| is_late(cluster.now, period, since, within)) {
        violations.report(property::WORK_GOES_ON, since.0, changed, None);
    }
}

/// A lease may have been lost with its holder, and then a worker has to ask once more. `None` if a
/// lease is too short for the work.
fn deadline(config: &Config, period: StablePeriod) -> Option<Span> {
    const ATTEMPTS: u64 = 2;
    // To the lock service and back, to the store and back, and once more to the store.
    let until_checked = config.work.0 + 4 * period.max_delay.0;
    let until_stored = until_checked + 2 * period.max_delay.0;
    let is_possible = config.compare_and_set || config.usable_lease().0 > until_checked;
    is_possible.then(|| Span(ATTEMPTS * (config.lease.0 + config.retry.0 + until_stored)))
}

#[cfg(test)]
mod tests {
    use super::super::{Disk, LockRecord, LockService, StoreRecord, WorkerTask};
    use super::*;
    use crate::shared::test_helpers::default_config;
    use alloc::vec::Vec;
    use faultline_kernel::{Connectivity, NodeStorage, ProtocolConfig, RequestId};

    struct TestCluster {
        state: CheckerState,
        storages: Vec<NodeStorage<Locks>>,
        now: Time,
    }

    const STABLE: StablePeriod = StablePeriod { since: Time::ZERO, max_delay: Span::millis(15) };

    impl TestCluster {
        fn new() -> Self {
            let nodes = [
                Node::LockService(LockService::default()),
                Node::Store(StoreRecord::default()),
                Node::Worker(None),
                Node::Worker(None),
            ];
            let storage = |node| NodeStorage { node: Some(node), disk: Disk::default() };
            let storages = nodes.map(storage).into();
            Self { state: CheckerState::default(), storages, now: Time::ZERO }
        }

        /// The properties that break when this node has changed.
        fn check(&mut self, node: NodeId) -> Vec<u8> {
            let config: Config = default_config();
            let mut violations = Violations::default();
            let cluster = ClusterState {
                config: &config,
                members: &config.members(),
                storages: &self.storages,
                now: self.now,
                stable_period: Some(STABLE),
                faults: Connectivity::NONE,
            };
            self.state.check(node, &cluster, &mut violations);
            violations.take().iter().map(|violation| violation.property).collect()
        }

        /// The store accepts a write with this token, after which it has this value.
        fn store(&mut self, last_token: u64, value: u32) -> Vec<u8> {
            let store = &mut self.storages[STORE.index()].disk.store;
            store.additions += 1;
            (store.value, store.last_token) = (value, last_token);
            self.check(STORE)
        }

        /// The first worker finds the lease with this token valid.
        fn check_lease(&mut self, token: u64) -> Vec<u8> {
            let lease = Some(super::super::Lease { token, until: Time(1) });
            let work = WorkerTask {
                request: RequestId(0),
                phase: TaskPhase::Checked(0),
                lease,
                began_at: Time::ZERO,
                newest_token: token,
            };
            self.storages[FIRST_WORKER.index()].node = Some(Node::Worker(Some(work)));
            self.check(FIRST_WORKER)
        }
    }

    #[test]
    fn a_write_with_an_old_token_and_a_lost_addition_are_violations() {
        let mut cluster = TestCluster::new();
        assert_eq!(cluster.store(1, 1), []);
        assert_eq!(cluster.store(3, 2), []);
        assert_eq!(cluster.store(2, 3), [property::TOKENS_RISE]);
        assert_eq!(cluster.store(4, 3), [property::NO_LOST_UPDATE]);
    }

    #[test]
    fn only_the_last_holder_may_find_its_lease_valid() {
        for (holder, broken) in [(2, &[][..]), (3, &[property::ONE_HOLDER])] {
            let mut cluster = TestCluster::new();
            let (holder, token) = (Some(NodeId(holder)), 4);
            cluster.storages[LOCK_SERVICE.index()].disk.lock =
                LockRecord { token: 5, holder, asked_at: Time(0) };
            assert_eq!(cluster.check_lease(token), broken);
            assert_eq!(cluster.check_lease(token), [], "it is reported once");
        }
    }

    #[test]
    fn work_that_stops_without_a_fault_is_a_violation() {
        let mut cluster = TestCluster::new();
        cluster.check_lease(0);
        cluster.now = Time(2_000_000);
        assert_eq!(cluster.check(LOCK_SERVICE), [property::WORK_GOES_ON]);
        assert_eq!(cluster.store(1, 1), []);
        assert_eq!(cluster.check(LOCK_SERVICE), []);
    }
}
