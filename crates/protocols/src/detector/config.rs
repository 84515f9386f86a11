//! The knobs.

use super::protocol_info::property;
use alloc::vec::Vec;
use faultline_kernel::{KnobSet, NodeSpec, ProtocolConfig, Span, derived_knobs};

/// The limit on nodes: each of them sends heartbeats to each other.
const NODES_MAX: u64 = 25;
/// The limit on intervals in a sampling window.
pub(super) const WINDOW_MAX: u64 = 200;
/// The highest threshold in thousandths: at φ = 15 one suspicion in 10¹⁵ is wrong.
pub(super) const THRESHOLD_MAX: u64 = 15_000;

/// The knobs.
#[derive(Clone, Debug, KnobSet)]
pub struct Config {
    /// How many nodes monitor one another.
    #[knob(count, 2..=NODES_MAX, default = 4, extreme = [2, 3])]
    pub nodes: u32,
    /// The time between two heartbeats of a node.
    #[knob(millis, id = "heartbeat_ms", 1..=10_000, default = 100)]
    pub heartbeat_interval: Span,
    /// Whether φ decides when a node is suspected, instead of the fixed timeout.
    #[knob(switch, extreme = [true])]
    pub accrual: bool,
    /// The fixed timeout.
    #[knob(millis, 1..=60_000, default = 250, extreme = [50, 101])]
    pub timeout: Span,
    /// The φ at which a node is suspected, in thousandths: the paper's Φ.
    #[knob(
        count, id = "phi_thousandths", 100..=THRESHOLD_MAX, default = 8_000,
        extreme = [100, 15_000],
    )]
    pub threshold: u32,
    /// How many intervals the sampling window holds.
    #[knob(count, 2..=WINDOW_MAX, default = 20, extreme = [2])]
    pub window: u32,
    /// The smallest standard deviation that is used: no network is perfectly regular.
    #[knob(millis, 1..=10_000, default = 10, extreme = [1])]
    pub deviation_min: Span,
    /// How much longer than usual a silence may last before φ begins to rise.
    #[knob(millis, 0..=60_000, default = 0, extreme = [300])]
    pub acceptable_pause: Span,
    /// Whether an interval that spans a failure stays out of the sampling window. The paper lets
    /// every interval in.
    #[knob(switch, default = true, extreme = [false])]
    pub skip_failures: bool,
    /// Broken on purpose: a heartbeat counts even if a newer one has arrived.
    #[knob(breaks = property::id::FRESH_HEARTBEATS)]
    pub accept_old: bool,
}

impl ProtocolConfig for Config {
    derived_knobs!();

    fn members(&self) -> Vec<NodeSpec> {
        NodeSpec::peers(self.nodes, "node")
    }
}
