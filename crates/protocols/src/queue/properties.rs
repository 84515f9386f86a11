//! What must hold at every moment, checked whenever a node has changed.

use super::config::BROKER;
use super::protocol_info::property;
use super::{Config, MessageQueue, Node, QueuedPayment};
use crate::shared::collections::number_set::NumberSet;
use crate::shared::declare::progress_deadlines::{is_late, stable_period};
use alloc::collections::{BTreeMap, BTreeSet, VecDeque};
use alloc::vec::Vec;
use faultline_kernel::{
    ClusterState, NodeId, PropertyChecker, Span, StablePeriod, Time, Violations,
};

/// What the checker remembers.
#[derive(Clone, Hash, Debug, Default)]
pub struct CheckerState {
    /// Whether it has seen the disks with which the run begins.
    has_begun: bool,
    /// How many confirmations of the producer it has checked.
    confirmed: u32,
    /// The queue on the broker's disk when it was checked last.
    queue: VecDeque<QueuedPayment>,
    /// How many payments the broker had stored then.
    stored: u32,
    /// How many dead letters it had, and their numbers.
    dead_letters: (usize, NumberSet),
    /// How many payments are on the ledger's disk, and their numbers.
    recorded: (usize, NumberSet),
    /// The numbers of all payments that were recorded, also on a disk that is lost.
    ever_recorded: NumberSet,
    /// For each partition the highest offset that was recorded.
    highest: BTreeMap<u32, u32>,
    /// Payments that have lost their place in the order: dead letters, and those of a lost disk.
    unordered: BTreeSet<QueuedPayment>,
    /// The first payment of the queue, and since when it has been the first.
    first: Option<(u32, Time)>,
}

impl PropertyChecker<MessageQueue> for CheckerState {
    fn check(
        &mut self,
        changed: NodeId,
        cluster: &ClusterState<'_, MessageQueue>,
        violations: &mut Violations,
    ) {
        if !core::mem::replace(&mut self.has_begun, true) {
            // The offsets in a scenario's ledger need not be those of its broker.
            let recorded = &cluster.disk(cluster.config.ledger()).ledger;
            self.ever_recorded.extend(recorded.iter().map(|it| it.payment.number));
        }
        match cluster.node(changed) {
            Some(Node::Producer(producer)) if producer.stored != self.confirmed => {
                self.confirmed = producer.stored;
                let last = producer.last_stored.map(|payment| payment.number);
                if let Some(number) = last.filter(|number| !self.is_safe(*number)) {
                    violations.report(property::NOTHING_LOST, number.into(), BROKER, Some(changed));
                }
            }
            Some(Node::Broker(broker)) => {
                let first = broker.record.queue.first().copied();
                check_first(self, first, cluster, violations);
            }
            _ => {}
        }
        if changed == BROKER {
            check_queue(self, cluster, violations);
        }
        if changed == cluster.config.ledger() {
            check_ledger(self, cluster, violations);
        }
    }
}

impl CheckerState {
    /// Whether a payment is recorded, among the dead letters, or in the queue.
    fn is_safe(&self, number: u32) -> bool {
        self.recorded.1.contains(number)
            || self.dead_letters.1.contains(number)
            || self.queue.iter().rev().any(|it| it.payment.number == number)
    }

    /// Reports the first of these payments that is nowhere, if the level promises to keep them.
    fn check_kept(
        &self,
        numbers: Vec<u32>,
        node: NodeId,
        config: &Config,
        violations: &mut Violations,
    ) {
        let mut promised = numbers.into_iter().filter(|_| config.level.acknowledges());
        if let Some(lost) = promised.find(|number| !self.is_safe(*number)) {
            violations.report(property::NOTHING_LOST, lost.into(), node, None);
        }
    }
}

