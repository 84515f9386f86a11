//! What the editor of scripts needs of a session: another story for the same run, and short times.

use super::Session;
use super::story::progress::StoryProgress;
use crate::Scenario;
use faultline_kernel::Time;

/// The units of a time in a new line, in microseconds and with the preferred one first.
const UNITS_US: [u64; 3] = [1_000, 100, 10];

impl Session {
    /// Takes the story of a scenario that has the same run, and keeps the moment and all that was
    /// played. Returns `false`, and changes nothing, if it is another run.
    pub fn take_story(&mut self, scenario: &Scenario) -> bool {
        let own = &self.scenario;
        let with_own_story = Scenario {
            title: own.title.clone(),
            steps: own.steps.clone(),
            staging: own.staging.clone(),
            open_us: own.open_us,
            golden_us: own.golden_us,
            ..scenario.clone()
        };
        let is_changed = self.branch_runs.len() > 1 || self.can_undo();
        if is_changed || with_own_story != *own || scenario.staging.names != own.staging.names {
            return false;
        }
        if scenario.script() != own.script() {
            self.plan.take();
            self.checked.take();
        }
        if scenario.steps != own.steps {
            self.story = StoryProgress::new(scenario.steps.clone());
            self.skip_story_until(self.cursor.time);
        }
        (self.scenario, self.opened_staging) = (scenario.clone(), scenario.staging.clone());
        self.revision += 1;
        self.tell_story();
        true
    }

    /// A time with few digits that is not before `earliest`, and before the next event. If there is
    /// none, it is `earliest`.
    #[must_use]
    pub fn short_time(&self, earliest: Time) -> Time {
        let next = self.next_event_at();
        let rounded = UNITS_US.map(|unit| Time(earliest.0.next_multiple_of(unit)));
        rounded.into_iter().find(|time| next.is_none_or(|next| *time < next)).unwrap_or(earliest)
    }
}
