//! The knobs.

use super::protocol_info::property;
use alloc::vec::Vec;
use faultline_kernel::{KnobSet, NodeId, NodeSpec, ProtocolConfig, Span, derived_knobs};

/// The upper bounds of the knobs `nodes` and `money`.
const NODES_MAX: usize = 8;
pub(super) const MONEY_MAX: u32 = 1_000_000;

/// The knobs.
#[derive(Clone, Copy, Debug, KnobSet)]
pub struct Config {
    /// How many servers there are.
    #[knob(count, 2..=8, default = 3, random = [3, 2, 5], extreme = [2, 2, 6])]
    pub nodes: u32,
    /// How much money each of them has at first.
    #[knob(count, 1..=1_000_000, default = 100, extreme = [10, 1_000_000])]
    pub money: u32,
    /// How long a server waits for an acknowledgement before it sends a message again.
    #[knob(millis, 1..=60_000, default = 200, extreme = [25, 600])]
    pub retry: Span,
    /// The rules that are broken on purpose.
    #[knob(flatten)]
    pub sabotage: Sabotage,
    /// For each server, what the scenario gives it at first instead of `money`.
    #[computed([None; NODES_MAX])]
    pub own_money: [Option<u32>; NODES_MAX],
}

/// Rules that can be broken on purpose, to show why they are needed.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, KnobSet)]
pub struct Sabotage {
    /// A server asks the others for their balances, without markers.
    #[knob(breaks = property::id::SUM_IS_RIGHT)]
    pub no_markers: bool,
    /// Messages may overtake one another.
    #[knob(breaks = property::id::CAUSES)]
    pub ignore_order: bool,
}

impl ProtocolConfig for Config {
    derived_knobs!();

    fn members(&self) -> Vec<NodeSpec> {
        NodeSpec::peers(self.nodes, "server")
    }

    /// The account is on the disk, and so are the numbers that make the channels reliable.
    fn needs_disk(&self, _: NodeId) -> &'static [&'static str] {
        &[property::id::SUM_IS_RIGHT, property::id::CAUSES, property::id::ENDS_IN_TIME]
    }
}

impl Config {
    /// How much money there is.
    pub(super) fn all_money(&self) -> u32 {
        (0..self.nodes).map(|server| self.first_money(NodeId(server))).sum()
    }

    /// How much money a server has at first.
    pub(super) fn first_money(&self, server: NodeId) -> u32 {
        self.own_money.get(server.index()).copied().flatten().unwrap_or(self.money)
    }
}
