//! The knobs.

use super::protocol_info::property;
use alloc::vec::Vec;
use faultline_kernel::{KnobSet, NodeSpec, ProtocolConfig, Span, derived_knobs, require};

/// The knobs.
#[derive(Clone, Debug, KnobSet)]
#[knobs(check)]
pub struct Config {
    /// How many nodes there are.
    #[knob(count, 2..=NODES_MAX, default = 9, extreme = [2, 3, 5])]
    pub nodes: u32,
    /// The size of the active view.
    #[knob(count, id = "active", 2..=VIEW_MAX, default = 4, extreme = [2, 3])]
    pub active_view: u32,
    /// The size of the passive view.
    #[knob(count, id = "passive", 1..=VIEW_MAX, default = 6, extreme = [1])]
    pub passive_view: u32,
    /// How many steps a random walk takes (HPV: active random walk length, ARWL).
    #[knob(count, id = "walk", 1..=20, default = 4, extreme = [1, 8])]
    pub walk_length: u32,
    /// How many steps are left where a new node is put into a passive view (HPV: passive random
    /// walk length, PRWL).
    #[knob(count, id = "remember", 0..=20, default = 2, extreme = [0])]
    pub passive_walk_ttl: u32,
    /// The longest time that a new node waits before it joins.
    #[knob(millis, id = "join_ms", 1..=60_000, default = 500)]
    pub join_delay_max: Span,
    /// The longest time between two heartbeats.
    #[knob(millis, id = "alive_ms", 10..=60_000, default = 150)]
    pub heartbeat_interval: Span,
    /// The silence after which a neighbour is removed.
    #[knob(millis, id = "patience_ms", 20..=600_000, default = 500, extreme = [160])]
    pub neighbour_timeout: Span,
    /// The longest time between two shuffles.
    #[knob(millis, id = "shuffle_ms", 10..=600_000, default = 600)]
    pub shuffle_interval: Span,
    /// How long a node waits for an announced broadcast before it sends GRAFT.
    #[knob(millis, id = "missing_ms", 1..=60_000, default = 60, extreme = [1, 400])]
    pub graft_timeout: Span,
    /// The rules that are broken on purpose.
    #[knob(flatten)]
    pub sabotage: Sabotage,
}

/// Rules that can be broken on purpose, to show what each of them is for.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, KnobSet)]
pub struct Sabotage {
    /// A node that is added to the active view stays in the passive view.
    #[knob(breaks = property::id::VIEWS_DISJOINT)]
    pub overlap: bool,
    /// Duplicates are delivered.
    #[knob(breaks = property::id::DELIVERED_ONCE)]
    pub deliver_again: bool,
}

const NODES_MAX: u64 = 100;
const VIEW_MAX: u64 = 30;

impl ProtocolConfig for Config {
    derived_knobs!();

    /// In version 1 these switched on what nodes always do now: look for neighbours again after
    /// each shuffle, and replace the nodes that they named in it first.
    const RETIRED: &'static [&'static str] = &["search", "exchange"];

    fn members(&self) -> Vec<NodeSpec> {
        NodeSpec::peers(self.nodes, "node")
    }
}

fn check(config: &Config) -> Result<(), &'static str> {
    require(
        config.neighbour_timeout > config.heartbeat_interval,
        "patience_ms is not above alive_ms",
    )
}
