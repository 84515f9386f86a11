//! The reader's numbers, and the scenario that they stand for.

use crate::texts::text;
use faultline_kernel::{NodeId, Span, Time};
use faultline_scenario::{Error, Input, Scenario};
use faultline_sim::ScheduledInput;
use faultline_sim::swarm::TimeModel;
use std::ops::RangeInclusive;

const PROTOCOL: &str = "rumour";
/// A run ends after this many rounds, even if some sites have not heard the rumour.
pub(super) const GOSSIP_ROUNDS_MAX: usize = 200;

/// Whether the question is about this protocol.
#[must_use]
pub fn is_offered(protocol: &str) -> bool {
    protocol == PROTOCOL
}

/// A system in which one site starts a rumour.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Gossip {
    /// How many sites there are.
    pub nodes: u32,
    /// How many partners a site contacts in a round.
    pub fanout: u32,
    /// How many of a hundred messages are lost.
    pub loss_percent: u32,
    /// The length of a round.
    pub round_ms: u32,
    /// Which side of a contact has the rumour.
    pub direction: Direction,
}

/// How the rumour gets from one site to another.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Direction {
    /// Sites that know it send it to their partners.
    Push,
    /// All sites ask their partners for it.
    Pull,
    /// Sites that know it push, and the others pull.
    Both,
}

impl Default for Gossip {
    fn default() -> Self {
        Self { nodes: 1_000, fanout: 1, loss_percent: 0, round_ms: 100, direction: Direction::Push }
    }
}

impl Gossip {
    /// The values that `nodes` may have.
    pub const NODES: RangeInclusive<u32> = 2..=1_000_000;
    /// The values that `fanout` may have.
    pub const FANOUT: RangeInclusive<u32> = 1..=8;
    /// The values that `loss_percent` may have.
    pub const LOSS_PERCENT: RangeInclusive<u32> = 0..=100;
    /// The values that `round_ms` may have.
    pub const ROUND_MS: RangeInclusive<u32> = 1..=1_000;

    pub(super) fn pushes(self) -> bool {
        self.direction != Direction::Pull
    }

    pub(super) fn pulls(self) -> bool {
        self.direction != Direction::Push
    }

    pub(super) fn duration(self, rounds: usize) -> Span {
        Span::millis(u64::from(self.round_ms) * rounds as u64)
    }

    /// The run with the first seed. It is not checked.
    pub(super) fn scenario(self) -> Result<Scenario, Error> {
        let knobs = [
            ("nodes", self.nodes),
            ("fanout", self.fanout),
            ("round_ms", self.round_ms),
            ("jitter_ms", 0),
            ("push", self.pushes().into()),
            ("pull", self.pulls().into()),
            ("keep_interest", 1),
            // Feedback would cost messages, and only serves to lose interest.
            ("blind", 1),
        ];
        let mut scenario = Scenario::plain(PROTOCOL, 1)?;
        scenario.title = text!("ask-spread-run");
        scenario.time = Some(TimeModel::Cycles);
        scenario.slice_us = Some(self.duration(1));
        scenario.until_us = Some(Time::ZERO + self.duration(GOSSIP_ROUNDS_MAX));
        scenario.config.extend(knobs.map(|(id, value)| (id.to_owned(), u64::from(value))));
        scenario.network.loss_ppm = self.loss_percent.saturating_mul(10_000);
        let input = Input::request(NodeId(0), None);
        scenario.inputs.push(ScheduledInput { at: Time::ZERO, after: None, input });
        Ok(scenario)
    }
}
