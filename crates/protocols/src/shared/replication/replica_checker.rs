//! The properties of replicated data that are the same however the servers pass updates on. They
//! compare what clients were told with what the servers have.

use crate::shared::declare::progress_deadlines::{is_late, stable_period};
use crate::shared::kv::kv_store::Key;
use crate::shared::replication::replica::{Replica, Update};
use crate::shared::replication::replica_group::{GroupConfig, ReplicaGroup, ServerStatus};
use alloc::collections::BTreeMap;
use faultline_kernel::{ClusterState, NodeId, RequestId, Span, StablePeriod, Time, Violations};

/// What the checker remembers.
#[derive(Clone, Hash, Debug, Default)]
pub struct CheckerState {
    /// The last update that a client was told is done, with its number.
    confirmed: Option<(u64, Update)>,
    /// For each variable the latest update that a client knows: because it was confirmed, or
    /// because a read has returned its value.
    known: BTreeMap<Key, u64>,
    /// The reads that are not answered, each with what clients knew when it began.
    open_reads: BTreeMap<(NodeId, RequestId), u64>,
    /// The last read that each server has answered.
    answered_reads: BTreeMap<NodeId, RequestId>,
    /// The last view whose first server was checked.
    view: u64,
    /// An update that not all servers have yet.
    spreading: Option<SpreadingUpdate>,
}

#[derive(Clone, Copy, Hash, Debug)]
struct SpreadingUpdate {
    number: u64,
    update: Update,
    since: Time,
}

/// Checks the cluster after a step of the node `changed`.
pub(crate) fn check<P: ReplicaGroup>(
    state: &mut CheckerState,
    changed: NodeId,
    cluster: &ClusterState<'_, P>,
    violations: &mut Violations,
) {
    let replica = cluster.node(changed).and_then(P::replica);
    // An answer waits until the server has written to its disk what it is about.
    let saved = cluster.disk(changed).log.len();
    state.check_reads::<P>(changed, replica, saved, violations);
    if let Some(replica) = replica {
        state.add_confirmed(replica, replica.told.update.min(saved));
        state.check_first_server::<P>(changed, replica, violations);
    }
    state.check_agreement(changed, cluster, violations);
}

impl CheckerState {
    /// No read returns an older value than one that a client knew when the read began.
    fn check_reads<P: ReplicaGroup>(
        &mut self,
        server: NodeId,
        replica: Option<&Replica>,
        saved: u64,
        violations: &mut Violations,
    ) {
        let answered = replica.and_then(|replica| replica.told.read);
        let answered =
            answered.filter(|read| self.answered_reads.get(&server) != Some(&read.client));
        let open = replica.into_iter().flat_map(|replica| &replica.reads);
        let open = open.map(|(id, read)| (*id, read.key));
        let open: BTreeMap<RequestId, Key> =
            open.chain(answered.map(|read| (read.client, read.key))).collect();
        self.open_reads.retain(|(at, id), _| *at != server || open.contains_key(id));
        for (id, key) in open {
            let known = self.known.get(&key).copied().unwrap_or_default();
            self.open_reads.entry((server, id)).or_insert(known);
        }
        if let Some(read) = answered.filter(|read| read.version <= saved) {
            self.answered_reads.insert(server, read.client);
            let at_begin = self.open_reads.remove(&(server, read.client));
            if at_begin.is_some_and(|known| read.version < known) {
                violations.report(P::PROPERTIES.fresh_reads, read.version, server, None);
            }
            let known = self.known.entry(read.key).or_default();
            *known = read.version.max(*known);
        }
    }

    /// A server may have told clients that more updates are done.
    fn add_confirmed(&mut self, replica: &Replica, upto: u64) {
        let first = self.confirmed.map_or(0, |(number, _)| number);
        for (number, update) in replica.durable.log.after(first) {
            if number > upto {
                break;
            }
            self.confirmed = Some((number, update));
            if let Some(key) = update.key() {
                let known = self.known.entry(key).or_default();
                *known = number.max(*known);
            }
        }
    }

    /// The server that takes the updates of a new view has all that were confirmed before.
    fn check_first_server<P: ReplicaGroup>(
        &mut self,
        server: NodeId,
        replica: &Replica,
        violations: &mut Violations,
    ) {
        let view = &replica.durable.view;
        let is_first = view.first() == Some(server) && replica.status == ServerStatus::UpToDate;
        if !is_first || view.number <= self.view {
            return;
        }
        self.view = view.number;
        if let Some((last, update)) = self.confirmed
            && replica.durable.log.get(last) != Some(update)
        {
            violations.report(P::PROPERTIES.writes_survive, last, server, None);
        }
    }

    /// Soon after the last fault an update is on all servers, or on none.
    fn check_agreement<P: ReplicaGroup>(
        &mut self,
        changed: NodeId,
        cluster: &ClusterState<'_, P>,
        violations: &mut Violations,
    ) {
        let config = P::group(cluster.config);
        let log = |server: NodeId| &cluster.disk(server).log;
        if self.spreading.is_none() {
            let number = log(changed).len();
            let last = log(changed).get(number);
            self.spreading =
                last.map(|update| SpreadingUpdate { number, update, since: cluster.now });
        }
        let Some(SpreadingUpdate { number, update, since }) = self.spreading else { return };
        let has_it = |server: &NodeId| log(*server).get(number) == Some(update);
        let count = config.servers().filter(has_it).count();
        let Some(missing) = config.servers().find(|server| !has_it(server)).filter(|_| count > 0)
        else {
            self.spreading = None;
            return;
        };
        let Some(period) = stable_period(cluster) else { return };
        if is_late(cluster.now, period, since, within(config, period)) {
            violations.report(P::PROPERTIES.all_agree, number, missing, None);
        }
    }
}

/// A few servers may be replaced one after the other, and what was lost is sent again.
fn within(config: &GroupConfig, period: StablePeriod) -> Span {
    let messages = 8 * u64::from(config.servers);
    Span(2 * config.timeout.0 + 6 * config.ping.0 + messages * period.max_delay.0)
}
