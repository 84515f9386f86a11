//! The knobs, and which number each server has.

use super::protocol_info::property;
use crate::shared::declare::role_groups::nodes;
use alloc::vec::Vec;
use faultline_kernel::{Choice, KnobSet, NodeId, NodeSpec, ProtocolConfig, Span, derived_knobs};

/// The knobs.
#[derive(Clone, Copy, Debug, KnobSet)]
pub struct Config {
    /// How many servers there are.
    #[knob(count, 2..=32, default = 6, random = [5, 3, 4], extreme = [2, 2, 12])]
    pub servers: u32,
    /// By which rules they elect a leader.
    #[knob(choice, default = Ring, random = [Ring, Bully])]
    pub algorithm: Algorithm,
    /// How the numbers of the servers lie round the ring.
    #[knob(choice, default = Mixed, random = [Rising, Falling, Mixed])]
    pub order: Order,
    /// How long a server waits for an answer.
    #[knob(millis, 1..=60_000, default = 40, extreme = [31, 150])]
    pub answer: Span,
    /// How often a server asks the leader whether it is still there.
    #[knob(millis, 1..=60_000, default = 500, random = [100], extreme = [35, 500])]
    pub watch: Span,
    /// The rules that are broken on purpose.
    #[knob(flatten)]
    pub sabotage: Sabotage,
}

/// The algorithms, in the order of the knob.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Choice)]
pub enum Algorithm {
    /// The highest number goes once round a ring (Chang and Roberts, 1979).
    Ring,
    /// A server leads if no higher one answers (Garcia-Molina, 1982).
    Bully,
}

/// How the numbers lie round the ring, in the order of the knob.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Choice)]
pub enum Order {
    /// Each server has a higher number than the one before it.
    Rising,
    /// Each server has a lower number than the one before it.
    Falling,
    /// They are mixed.
    Mixed,
}

/// Rules that can be broken on purpose, to show why they are needed.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, KnobSet)]
pub struct Sabotage {
    /// On the ring, a server also passes on numbers that are lower than its own.
    #[knob(breaks = property::id::ONE_LEADER)]
    pub pass_all: bool,
    /// In the bully algorithm, a server leads without asking those with higher numbers.
    #[knob(breaks = property::id::HIGHEST_LEADS)]
    pub skip_question: bool,
}

impl ProtocolConfig for Config {
    derived_knobs!();

    fn members(&self) -> Vec<NodeSpec> {
        NodeSpec::peers(self.servers, "server")
    }

    /// A server that answers late is taken to be down.
    fn needs_synchrony(&self) -> bool {
        true
    }
}

impl Config {
    /// The number of a server. No two are equal, and the highest one is to lead.
    pub(super) fn number(&self, server: NodeId) -> u32 {
        let place = server.0 + 1;
        match self.order {
            Order::Rising => place,
            Order::Falling => self.servers + 1 - place,
            Order::Mixed => {
                let lower =
                    nodes(0..self.servers).filter(|other| shuffled(*other) < shuffled(server));
                u32::try_from(lower.count()).unwrap_or_default() + 1
            }
        }
    }

    /// The server that is so many places further round the ring.
    pub(super) fn after(&self, server: NodeId, places: u32) -> NodeId {
        NodeId((server.0 + places) % self.servers)
    }

    /// All servers with a higher number, or all with a lower one.
    pub(super) fn others(&self, me: NodeId, higher: bool) -> impl Iterator<Item = NodeId> + use<> {
        let config = *self;
        let is = move |other: &NodeId| {
            *other != me && (config.number(*other) > config.number(me)) == higher
        };
        nodes(0..self.servers).filter(is)
    }
}

/// Numbers in no visible order.
fn shuffled(server: NodeId) -> u32 {
    (server.0 + 3).wrapping_mul(0x9e37_79b1) ^ (server.0 << 7)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::shared::test_helpers::config_with;

    #[test]
    fn every_server_has_a_number_of_its_own() {
        for (order, servers) in
            (0..3).flat_map(|order| (2..33).map(move |servers| (order, servers)))
        {
            let config: Config =
                config_with(&[("order", order), ("servers", servers)]).expect("they fit together");
            let mut numbers: alloc::vec::Vec<u32> =
                nodes(0..config.servers).map(|server| config.number(server)).collect();
            numbers.sort_unstable();
            assert!(numbers.into_iter().eq(1..=config.servers));
        }
    }
}
