//! The knobs, and where each node is on the circle.

use crate::shared::declare::knob_values::KnobValues;
use crate::shared::declare::role_groups::nodes;
use crate::shared::ring_position::Position;
use alloc::sync::Arc;
use alloc::vec::Vec;
use faultline_kernel::{Knob, NodeId, NodeSpec, ProtocolConfig, Span};

/// The knobs.
#[derive(Clone, Debug)]
pub struct Config {
    /// How many nodes there are, in the ring or not.
    pub nodes: u32,
    /// How many of them are in the ring at first.
    pub founders: u32,
    /// How many successors a node keeps, in case the next one crashes.
    pub successors: usize,
    /// How often a node asks its successor whether there is a new node between them.
    pub stabilize: Span,
    /// How long a node waits for an answer.
    pub answer: Span,
    /// Nodes know only their successors, and have no fingers.
    pub no_fingers: bool,
    /// The rules that are broken on purpose.
    pub sabotage: Sabotage,
    /// The position of each node. The nodes are numbered in this order, so the ring in which they
    /// are drawn is the circle.
    positions: Arc<[Position]>,
}

/// Rules that can be broken on purpose, to show why they are needed.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Sabotage {
    /// A node keeps its successor, even if a new node is between them.
    pub ignore_newcomers: bool,
    /// A node does not notice that its predecessor has crashed.
    pub trust_predecessor: bool,
    /// If a node does not answer, no other is asked.
    pub ask_once: bool,
}

impl ProtocolConfig for Config {
    const KNOBS: &'static [Knob] = &[
        Knob::count("nodes", 2, 16, 64),
        Knob::count("founders", 0, 0, 64),
        Knob::count("successors", 1, 4, 16),
        Knob::millis("stabilize_ms", 1, 500, 60_000),
        Knob::millis("answer_ms", 1, 60, 60_000),
        Knob::switch("no_fingers"),
        Knob::sabotage("ignore_newcomers", "one-ring"),
        Knob::sabotage("trust_predecessor", "one-ring"),
        Knob::sabotage("ask_once", "lookups-end"),
    ];

    const RANDOMIZED: &'static [(&'static str, &'static [u64])] =
        &[("nodes", &[8, 5, 12]), ("stabilize_ms", &[100]), ("no_fingers", &[0, 0, 1])];

    const EXTREMES: &'static [(&'static str, &'static [u64])] = &[
        ("nodes", &[2, 3, 4]),
        ("founders", &[1, 2]),
        ("successors", &[2, 3, 16]),
        ("answer_ms", &[35, 90]),
    ];

    fn from_values(values: &[u64]) -> Result<Self, &'static str> {
        let knobs = KnobValues::of::<Self>(values);
        let nodes = knobs.count("nodes");
        let founders = match knobs.count("founders") {
            0 => nodes,
            founders => founders,
        };
        if founders > nodes {
            return Err("founders is above nodes");
        }
        let numbers = 0..u16::try_from(nodes).unwrap_or(u16::MAX);
        let mut positions: alloc::vec::Vec<_> = numbers.map(Position::of_number).collect();
        positions.sort_unstable();
        Ok(Self {
            nodes,
            founders,
            successors: knobs.count("successors") as usize,
            stabilize: knobs.millis("stabilize_ms"),
            answer: knobs.millis("answer_ms"),
            no_fingers: knobs.is_on("no_fingers"),
            sabotage: Sabotage {
                ignore_newcomers: knobs.is_on("ignore_newcomers"),
                trust_predecessor: knobs.is_on("trust_predecessor"),
                ask_once: knobs.is_on("ask_once"),
            },
            positions: positions.into(),
        })
    }

    fn members(&self) -> Vec<NodeSpec> {
        NodeSpec::peers(self.nodes, "node")
    }

    /// A ring stays one only if messages arrive in time.
    fn needs_synchrony(&self) -> bool {
        true
    }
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
