//! Moves the run through a task: it stops once the task is decided, takes an attempt back, or
//! shows a solution.

use crate::session::Session;
use crate::session::story::Story;
use crate::session::story::open_task::slide;
use crate::session::story::task::TaskState;
use faultline_kernel::Time;
use faultline_scenario::Error;
use faultline_scenario::scenario::TIME_MAX;
use faultline_script::GESTURE;

/// How often the goal is checked in one frame at most. With more events the run slows down.
const CHECKS_MAX: usize = 400;

impl Session {
    /// Notes a task as solved if it is at this moment, also if the story is not told: for programs
    /// that open the link of a solution.
    pub fn check_untold_task(&mut self) {
        if !self.story().is_told() && !self.timeline.pending() {
            let (untold, playing) = (self.reader.progress().clone(), self.playback.playing());
            self.tell_story();
            let progress = self.reader.progress_mut();
            progress.achieved = std::mem::replace(progress, untold).achieved;
            self.playback.set_playing(playing);
        }
    }

    /// Stops the run when the task is done.
    pub(super) fn mark_task_if_done(&mut self) {
        if let Some(step) = self.story().newly_solved_task() {
            self.reader.note_solution(&self.timeline, step);
            self.playback.pause();
            self.revision += 1;
        }
    }

    /// Goes on to a later time, but not past a moment at which a task is decided.
    pub(super) fn advance_watching(&mut self, time: Time) {
        for _ in 0..CHECKS_MAX {
            let Some((check, deadline)) = self.story().next_check() else {
                return self.advance_to(time);
            };
            let before = self.timeline.now();
            self.advance_to(check.min(time));
            self.watch(before, deadline);
            if !self.playback.playing() || self.timeline.pending() || self.timeline.now() >= time {
                return;
            }
        }
    }

    /// Stops the run if the task is done, or its time has run out since `before`.
    pub(super) fn watch(&mut self, before: Time, deadline: Time) {
        self.mark_task_if_done();
        // The next move of a solution that is shown may come at this very time.
        let goes_on = self.story().next_check().is_some_and(|(_, next)| next > deadline);
        if before < deadline && deadline <= self.timeline.now() && !goes_on {
            self.playback.pause();
            self.revision += 1;
        }
    }

    /// Removes the reader's attempt, so that any number of them can be made.
    pub(super) fn discard_attempt(&mut self) {
        if self.story().task().is_some_and(|task| task.is_in_script && task.has_missed()) {
            self.reader.note_miss();
        }
        if let Some(own) = self.before_slider.take() {
            self.give_way_to(*own);
        }
        let is_attempt = |story: Story<'_>| story.is_in_open_task() && !story.is_followed();
        while is_attempt(self.story()) && self.timeline.can_undo() {
            if self.undo().is_err() {
                break;
            }
            self.catch_up();
            self.timeline.truncate_redo(0);
        }
        self.reader.forget_attempt();
        self.playback.pause();
    }

    /// What a clicker does in an open task: it lets the moves so far run, then jumps to their
    /// outcome, and otherwise shows a solution. Returns whether there was anything to do.
    pub(super) fn go_on_with_task(&mut self) -> Result<bool, Error> {
        let is_watching = self.story().is_in_open_task()
            && self.story().task().is_some_and(|task| task.state == TaskState::Watching);
        if is_watching && self.playback.playing() {
            self.advance_watching(TIME_MAX);
        } else if is_watching {
            self.play(false);
        } else if self.story().can_show_solution() {
            self.show_solution()?;
        } else {
            return Ok(false);
        }
        self.revision += 1;
        Ok(true)
    }

    /// Plays the first solution.
    fn show_solution(&mut self) -> Result<(), Error> {
        let (step, plan) =
            (self.story().current_step(), self.story().plan().cloned().unwrap_or_default());
        self.return_to_story();
        self.go_to_step(step);
        self.catch_up();
        let start = self.timeline.now() + GESTURE;
        if let Some(value) = plan.slider.and_then(|slider| slider.solutions.first().copied()) {
            slide(self, value)?;
        } else {
            for (at, input) in plan.solutions.into_iter().take(1).flatten() {
                self.run_to(at);
                self.catch_up();
                self.act(&[input])?;
            }
            self.timeline.go(self.timeline.moment_at(start));
            self.play(false);
        }
        self.reader.set_shows_solution(true);
        Ok(())
    }

    /// Puts another session in the place of this one, which it returns.
    pub(super) fn give_way_to(&mut self, mut other: Self) -> Self {
        other.revision = self.revision + 1;
        other.playback.take_clock_of(&self.playback);
        other.reader.take_over_from(&self.reader);
        std::mem::replace(self, other)
    }
}
