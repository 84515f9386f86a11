//! The knobs, and which nodes are cells and phones.

use super::protocol_info::property;
use crate::shared::declare::role_groups::{add_group, nodes};
use alloc::vec::Vec;
use faultline_kernel::{KnobSet, NodeId, NodeSpec, ProtocolConfig, Span, derived_knobs};

/// The cells. All other nodes are phones.
pub(super) const CELLS: [NodeId; 2] = [NodeId(0), NodeId(1)];

/// The knobs.
#[derive(Clone, Debug, KnobSet)]
pub struct Config {
    /// How many phones there are.
    #[knob(count, 1..=24, default = 3, random = [3, 5], extreme = [1, 9])]
    pub phones: u32,
    /// How many circuits each cell has.
    #[knob(count, 1..=16, default = 2, random = [1, 2], extreme = [4])]
    pub circuits: u32,
    /// How long a phone or a cell waits to hear from the other.
    #[knob(millis, 20..=600_000, default = 400, random = [400, 120], extreme = [40])]
    pub timeout: Span,
    /// A full cell puts a new call on a circuit that is in use.
    #[knob(breaks = property::id::EXCLUSIVE)]
    pub overbook: bool,
    /// A cell keeps the circuit of a phone that it no longer hears.
    #[knob(breaks = property::id::NO_LEAK)]
    pub keep_silent: bool,
}

impl ProtocolConfig for Config {
    derived_knobs!();

    fn members(&self) -> Vec<NodeSpec> {
        let (cells, phones) = (0..2, 2..2 + self.phones);
        let mut members = Vec::new();
        add_group(&mut members, "cell", &cells, &[&phones]);
        add_group(&mut members, "phone", &phones, &[&cells]);
        members
    }
}

impl Config {
    pub(super) fn phone_ids(&self) -> Vec<NodeId> {
        nodes(2..2 + self.phones).collect()
    }

    /// A call survives the loss of two voice messages in a row.
    pub(super) fn voice_interval(&self) -> Span {
        Span(self.timeout.0 / 4)
    }
}

pub(super) fn other_cell(cell: NodeId) -> NodeId {
    CELLS[1 - cell.index()]
}
