//! The knobs, and which node is which: the origin, then the edges.

use super::protocol_info::property;
use crate::shared::declare::role_groups::{add_group, nodes};
use alloc::vec::Vec;
use faultline_kernel::{KnobSet, NodeId, NodeSpec, ProtocolConfig, Span, derived_knobs};

/// The knobs.
#[derive(Clone, Debug, KnobSet)]
pub struct Config {
    /// How many edges there are.
    #[knob(count, 1..=32, default = 2, random = [1, 2, 4])]
    pub edges: u32,
    /// How many pages an edge can keep.
    #[knob(count, 1..=100, default = 10, random = [2, 10], extreme = [1])]
    pub capacity: usize,
    /// Whether the page goes first that was stored first, and not the one that has not been used
    /// for longest.
    #[knob(switch, random = [false, true])]
    pub first_in_first_out: bool,
    /// How long an edge may use a copy.
    #[knob(millis, 1..=3_600_000, default = 1_000, random = [80, 300], extreme = [5, 2_000])]
    pub ttl: Span,
    /// How long the origin works on a page that it is asked for; `None` if it answers at once.
    #[knob(millis, 0..=60_000, default = 0, random = [0, 5], extreme = [40, 150])]
    pub work: Option<Span>,
    /// Whether an edge asks only once for a page that several clients want.
    #[knob(switch, random = [false, true])]
    pub coalesce: bool,
    /// Whether the origin tells the edges which pages have changed.
    #[knob(switch, random = [false, true])]
    pub purge: bool,
    /// How long an edge waits for an answer before it asks again.
    #[knob(millis, 1..=60_000, default = 500, random = [100], extreme = [40, 500])]
    pub retry: Span,
    /// The rules that are broken on purpose.
    #[knob(flatten)]
    pub sabotage: Sabotage,
    /// Whether an edge stores no answer to a question that it asked before a purge of the page.
    #[knob(switch, extreme = [true])]
    pub leases: bool,
}

/// Rules that can be broken on purpose, to show why they are needed.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, KnobSet)]
pub struct Sabotage {
    /// The time to live of a copy begins anew whenever it is used.
    #[knob(breaks = property::id::NEVER_TOO_OLD)]
    pub renew_on_use: bool,
    /// An edge says that a change is stored before the origin has it. Many caches do so, to be
    /// fast.
    #[knob(breaks = property::id::CHANGES_SURVIVE)]
    pub write_back: bool,
    /// An edge never repeats a question.
    #[knob(breaks = property::id::ANSWERED_IN_TIME)]
    pub ask_once: bool,
}

impl ProtocolConfig for Config {
    derived_knobs!();

    fn members(&self) -> Vec<NodeSpec> {
        let (origin, edges) = (0..1, 1..self.edges + 1);
        let mut members = Vec::new();
        add_group(&mut members, "origin", &origin, &[&edges]);
        add_group(&mut members, "edge", &edges, &[&origin]);
        members
    }

    fn needs_disk(&self, node: NodeId) -> &'static [&'static str] {
        if node == ORIGIN { &[property::id::CHANGES_SURVIVE] } else { &[] }
    }

    /// With a slow clock, a copy would live for too long.
    fn clock_rates(&self) -> (u32, u32) {
        (1_000_000, 2_000_000)
    }
}

/// The origin.
pub(super) const ORIGIN: NodeId = NodeId(0);

/// How long a change waits at an edge that writes back. If the same page changes again meanwhile,
/// both go to the origin together.
pub(super) const WRITE_BACK_DELAY: Span = Span::millis(200);

impl Config {
    /// The edges.
    pub(super) fn edge_nodes(&self) -> impl Iterator<Item = NodeId> + use<> {
        nodes(1..self.edges + 1)
    }
}
