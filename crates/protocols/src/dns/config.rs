//! The knobs, and which node is which: the resolvers, a server for each zone, and the stranger.

use super::Zone;
use super::protocol_info::property;
use crate::shared::declare::role_groups::{add_group, nodes};
use alloc::vec::Vec;
use faultline_kernel::{KnobSet, NodeId, NodeSpec, ProtocolConfig, Span, derived_knobs};

/// The knobs.
#[derive(Clone, Debug, KnobSet)]
pub struct Config {
    /// How many resolvers there are.
    #[knob(count, 1..=20, default = 1, random = [1, 2, 3])]
    pub resolvers: u32,
    /// How long a resolver may remember an address.
    #[knob(millis, 1..=86_400_000, default = 2_000, random = [50, 200], extreme = [1, 30, 3_000])]
    pub ttl: Span,
    /// How long it may remember that a name does not exist.
    #[knob(millis, 1..=86_400_000, default = 1_000, random = [50, 200], extreme = [1, 3_000])]
    pub negative_ttl: Span,
    /// How long it may remember who is responsible for a zone.
    #[knob(millis, 1..=86_400_000, default = 60_000, random = [300, 60_000], extreme = [1, 40])]
    pub zone_ttl: Span,
    /// How long a resolver waits for an answer before it asks again.
    #[knob(millis, 1..=60_000, default = 200, random = [80], extreme = [25, 500])]
    pub retry: Span,
    /// How often a stranger sends forged answers; `None` if there is no stranger.
    #[knob(millis, 0..=60_000, default = 0, random = [0, 40])]
    pub forge: Option<Span>,
    /// The rules that are broken on purpose.
    #[knob(flatten)]
    pub sabotage: Sabotage,
}

/// Rules that can be broken on purpose, to show why they are needed.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, KnobSet)]
pub struct Sabotage {
    /// A resolver remembers an address for four times as long as it may. Some do, to ask less.
    #[knob(breaks = property::id::NEVER_TOO_OLD)]
    pub stretch_ttl: bool,
    /// The numbers of questions are below 16, so that a stranger can try all of them.
    #[knob(breaks = property::id::FROM_THE_OWNER)]
    pub short_numbers: bool,
    /// A resolver never repeats a question.
    #[knob(breaks = property::id::ANSWERED_IN_TIME)]
    pub ask_once: bool,
}

impl ProtocolConfig for Config {
    derived_knobs!();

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

    /// How long a resolver keeps an answer that has this time to live.
    pub(super) fn kept_for(&self, ttl: Span) -> Span {
        if self.sabotage.stretch_ttl { Span(ttl.0 * 4) } else { ttl }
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
