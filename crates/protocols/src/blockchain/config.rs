//! The knobs, and how much of the work each miner does.

use super::protocol_info::property;
use alloc::vec::Vec;
use faultline_kernel::{KnobSet, NodeId, NodeSpec, ProtocolConfig, Span, derived_knobs};

/// The knobs.
#[derive(Clone, Debug, KnobSet)]
// In extreme runs, fewer confirmations or quicker blocks would sometimes undo a payment by chance.
#[knobs(extreme(miners, confirmations))]
pub struct Config {
    /// How many miners there are.
    #[knob(count, 2..=13, default = 5, random = [5, 4, 7], extreme = [3, 2, 8])]
    pub miners: u32,
    /// How long it takes on average until one of them finds a block.
    #[knob(millis, id = "block_ms", 50..=3_600_000, default = 200, extreme = [1000])]
    pub block_interval: Span,
    /// With how many blocks a payment counts as confirmed: its own, and those after it.
    #[knob(count, 1..=30, default = 6, extreme = [30])]
    pub confirmations: u32,
    /// The share of the work that an attacker does, in percent: the paper's q.
    #[knob(count, 1..=90, default = 33)]
    pub attacker_percent: u32,
    /// The rules that are broken on purpose.
    #[knob(flatten)]
    pub sabotage: Sabotage,
}

/// Rules that can be broken on purpose, to show why they are needed.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, KnobSet)]
pub struct Sabotage {
    /// The last miner is an attacker.
    #[knob(breaks = property::id::CONFIRMED_STAYS)]
    pub attack: bool,
    /// Miners stay on the chain that they know, even if another one is longer.
    #[knob(breaks = property::id::CONFIRMED_STAYS)]
    pub keep_first_chain: bool,
    /// Miners put a payment into a block without looking whether its coin is spent.
    #[knob(breaks = property::id::SPENT_ONCE)]
    pub skip_coin_check: bool,
    /// Miners ignore a block if they do not have the one before it.
    #[knob(breaks = property::id::CATCHES_UP)]
    pub ignore_gaps: bool,
}

impl ProtocolConfig for Config {
    derived_knobs!();

    fn members(&self) -> Vec<NodeSpec> {
        NodeSpec::peers(self.miners, "miner")
    }

    /// In a partition there are two chains, and each of them confirms payments.
    fn needs_synchrony(&self) -> bool {
        true
    }
}

impl Config {
    /// The miner that attacks, if there is one.
    pub(super) fn attacker(&self) -> Option<NodeId> {
        self.sabotage.attack.then(|| NodeId(self.miners - 1))
    }

    /// The share of the work that a miner does, as a fraction. All but the attacker do the same.
    pub(super) fn share(&self, miner: NodeId) -> (u32, u32) {
        match self.attacker() {
            Some(attacker) if attacker == miner => (self.attacker_percent, 100),
            Some(_) => (100 - self.attacker_percent, 100 * (self.miners - 1)),
            None => (1, self.miners),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::shared::test_helpers::config_with;

    #[test]
    fn the_shares_add_up_to_all_of_the_work() {
        for (attack, percent) in [(0, 33), (1, 30), (1, 90)] {
            let knobs = [("attack", attack), ("attacker_percent", percent)];
            let config: Config = config_with(&knobs).expect("it fits");
            let shares = (0..config.miners).map(|miner| config.share(NodeId(miner)));
            let parts: u32 = shares.map(|(part, of)| 10_000 * part / of).sum();
            assert_eq!(parts, 10_000, "{percent}");
        }
    }
}
