//! Moves along the timeline, as far as the story allows.

use crate::session::Session;
use crate::session::story::STEP_AFTER_EVENT_MAX;
use faultline_kernel::Time;
use faultline_picture::Moment;

impl Session {
    /// Goes to a later time, and plays on if it was not played yet.
    pub fn advance_to(&mut self, time: Time) {
        let before = self.timeline.event_count();
        self.timeline.advance_to(time);
        self.revision += u64::from(self.timeline.event_count() != before);
    }

    pub(super) fn go_paused(&mut self, moment: Moment) {
        self.playback.pause();
        self.timeline.go(moment);
    }

    /// Goes to a time. What was not played yet is played first, in slices.
    pub(super) fn run_to(&mut self, time: Time) {
        self.reader.progress_mut().skip_until(time);
        let time_limit = self.story().time_limit();
        self.timeline.run_to(time, time_limit);
    }

    pub(super) fn step_forward(&mut self) {
        let time_limit = self.story().time_limit();
        self.playback.pause();
        if self.timeline.step_forward(time_limit) {
            self.settle_on_step();
        }
    }

    pub(super) fn step_back(&mut self) {
        self.playback.pause();
        if self.timeline.step_back() {
            self.settle_on_step();
        }
    }

    pub(super) fn next_mark(&mut self) {
        self.playback.pause();
        if self.timeline.go_to_next_mark() {
            return self.settle_on_step();
        }
        self.timeline.go(self.timeline.end());
        let time_limit = self.story().time_limit();
        self.timeline.search_mark(time_limit);
    }

    pub(super) fn previous_mark(&mut self) {
        self.playback.pause();
        self.timeline.go_to_previous_mark();
        self.settle_on_step();
    }

    /// After a jump to an event: if the next step of the story speaks of it, goes on to the moment
    /// of that step, so that words and picture belong together. Nothing happens in between.
    pub(super) fn settle_on_step(&mut self) {
        let now = self.timeline.now();
        let next =
            self.reader.progress().steps.iter().map(|step| step.at_us).find(|time| *time > now);
        let Some(next) = next.filter(|_| self.story().is_followed()) else { return };
        let is_near = next.since(now) <= STEP_AFTER_EVENT_MAX;
        if is_near && self.timeline.next_event_at().is_none_or(|event| event > next) {
            self.advance_to(next);
        }
    }
}
