//! Progress after the last fault: a leader is elected in time, and every server learns the chosen
//! commands.
//!
//! Nothing is demanded with settings under which servers may preempt one another forever: election
//! timeouts that differ too little, or heartbeats that are too rare; see
//! `shared/declare/progress_deadlines.rs`.

use super::super::node_state::Node;
use super::super::{Config, MultiPaxos};
use super::connected_quorum::LastQuorumLeader;
use super::property;
use crate::shared::consensus::quorum::Acceptors;
use crate::shared::declare::progress_deadlines::{is_late, stable_period};
use alloc::vec::Vec;
use faultline_kernel::{ClusterState, NodeId, Span, StablePeriod, Time, Violations};

/// How many elections in a row may fail. That all of them do has a probability below one in a
/// million.
const FAILED_ELECTIONS_MAX: u64 = 10;

/// How many heartbeats it may take until a server learns another chosen slot.
const CATCH_UP_HEARTBEATS_MAX: u64 = 8;

/// What the checker remembers of progress.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub(super) struct LivenessState {
    leaders: Acceptors,
    /// When there was a leader last.
    last_led_at: Time,
    /// The last slot that any disk ever had as chosen.
    highest_chosen: u64,
    servers: Vec<CatchUpProgress>,
    quorum_leader: LastQuorumLeader,
}

/// Up to which slot a server knows the chosen commands.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
struct CatchUpProgress {
    upto: u64,
    /// Since when this has not increased although there is more to learn.
    stuck_since: Option<Time>,
}

impl LivenessState {
    /// Checks the cluster after a step of the server `changed`.
    pub(super) fn check(
        &mut self,
        changed: NodeId,
        cluster: &ClusterState<'_, MultiPaxos>,
        violations: &mut Violations,
    ) {
        self.servers.resize(cluster.storages.len(), CatchUpProgress::default());
        let node = cluster.node(changed);
        let led = self.leaders != Acceptors::default();
        self.leaders.set(changed, node.is_some_and(|node| node.leading().is_some()));
        if led {
            self.last_led_at = cluster.now;
        }
        self.highest_chosen = self.highest_chosen.max(cluster.disk(changed).log.chosen());
        let since = self.stuck_since(changed, node, cluster.now);
        self.quorum_leader.check(self.leaders, changed, cluster, violations);
        let Some(stable_period) = stable_period(cluster) else { return };
        let Some(election_deadline) = election_deadline(cluster.config, stable_period) else {
            return;
        };
        let late = |since, within| is_late(cluster.now, stable_period, since, within);
        if self.leaders == Acceptors::default() && late(self.last_led_at, election_deadline) {
            violations.report(property::LED_IN_TIME, 0, changed, None);
        }
        let catch_up_deadline = catch_up_deadline(cluster.config, stable_period);
        if since.is_some_and(|since| late(since, election_deadline + catch_up_deadline)) {
            let next = self.servers[changed.index()].upto + 1;
            violations.report(property::GOES_ON_IN_TIME, next, changed, None);
        }
    }

    /// Since when the server has not learned another chosen slot, although another server knows one
    /// or it has proposed a command itself.
    fn stuck_since(&mut self, changed: NodeId, node: Option<&Node>, now: Time) -> Option<Time> {
        let known = &mut self.servers[changed.index()];
        let Some(node) = node else {
            *known = CatchUpProgress::default();
            return None;
        };
        let upto = node.log.chosen();
        let proposed = node.leading().map_or(0, |leader| leader.next_slot - 1);
        let since = known.stuck_since.filter(|_| known.upto == upto).unwrap_or(now);
        let is_behind = upto < self.highest_chosen.max(proposed);
        *known = CatchUpProgress { upto, stuck_since: is_behind.then_some(since) };
        known.stuck_since
    }
}

/// Within which time there is a leader; `None` if nothing can be guaranteed.
pub(super) fn election_deadline(config: &Config, stable_period: StablePeriod) -> Option<Span> {
    let Config { election_timeout: timeout, heartbeat, backoff, lease, .. } = config;
    let round_trip = 2 * stable_period.max_delay.0;
    let width = timeout.max.0 - timeout.min.0;
    let differ_enough = match config.insist {
        true => backoff.0 >= u64::from(config.servers - 1) * round_trip,
        false => width >= 2 * round_trip,
    };
    let is_heard = timeout.min.0 > round_trip.max(heartbeat.0 + stable_period.max_delay.0);
    let each = timeout.max.0 + backoff.0 + lease.map_or(0, |lease| lease.0);
    (differ_enough && is_heard).then_some(Span(FAILED_ELECTIONS_MAX * each))
}

/// Within which time a server with a leader learns another chosen slot, if there is one.
fn catch_up_deadline(config: &Config, stable_period: StablePeriod) -> Span {
    Span(CATCH_UP_HEARTBEATS_MAX * (config.heartbeat.0 + 2 * stable_period.max_delay.0))
}
