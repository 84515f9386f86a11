//! Navigation in what was played: between branches, steps and marks.

use crate::Error;
use crate::base::panels_and_rows::TimelineMark;
use crate::catalogue::words;
use crate::session::Session;
use faultline_kernel::{Span, Time};

/// How long before a step of the story the event may be that it speaks of.
pub(super) const STEP_AFTER_EVENT_MAX: Span = Span::millis(10);

impl Session {
    /// After a jump to an event: if the next step of the story speaks of it, goes on to the moment
    /// of that step, so that words and picture belong together. Nothing happens in between.
    pub(super) fn settle_on_step(&mut self) {
        let now = self.cursor.time;
        let next = self.story.steps.iter().map(|step| step.at_us).find(|time| *time > now);
        let Some(next) = next.filter(|_| self.follows_story()) else { return };
        let is_near = next.since(now) <= STEP_AFTER_EVENT_MAX;
        if is_near && self.next_event_at().is_none_or(|event| event > next) {
            self.advance_to(next);
        }
    }

    /// Shows another branch, at the same time or at its end if it is shorter.
    pub(super) fn go_to_branch(&mut self, id: u32) -> Result<(), Error> {
        let place = self.branch_index(id);
        self.current = place.ok_or_else(|| Error::new(words::plain("lab-no-such-branch")))?;
        let time = self.cursor.time.min(self.end().time);
        self.go(self.moment_at(time));
        Ok(())
    }

    pub(super) fn step_forward(&mut self) {
        self.playing = false;
        if self.at_end() {
            let time_limit = self.time_limit();
            if self.is_full() {
                self.notify_full();
            } else {
                self.branch_run_mut().step(time_limit);
            }
        }
        let next = self.cursor.events;
        if next < self.branch_run().play.head_events() {
            let events = self.branch_run().play.run.log().step_end(next);
            self.go(self.branch_run().moment_after(events));
            self.settle_on_step();
        }
    }

    pub(super) fn step_back(&mut self) {
        self.playing = false;
        let Some(last) = self.cursor.events.checked_sub(1) else {
            return;
        };
        let events = self.branch_run().play.run.log().step_begin(last);
        self.go(self.branch_run().moment_after(events));
        self.settle_on_step();
    }

    pub(super) fn previous_mark(&mut self) {
        self.playing = false;
        let events = self.cursor.events;
        let before = |(_, mark): &&(u32, TimelineMark)| mark.moment.events < events;
        let mark = self.branch_run().marks().iter().rfind(before).map(|(_, mark)| mark.moment);
        self.go(mark.unwrap_or_else(|| self.moment_at(Time::ZERO)));
        self.settle_on_step();
    }
}
