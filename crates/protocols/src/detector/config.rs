//! The knobs.

use alloc::vec::Vec;
use faultline_kernel::{Knob, NodeSpec, ProtocolConfig, Span};

/// The limit on nodes: each of them sends heartbeats to each other.
const NODES_MAX: u64 = 25;
/// The limit on intervals in a sampling window.
pub(super) const WINDOW_MAX: u64 = 200;
/// The highest threshold in thousandths: at φ = 15 one suspicion in 10¹⁵ is wrong.
pub(super) const THRESHOLD_MAX: u64 = 15_000;

/// The knobs.
#[derive(Clone, Debug)]
pub struct Config {
    /// How many nodes monitor one another.
    pub nodes: u32,
    /// The time between two heartbeats of a node.
    pub heartbeat_interval: Span,
    /// Whether φ decides when a node is suspected, instead of the fixed timeout.
    pub accrual: bool,
    /// The fixed timeout.
    pub timeout: Span,
    /// The φ at which a node is suspected, in thousandths: the paper's Φ.
    pub threshold: u32,
    /// How many intervals the sampling window holds.
    pub window: u32,
    /// The smallest standard deviation that is used: no network is perfectly regular.
    pub deviation_min: Span,
    /// How much longer than usual a silence may last before φ begins to rise.
    pub acceptable_pause: Span,
    /// Whether an interval that spans a failure stays out of the sampling window. The paper lets
    /// every interval in.
    pub skip_failures: bool,
    /// Broken on purpose: a heartbeat counts even if a newer one has arrived.
    pub accept_old: bool,
}

impl ProtocolConfig for Config {
    const KNOBS: &'static [Knob] = &[
        Knob::count("nodes", 2, 4, NODES_MAX),
        Knob::millis("heartbeat_ms", 1, 100, 10_000),
        Knob::switch("accrual"),
        Knob::millis("timeout_ms", 1, 250, 60_000),
        Knob::count("phi_thousandths", 100, 8_000, THRESHOLD_MAX),
        Knob::count("window", 2, 20, WINDOW_MAX),
        Knob::millis("deviation_min_ms", 1, 10, 10_000),
        Knob::millis("acceptable_pause_ms", 0, 0, 60_000),
        Knob { default: 1, ..Knob::switch("skip_failures") },
        Knob::sabotage("accept_old", "fresh-heartbeats"),
    ];

    const EXTREMES: &'static [(&'static str, &'static [u64])] = &[
        ("nodes", &[2, 3]),
        ("accrual", &[1]),
        ("timeout_ms", &[50, 101]),
        ("phi_thousandths", &[100, 15000]),
        ("window", &[2]),
        ("deviation_min_ms", &[1]),
        ("acceptable_pause_ms", &[300]),
        ("skip_failures", &[0]),
    ];

    fn from_values(values: &[u64]) -> Result<Self, &'static str> {
        let small = |place: usize| u32::try_from(values[place]).map_err(|_| Self::KNOBS[place].id);
        Ok(Self {
            nodes: small(0)?,
            heartbeat_interval: Span::millis(values[1]),
            accrual: values[2] != 0,
            timeout: Span::millis(values[3]),
            threshold: small(4)?,
            window: small(5)?,
            deviation_min: Span::millis(values[6]),
            acceptable_pause: Span::millis(values[7]),
            skip_failures: values[8] != 0,
            accept_old: values[9] != 0,
        })
    }

    fn members(&self) -> Vec<NodeSpec> {
        NodeSpec::peers(self.nodes, "node")
    }
}
