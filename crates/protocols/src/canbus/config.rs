//! The knobs, and the times that follow from them.

use super::protocol_info::property;
use crate::shared::declare::role_groups::{add_group, nodes};
use alloc::vec::Vec;
use faultline_kernel::{KnobSet, NodeId, NodeSpec, ProtocolConfig, Span, derived_knobs};

/// The bus. Every other node is a control unit, whose index is the id of its frames.
pub(super) const BUS: NodeId = NodeId(0);
/// The unit with the lowest id.
pub(super) const BRAKE: NodeId = NodeId(1);

/// The knobs.
#[derive(Clone, Debug, KnobSet)]
pub struct Config {
    /// How many control units there are.
    #[knob(count, 2..=5, default = 4, random = [3, 4], extreme = [2, 5])]
    pub units: u32,
    /// How long a frame occupies the bus, including its arbitration.
    #[knob(millis, 5..=1_000, default = 50, random = [50, 20], extreme = [10, 200])]
    pub frame: Span,
    /// The time between two frames of a unit; with `None` units send only on request.
    #[knob(millis, 0..=60_000, default = 400, random = [400, 150], extreme = [0, 60])]
    pub period: Option<Span>,
    /// Whether a guardian limits how often each unit may send.
    #[knob(switch, random = [false, true])]
    pub guardian: bool,
    /// The frame that has waited longest wins, whatever its id.
    #[knob(breaks = property::id::LOWEST_WINS)]
    pub first_come: bool,
}

impl ProtocolConfig for Config {
    derived_knobs!();

    fn members(&self) -> Vec<NodeSpec> {
        let (bus, units) = (0..1, 1..1 + self.units);
        let mut members = Vec::new();
        add_group(&mut members, "bus", &bus, &[&units]);
        add_group(&mut members, "unit", &units, &[&bus]);
        members
    }
}

impl Config {
    pub(super) fn unit_ids(&self) -> Vec<NodeId> {
        nodes(1..1 + self.units).collect()
    }

    /// The beginning of a frame, during which others can still compete with it.
    pub(super) fn arbitration(&self) -> Span {
        Span(self.frame.0 / 5)
    }

    /// The time that a guardian demands between two frames. Every other unit fits into it, unless
    /// that would hold back the periodic frames of a healthy unit.
    pub(super) fn guardian_gap(&self) -> Span {
        let longest = self.period.map_or(u64::MAX, |period| period.0 * 9 / 10);
        Span(longest.min(self.frame.0 * u64::from(self.units)))
    }
}
