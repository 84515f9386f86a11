//! The knobs.

use crate::shared::causality::incarnation::NODES_MAX;
use crate::shared::declare::knob_values::KnobValues;
use alloc::vec::Vec;
use faultline_kernel::{Knob, NodeId, NodeSpec, ProtocolConfig, Span};

/// The knobs.
#[derive(Clone, Debug)]
pub struct Config {
    /// How many replicas there are.
    pub replicas: u32,
    /// Whether replicas send single updates, not all that they have.
    pub by_operation: bool,
    /// How long a replica waits until it asks the next one whether it has missed anything.
    pub compare: Span,
    /// A replica replaces its data by newer data, where it should merge them.
    pub overwrite: bool,
    /// When sets are merged, all items stay that one of them has.
    pub unite_sets: bool,
    /// A replica applies each update that arrives, even twice or before its causes.
    pub apply_at_once: bool,
}

impl ProtocolConfig for Config {
    const KNOBS: &'static [Knob] = &[
        Knob::count("replicas", 2, 3, NODES_MAX as u64),
        Knob::switch("by_operation"),
        Knob::millis("compare_ms", 1, 100, 60_000),
        Knob::sabotage("overwrite", "same-updates-same-data"),
        Knob::sabotage("unite_sets", "same-updates-same-data"),
        Knob::sabotage("apply_at_once", "same-updates-same-data"),
    ];

    const RANDOMIZED: &'static [(&'static str, &'static [u64])] =
        &[("replicas", &[3, 2, 4]), ("by_operation", &[0, 1])];

    const EXTREMES: &'static [(&'static str, &'static [u64])] =
        &[("replicas", &[2, 5]), ("compare_ms", &[20, 400])];

    fn from_values(values: &[u64]) -> Result<Self, &'static str> {
        let knobs = KnobValues::of::<Self>(values);
        Ok(Self {
            replicas: knobs.count("replicas"),
            by_operation: knobs.is_on("by_operation"),
            compare: knobs.millis("compare_ms"),
            overwrite: knobs.is_on("overwrite"),
            unite_sets: knobs.is_on("unite_sets"),
            apply_at_once: knobs.is_on("apply_at_once"),
        })
    }

    fn members(&self) -> Vec<NodeSpec> {
        NodeSpec::peers(self.replicas, "replica")
    }
}

impl Config {
    /// All replicas except this one, from the next one on.
    pub(super) fn others(&self, me: NodeId) -> impl Iterator<Item = NodeId> + use<> {
        let count = self.replicas;
        (1..count).map(move |distance| NodeId((me.0 + distance) % count))
    }
}
