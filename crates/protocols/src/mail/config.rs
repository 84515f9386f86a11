//! The knobs, and the way that a mail takes.

use crate::shared::declare::knob_values::KnobValues;
use crate::shared::declare::role_groups::nodes;
use alloc::vec::Vec;
use core::cmp::Ordering;
use faultline_kernel::{Knob, NodeId, NodeSpec, ProtocolConfig, Span};

/// The knobs.
#[derive(Clone, Debug)]
pub struct Config {
    /// How many servers there are.
    pub servers: u32,
    /// The time between two attempts to pass a mail on.
    pub retry: Span,
    /// After this time a server returns a mail that it could not pass on.
    pub give_up: Span,
    /// The rules that are broken on purpose.
    pub sabotage: Sabotage,
}

/// Rules that can be broken on purpose, to show why they are needed.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Sabotage {
    /// The server of the recipient does not recognise a mail that it already has.
    pub ignore_ids: bool,
    /// A server deletes a mail as soon as it has sent it.
    pub delete_early: bool,
    /// A server accepts a mail before it has it on disk.
    pub accept_early: bool,
}

impl ProtocolConfig for Config {
    const KNOBS: &'static [Knob] = &[
        Knob::count("servers", 2, 3, 9),
        Knob::millis("retry_ms", 1, 300, 86_400_000),
        Knob::millis("give_up_ms", 2, 3_000, 864_000_000),
        Knob::sabotage("ignore_ids", "once"),
        Knob::sabotage("delete_early", "nothing-lost"),
        Knob::sabotage("accept_early", "nothing-lost"),
    ];

    const RANDOMIZED: &'static [(&'static str, &'static [u64])] =
        &[("servers", &[2, 3, 4]), ("retry_ms", &[300, 50]), ("give_up_ms", &[3_000, 600])];

    const EXTREMES: &'static [(&'static str, &'static [u64])] =
        &[("servers", &[2, 9]), ("retry_ms", &[20, 500]), ("give_up_ms", &[60, 400, 20000])];

    fn needs_disk(&self, _node: NodeId) -> &'static [&'static str] {
        &["nothing-lost"]
    }

    fn from_values(values: &[u64]) -> Result<Self, &'static str> {
        let knobs = KnobValues::of::<Self>(values);
        let (retry, give_up) = (knobs.millis("retry_ms"), knobs.millis("give_up_ms"));
        if give_up <= retry {
            return Err("give_up_ms is not above retry_ms");
        }
        let sabotage = Sabotage {
            ignore_ids: knobs.is_on("ignore_ids"),
            delete_early: knobs.is_on("delete_early"),
            accept_early: knobs.is_on("accept_early"),
        };
        Ok(Self { servers: knobs.count("servers"), retry, give_up, sabotage })
    }

    fn members(&self) -> Vec<NodeSpec> {
        let member = |index: u32| {
            let neighbours = [index.checked_sub(1), Some(index + 1)].into_iter().flatten();
            let links = neighbours.filter(|other| *other < self.servers).map(NodeId);
            NodeSpec { links: Some(links.collect()), ..NodeSpec::peer(index, "server") }
        };
        (0..self.servers).map(member).collect()
    }
}

impl Config {
    pub(super) fn exists(&self, server: NodeId) -> bool {
        nodes(0..self.servers).any(|other| other == server)
    }
}

/// The neighbour that is nearer to the recipient's server; `None` if this is that server.
pub(super) fn next_server(here: NodeId, to: NodeId) -> Option<NodeId> {
    match to.cmp(&here) {
        Ordering::Less => Some(NodeId(here.0 - 1)),
        Ordering::Equal => None,
        Ordering::Greater => Some(NodeId(here.0 + 1)),
    }
}
