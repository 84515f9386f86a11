//! How far the run may go, and when it waits for the reader's next move.

use super::Story;
use faultline_kernel::{Span, Time};
use faultline_scenario::Input;
use faultline_scenario::scenario::TIME_MAX;

/// The time between two moves, so that the timeline and the space-time diagram show their order.
const MOVE: Span = Span::millis(1);

impl Story<'_> {
    /// Whether the run ends at this moment.
    #[must_use]
    pub fn run_has_ended(self) -> bool {
        let over = self.timeline.now() >= self.end_time();
        over || (self.timeline.at_end() && self.timeline.is_full())
    }

    /// The time up to which the run may go now: to its end, or to an open question.
    pub(in crate::session) fn time_limit(self) -> Time {
        self.end_time().min(self.open_question_at().unwrap_or(TIME_MAX))
    }

    /// The time at which the run ends: that of its story, its own, or a virtual day.
    fn end_time(self) -> Time {
        let own = self
            .timeline
            .opened_scenario()
            .until_us
            .or(self.timeline.branch_run().play.own_end)
            .unwrap_or(TIME_MAX);
        let story = self.end().filter(|_| !self.timeline.is_opening());
        own.min(story.unwrap_or(TIME_MAX))
    }

    /// Whether time stands still until the reader's next move. The moves that a scenario plans are
    /// played like any other run, until the reader takes over.
    #[must_use]
    pub fn waits_for_move(self) -> bool {
        let has_plans = !self.timeline.can_undo() && self.timeline.next_event_at().is_some();
        self.timeline.is_step_by_step()
            && self.timeline.at_end()
            && !self.is_followed()
            && !has_plans
    }

    /// When these inputs would act, if a moment passes before them.
    pub fn time_of_move(self, inputs: &[Input]) -> Option<Time> {
        let (play, now) = (&self.timeline.branch_run().play, self.timeline.now());
        if !play.network().holding() || !self.timeline.at_end() || self.is_followed() {
            return None;
        }
        let mut moment = MOVE;
        if !self.timeline.is_step_by_step() {
            let [input] = inputs else { return None };
            if !matches!(input, Input::Fire { .. } | Input::Deliver { .. }) {
                return None;
            }
            // Timers go on running, and none may run out in this moment.
            let world = play.run.view();
            let timers = world.members().iter().flat_map(|member| world.armed_timers(member.id));
            let next = timers.map(|timer| timer.deadline).filter(|time| *time > now).min();
            moment = next.map_or(MOVE, |next| MOVE.min(Span(next.since(now).0 / 2)));
        }
        Some((now + moment).min(self.time_limit()))
    }
}
