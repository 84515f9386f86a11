//! Executes commands, or lets them wait for the replay that they need.

use crate::Error;
use crate::catalogue::words;
use crate::session::command::Command;
use crate::session::long_tasks::PlaybackTask;
use crate::session::{Session, TICK_EVENTS};

/// How many commands may wait for the replay that they need.
const WAITING_COMMANDS_MAX: usize = 64;

impl Session {
    /// Executes a command. If it needs a long replay first, [`Session::work`] does that in slices,
    /// and later commands wait. They also wait while a scenario that is being opened repeats the
    /// inputs that were applied in it. If a command fails then, a notice says why. A command that
    /// navigates ends the way to another moment.
    ///
    /// # Errors
    /// Why the command is impossible. Nothing has changed then.
    pub fn apply(&mut self, command: Command) -> Result<(), Error> {
        if self.is_prerecorded()
            && matches!(command, Command::Intervene(_) | Command::InterveneAll(_))
        {
            return Err(Error::new(words::word(&[self.protocol(), "cannot-branch"])));
        }
        let waiting =
            self.tasks.iter().filter(|task| matches!(task, PlaybackTask::Execute(_))).count();
        if waiting >= WAITING_COMMANDS_MAX {
            return Err(Error::new(words::plain("lab-much-waits")));
        }
        if waiting > 0 || (command.cancels_navigation() && self.is_replaying_acts()) {
            self.tasks.push_back(PlaybackTask::Execute(command));
            return Ok(());
        }
        let before = (self.tasks.clone(), self.notice.take(), self.opening);
        if command.cancels_navigation() {
            self.cancel_navigation();
        }
        let has_read = self.is_of_a_reader(&command) || before.1.is_some();
        if !matches!(command, Command::Play | Command::Pause | Command::Tempo(_)) {
            self.playback_clock.begin_anew();
        }
        if matches!(command, Command::Intervene(faultline_sim::Input::Request { .. })) {
            self.playback_clock.wait_for_docking();
        }
        let outcome = self.execute(command);
        match outcome {
            Ok(()) => {
                self.revision += 1;
                self.difference.take_if(|_| has_read);
            }
            Err(_) => (self.tasks, self.notice, self.opening) = before,
        }
        outcome
    }

    /// Whether a command is one that no page gives by itself when it opens a scenario.
    fn is_of_a_reader(&self, command: &Command) -> bool {
        match command {
            Command::Continue => {
                self.scenario.steps.first().is_some_and(|first| first.at_us <= self.cursor.time)
            }
            Command::StepForward | Command::Intervene(_) | Command::Answer(_) => true,
            _ => false,
        }
    }

    pub(super) fn execute(&mut self, command: Command) -> Result<(), Error> {
        if !self.prepare(&command, TICK_EVENTS) {
            self.tasks.push_back(PlaybackTask::Execute(command));
            return Ok(());
        }
        self.story.gestures_made.clear();
        if matches!(command, Command::Intervene(_) | Command::InterveneAll(_)) {
            self.note_solved_task();
        }
        match command {
            Command::Play if !self.pending() && self.waits_for_move() => {}
            Command::Play => self.play(),
            Command::Pause => self.playing = false,
            Command::StepForward => self.step_forward(),
            Command::StepBack => self.step_back(),
            Command::NextMark => self.next_mark(),
            Command::RunUntil(condition) => self.run_until(condition),
            Command::PreviousMark => self.previous_mark(),
            Command::Start => self.go_to_start(),
            Command::End => self.go_paused(self.end()),
            Command::SeekTime(time) => self.go(self.moment_at(time)),
            Command::RunTo(time) => self.run_to(time),
            Command::Seek(moment) => self.go_paused(moment),
            Command::Tempo(tempo) => self.set_tempo(tempo),
            Command::Intervene(input) => {
                let runs_out = input.fires_timer() && !self.has_timed_gestures();
                let inputs = [input];
                self.begin_move(&inputs);
                self.act(&inputs)?;
                if runs_out && !self.playing && !self.is_step_by_step() {
                    // What the node does then is the next event.
                    self.step_forward();
                }
            }
            Command::InterveneAll(inputs) => {
                if self.is_step_by_step() {
                    self.begin_move(&inputs);
                }
                self.act(&inputs)?;
            }
            Command::Undo
                if self.before_slider.is_some() && self.moves_of_solved_task().is_none() =>
            {
                self.discard_attempt();
            }
            Command::Undo => self.undo()?,
            Command::Redo => self.redo()?,
            Command::Branch(id) => self.go_to_branch(id)?,
            Command::Continue => self.continue_story(),
            Command::PreviousStep => self.previous_step(),
            Command::GoToStep(place) => self.go_to_step(place),
            Command::ReadAgain => {
                self.story.forget_replies();
                self.go_to_step(0);
            }
            Command::Answer(place) => self.answer(place),
            Command::ReturnToStory => self.return_to_story(),
        }
        if !self.pending() {
            self.story.ask_skipped_from(self.cursor.time);
            self.mark_exercise();
        }
        Ok(())
    }
}
