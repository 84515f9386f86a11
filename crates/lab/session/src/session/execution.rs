//! Executes commands and long tasks. A command may have to wait for the replay that it needs.

use crate::Command;
use crate::session::timeline::Timeline;
use crate::session::timeline::long_tasks::{LongTask, MarkSearch};
use crate::session::{Session, TICK_EVENTS};
use faultline_scenario::Error;

impl Session {
    /// Executes a command. If it needs a long replay first, [`Session::work`] does that in slices,
    /// and later commands wait. They also wait while a scenario that is being opened repeats the
    /// inputs that were applied in it. If a command fails then, a notice says why. A command that
    /// navigates ends the way to another moment.
    ///
    /// # Errors
    /// Why the command is impossible. Nothing has changed then.
    pub fn apply(&mut self, command: Command) -> Result<(), Error> {
        if self.timeline.must_wait(&command)? {
            self.timeline.add_task(LongTask::Execute(command));
            return Ok(());
        }
        let interrupted = self.timeline.interrupt_for(&command);
        let has_read = is_of_a_reader(&self.timeline, &command) || interrupted.had_notice();
        self.playback.begin_command(&command, &self.timeline);
        if let Err(error) = self.execute(command) {
            self.timeline.resume(interrupted);
            return Err(error);
        }
        self.revision += 1;
        if has_read {
            self.timeline.dismiss_warning();
        }
        Ok(())
    }

    /// Continues the long tasks for about `budget` events. Returns whether there are more.
    pub fn work(&mut self, budget: u32) -> bool {
        self.timeline.stop_opening_for_command();
        let (mut left, had_tasks) = (budget, self.timeline.pending());
        while left > 0 {
            let Some(task) = self.timeline.take_task() else {
                break;
            };
            let (used, finished) = self.run_task(task.clone(), left);
            left = left.saturating_sub(used.max(1));
            if finished {
                self.revision += 1;
            } else {
                self.timeline.put_task_back(task);
            }
        }
        self.timeline.approach_destination();
        if had_tasks && !self.timeline.pending() {
            self.mark_task_if_done();
        }
        self.timeline.pending()
    }

    /// The limit on a script's work also bounds this.
    pub(super) fn catch_up(&mut self) {
        while self.work(TICK_EVENTS) {}
    }

    fn execute(&mut self, command: Command) -> Result<(), Error> {
        let is_in_story = self.story().is_followed();
        if !self.timeline.prepare(&command, is_in_story, TICK_EVENTS) {
            self.timeline.add_task(LongTask::Execute(command));
            return Ok(());
        }
        self.reader.forget_gestures();
        if matches!(command, Command::Intervene(_) | Command::InterveneAll(_)) {
            self.reader.note_solved_task(&self.timeline, self.playback.playing());
        }
        match command {
            Command::Play if !self.timeline.pending() && self.story().waits_for_move() => {}
            Command::Play => self.play(false),
            Command::Pause => self.playback.pause(),
            Command::StepForward => self.step_forward(),
            Command::StepBack => self.step_back(),
            Command::NextMark => self.next_mark(),
            Command::RunUntil(condition) => self.run_until(condition),
            Command::PreviousMark => self.previous_mark(),
            Command::Start => self.go_paused(self.timeline.start()),
            Command::End => self.go_paused(self.timeline.end()),
            Command::SeekTime(time) => self.timeline.go(self.timeline.moment_at(time)),
            Command::RunTo(time) => self.run_to(time),
            Command::Seek(moment) => self.go_paused(moment),
            Command::Tempo(tempo) => self.playback.set_tempo(tempo),
            Command::Intervene(input) => self.intervene(input)?,
            Command::InterveneAll(inputs) => {
                if self.timeline.is_step_by_step() {
                    self.begin_move(&inputs);
                }
                self.act(&inputs)?;
            }
            Command::Undo
                if self.before_slider.is_some()
                    && self.story().moves_of_solved_task().is_none() =>
            {
                self.discard_attempt();
            }
            Command::Undo => self.undo()?,
            Command::Redo => self.redo()?,
            Command::Branch(id) => self.timeline.go_to_branch(id)?,
            Command::Continue => self.play(true),
            Command::PreviousStep => self.previous_step(),
            Command::GoToStep(place) => self.go_to_step(place),
            Command::ReadAgain => {
                self.reader.progress_mut().forget_replies();
                self.go_to_step(0);
            }
            Command::Answer(place) => self.answer(place),
            Command::ReturnToStory => self.return_to_story(),
        }
        if !self.timeline.pending() {
            self.reader.progress_mut().ask_skipped_from(self.timeline.now());
            self.mark_task_if_done();
        }
        Ok(())
    }

    /// Runs a task. Returns how many events it took, and whether it is done. A replay from a
    /// snapshot counts as the whole budget, so that a call of `work` begins only one.
    fn run_task(&mut self, task: LongTask, budget: u32) -> (u32, bool) {
        match task {
            LongTask::Record(id, far) => {
                let time_limit = self.story().time_limit();
                self.timeline.record(id, far, time_limit, budget)
            }
            LongTask::Fork(place) => (budget, self.timeline.fork(place, budget)),
            LongTask::Show(id, moment) => {
                self.timeline.arrive(id, moment);
                (budget, true)
            }
            LongTask::SeekView => (budget, self.timeline.continue_seek(budget)),
            LongTask::FindMark(until) => {
                let (used, search) = self.timeline.find_mark(until, budget);
                if search == MarkSearch::Found {
                    self.settle_on_step();
                }
                (used, search != MarkSearch::Unfinished)
            }
            LongTask::FindCondition(condition, until) => {
                self.find_condition(&condition, until, budget)
            }
            LongTask::Arrive => {
                self.arrive_at_stop();
                (1, true)
            }
            LongTask::Execute(command) => (budget, self.execute_when_ready(command, budget)),
        }
    }

    /// Returns whether the command is done or has failed.
    fn execute_when_ready(&mut self, command: Command, budget: u32) -> bool {
        let is_in_story = self.story().is_followed();
        if !self.timeline.prepare(&command, is_in_story, budget) {
            return false;
        }
        if command.cancels_navigation() {
            self.timeline.cancel_navigation();
        }
        if let Err(error) = self.execute(command) {
            self.timeline.notify(error.to_string());
        }
        true
    }
}

/// Whether a command is one that no page gives by itself when it opens a scenario.
fn is_of_a_reader(timeline: &Timeline, command: &Command) -> bool {
    match command {
        Command::Continue => timeline
            .opened_scenario()
            .steps
            .first()
            .is_some_and(|first| first.at_us <= timeline.now()),
        Command::StepForward | Command::Intervene(_) | Command::Answer(_) => true,
        _ => false,
    }
}
