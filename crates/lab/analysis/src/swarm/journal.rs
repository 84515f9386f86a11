//! What was done to a swarm, and one explanation of its counts. Both follow from the scenario, so a
//! link gives the same texts.

use super::{SwarmSession, SwarmSide};
use faultline_kernel::{RoleShape, Time};
use faultline_scenario::Input;
use faultline_scenario::base::typography::group_digits;
use faultline_scenario::words::say;
use faultline_sim::ScheduledInput;
use serde_json::Value;

/// How many of the latest inputs the journal has.
const LINES_MAX: usize = 50;
/// The shape of the role in which a node passes the news on.
pub(super) const ACTIVE: RoleShape = RoleShape::Filled;

/// An input as a line of the journal.
#[derive(Clone, PartialEq, Debug)]
pub struct SwarmJournalLine<'a> {
    /// What was done.
    pub input: &'a Input,
    /// The same as a sentence.
    pub text: String,
    /// The time of the first slice that shows it.
    pub time: Time,
}

impl SwarmSession {
    /// The inputs up to the last slice that has been played, the oldest first.
    #[must_use]
    pub fn journal(&self) -> Vec<SwarmJournalLine<'_>> {
        let inputs = self.inputs_shown_by(self.end());
        let latest = inputs[inputs.len().saturating_sub(LINES_MAX)..].iter();
        let lines = latest.map(|ScheduledInput { at, input, .. }| SwarmJournalLine {
            input,
            text: self.input_sentence(input),
            time: self.time_that_shows(Time(at.0.saturating_sub(1))),
        });
        lines.collect()
    }

    /// What the counts of these [`SwarmSession::sides`] mean: a headline, and the reason.
    #[must_use]
    pub fn explanation(&self, sides: &[SwarmSide]) -> [String; 2] {
        let [waiting, active] = self.waiting_and_active();
        let cut_off: u32 = sides.iter().filter(|it| it.reached == 0).map(|it| it.count).sum();
        let id = match () {
            () if cut_off == self.count() => "unreached",
            () if waiting == 0 => "all-reached",
            () if active == 0 => "inactive",
            () if cut_off > 0 => "cut-off",
            () if sides.len() > 1 => "split",
            () if waiting > self.count() / 2 => "growing",
            () => "slowing",
        };
        let arguments = [("waiting", waiting), ("all", self.count()), ("cut-off", cut_off)]
            .map(|(name, number)| (name, group_digits(number.into()).into()));
        let [headline, reason] = ["", "-reason"]
            .map(|part| say(&[self.protocol(), "-swarm-", id, part].concat(), &arguments));
        let last = self.slice_of_last_news().filter(|_| self.has_spread());
        let Some(round) = last.and_then(|slice| self.round_at(slice)) else {
            return [headline, reason];
        };
        let rounds =
            say(&[self.protocol(), "-swarm-last-news"].concat(), &[("round", round.into())]);
        [headline, [rounds, reason].join(" ")]
    }

    /// Whether the news has begun to spread, and will reach no further node.
    pub(super) fn has_spread(&self) -> bool {
        let [waiting, active] = self.waiting_and_active();
        let running: u32 = self.counts().roles.iter().sum();
        waiting < running && (waiting == 0 || active == 0)
    }

    /// How many running nodes lack the news, and how many pass it on.
    fn waiting_and_active(&self) -> [u32; 2] {
        let roles = self.role_counts();
        let active = roles.iter().filter(|role| role.shape == Some(ACTIVE));
        [roles[0].count, active.map(|role| role.count).sum()]
    }

    /// The inputs up to the slice that is shown.
    pub(super) fn inputs_so_far(&self) -> &[ScheduledInput<Value>] {
        self.inputs_shown_by(self.cursor)
    }

    /// An intervention acts a microsecond after its slice, but the reader sees it at once.
    fn inputs_shown_by(&self, slice: u32) -> &[ScheduledInput<Value>] {
        let until = Time(self.time_of(slice).0.saturating_add(1));
        let inputs = &self.scenario.inputs;
        &inputs[..inputs.partition_point(|input| input.at <= until)]
    }
}
