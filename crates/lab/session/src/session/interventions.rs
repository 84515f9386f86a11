//! Applies, undoes and redoes the inputs of the user, by the rules of the story and its task.

use crate::session::Session;
use crate::session::story::Story;
use crate::session::timeline::interventions::Entry;
use faultline_scenario::scenario::input_validation::check_input;
use faultline_scenario::{Error, Input};
use faultline_script::GESTURE;

impl Session {
    /// Makes the reader's inputs undoable in a run that continues `origin` from its moment.
    pub fn inherit_undo(&mut self, origin: &Self) {
        self.timeline.inherit_undo(&origin.timeline);
    }

    /// Applies a single input as a move of the reader.
    pub(super) fn intervene(&mut self, input: Input) -> Result<(), Error> {
        let runs_out = input.fires_timer() && !self.story().has_timed_gestures();
        let inputs = [input];
        self.begin_move(&inputs);
        self.act(&inputs)?;
        if runs_out && !self.playback.playing() && !self.timeline.is_step_by_step() {
            // What the node does then is the next event.
            self.step_forward();
        }
        Ok(())
    }

    /// Lets a moment pass before a move, and under `hold` before a delivery or a timeout.
    pub(super) fn begin_move(&mut self, inputs: &[Input]) {
        if let Some(time) = self.story().time_of_move(inputs) {
            self.advance_to(time);
        }
    }

    /// Applies inputs at this moment. At the end of a branch they extend it; before its end they
    /// open a new branch, and nothing is lost. If one of them is impossible, none is applied.
    pub(super) fn act(&mut self, inputs: &[Input]) -> Result<(), Error> {
        let (about, nodes) = (self.timeline.about(), self.timeline.nodes());
        inputs.iter().try_for_each(|input| check_input(input, about, nodes))?;
        for (index, input) in inputs.iter().enumerate() {
            // The story stays as it is, so that there is a way back.
            let opens_branch = !self.timeline.at_end() || self.story().is_followed();
            let grouped = index > 0;
            if let Err(error) = self.act_once(input, Entry { opens_branch, grouped }) {
                if grouped {
                    let kept = self.timeline.redo_count();
                    self.undo()?;
                    self.timeline.truncate_redo(kept);
                }
                return Err(error);
            }
        }
        self.timeline.truncate_redo(0);
        self.finish_move();
        // Time stands still while the reader works on a task.
        if self.story().sets_task() {
            self.playback.pause();
        }
        Ok(())
    }

    fn act_once(&mut self, input: &Input, entry: Entry) -> Result<(), Error> {
        check_input(input, self.timeline.about(), self.timeline.nodes())?;
        // An attempt that leaves the story anew has achieved nothing yet.
        if self.story().is_followed() {
            self.reader.reopen_task();
        }
        let (reader, playing) = (&self.reader, self.playback.playing());
        self.timeline.intervene(input, entry, |timeline| {
            Story::new(reader, timeline, playing).inputs_yielding_to(input)
        })
    }

    /// Lets a move have its immediate effect. Step by step, that is the timer that was fired, and
    /// writes to disk. In a task of a script, the gesture itself takes a moment.
    fn finish_move(&mut self) {
        if self.timeline.is_step_by_step() && self.timeline.at_end() {
            self.playback.pause();
            self.advance_to(self.timeline.now());
        }
        if self.story().moves_of_solved_task().is_none() {
            self.reader.set_shows_solution(false);
        }
        if self.story().has_timed_gestures() && !self.reader.is_replayed() {
            self.advance_to(self.timeline.now() + GESTURE);
        }
    }

    /// Undoes the last action. Unless that was a what-if, a task that was solved is open again.
    pub(super) fn undo(&mut self) -> Result<(), Error> {
        let stays_solved = self.story().moves_of_solved_task().is_some();
        if self.timeline.undo()? && !stays_solved {
            self.reader.reopen_task();
            self.reader.set_shows_solution(false);
        }
        Ok(())
    }

    /// Applies the inputs that were undone last once more.
    pub(super) fn redo(&mut self) -> Result<(), Error> {
        let mut next = self.timeline.take_redo();
        while let Some(act) = next {
            let (branch, moment) = (self.timeline.branch_run().id, self.timeline.moment());
            let entry = self.timeline.go_back_to(&act);
            if let Err(error) = entry.and_then(|entry| self.act_once(&act.input, entry)) {
                self.timeline.put_redo_back(act, branch, moment);
                return Err(error);
            }
            next = self.timeline.take_grouped_redo();
        }
        self.finish_move();
        Ok(())
    }
}
