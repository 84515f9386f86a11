//! The knobs, and which node is which: the origin, then the edges.

use crate::shared::declare::knob_values::KnobValues;
use crate::shared::declare::role_groups::{add_group, nodes};
use alloc::vec::Vec;
use faultline_kernel::{Knob, NodeId, NodeSpec, ProtocolConfig, Span};

/// The knobs.
#[derive(Clone, Debug)]
pub struct Config {
    /// How many edges there are.
    pub edges: u32,
    /// How many pages an edge can keep.
    pub capacity: usize,
    /// Whether the page goes first that was stored first, and not the one that has not been used
    /// for longest.
    pub first_in_first_out: bool,
    /// How long an edge may use a copy.
    pub ttl: Span,
    /// How long the origin works on a page that it is asked for; `None` if it answers at once.
    pub work: Option<Span>,
    /// Whether an edge asks only once for a page that several clients want.
    pub coalesce: bool,
    /// Whether the origin tells the edges which pages have changed.
    pub purge: bool,
    /// Whether an edge stores no answer to a question that it asked before a purge of the page.
    pub leases: bool,
    /// How long an edge waits for an answer before it asks again.
    pub retry: Span,
    /// The rules that are broken on purpose.
    pub sabotage: Sabotage,
}

/// Rules that can be broken on purpose, to show why they are needed.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Sabotage {
    /// The time to live of a copy begins anew whenever it is used.
    pub renew_on_use: bool,
    /// An edge says that a change is stored before the origin has it. Many caches do so, to be
    /// fast.
    pub write_back: bool,
    /// An edge never repeats a question.
    pub ask_once: bool,
}

impl ProtocolConfig for Config {
    const KNOBS: &'static [Knob] = &[
        Knob::count("edges", 1, 2, 32),
        Knob::count("capacity", 1, 10, 100),
        Knob::switch("first_in_first_out"),
        Knob::millis("ttl_ms", 1, 1_000, 3_600_000),
        Knob::millis("work_ms", 0, 0, 60_000),
        Knob::switch("coalesce"),
        Knob::switch("purge"),
        Knob::millis("retry_ms", 1, 500, 60_000),
        Knob::sabotage("renew_on_use", "never-too-old"),
        Knob::sabotage("write_back", "changes-survive"),
        Knob::sabotage("ask_once", "answered-in-time"),
        Knob::switch("leases"),
    ];

    const RANDOMIZED: &'static [(&'static str, &'static [u64])] = &[
        ("edges", &[1, 2, 4]),
        ("capacity", &[2, 10]),
        ("first_in_first_out", &[0, 1]),
        ("ttl_ms", &[80, 300]),
        ("work_ms", &[0, 5]),
        ("coalesce", &[0, 1]),
        ("purge", &[0, 1]),
        ("retry_ms", &[100]),
    ];

    const EXTREMES: &'static [(&'static str, &'static [u64])] = &[
        ("capacity", &[1]),
        ("ttl_ms", &[5, 2_000]),
        ("work_ms", &[40, 150]),
        ("retry_ms", &[40, 500]),
        ("leases", &[1]),
    ];

    fn from_values(values: &[u64]) -> Result<Self, &'static str> {
        let knobs = KnobValues::of::<Self>(values);
        Ok(Self {
            edges: knobs.count("edges"),
            capacity: knobs.count("capacity") as usize,
            first_in_first_out: knobs.is_on("first_in_first_out"),
            ttl: knobs.millis("ttl_ms"),
            work: knobs.optional_millis("work_ms"),
            coalesce: knobs.is_on("coalesce"),
            purge: knobs.is_on("purge"),
            leases: knobs.is_on("leases"),
            retry: knobs.millis("retry_ms"),
            sabotage: Sabotage {
                renew_on_use: knobs.is_on("renew_on_use"),
                write_back: knobs.is_on("write_back"),
                ask_once: knobs.is_on("ask_once"),
            },
        })
    }

    fn members(&self) -> Vec<NodeSpec> {
        let (origin, edges) = (0..1, 1..self.edges + 1);
        let mut members = Vec::new();
        add_group(&mut members, "origin", &origin, &[&edges]);
        add_group(&mut members, "edge", &edges, &[&origin]);
        members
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
