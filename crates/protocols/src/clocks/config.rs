//! The knobs.

use super::vector_clock::NODES_MAX;
use crate::shared::declare::knob_values::KnobValues;
use alloc::vec::Vec;
use faultline_kernel::{Knob, NodeId, NodeSpec, ProtocolConfig, Span};

/// The knobs.
#[derive(Clone, Copy, Debug)]
pub struct Config {
    /// How many servers keep the chat.
    pub nodes: u32,
    /// By which timestamps they order it.
    pub order: Order,
    /// How often a server sets its wall clock by that of the first one; `None` for never.
    pub sync_interval: Option<Span>,
    /// A server ignores an answer if its clock could then be off by more than this.
    pub sync_error_max: Span,
    /// A server refuses a post whose hybrid timestamp is further ahead of its own wall clock than
    /// this; `None` for no limit.
    pub offset_max: Option<Span>,
    /// The rules that are broken on purpose.
    pub sabotage: Sabotage,
}

/// The clocks that can decide the order, in the order of the knob.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Order {
    /// The time of day, by the clock of each server.
    WallClock,
    /// A counter (Lamport 1978).
    Lamport,
    /// A counter for each server (Fidge 1988; Mattern 1989).
    Vector,
    /// Time and a counter (Kulkarni and others 2014).
    Hybrid,
}

/// Rules that can be broken on purpose, to show why they are needed.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Sabotage {
    /// Lamport's clocks ignore the timestamps of the messages that a server receives.
    pub ignore_timestamps: bool,
    /// From the vector of a message, a server takes only the counter of its sender.
    pub merge_sender_only: bool,
    /// Hybrid clocks have no counter: they add 1 µs instead.
    pub count_in_time: bool,
}

impl ProtocolConfig for Config {
    const CHOICES: &'static [(&'static str, &'static [&'static str])] =
        &[("order_by", &["wall", "lamport", "vector", "hybrid"])];

    const KNOBS: &'static [Knob] = &[
        Knob::count("nodes", 2, 3, NODES_MAX as u64),
        Knob::count("order_by", 0, 0, 3),
        Knob::millis("sync_ms", 0, 0, 60_000),
        Knob::millis("sync_error_ms", 1, 20, 60_000),
        Knob::sabotage("ignore_timestamps", "lamport-order"),
        Knob::sabotage("merge_sender_only", "vector-exact"),
        Knob::sabotage("count_in_time", "hybrid-time"),
        Knob::millis("max_offset_ms", 0, 0, 60_000),
    ];

    const RANDOMIZED: &'static [(&'static str, &'static [u64])] =
        &[("nodes", &[3, 2, 5]), ("order_by", &[0, 1, 2, 3])];

    const EXTREMES: &'static [(&'static str, &'static [u64])] = &[
        ("nodes", &[2, 4]),
        ("sync_ms", &[50, 300]),
        ("sync_error_ms", &[5, 500]),
        ("max_offset_ms", &[1, 50, 250]),
    ];

    fn from_values(values: &[u64]) -> Result<Self, &'static str> {
        let knobs = KnobValues::of::<Self>(values);
        Ok(Self {
            nodes: knobs.count("nodes"),
            order: match knobs.number("order_by") {
                0 => Order::WallClock,
                1 => Order::Lamport,
                2 => Order::Vector,
                _ => Order::Hybrid,
            },
            sync_interval: knobs.optional_millis("sync_ms"),
            sync_error_max: knobs.millis("sync_error_ms"),
            offset_max: knobs.optional_millis("max_offset_ms"),
            sabotage: Sabotage {
                ignore_timestamps: knobs.is_on("ignore_timestamps"),
                merge_sender_only: knobs.is_on("merge_sender_only"),
                count_in_time: knobs.is_on("count_in_time"),
            },
        })
    }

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
            true => {
                &["causes-first", "lamport-order", "vector-exact", "hybrid-order", "hybrid-time"]
            }
            false => &["causes-first", "lamport-order", "vector-exact"],
        }
    }
}
