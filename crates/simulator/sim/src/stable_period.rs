//! Since when there has been no fault, and since when the faults have not changed: what checkers of
//! progress need to know.

use crate::clock::TRUE_RATE;
use crate::dyn_protocol::ErasedValue;
use crate::input::Input;
use crate::node_hardware::{Condition, NodeHardware};
use crate::world::Environment;
use faultline_kernel::{NodeId, Span, StablePeriod};

/// The two periods that a checker is told of; `None` where there is none now.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct StablePeriods {
    /// Without any fault: [`faultline_kernel::ClusterState::stable_period`].
    pub(crate) without_faults: Option<StablePeriod>,
    /// With the same faults: [`faultline_kernel::Connectivity::unchanged`].
    pub(crate) with_same_faults: Option<StablePeriod>,
}

impl Environment {
    /// An intervention changes the faults. Messages that are on their way now still arrive by the
    /// old rules, so the next period begins only after the last of them.
    pub(crate) fn end_stable_periods(&mut self, input: &Input<ErasedValue>) {
        let by = match input {
            Input::Delay { by_us, .. } => Span(*by_us),
            _ => Span::ZERO,
        };
        self.stable_periods = StablePeriods::default();
        self.settled_at = self.settled_at.max(self.now + by + self.network.max_delay());
    }

    /// Finds out which periods there are after an intervention.
    pub(crate) fn update_stable_periods(&mut self) {
        let period = StablePeriod { since: self.settled_at, max_delay: self.network.max_delay() };
        let network = &self.network;
        let by_chance = |ppm| (1..1_000_000).contains(&ppm);
        // Behind a queue, the delay and the fate of a message depend on the other messages.
        let constant = !network.holding
            && !self.has_stopped_timers
            && self.limited_links.is_none()
            && !network.loss_rates().any(by_chance)
            && self.runtimes.iter().all(|node| node.clock.rate_ppm() == TRUE_RATE);
        let runs = |node: &NodeHardware| node.condition != Condition::Paused;
        let whole = constant
            && network.is_connected()
            && network.loss_rates().all(|ppm| ppm == 0)
            && self.runtimes.iter().all(runs);
        self.stable_periods = StablePeriods {
            without_faults: whole.then_some(period),
            with_same_faults: constant.then_some(period),
        };
    }

    /// Whether both nodes run, and every message that `from` sends to `to` now arrives.
    pub(crate) fn reaches(&self, from: NodeId, to: NodeId) -> bool {
        let up = |node: NodeId| self.runtimes[node.index()].condition == Condition::Up;
        up(from)
            && up(to)
            && !self.network.holding
            && (self.network.config_for(from, to).loss_ppm == 0 || self.network.is_bystander(from))
            && self.limited_links.as_ref().is_none_or(|links| links.limit(from, to).is_none())
            && !self.network.is_cut(from, to)
    }
}

#[cfg(test)]
mod tests;
