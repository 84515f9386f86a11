//! The properties of replicated data that are the same however the servers pass updates on. They
//! compare what clients were told with what the servers have.

use crate::shared::collections::shared_map::SharedMap;
use crate::shared::declare::progress_deadlines::{is_late, stable_period};
use crate::shared::kv::kv_store::{Command, Outcome};
use crate::shared::kv::stale_reads::StaleReads;
use crate::shared::replication::replica::{Replica, Update};
use crate::shared::replication::replica_group::{
    ClientAnswer, GroupConfig, ReplicaGroup, ServerStatus,
};
use faultline_kernel::{
    ClusterState, NodeId, ProtocolAnswer, RequestId, Span, StablePeriod, Time, Violations,
};

/// What the checker remembers.
#[derive(Clone, Hash, Debug, Default)]
pub struct CheckerState {
    reads: StaleReads,
    /// The updates that were confirmed to clients, by their numbers and the servers that did so.
    confirmed: SharedMap<(u64, NodeId), Update>,
    /// Whether a server has confirmed two different updates under one number.
    is_overwritten: bool,
    /// The last view whose first server was checked.
    view: u64,
    /// That server, unless it has crashed since.
    first: Option<NodeId>,
    /// The first update that was confirmed under the highest number.
    last: Option<(u64, Update)>,
    /// An update that not all servers have yet.
    spreading: Option<SpreadingUpdate>,
}

#[derive(Clone, Copy, Hash, Debug)]
struct SpreadingUpdate {
    number: u64,
    update: Update,
    since: Time,
}

/// Two servers have confirmed different updates under the same number.
pub(crate) struct Contradiction {
    pub(crate) number: u64,
    /// The server that did so first.
    pub(crate) other: NodeId,
}

/// Checks the cluster after a step of the node `changed`.
pub(crate) fn check<P: ReplicaGroup>(
    state: &mut CheckerState,
    changed: NodeId,
    cluster: &ClusterState<'_, P>,
    violations: &mut Violations,
) {
    match cluster.node(changed).map(P::replica) {
        Some(Some(replica)) => state.check_first_server::<P>(changed, replica, violations),
        Some(None) => {}
        None => {
            // If lost disks have taken the last views with them, their numbers are used again.
            let views = cluster.storages.iter().map(|storage| {
                let replica = storage.node.as_ref().and_then(P::replica);
                replica.map_or(&storage.disk, |replica| &replica.durable).view.number
            });
            state.view = state.view.min(views.max().unwrap_or(0));
            state.first = state.first.filter(|first| *first != changed);
        }
    }
    state.check_agreement(changed, cluster, violations);
}

impl CheckerState {
    /// A server takes the request of a client.
    pub(crate) fn begin_request(&mut self, id: RequestId, command: Command) {
        self.reads.begin(id, command);
    }

    /// No read returns an older value than one that a client knew when the read began. A confirmed
    /// update is remembered, and compared with those of other servers.
    pub(crate) fn check_answer<P: ReplicaGroup>(
        &mut self,
        server: NodeId,
        (id, answer): (RequestId, &ClientAnswer),
        cluster: &ClusterState<'_, P>,
        violations: &mut Violations,
    ) -> Option<Contradiction> {
        if let ClientAnswer::Applied(Outcome::Read(value)) = answer {
            let staleness = self.reads.end_read(id, *value, true);
            if staleness.misses_write || staleness.goes_back {
                let replica = cluster.node(server).and_then(P::replica);
                let version = replica.and_then(|it| it.told.read).map_or(0, |read| read.version);
                violations.report(P::PROPERTIES.fresh_reads, version, server, None);
            }
            return None;
        }
        self.reads.end(id, answer.outcome());
        let ClientAnswer::Applied(_) = answer else { return None };
        // An answer waits until the server has written its update to disk.
        let log = &cluster.disk(server).log;
        let mut updates = (1..=log.len()).rev().filter_map(|it| Some((it, log.get(it)?)));
        let (number, update) = updates.find(|(_, update)| update.client == id)?;
        self.add_confirmed(server, number, update)
    }

    fn add_confirmed(
        &mut self,
        server: NodeId,
        number: u64,
        update: Update,
    ) -> Option<Contradiction> {
        self.last = self.last.filter(|last| last.0 >= number).or(Some((number, update)));
        let own = self.confirmed.get((number, server)).copied();
        self.is_overwritten |= own.is_some_and(|own| own != update);
        self.confirmed.insert((number, server), own.unwrap_or(update));
        let later = self.confirmed.iter_from((number, NodeId(0)));
        let mut rivals = later.take_while(|(key, _)| key.0 == number);
        let ((_, other), _) = rivals.find(|(key, known)| key.1 != server && *known != update)?;
        Some(Contradiction { number, other: *other })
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
        let lacks = |(number, update): &(u64, Update)| {
            self.is_overwritten || replica.durable.log.get(*number) != Some(*update)
        };
        // A server that keeps its place has lost nothing, but it may lack the latest update.
        let keeps_place = self.first == Some(server);
        let mut all = self.confirmed.iter().map(|((number, _), update)| (*number, *update));
        let lost = if keeps_place { self.last.filter(lacks) } else { all.rfind(lacks) };
        self.first = Some(server);
        if let Some((number, _)) = lost {
            violations.report(P::PROPERTIES.writes_survive, number, server, None);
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
