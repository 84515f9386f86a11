//! Moves the cursor: to a moment, a branch, a step or a mark.

use super::Timeline;
use super::long_tasks::LongTask;
use crate::session::TICK_EVENTS;
use faultline_kernel::Time;
use faultline_picture::Moment;
use faultline_scenario::{Error, words};
use faultline_sim::Progress;

impl Timeline {
    /// Goes to a moment of the branch.
    pub(in crate::session) fn go(&mut self, moment: Moment) {
        self.cursor = self.branch_run().nearest_moment(moment);
        let events = self.cursor.events;
        self.tasks.retain(|task| !matches!(task, LongTask::SeekView));
        if !self.branch_run_mut().play.run.seek(events, TICK_EVENTS) {
            self.tasks.push_back(LongTask::SeekView);
        }
    }

    /// Goes to a later time, and plays on if it was not played yet.
    pub(in crate::session) fn advance_to(&mut self, time: Time) {
        let before = self.cursor;
        if !self.at_end() {
            let there = self.moment_at(time);
            self.go(Moment { events: there.events.max(before.events), time });
        } else {
            let budget = TICK_EVENTS.min(self.event_capacity_left());
            let progress = self.branch_run_mut().advance(time, budget);
            let head = self.branch_run().play.head_time();
            let reached = if progress == Progress::Done { time } else { head };
            self.cursor = Moment {
                events: self.branch_run().play.head_events(),
                time: reached.max(self.cursor.time),
            };
            if self.is_full() {
                self.notify_full();
            }
        }
    }

    /// Shows another branch, at the same time or at its end if it is shorter.
    pub(in crate::session) fn go_to_branch(&mut self, id: u32) -> Result<(), Error> {
        let place = self.branch_index(id);
        self.current = place.ok_or_else(|| Error::new(words::plain("lab-no-such-branch")))?;
        let time = self.cursor.time.min(self.end().time);
        self.go(self.moment_at(time));
        Ok(())
    }

    /// Shows the trunk at a time.
    pub(in crate::session) fn go_to_trunk(&mut self, time: Time) {
        self.current = 0;
        self.go(self.moment_at(time));
    }

    /// Goes one step on, but plays nothing after `time_limit`. Returns whether there was a step.
    pub(in crate::session) fn step_forward(&mut self, time_limit: Time) -> bool {
        if self.at_end() {
            if self.is_full() {
                self.notify_full();
            } else {
                self.branch_run_mut().step(time_limit);
            }
        }
        let next = self.cursor.events;
        let has_next = next < self.branch_run().play.head_events();
        if has_next {
            let events = self.branch_run().play.run.log().step_end(next);
            self.go(self.branch_run().moment_after(events));
        }
        has_next
    }

    /// Goes one step back. Returns whether there was one.
    pub(in crate::session) fn step_back(&mut self) -> bool {
        let Some(last) = self.cursor.events.checked_sub(1) else {
            return false;
        };
        let events = self.branch_run().play.run.log().step_begin(last);
        self.go(self.branch_run().moment_after(events));
        true
    }

    /// Goes to the next mark that was played. Returns whether there was one.
    pub(in crate::session) fn go_to_next_mark(&mut self) -> bool {
        let mut moments = self.branch_run().marks().iter().map(|(_, mark)| mark.moment);
        let Some(next) = moments.find(|moment| moment.events > self.cursor.events) else {
            return false;
        };
        self.go(next);
        true
    }

    /// Goes to the previous mark, or else to the moment at which all nodes have started.
    pub(in crate::session) fn go_to_previous_mark(&mut self) {
        let mut moments = self.branch_run().marks().iter().map(|(_, mark)| mark.moment);
        let previous = moments.rfind(|moment| moment.events < self.cursor.events);
        self.go(previous.unwrap_or_else(|| self.moment_at(Time::ZERO)));
    }
}