/// Checks the payments that have left the broker's disk since the last time.
fn check_queue(
    state: &mut CheckerState,
    cluster: &ClusterState<'_, MessageQueue>,
    violations: &mut Violations,
) {
    let disk = &cluster.disk(BROKER).broker;
    let mut gone = Vec::new();
    if disk.stored < state.stored || disk.dead_letters.len() < state.dead_letters.0 {
        // The disk is lost, and offsets begin again.
        gone = core::mem::take(&mut state.dead_letters).1.into();
        state.unordered.extend(&state.queue);
        state.highest.clear();
    }
    state.stored = disk.stored;
    let set_aside = &disk.dead_letters[state.dead_letters.0..];
    state.dead_letters.0 = disk.dead_letters.len();
    state.dead_letters.1.extend(set_aside.iter().map(|it| it.payment.number));
    state.unordered.extend(set_aside);
    while let Some(left) = state.queue.remove(common_prefix(&state.queue, &disk.queue)) {
        gone.push(left.payment.number);
    }
    state.queue.extend(&disk.queue[state.queue.len()..]);
    state.check_kept(gone, BROKER, cluster.config, violations);
}

/// How many payments at the front of a queue are still in their places. All that follow one that
/// has left have moved, so a binary search finds it.
fn common_prefix(before: &VecDeque<QueuedPayment>, now: &[QueuedPayment]) -> usize {
    let (mut low, mut high) = (0, before.len().min(now.len()));
    while low < high {
        let middle = low.midpoint(high);
        if before[middle] == now[middle] {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    low
}

/// Checks the payments that the ledger has recorded since the last time: no payment twice, and
/// those of a partition in the order of the queue.
fn check_ledger(
    state: &mut CheckerState,
    cluster: &ClusterState<'_, MessageQueue>,
    violations: &mut Violations,
) {
    let (config, ledger) = (cluster.config, cluster.config.ledger());
    let recorded = &cluster.disk(ledger).ledger;
    if recorded.len() < state.recorded.0 {
        let gone = core::mem::take(&mut state.recorded).1.into();
        state.check_kept(gone, ledger, config, violations);
    }
    for queued in &recorded[state.recorded.0..] {
        let number = queued.payment.number;
        if !state.recorded.1.insert(number) && config.level.recognises() {
            violations.report(property::RECORDED_ONCE, number.into(), ledger, None);
        }
        if !state.ever_recorded.insert(number) || state.unordered.contains(queued) {
            continue;
        }
        let highest = state.highest.entry(config.partition(queued.payment.account)).or_default();
        if config.level.acknowledges() && *highest > queued.offset {
            violations.report(property::ORDER_KEPT, number.into(), ledger, None);
        }
        *highest = queued.offset.max(*highest);
    }
    state.recorded.0 = recorded.len();
}

/// If some payment is never done, it becomes the first in the queue at some time, and remains it.
fn check_first(
    state: &mut CheckerState,
    first: Option<QueuedPayment>,
    cluster: &ClusterState<'_, MessageQueue>,
    violations: &mut Violations,
) {
    let known = state.first.filter(|(offset, _)| first.is_some_and(|it| it.offset == *offset));
    state.first = known.or_else(|| first.map(|it| (it.offset, cluster.now)));
    let (Some((_, since)), Some(first), Some(period)) =
        (state.first, first, stable_period(cluster))
    else {
        return;
    };
    // Without a limit, a payment at which every consumer fails stays in the queue for ever.
    let ends = !first.payment.faulty || cluster.config.deliveries_max.is_some();
    if ends && is_late(cluster.now, period, since, deadline(cluster.config, period)) {
        let number = first.payment.number.into();
        violations.report(property::DONE_IN_TIME, number, BROKER, None);
    }
}

/// The first payment is delivered to the next consumer that is free. It may be delivered as often
/// as the broker tries, and once more if it was at a consumer before the last fault.
fn deadline(config: &Config, period: StablePeriod) -> Span {
    const MESSAGES: u64 = 6;
    let slowest = config.work.0 * u64::from(config.slow);
    let until_free =
        slowest + config.retry.0 + config.fetch_again().0 + MESSAGES * period.max_delay.0;
    let deliveries = u64::from(config.deliveries_max.unwrap_or(1)) + 1;
    Span((deliveries + 1) * (config.visibility.0 + until_free))
}
