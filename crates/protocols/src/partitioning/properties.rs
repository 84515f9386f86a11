//! What must hold at every moment, checked whenever a node has changed. Keys are counted on disks.

use super::config::{Config, ROUTER, Rule};
use super::protocol_info::property;
use super::{Disk, Node, Partitioning};
use crate::shared::declare::progress_deadlines::{is_late, stable_period, waiting_since};
use alloc::collections::BTreeSet;
use alloc::vec::Vec;
use faultline_kernel::{
    ClusterState, NodeId, PropertyChecker, RequestId, Span, StablePeriod, Time, Violations,
};

/// What the checker remembers.
#[derive(Clone, Hash, Debug, Default)]
pub struct CheckerState {
    /// The keys that were on the disk of each node.
    keys: Vec<BTreeSet<u32>>,
    /// The list for which all keys were checked; 0 while a server joins or leaves.
    checked: u32,
    /// What the router has waited for longest, and since when: its first open request, and the
    /// change that is under way.
    first: Option<(RequestId, Time)>,
    change: Option<(u32, Time)>,
    /// The longest queue so far.
    queue_max: u64,
}

impl PropertyChecker<Partitioning> for CheckerState {
    fn check(
        &mut self,
        changed: NodeId,
        cluster: &ClusterState<'_, Partitioning>,
        violations: &mut Violations,
    ) {
        self.keys.resize(cluster.storages.len(), BTreeSet::new());
        match cluster.node(changed) {
            Some(Node::Router(router)) => {
                if let Some(key) = router.last_missing {
                    violations.report(property::FOUND, key.into(), ROUTER, None);
                }
                let first = router.open.keys().next().copied();
                let change = router.durable.next.as_ref().map(|next| next.version);
                self.first = waiting_since(self.first, first, cluster.now);
                self.change = waiting_since(self.change, change, cluster.now);
                check_deadline(self, cluster, violations);
            }
            Some(Node::Server(server)) => {
                self.queue_max = self.queue_max.max(server.queue.len() as u64);
            }
            None => {}
        }
        let disk = cluster.disk(changed);
        let has_other_keys = disk.keys != self.keys[changed.index()];
        if has_other_keys {
            let before = core::mem::replace(&mut self.keys[changed.index()], disk.keys.clone());
            check_moves(&before, changed, cluster, violations);
        }
        let Disk { list, next, .. } = cluster.disk(ROUTER);
        // A router that has lost its disk has no list, and may use a number again.
        let version = if next.is_none() { list.version } else { 0 };
        let is_new = core::mem::replace(&mut self.checked, version) != version;
        if version > 0 && (is_new || has_other_keys) {
            check_owners(cluster, violations);
        }
    }
}

/// The keys on a disk have changed. One that is gone is somewhere else, and one that is new comes
/// from a server that leaves, or goes to one that joins.
fn check_moves(
    before: &BTreeSet<u32>,
    server: NodeId,
    cluster: &ClusterState<'_, Partitioning>,
    violations: &mut Violations,
) {
    let after = &cluster.disk(server).keys;
    for key in before.difference(after) {
        if !cluster.storages.iter().any(|storage| storage.disk.keys.contains(key)) {
            violations.report(property::NEVER_LOST, (*key).into(), server, None);
        }
    }
    let Disk { list, next: Some(next), .. } = cluster.disk(ROUTER) else { return };
    if cluster.config.rule == Rule::Modulo || !list.contains(server) {
        return;
    }
    for key in after.difference(before) {
        let owner = cluster.config.owner(list, *key);
        if next.contains(owner) {
            let key = (*key).into();
            violations.report(property::ONLY_WHAT_MUST, key, server, Some(owner));
        }
    }
}

/// No change is under way: no server has a key of another one.
fn check_owners(cluster: &ClusterState<'_, Partitioning>, violations: &mut Violations) {
    let list = &cluster.disk(ROUTER).list;
    for server in cluster.config.all_servers() {
        for key in &cluster.disk(server).keys {
            let owner = cluster.config.owner(list, *key);
            if owner != server {
                violations.report(property::ONE_OWNER, (*key).into(), server, Some(owner));
            }
        }
    }
}

fn check_deadline(
    state: &CheckerState,
    cluster: &ClusterState<'_, Partitioning>,
    violations: &mut Violations,
) {
    let Some(period) = stable_period(cluster) else { return };
    let deadline = deadline(cluster.config, state.queue_max, period);
    let waits = [state.first.map(|(_, since)| since), state.change.map(|(_, since)| since)];
    if waits.into_iter().flatten().any(|since| is_late(cluster.now, period, since, deadline)) {
        violations.report(property::ENDS_IN_TIME, 0, ROUTER, None);
    }
}

/// A fault may have destroyed a message of the change and then one of the request: each is repeated
/// after its time. A request may have to wait for two changes, and behind others in a queue.
fn deadline(config: &Config, queue_max: u64, period: StablePeriod) -> Span {
    const RETRIES: u64 = 4;
    const MESSAGES: u64 = 16;
    let queue = (queue_max + 1) * config.work.unwrap_or_default().0;
    Span(RETRIES * config.retry.0 + MESSAGES * period.max_delay.0 + 2 * queue)
}
