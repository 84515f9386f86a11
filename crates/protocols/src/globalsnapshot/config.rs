//! The knobs.

use crate::shared::declare::knob_values::KnobValues;
use alloc::vec::Vec;
use faultline_kernel::{Knob, NodeId, NodeSpec, ProtocolConfig, Span};

/// The knobs.
#[derive(Clone, Copy, Debug)]
pub struct Config {
    /// How many servers there are.
    pub nodes: u32,
    /// How much money each of them has at first.
    pub money: u32,
    /// How long a server waits for an acknowledgement before it sends a message again.
    pub retry: Span,
    /// The rules that are broken on purpose.
    pub sabotage: Sabotage,
}

/// Rules that can be broken on purpose, to show why they are needed.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Sabotage {
    /// A server asks the others for their balances, without markers.
    pub no_markers: bool,
    /// Messages may overtake one another.
    pub ignore_order: bool,
}

impl ProtocolConfig for Config {
    const KNOBS: &'static [Knob] = &[
        Knob::count("nodes", 2, 3, 8),
        Knob::count("money", 1, 100, 1_000_000),
        Knob::millis("retry_ms", 1, 200, 60_000),
        Knob::sabotage("no_markers", "sum-is-right"),
        Knob::sabotage("ignore_order", "no-effect-without-cause"),
    ];

    const RANDOMIZED: &'static [(&'static str, &'static [u64])] = &[("nodes", &[3, 2, 5])];

    const EXTREMES: &'static [(&'static str, &'static [u64])] =
        &[("nodes", &[2, 2, 6]), ("money", &[10, 1000000]), ("retry_ms", &[25, 600])];

    fn from_values(values: &[u64]) -> Result<Self, &'static str> {
        let knobs = KnobValues::of::<Self>(values);
        Ok(Self {
            nodes: knobs.count("nodes"),
            money: knobs.count("money"),
            retry: knobs.millis("retry_ms"),
            sabotage: Sabotage {
                no_markers: knobs.is_on("no_markers"),
                ignore_order: knobs.is_on("ignore_order"),
            },
        })
    }

    fn members(&self) -> Vec<NodeSpec> {
        NodeSpec::peers(self.nodes, "server")
    }

    /// The account is on the disk, and so are the numbers that make the channels reliable.
    fn needs_disk(&self, _: NodeId) -> &'static [&'static str] {
        &["sum-is-right", "no-effect-without-cause", "ends-in-time"]
    }
}

impl Config {
    /// How much money there is.
    pub(super) fn all_money(&self) -> u32 {
        self.nodes * self.money
    }
}
