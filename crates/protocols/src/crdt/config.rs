//! The knobs.

use super::protocol_info::property;
use crate::shared::causality::incarnation::NODES_MAX;
use alloc::vec::Vec;
use faultline_kernel::{KnobSet, NodeId, NodeSpec, ProtocolConfig, Span, derived_knobs};

/// The knobs.
#[derive(Clone, Debug, KnobSet)]
pub struct Config {
    /// How many replicas there are.
    #[knob(count, 2..=NODES_MAX, default = 3, random = [3, 2, 4], extreme = [2, 5])]
    pub replicas: u32,
    /// Whether replicas send single updates, not all that they have.
    #[knob(switch, random = [false, true])]
    pub by_operation: bool,
    /// How long a replica waits until it asks the next one whether it has missed anything.
    #[knob(millis, 1..=60_000, default = 100, extreme = [20, 400])]
    pub compare: Span,
    /// A replica replaces its data by newer data, where it should merge them.
    #[knob(breaks = property::id::SAME_UPDATES_SAME_DATA)]
    pub overwrite: bool,
    /// When sets are merged, all items stay that one of them has.
    #[knob(breaks = property::id::SAME_UPDATES_SAME_DATA)]
    pub unite_sets: bool,
    /// A replica applies each update that arrives, even twice or before its causes.
    #[knob(breaks = property::id::SAME_UPDATES_SAME_DATA)]
    pub apply_at_once: bool,
}

impl ProtocolConfig for Config {
    derived_knobs!();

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
