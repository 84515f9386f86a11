//! The knobs.

use super::protocol_info::property;
use super::vector_clock::NODES_MAX;
use alloc::vec::Vec;
use faultline_kernel::{Choice, KnobSet, NodeId, NodeSpec, ProtocolConfig, Span, derived_knobs};

/// The knobs.
#[derive(Clone, Copy, Debug, KnobSet)]
pub struct Config {
    /// How many servers keep the chat.
    #[knob(count, 2..=NODES_MAX, default = 3, random = [3, 2, 5], extreme = [2, 4])]
    pub nodes: u32,
    /// By which timestamps they order it.
    #[knob(
        choice, id = "order_by", default = WallClock, random = [WallClock, Lamport, Vector, Hybrid],
    )]
    pub order: Order,
    /// How often a server sets its wall clock by that of the first one; `None` for never.
    #[knob(millis, id = "sync_ms", 0..=60_000, default = 0, extreme = [50, 300])]
    pub sync_interval: Option<Span>,
    /// A server ignores an answer if its clock could then be off by more than this.
    #[knob(millis, id = "sync_error_ms", 1..=60_000, default = 20, extreme = [5, 500])]
    pub sync_error_max: Span,
    /// The rules that are broken on purpose.
    #[knob(flatten)]
    pub sabotage: Sabotage,
    /// A server refuses a post whose hybrid timestamp is further ahead of its own wall clock than
    /// this; `None` for no limit.
    #[knob(millis, id = "max_offset_ms", 0..=60_000, default = 0, extreme = [1, 50, 250])]
    pub offset_max: Option<Span>,
}

/// The clocks that can decide the order, in the order of the knob.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Choice)]
pub enum Order {
    /// The time of day, by the clock of each server.
    #[choice(name = "wall")]
    WallClock,
    /// A counter (Lamport 1978).
    Lamport,
    /// A counter for each server (Fidge 1988; Mattern 1989).
    Vector,
    /// Time and a counter (Kulkarni and others 2014).
    Hybrid,
}

/// Rules that can be broken on purpose, to show why they are needed.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, KnobSet)]
pub struct Sabotage {
    /// Lamport's clocks ignore the timestamps of the messages that a server receives.
    #[knob(breaks = property::id::LAMPORT_ORDER)]
    pub ignore_timestamps: bool,
    /// From the vector of a message, a server takes only the counter of its sender.
    #[knob(breaks = property::id::VECTOR_EXACT)]
    pub merge_sender_only: bool,
    /// Hybrid clocks have no counter: they add 1 µs instead.
    #[knob(breaks = property::id::HYBRID_TIME)]
    pub count_in_time: bool,
}

impl ProtocolConfig for Config {
    derived_knobs!();

    fn members(&self) -> Vec<NodeSpec> {
        NodeSpec::peers(self.nodes, "server")
    }

    fn clock_rates(&self) -> (u32, u32) {
        match self.order {
            // Timestamps of wall clocks are right only if the clocks agree.
            Order::WallClock => (1_000_000, 1_000_000),
            Order::Lamport | Order::Vector | Order::Hybrid => (500_000, 2_000_000),
        }
    }

    fn needs_synchrony(&self) -> bool {
        // A clock that is set by another one is off by more if the answer takes longer.
        self.order == Order::WallClock && self.sync_interval.is_some()
    }

    /// Without its disk, the logical clocks of a server begin again at 0.
    fn needs_disk(&self, _: NodeId) -> &'static [&'static str] {
        let wall_clocks_differ = self.sync_interval.is_some();
        match wall_clocks_differ {
            true => &[
                property::id::CAUSES_FIRST,
                property::id::LAMPORT_ORDER,
                property::id::VECTOR_EXACT,
                property::id::HYBRID_ORDER,
                property::id::HYBRID_TIME,
            ],
            false => &[
                property::id::CAUSES_FIRST,
                property::id::LAMPORT_ORDER,
                property::id::VECTOR_EXACT,
            ],
        }
    }
}
