//! The knobs, and which number each server has.

use crate::shared::declare::knob_values::KnobValues;
use crate::shared::declare::role_groups::nodes;
use alloc::vec::Vec;
use faultline_kernel::{Knob, NodeId, NodeSpec, ProtocolConfig, Span};

/// The knobs.
#[derive(Clone, Copy, Debug)]
pub struct Config {
    /// How many servers there are.
    pub servers: u32,
    /// By which rules they elect a leader.
    pub algorithm: Algorithm,
    /// How the numbers of the servers lie round the ring.
    pub order: Order,
    /// How long a server waits for an answer.
    pub answer: Span,
    /// How often a server asks the leader whether it is still there.
    pub watch: Span,
    /// The rules that are broken on purpose.
    pub sabotage: Sabotage,
}

/// The algorithms, in the order of the knob.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Algorithm {
    /// The highest number goes once round a ring (Chang and Roberts, 1979).
    Ring,
    /// A server leads if no higher one answers (Garcia-Molina, 1982).
    Bully,
}

/// How the numbers lie round the ring, in the order of the knob.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Order {
    /// Each server has a higher number than the one before it.
    Rising,
    /// Each server has a lower number than the one before it.
    Falling,
    /// They are mixed.
    Mixed,
}

/// Rules that can be broken on purpose, to show why they are needed.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Sabotage {
    /// On the ring, a server also passes on numbers that are lower than its own.
    pub pass_all: bool,
    /// In the bully algorithm, a server leads without asking those with higher numbers.
    pub skip_question: bool,
}

impl ProtocolConfig for Config {
    const CHOICES: &'static [(&'static str, &'static [&'static str])] =
        &[("algorithm", &["ring", "bully"]), ("order", &["rising", "falling", "mixed"])];

    const KNOBS: &'static [Knob] = &[
        Knob::count("servers", 2, 6, 32),
        Knob::count("algorithm", 0, 0, 1),
        Knob::count("order", 0, 2, 2),
        Knob::millis("answer_ms", 1, 40, 60_000),
        Knob::millis("watch_ms", 1, 500, 60_000),
        Knob::sabotage("pass_all", "one-leader"),
        Knob::sabotage("skip_question", "highest-leads"),
    ];

    const RANDOMIZED: &'static [(&'static str, &'static [u64])] = &[
        ("servers", &[5, 3, 4]),
        ("algorithm", &[0, 1]),
        ("order", &[0, 1, 2]),
        ("watch_ms", &[100]),
    ];

    const EXTREMES: &'static [(&'static str, &'static [u64])] =
        &[("servers", &[2, 2, 12]), ("answer_ms", &[31, 150]), ("watch_ms", &[35, 500])];

    fn from_values(values: &[u64]) -> Result<Self, &'static str> {
        let knobs = KnobValues::of::<Self>(values);
        Ok(Self {
            servers: knobs.count("servers"),
            algorithm: match knobs.number("algorithm") {
                0 => Algorithm::Ring,
                _ => Algorithm::Bully,
            },
            order: match knobs.number("order") {
                0 => Order::Rising,
                1 => Order::Falling,
                _ => Order::Mixed,
            },
            answer: knobs.millis("answer_ms"),
            watch: knobs.millis("watch_ms"),
            sabotage: Sabotage {
                pass_all: knobs.is_on("pass_all"),
                skip_question: knobs.is_on("skip_question"),
            },
        })
    }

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
