//! The knobs.

use alloc::vec::Vec;
use faultline_kernel::{Knob, NodeSpec, ProtocolConfig, Span};

/// The knobs.
#[derive(Clone, Debug)]
pub struct Config {
    /// How many nodes there are.
    pub nodes: u32,
    /// The size of the active view.
    pub active_view: u32,
    /// The size of the passive view.
    pub passive_view: u32,
    /// How many steps a random walk takes (HPV: active random walk length, ARWL).
    pub walk_length: u32,
    /// How many steps are left where a new node is put into a passive view (HPV: passive random
    /// walk length, PRWL).
    pub passive_walk_ttl: u32,
    /// The longest time that a new node waits before it joins.
    pub join_delay_max: Span,
    /// The longest time between two heartbeats.
    pub heartbeat_interval: Span,
    /// The silence after which a neighbour is removed.
    pub neighbour_timeout: Span,
    /// The longest time between two shuffles.
    pub shuffle_interval: Span,
    /// How long a node waits for an announced broadcast before it sends GRAFT.
    pub graft_timeout: Span,
    /// The rules that are broken on purpose.
    pub sabotage: Sabotage,
}

/// Rules that can be broken on purpose, to show what each of them is for.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Sabotage {
    /// A node that is added to the active view stays in the passive view.
    pub overlap: bool,
    /// Duplicates are delivered.
    pub deliver_again: bool,
}

const NODES_MAX: u64 = 100;
const VIEW_MAX: u64 = 30;

impl ProtocolConfig for Config {
    const KNOBS: &'static [Knob] = &[
        Knob::count("nodes", 2, 9, NODES_MAX),
        Knob::count("active", 2, 4, VIEW_MAX),
        Knob::count("passive", 1, 6, VIEW_MAX),
        Knob::count("walk", 1, 4, 20),
        Knob::count("remember", 0, 2, 20),
        Knob::millis("join_ms", 1, 500, 60_000),
        Knob::millis("alive_ms", 10, 150, 60_000),
        Knob::millis("patience_ms", 20, 500, 600_000),
        Knob::millis("shuffle_ms", 10, 600, 600_000),
        Knob::millis("missing_ms", 1, 60, 60_000),
        Knob::sabotage("overlap", "views-disjoint"),
        Knob::sabotage("deliver_again", "delivered-once"),
    ];

    /// In version 1 these switched on what nodes always do now: look for neighbours again after
    /// each shuffle, and replace the nodes that they named in it first.
    const RETIRED: &'static [&'static str] = &["search", "exchange"];

    const EXTREMES: &'static [(&'static str, &'static [u64])] = &[
        ("nodes", &[2, 3, 5]),
        ("active", &[2, 3]),
        ("passive", &[1]),
        ("walk", &[1, 8]),
        ("remember", &[0]),
        ("patience_ms", &[160]),
        ("missing_ms", &[1, 400]),
    ];

    fn from_values(values: &[u64]) -> Result<Self, &'static str> {
        let small = |place: usize| u32::try_from(values[place]).map_err(|_| Self::KNOBS[place].id);
        let millis = |place: usize| Span::millis(values[place]);
        if values[7] <= values[6] {
            return Err("patience_ms is not above alive_ms");
        }
        Ok(Self {
            nodes: small(0)?,
            active_view: small(1)?,
            passive_view: small(2)?,
            walk_length: small(3)?,
            passive_walk_ttl: small(4)?,
            join_delay_max: millis(5),
            heartbeat_interval: millis(6),
            neighbour_timeout: millis(7),
            shuffle_interval: millis(8),
            graft_timeout: millis(9),
            sabotage: Sabotage { overlap: values[10] != 0, deliver_again: values[11] != 0 },
        })
    }

    fn members(&self) -> Vec<NodeSpec> {
        NodeSpec::peers(self.nodes, "node")
    }
}
