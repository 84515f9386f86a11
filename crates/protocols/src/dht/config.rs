//! The knobs, and where each node is on the circle.

use super::protocol_info::property;
use crate::shared::declare::role_groups::nodes;
use crate::shared::ring_position::Position;
use alloc::sync::Arc;
use alloc::vec::Vec;
use faultline_kernel::{KnobSet, NodeId, NodeSpec, ProtocolConfig, Span, derived_knobs, require};

/// The knobs.
#[derive(Clone, Debug, KnobSet)]
#[knobs(check)]
pub struct Config {
    /// How many nodes there are, in the ring or not.
    #[knob(count, 2..=64, default = 16, random = [8, 5, 12], extreme = [2, 3, 4])]
    pub nodes: u32,
    /// How many of them are in the ring at first.
    #[knob(count, 0..=64, default = 0, extreme = [1, 2])]
    #[computed(if founders == 0 { nodes } else { founders })]
    pub founders: u32,
    /// How many successors a node keeps, in case the next one crashes.
    #[knob(count, 1..=16, default = 4, extreme = [2, 3, 16])]
    pub successors: usize,
    /// How often a node asks its successor whether there is a new node between them.
    #[knob(millis, 1..=60_000, default = 500, random = [100])]
    pub stabilize: Span,
    /// How long a node waits for an answer.
    #[knob(millis, 1..=60_000, default = 60, extreme = [35, 90])]
    pub answer: Span,
    /// Nodes know only their successors, and have no fingers.
    #[knob(switch, random = [false, false, true])]
    pub no_fingers: bool,
    /// The rules that are broken on purpose.
    #[knob(flatten)]
    pub sabotage: Sabotage,
    /// The position of each node. The nodes are numbered in this order, so the ring in which they
    /// are drawn is the circle.
    #[computed(sorted_positions(nodes))]
    positions: Arc<[Position]>,
}

/// Rules that can be broken on purpose, to show why they are needed.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, KnobSet)]
pub struct Sabotage {
    /// A node keeps its successor, even if a new node is between them.
    #[knob(breaks = property::id::ONE_RING)]
    pub ignore_newcomers: bool,
    /// A node does not notice that its predecessor has crashed.
    #[knob(breaks = property::id::ONE_RING)]
    pub trust_predecessor: bool,
    /// If a node does not answer, no other is asked.
    #[knob(breaks = property::id::LOOKUPS_END)]
    pub ask_once: bool,
}

impl ProtocolConfig for Config {
    derived_knobs!();

    fn members(&self) -> Vec<NodeSpec> {
        NodeSpec::peers(self.nodes, "node")
    }

    /// A ring stays one only if messages arrive in time.
    fn needs_synchrony(&self) -> bool {
        true
    }
}

fn check(config: &Config) -> Result<(), &'static str> {
    require(config.founders <= config.nodes, "founders is above nodes")
}

fn sorted_positions(nodes: u32) -> Arc<[Position]> {
    let numbers = 0..u16::try_from(nodes).unwrap_or(u16::MAX);
    let mut positions: Vec<_> = numbers.map(Position::of_number).collect();
    positions.sort_unstable();
    positions.into()
}

impl Config {
    /// Where a node is on the circle.
    pub(super) fn position(&self, node: NodeId) -> Position {
        self.positions[node.index()]
    }

    /// The first of these nodes at or after a position.
    pub(super) fn owner(
        &self,
        position: Position,
        members: impl Iterator<Item = NodeId>,
    ) -> Option<NodeId> {
        members.min_by_key(|node| position.distance_to(self.position(*node)))
    }

    /// The nodes that are in the ring at first.
    pub(super) fn first_members(&self) -> impl Iterator<Item = NodeId> + use<> {
        nodes(0..self.founders)
    }

    /// All nodes except this one, from the next one on.
    pub(super) fn others(&self, me: NodeId) -> impl Iterator<Item = NodeId> + use<> {
        let count = self.nodes;
        (1..count).map(move |distance| NodeId((me.0 + distance) % count))
    }
}
