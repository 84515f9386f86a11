//! The knobs, and which node is which: the resolvers, a server for each zone, and the stranger.

use super::Zone;
use crate::shared::declare::knob_values::KnobValues;
use crate::shared::declare::role_groups::{add_group, nodes};
use alloc::vec::Vec;
use faultline_kernel::{Knob, NodeId, NodeSpec, ProtocolConfig, Span};

/// The knobs.
#[derive(Clone, Debug)]
pub struct Config {
    /// How many resolvers there are.
    pub resolvers: u32,
    /// How long a resolver may remember an address.
    pub ttl: Span,
    /// How long it may remember that a name does not exist.
    pub negative_ttl: Span,
    /// How long it may remember who is responsible for a zone.
    pub zone_ttl: Span,
    /// How long a resolver waits for an answer before it asks again.
    pub retry: Span,
    /// How often a stranger sends forged answers; `None` if there is no stranger.
    pub forge: Option<Span>,
    /// The rules that are broken on purpose.
    pub sabotage: Sabotage,
}

/// Rules that can be broken on purpose, to show why they are needed.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Sabotage {
    /// A resolver remembers an address for four times as long as it may. Some do, to ask less.
    pub stretch_ttl: bool,
    /// The numbers of questions are below 16, so that a stranger can try all of them.
    pub short_numbers: bool,
    /// A resolver never repeats a question.
    pub ask_once: bool,
}

impl ProtocolConfig for Config {
    const KNOBS: &'static [Knob] = &[
        Knob::count("resolvers", 1, 1, 20),
        Knob::millis("ttl_ms", 1, 2_000, 86_400_000),
        Knob::millis("negative_ttl_ms", 1, 1_000, 86_400_000),
        Knob::millis("zone_ttl_ms", 1, 60_000, 86_400_000),
        Knob::millis("retry_ms", 1, 200, 60_000),
        Knob::millis("forge_ms", 0, 0, 60_000),
        Knob::sabotage("stretch_ttl", "never-too-old"),
        Knob::sabotage("short_numbers", "from-the-owner"),
        Knob::sabotage("ask_once", "answered-in-time"),
    ];

    const RANDOMIZED: &'static [(&'static str, &'static [u64])] = &[
        ("resolvers", &[1, 2, 3]),
        ("ttl_ms", &[50, 200]),
        ("negative_ttl_ms", &[50, 200]),
        ("zone_ttl_ms", &[300, 60_000]),
        ("retry_ms", &[80]),
        ("forge_ms", &[0, 40]),
    ];

    const EXTREMES: &'static [(&'static str, &'static [u64])] = &[
        ("ttl_ms", &[1, 30, 3_000]),
        ("negative_ttl_ms", &[1, 3_000]),
        ("zone_ttl_ms", &[1, 40]),
        ("retry_ms", &[25, 500]),
    ];

    fn from_values(values: &[u64]) -> Result<Self, &'static str> {
        let knobs = KnobValues::of::<Self>(values);
        Ok(Self {
            resolvers: knobs.count("resolvers"),
            ttl: knobs.millis("ttl_ms"),
            negative_ttl: knobs.millis("negative_ttl_ms"),
            zone_ttl: knobs.millis("zone_ttl_ms"),
            retry: knobs.millis("retry_ms"),
            forge: knobs.optional_millis("forge_ms"),
            sabotage: Sabotage {
                stretch_ttl: knobs.is_on("stretch_ttl"),
                short_numbers: knobs.is_on("short_numbers"),
                ask_once: knobs.is_on("ask_once"),
            },
        })
    }

    fn members(&self) -> Vec<NodeSpec> {
        let resolvers = 0..self.resolvers;
        let servers = resolvers.end..resolvers.end + Zone::ALL.len() as u32;
        let stranger = servers.end..servers.end + u32::from(self.forge.is_some());
        let mut members = Vec::new();
        add_group(&mut members, "resolver", &resolvers, &[&servers, &stranger]);
        add_group(&mut members, "name-server", &servers, &[&resolvers]);
        add_group(&mut members, "stranger", &stranger, &[&resolvers]);
        members
    }

    /// With a slow clock, a copy would live for too long.
    fn clock_rates(&self) -> (u32, u32) {
        (1_000_000, 2_000_000)
    }
}

impl Config {
    /// The resolvers.
    pub(super) fn resolver_nodes(&self) -> impl Iterator<Item = NodeId> + use<> {
        nodes(0..self.resolvers)
    }

    /// The server that is responsible for a zone.
    pub(super) fn server_of(&self, zone: Zone) -> NodeId {
        NodeId(self.resolvers + zone as u32)
    }

    /// The zone of a name server.
    pub(super) fn zone_of(&self, node: NodeId) -> Option<Zone> {
        Zone::ALL.into_iter().find(|zone| self.server_of(*zone) == node)
    }

    /// The stranger, if there is one.
    pub(super) fn stranger(&self) -> Option<NodeId> {
        self.forge.map(|_| NodeId(self.resolvers + Zone::ALL.len() as u32))
    }
}
