//! The knobs, and how much of the work each miner does.

use crate::shared::declare::knob_values::KnobValues;
use alloc::vec::Vec;
use faultline_kernel::{Knob, NodeId, NodeSpec, ProtocolConfig, Span};

/// The knobs.
#[derive(Clone, Debug)]
pub struct Config {
    /// How many miners there are.
    pub miners: u32,
    /// How long it takes on average until one of them finds a block.
    pub block_interval: Span,
    /// With how many blocks a payment counts as confirmed: its own, and those after it.
    pub confirmations: u32,
    /// The share of the work that an attacker does, in percent: the paper's q.
    pub attacker_percent: u32,
    /// The rules that are broken on purpose.
    pub sabotage: Sabotage,
}

/// Rules that can be broken on purpose, to show why they are needed.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Sabotage {
    /// The last miner is an attacker.
    pub attack: bool,
    /// Miners stay on the chain that they know, even if another one is longer.
    pub keep_first_chain: bool,
    /// Miners put a payment into a block without looking whether its coin is spent.
    pub skip_coin_check: bool,
    /// Miners ignore a block if they do not have the one before it.
    pub ignore_gaps: bool,
}

impl ProtocolConfig for Config {
    const KNOBS: &'static [Knob] = &[
        Knob::count("miners", 2, 5, 13),
        Knob::millis("block_ms", 50, 200, 3_600_000),
        Knob::count("confirmations", 1, 6, 30),
        Knob::count("attacker_percent", 1, 33, 90),
        Knob::sabotage("attack", "confirmed-stays"),
        Knob::sabotage("keep_first_chain", "confirmed-stays"),
        Knob::sabotage("skip_coin_check", "spent-once"),
        Knob::sabotage("ignore_gaps", "catches-up"),
    ];

    const RANDOMIZED: &'static [(&'static str, &'static [u64])] = &[("miners", &[5, 4, 7])];

    /// Fewer confirmations or quicker blocks would now and then undo a payment by chance.
    const EXTREMES: &'static [(&'static str, &'static [u64])] =
        &[("miners", &[3, 2, 8]), ("confirmations", &[30]), ("block_ms", &[1000])];

    fn from_values(values: &[u64]) -> Result<Self, &'static str> {
        let knobs = KnobValues::of::<Self>(values);
        Ok(Self {
            miners: knobs.count("miners"),
            block_interval: knobs.millis("block_ms"),
            confirmations: knobs.count("confirmations"),
            attacker_percent: knobs.count("attacker_percent"),
            sabotage: Sabotage {
                attack: knobs.is_on("attack"),
                keep_first_chain: knobs.is_on("keep_first_chain"),
                skip_coin_check: knobs.is_on("skip_coin_check"),
                ignore_gaps: knobs.is_on("ignore_gaps"),
            },
        })
    }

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
