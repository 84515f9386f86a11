//! The time of a swarm in rounds since its first request, as the graph's chart counts them.

use super::SwarmSession;
use faultline_scenario::Input;
use faultline_sim::swarm::{SliceCounts, TimeModel};

/// The knob with which a protocol makes each round longer by a random time.
const JITTER: &str = "jitter_ms";

impl SwarmSession {
    /// How many rounds of average length have passed at a slice; `None` before the first request.
    #[must_use]
    pub fn round_at(&self, slice: u32) -> Option<u64> {
        let first =
            self.scenario.inputs.iter().find(|it| matches!(it.input, Input::Request { .. }));
        let since = self.time_of(slice).0.checked_sub(first?.at.0)?;
        let length = self.round_us()?;
        (since + length / 2).checked_div(length)
    }

    /// The latest slice, up to the one that is shown, in which a node has heard the news.
    #[must_use]
    pub fn slice_of_last_news(&self) -> Option<u32> {
        let roles = self.run.about().roles;
        let active = roles.iter().position(|role| role.shape == super::journal::ACTIVE)?;
        let has_news = |counts: &SliceCounts| counts.roles_entered[active] > 0;
        (0..=self.slice()).rfind(|slice| self.slices().get(*slice as usize).is_some_and(has_news))
    }

    fn round_us(&self) -> Option<u64> {
        let protocol = self.run.protocol;
        let micros = |id: &str| {
            let knob = protocol.knobs.iter().find(|knob| knob.id == id)?;
            Some(self.scenario.config.get(id).copied().unwrap_or(knob.default) * 1_000)
        };
        let length = micros(protocol.spread?.round)? + micros(JITTER).unwrap_or(0) / 2;
        match self.run.time_model() {
            TimeModel::Cycles => length.checked_next_multiple_of(self.run.slice_length().0),
            TimeModel::EventDriven => Some(length),
        }
    }
}
