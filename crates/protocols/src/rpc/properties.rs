//! What must hold at every moment, checked whenever a node has changed.

use super::protocol_info::property;
use super::{Config, Node, RemoteCalls};
use crate::shared::collections::number_set::NumberSet;
use crate::shared::declare::progress_deadlines::{is_late, stable_period};
use alloc::vec::Vec;
use faultline_kernel::{
    ClusterState, NodeId, PropertyChecker, Span, StablePeriod, Time, Violations,
};

/// What the checker remembers.
#[derive(Clone, Hash, Debug, Default)]
pub struct CheckerState {
    /// How many payments it has checked.
    payments: usize,
    /// The orders that they are for.
    paid: NumberSet,
    /// The last order of which a client was told that it is paid, and its caller.
    answered: Option<(u32, NodeId)>,
    /// The longest queue so far.
    queue_max: u64,
    /// For each caller its first open order, and since when that has been the first.
    first_orders: Vec<Option<(u32, Time)>>,
}

impl PropertyChecker<RemoteCalls> for CheckerState {
    fn check(
        &mut self,
        changed: NodeId,
        cluster: &ClusterState<'_, RemoteCalls>,
        violations: &mut Violations,
    ) {
        let server = cluster.config.server();
        if changed == server {
            check_payments(self, cluster, violations);
            check_answered(self, server, violations);
        }
        match cluster.node(changed) {
            Some(Node::Server(node)) => {
                self.queue_max = self.queue_max.max(node.queue.len() as u64);
            }
            Some(Node::Caller(node)) => {
                self.answered = node.last_paid.map(|order| (order, changed)).or(self.answered);
                check_answered(self, server, violations);
                let first = node.open.keys().next().copied();
                check_first_order(self, changed, first, cluster, violations);
            }
            None => {}
        }
    }
}

/// Checks the payments since the last time: with keys, no order was paid for before.
fn check_payments(
    state: &mut CheckerState,
    cluster: &ClusterState<'_, RemoteCalls>,
    violations: &mut Violations,
) {
    let server = cluster.config.server();
    let payments = &cluster.disk(server).payments;
    if payments.len() < state.payments {
        // The disk is lost.
        (state.payments, state.paid) = Default::default();
    }
    for key in &payments[state.payments..] {
        if !state.paid.insert(key.order) && cluster.config.keys {
            violations.report(property::PAID_ONCE, key.order.into(), server, None);
        }
    }
    state.payments = payments.len();
}

/// The payment of the last order that was answered is on the server's disk. A lost disk takes all
/// payments with it.
fn check_answered(state: &CheckerState, server: NodeId, violations: &mut Violations) {
    if let Some((order, caller)) = state.answered.filter(|it| !state.paid.contains(it.0)) {
        violations.report(property::PAID_IF_ANSWERED, order.into(), server, Some(caller));
    }
}

/// If some order is never answered, it becomes the first open one at some time, and remains it.
fn check_first_order(
    state: &mut CheckerState,
    caller: NodeId,
    first: Option<u32>,
    cluster: &ClusterState<'_, RemoteCalls>,
    violations: &mut Violations,
) {
    state.first_orders.resize(cluster.storages.len(), None);
    let observed = &mut state.first_orders[caller.index()];
    let known = observed.filter(|(order, _)| Some(*order) == first);
    *observed = known.or_else(|| first.map(|order| (order, cluster.now)));
    let (Some((order, since)), Some(period)) = (*observed, stable_period(cluster)) else { return };
    let deadline = deadline(cluster.config, state.queue_max, period);
    if deadline.is_some_and(|deadline| is_late(cluster.now, period, since, deadline)) {
        violations.report(property::ANSWERED_IN_TIME, order.into(), caller, None);
    }
}

/// If a fault has destroyed the call, the caller repeats it after its longest pause. Then it waits
/// behind no more calls than there have ever been in the queue. A server that refuses calls may
/// refuse the same one again and again.
fn deadline(config: &Config, queue_max: u64, period: StablePeriod) -> Option<Span> {
    const MESSAGES: u64 = 4;
    let retry = config.timeout.0 + config.pause_max(u32::MAX).0;
    let queue = (queue_max + 1) * config.work.0;
    let deadline = Span(retry + queue + MESSAGES * period.max_delay.0);
    config.queue_max.is_none().then_some(deadline)
}
