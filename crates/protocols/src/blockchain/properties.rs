//! What must hold at every miner but the attacker.
//!
//! That confirmed payments stay confirmed is not certain. It holds with a probability that grows
//! with every confirmation, as long as most of the work is done by honest miners that reach each
//! other in time.

use super::Blockchain;
use super::longest_chain::{BLOCKS_PER_MESSAGE, is_far_behind};
use super::message::BlockId;
use super::node_state::Node;
use super::protocol_info::property;
use crate::shared::collections::shared_map::SharedMap;
use crate::shared::declare::progress_deadlines::{is_late, stable_period};
use alloc::collections::BTreeSet;
use alloc::vec::Vec;
use faultline_kernel::{
    ClusterState, NodeId, PropertyChecker, Span, StablePeriod, Time, Violations,
};

/// By how many blocks a miner may be behind at any time.
const BEHIND_MAX: u32 = 2;

/// What the checker remembers.
#[derive(Clone, Hash, Debug, Default)]
pub struct CheckerState {
    miners: Vec<ObservedMiner>,
    /// For each height the block that was confirmed first, and by whom.
    confirmed: SharedMap<u32, (BlockId, NodeId)>,
    /// Whether a coin has been found to be spent twice.
    is_spent_twice: bool,
}

/// What the checker remembers of a miner.
#[derive(Clone, Copy, Hash, Debug, Default)]
struct ObservedMiner {
    /// The last block of its chain.
    tip: BlockId,
    /// When it last found a block, by its own clock.
    found_at: Time,
    /// Since when it has been far behind.
    behind_since: Option<Time>,
    /// The height of a block that was sent to it and is above its own chain, and when that was.
    announced: Option<(u32, Time)>,
}

impl PropertyChecker<Blockchain> for CheckerState {
    fn check(
        &mut self,
        changed: NodeId,
        cluster: &ClusterState<'_, Blockchain>,
        violations: &mut Violations,
    ) {
        self.miners.resize(cluster.storages.len(), ObservedMiner::default());
        let observed = &mut self.miners[changed.index()];
        let honest = Some(changed).filter(|node| cluster.config.attacker() != Some(*node));
        let Some(node) = honest.and_then(|node| cluster.node(node)) else {
            observed.behind_since = None;
            return;
        };
        let old = core::mem::replace(&mut observed.tip, node.tip);
        if node.tip.miner == changed && node.tip.found_at > observed.found_at {
            observed.found_at = node.tip.found_at;
            announce(self, node.tip.height, cluster);
        }
        if old != node.tip {
            check_coins(self, changed, node, old, violations);
            if !is_far_behind(node) {
                check_confirmed(self, changed, node, cluster.config.confirmations, violations);
            }
        }
        check_progress(self, changed, node.tip.height, cluster, violations);
    }
}

/// No coin is spent twice on one chain. The chain that ends with `old` was checked before.
fn check_coins(
    state: &mut CheckerState,
    miner: NodeId,
    node: &Node,
    old: BlockId,
    violations: &mut Violations,
) {
    let mut new = node.blocks.not_on(node.tip, old).flat_map(|block| &block.payments);
    let is_twice = |coin| node.blocks.spends(node.tip, coin).count() > 1;
    if state.is_spent_twice || !new.any(|payment| is_twice(payment.coin)) {
        return;
    }
    state.is_spent_twice = true;
    let mut spent = BTreeSet::new();
    let mut payments = node.blocks.back_from(node.tip).flat_map(|block| &block.payments);
    if let Some(twice) = payments.find(|payment| !spent.insert(payment.coin)) {
        violations.report(property::SPENT_ONCE, twice.coin.into(), miner, None);
    }
}

/// No miner confirms another block than the one that was confirmed before at this height, by itself
/// or by another.
fn check_confirmed(
    state: &mut CheckerState,
    miner: NodeId,
    node: &Node,
    confirmations: u32,
    violations: &mut Violations,
) {
    for block in node.blocks.back_from(node.tip).skip(confirmations as usize - 1) {
        let place = block.id.height;
        if let Some(&(first, by)) = state.confirmed.get(place) {
            if first != block.id {
                violations.report(property::CONFIRMED_STAYS, place.into(), miner, Some(by));
            }
            // The blocks before this one were compared when it was confirmed first.
            return;
        }
        state.confirmed.insert(place, (block.id, miner));
    }
}

/// A miner has found a block and sends it to all. Only then the others notice that they are behind,
/// and no deadline holds for the time until the next block.
fn announce(state: &mut CheckerState, height: u32, cluster: &ClusterState<'_, Blockchain>) {
    let Some(period) = stable_period(cluster).filter(|it| it.since <= cluster.now) else { return };
    for miner in &mut state.miners {
        let is_open =
            |(height, at): &(u32, Time)| *height > miner.tip.height && *at >= period.since;
        miner.announced = miner.announced.filter(is_open).or(Some((height, cluster.now)));
    }
}

/// A miner that lacks several blocks gets them in time after the last fault.
fn check_progress(
    state: &mut CheckerState,
    miner: NodeId,
    height: u32,
    cluster: &ClusterState<'_, Blockchain>,
    violations: &mut Violations,
) {
    let highest = state.miners.iter().map(|miner| miner.tip.height).max().unwrap_or_default();
    let observed = &mut state.miners[miner.index()];
    if highest <= height + BEHIND_MAX {
        observed.behind_since = None;
        return;
    }
    let since = *observed.behind_since.get_or_insert(cluster.now);
    let Some(period) = stable_period(cluster) else { return };
    let Some((announced, at)) = observed.announced else { return };
    let could_have_it = at >= period.since && cluster.now.since(at) > fetch_time(announced, period);
    let within = grace_period(cluster.config.block_interval, period);
    if announced > height && could_have_it && is_late(cluster.now, period, since, within) {
        violations.report(property::CATCHES_UP, height.into(), miner, None);
    }
}

/// How long it takes at most to receive a block of this height, and to ask for all before it.
fn fetch_time(height: u32, period: StablePeriod) -> Span {
    Span(u64::from(1 + 2 * height.div_ceil(BLOCKS_PER_MESSAGE)) * period.max_delay.0)
}

/// For how long a miner may be behind in any case.
fn grace_period(block_interval: Span, period: StablePeriod) -> Span {
    const INTERVALS: u64 = 10;
    const MESSAGES: u64 = 10;
    Span(INTERVALS * block_interval.0 + MESSAGES * period.max_delay.0)
}
