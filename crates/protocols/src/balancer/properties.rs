//! What must hold at every moment, checked whenever a node has changed.

use super::config::BALANCER;
use super::protocol_info::property;
use super::{Config, LoadBalancing, Node};
use crate::shared::declare::progress_deadlines::{is_late, stable_period};
use faultline_kernel::{
    ClusterState, NodeId, PropertyChecker, RequestId, Span, StablePeriod, Time, Violations,
};

/// What the checker remembers.
#[derive(Clone, Copy, Hash, Debug, Default)]
pub struct CheckerState {
    /// The first open request of the balancer, and since when it has been the first.
    first: Option<(RequestId, Time)>,
    /// The longest queue so far.
    queue_max: u64,
}

impl PropertyChecker<LoadBalancing> for CheckerState {
    fn check(
        &mut self,
        changed: NodeId,
        cluster: &ClusterState<'_, LoadBalancing>,
        violations: &mut Violations,
    ) {
        match cluster.node(changed) {
            Some(Node::Worker(worker)) => {
                self.queue_max = self.queue_max.max(worker.queue.len() as u64);
            }
            Some(Node::Balancer(balancer)) => {
                check_servers(cluster, violations);
                let first = balancer.open.keys().next().copied();
                let known = self.first.filter(|(request, _)| Some(*request) == first);
                self.first = known.or_else(|| first.map(|request| (request, cluster.now)));
                check_first_request(self, cluster, violations);
            }
            None => {}
        }
    }
}

/// The balancer has found out which servers answer. It has had enough time for that if the faults
/// have not changed for long.
fn check_servers(cluster: &ClusterState<'_, LoadBalancing>, violations: &mut Violations) {
    let Some(Node::Balancer(balancer)) = cluster.node(BALANCER) else { return };
    let (Some(period), Some(check), Some(silence_max)) =
        (cluster.faults.unchanged, cluster.config.check, cluster.config.silence_max())
    else {
        return;
    };
    // With slower messages, even a server that works may seem silent.
    if period.max_delay > check {
        return;
    }
    let elapsed = cluster.now.since(period.since);
    let noticed = Span(silence_max.0 + 2 * check.0 + 2 * period.max_delay.0);
    for (server, number) in balancer.servers.iter().zip(BALANCER.0 + 1..) {
        let node = NodeId(number);
        let (answers, is_used) =
            (cluster.connected(BALANCER, node), server.is_used(cluster.config));
        if elapsed > noticed && answers != is_used {
            let broken = if answers { property::ALIVE_IS_USED } else { property::SILENT_NOT_USED };
            violations.report(broken, number.into(), BALANCER, Some(node));
        }
    }
}

/// If some request is never answered, it becomes the first open one at some time, and remains it.
fn check_first_request(
    state: &CheckerState,
    cluster: &ClusterState<'_, LoadBalancing>,
    violations: &mut Violations,
) {
    let (Some((request, since)), Some(period)) = (state.first, stable_period(cluster)) else {
        return;
    };
    let deadline = deadline(cluster.config, state.queue_max, period);
    if is_late(cluster.now, period, since, deadline) {
        violations.report(property::ANSWERED_IN_TIME, request.0.into(), BALANCER, None);
    }
}

/// If a fault has destroyed the request, the balancer passes it on again after its timeout. Then it
/// waits in a queue, behind no more requests than there have ever been in one.
fn deadline(config: &Config, queue_max: u64, period: StablePeriod) -> Span {
    /// How many times the mean the longest work takes: see [`faultline_kernel::exponential`].
    const LONGEST_WORK: u64 = 12;
    const MESSAGES: u64 = 6;
    let server = config.work.0 * u64::from(config.slow);
    let database = config.database.unwrap_or_default().0;
    let queues = (queue_max + 1) * LONGEST_WORK * (server + database);
    Span(config.timeout.0 + MESSAGES * period.max_delay.0 + queues)
}
