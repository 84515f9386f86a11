//! What must hold at every moment, checked whenever a node has changed.

use super::config::{DATABASE, ORDERS, PAYMENT};
use super::node_state::{OrderState, Payment};
use super::protocol_info::property;
use super::{Config, Shop};
use crate::shared::declare::progress_deadlines::{is_late, stable_period, waiting_since};
use faultline_kernel::{
    ClusterState, NodeId, PropertyChecker, Span, StablePeriod, Time, Violations,
};

/// How many of the last orders are checked. Older ones do not change any more.
const CHECKED_MAX: usize = 32;

/// What the checker remembers.
#[derive(Clone, Copy, Hash, Debug, Default)]
pub struct CheckerState {
    /// The first open order, and since when it has been the first.
    first: Option<(u32, Time)>,
    /// The same for orders that have an item reserved, though the order service is not at work on
    /// them.
    orphan: Option<(u32, Time)>,
    /// A cancelled order whose money is not back yet. The database may forget it with its disk.
    owed: Option<u32>,
    /// The last order that is complete and closed. The database may forget it too.
    complete: Option<u32>,
}

impl PropertyChecker<Shop> for CheckerState {
    fn check(
        &mut self,
        changed: NodeId,
        cluster: &ClusterState<'_, Shop>,
        violations: &mut Violations,
    ) {
        if ![ORDERS, PAYMENT, DATABASE].contains(&changed) {
            return;
        }
        let open = &cluster.disk(ORDERS).open;
        let payments = &cluster.disk(PAYMENT).payments;
        let is_orphan = |number: &u32| {
            cluster.disk(DATABASE).orders.get(number) == Some(&OrderState::Reserved)
                && !open.contains_key(number)
        };
        let mut orphan = self.orphan.map(|(number, _)| number).filter(is_orphan);
        let known = [
            self.owed.take().map(|number| (number, OrderState::Cancelled)),
            self.complete.take().map(|number| (number, OrderState::Complete)),
        ];
        let orders = &cluster.disk(DATABASE).orders;
        let forgotten = known.into_iter().flatten().filter(|it| !orders.contains_key(&it.0));
        let last_orders = orders.iter().rev().take(CHECKED_MAX).map(|(number, it)| (*number, *it));
        for (number, order) in last_orders.chain(forgotten) {
            let is_charged = payments.get(&number) == Some(&Payment::Charged);
            let mut report =
                |broken| violations.report(broken, number.into(), DATABASE, Some(PAYMENT));
            match order {
                OrderState::Reserved if is_orphan(&number) => orphan = orphan.or(Some(number)),
                OrderState::Complete if !is_charged => report(property::ORDERS_ARE_PAID),
                OrderState::Complete if !open.contains_key(&number) => {
                    self.complete = self.complete.or(Some(number));
                }
                // While it is open, the money can still be returned.
                OrderState::Cancelled if is_charged && open.contains_key(&number) => {
                    self.owed = Some(number);
                }
                OrderState::Cancelled if is_charged => report(property::CANCELLED_IS_FREE),
                OrderState::Reserved | OrderState::Complete | OrderState::Cancelled => {}
            }
        }
        self.first = waiting_since(self.first, open.keys().next().copied(), cluster.now);
        self.orphan = waiting_since(self.orphan, orphan, cluster.now);
        let Some(period) = stable_period(cluster) else { return };
        for (number, since) in self.first.into_iter().chain(self.orphan) {
            if is_late(cluster.now, period, since, deadline(cluster.config, period)) {
                violations.report(property::SETTLED_IN_TIME, number.into(), ORDERS, None);
            }
        }
    }
}

/// An order has at most five steps. Each is repeated at most once after the last fault.
fn deadline(config: &Config, period: StablePeriod) -> Span {
    const STEPS: u64 = 5;
    Span(config.breaker_pause.0 + STEPS * (config.timeout.0 + 2 * period.max_delay.0))
}
