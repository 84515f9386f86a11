//! Inputs of the user: apply, undo, redo.

use crate::base::scene::Moment;
use crate::catalogue::words;
use crate::scenario::input_validation::check_input;
use crate::scenario::{BRANCHES_MAX, INPUTS_MAX};
use crate::session::Session;
use crate::{Command, Error, Input};
use faultline_sim::{Progress, ScheduledInput};
use serde_json::Value;

/// An input that can be undone.
#[derive(Clone, Debug)]
pub(crate) struct UndoableInput {
    /// The branch that has it.
    pub(super) branch: u32,
    /// The parent of that branch, if the input opened it.
    pub(super) opened_from: Option<u32>,
    /// The moment at which it was applied.
    pub(super) moment: Moment,
    /// Its index in the inputs of the branch.
    place: usize,
    /// Whether it was applied together with the entry before, and is undone with it.
    grouped: bool,
    input: Input,
    /// The inputs of the branch before it, if it has cancelled some that the story had planned.
    former_inputs: Option<Vec<ScheduledInput<Value>>>,
}

impl Session {
    /// Replays about `budget` events of what a command needs that changes the past. Returns whether
    /// the command can run now without a replay.
    pub(super) fn prepare(&mut self, command: &Command, budget: u32) -> bool {
        let (branch, moment) = match command {
            Command::Intervene(_) | Command::InterveneAll(_) => {
                let newest =
                    self.at_end() && self.branch_run().play.head_time() <= self.cursor.time;
                if newest && !self.follows_story() {
                    return true;
                }
                (self.branch_run().id, self.cursor)
            }
            Command::Undo => match self.last_undo_group().map(|first| &self.undo_stack[first]) {
                Some(act) if act.opened_from.is_none() => (act.branch, act.moment),
                _ => return true,
            },
            Command::Redo => match self.redo_stack.last() {
                Some(act) => (act.opened_from.unwrap_or(act.branch), act.moment),
                None => return true,
            },
            _ => return true,
        };
        let Some(place) = self.branch_index(branch) else {
            return true;
        };
        let recorded =
            !matches!(command, Command::Redo) || self.replay_branch_to(place, moment, budget);
        recorded && self.branch_runs[place].play.run.replay_to(moment.events, budget)
    }

    /// Makes the reader's inputs undoable in a run that continues `origin` from its moment.
    pub fn inherit_undo(&mut self, origin: &Self) {
        let inputs = origin.inputs_until_now();
        for act in &origin.undo_stack {
            let is_shown = inputs.get(act.place).is_some_and(|scheduled| {
                (scheduled.at, &scheduled.input) == (act.moment.time, &act.input)
            });
            if is_shown && self.undo_stack.last().is_none_or(|last| last.place < act.place) {
                let mut own = act.clone();
                (own.branch, own.opened_from, own.former_inputs) = (0, None, None);
                self.undo_stack.push(own);
            }
        }
    }

    /// The index of the first of the inputs that were applied together last.
    pub(super) fn last_undo_group(&self) -> Option<usize> {
        self.undo_stack.iter().rposition(|act| !act.grouped)
    }

    /// The input that *Undo* would remove, if it is a single one.
    pub(crate) fn text_of_input_to_undo(&self) -> Option<String> {
        let act = self.undo_stack.last().filter(|act| !act.grouped)?;
        let play = &self.branch_runs[self.branch_index(act.branch)?].play;
        play.input_text(u32::try_from(act.place).ok()?)
    }

    /// Applies inputs at this moment. At the end of a branch they extend it; before its end they
    /// open a new branch, and nothing is lost. If one of them is impossible, none is applied.
    pub(super) fn act(&mut self, inputs: &[Input]) -> Result<(), Error> {
        let (about, nodes) = (self.protocol.about, self.nodes());
        inputs.iter().try_for_each(|input| check_input(input, about, nodes))?;
        for (place, input) in inputs.iter().enumerate() {
            // The story stays as it is, so that there is a way back.
            let opens_branch = !self.at_end() || self.follows_story();
            if let Err(error) = self.intervene_once(input, opens_branch) {
                if place > 0 {
                    let redo_stack = self.redo_stack.len();
                    self.undo()?;
                    self.redo_stack.truncate(redo_stack);
                }
                return Err(error);
            }
            if let Some(act) = self.undo_stack.last_mut() {
                act.grouped = place > 0;
            }
        }
        self.redo_stack.clear();
        self.finish_move();
        self.finish_gesture();
        // Time stands still while the reader works on an exercise.
        self.playing &= !self.sets_exercise();
        Ok(())
    }

    /// Applies one input, on this branch or on a new one that is `opened` here.
    fn intervene_once(&mut self, input: &Input, opened: bool) -> Result<(), Error> {
        check_input(input, self.protocol.about, self.nodes())?;
        let moment = self.cursor;
        let from = self.branch_run().id;
        // An attempt that leaves the story anew has achieved nothing yet.
        self.story.exercise_done &= !self.follows_story();
        if self.branch_run().play.run.inputs_done() >= INPUTS_MAX {
            return Err(Error::new(words::plain("lab-too-many-acts")));
        }
        if self.event_capacity_left() == 0 {
            return Err(Error::new(words::plain("lab-run-is-full")));
        }
        if opened {
            self.open_branch(moment)?;
        } else if self.branch_run().play.head_time() > moment.time {
            // The run is ahead of this moment though no event was added: messages were held, or
            // wait for a paused node.
            self.rewind_to(moment)?;
        }
        let place = self.branch_run().play.run.inputs_done();
        let mut former_inputs = None;
        if let Some(inputs) = self.inputs_yielding_to(input) {
            former_inputs = Some(self.branch_run().play.inputs());
            self.branch_run_mut().play.rewind(moment.events, &inputs)?;
        }
        let outcome = self.branch_run_mut().play.act(moment.time, input);
        if let Err(error) = outcome {
            if opened {
                self.branch_runs.pop();
                self.current = self.branch_index(from).unwrap_or(0);
            } else if let Some(inputs) = former_inputs {
                self.branch_run_mut().play.rewind(moment.events, &inputs)?;
            }
            return Err(error);
        }
        let branch_run = self.branch_run_mut();
        // The time after this moment was played without an event, which may be different now.
        branch_run.end = moment.time;
        branch_run.scan_marks();
        self.cursor =
            branch_run.nearest_moment(Moment { events: branch_run.end().events, ..moment });
        self.undo_stack.push(UndoableInput {
            branch: self.branch_run().id,
            opened_from: opened.then_some(from),
            moment,
            place,
            grouped: false,
            input: input.clone(),
            former_inputs,
        });
        Ok(())
    }

    /// Opens a new branch at `moment`. It has the later inputs that the scenario file plans, and
    /// not those that the user applied. The plan of a script, which stops the timers, fits no other
    /// run, so the branch has none of it.
    fn open_branch(&mut self, moment: Moment) -> Result<(), Error> {
        if self.branch_runs.len() > BRANCHES_MAX {
            return Err(Error::new(words::plain("lab-too-many-branches")));
        }
        let parent = self.branch_run();
        let inherited_inputs = parent.play.inputs_done_at(moment.events);
        let mut number = 0;
        let mut inputs = parent.play.inputs();
        let keeps_plan = !inputs.iter().any(|scheduled| scheduled.input.switches_timers());
        inputs.retain(|scheduled| {
            number += 1;
            number <= inherited_inputs || (keeps_plan && scheduled.after.is_none())
        });
        let play = parent.play.branch(moment.events, &inputs)?;
        let id = (1..)
            .find(|id| self.branch_index(*id).is_none())
            .expect("there are fewer branches than numbers");
        let branch_run = parent.fork(id, moment, inherited_inputs, play);
        self.branch_runs.push(branch_run);
        self.current = self.branch_runs.len() - 1;
        Ok(())
    }

    /// Removes the inputs that were applied together last, and the branch if they opened one.
    pub(super) fn undo(&mut self) -> Result<(), Error> {
        let Some(first) = self.last_undo_group() else {
            return Ok(());
        };
        let UndoableInput { branch, opened_from, moment, .. } = self.undo_stack[first];
        let stays_solved = self.moves_of_solved_task().is_some();
        let place =
            self.branch_index(branch).expect("a branch exists as long as its inputs can be undone");
        if let Some(parent) = opened_from {
            self.branch_runs.remove(place);
            self.current = self.branch_index(parent).unwrap_or(0);
        } else {
            self.current = place;
            let branch_run = &mut self.branch_runs[place];
            let mut inputs = branch_run.play.inputs();
            // From the last to the first, so that the indexes of the others stay valid.
            for act in self.undo_stack[first..].iter().rev() {
                if let Some(former) = &act.former_inputs {
                    inputs.clone_from(former);
                } else if act.place < inputs.len() {
                    inputs.remove(act.place);
                }
            }
            branch_run.play.rewind(moment.events, &inputs)?;
            branch_run.forget_marks_after(moment);
        }
        self.go(moment);
        self.story.exercise_done &= stays_solved;
        self.story.shows_solution &= stays_solved;
        self.redo_stack.extend(self.undo_stack.drain(first..).rev());
        Ok(())
    }

    /// Applies the inputs that were undone last once more.
    pub(super) fn redo(&mut self) -> Result<(), Error> {
        self.redo_once()?;
        while self.redo_stack.last().is_some_and(|act| act.grouped) {
            self.redo_once()?;
        }
        self.finish_move();
        self.finish_gesture();
        Ok(())
    }

    fn redo_once(&mut self) -> Result<(), Error> {
        let Some(act) = self.redo_stack.pop() else {
            return Ok(());
        };
        let before = (self.branch_run().id, self.cursor);
        let outcome = self.redo_entry(&act);
        if outcome.is_err() {
            self.redo_stack.push(act);
            self.current = self.branch_index(before.0).unwrap_or(self.current);
            self.go(before.1);
        }
        outcome
    }

    fn redo_entry(&mut self, act: &UndoableInput) -> Result<(), Error> {
        let branch = act.opened_from.unwrap_or(act.branch);
        self.current = self.branch_index(branch).unwrap_or(self.current);
        self.replay_branch_to(self.current, act.moment, u32::MAX);
        let head = self.branch_run().play.run.head();
        let beyond = (head.events(), head.now()) > (act.moment.events, act.moment.time);
        if beyond && act.opened_from.is_none() {
            self.rewind_to(act.moment)?;
        }
        self.go(act.moment);
        self.intervene_once(&act.input, act.opened_from.is_some())?;
        if let Some(again) = self.undo_stack.last_mut() {
            again.grouped = act.grouped;
        }
        Ok(())
    }

    /// Plays a branch on to a moment, by about `budget` events: an undo removes what came after the
    /// input. Returns whether it has reached the moment.
    fn replay_branch_to(&mut self, place: usize, moment: Moment, budget: u32) -> bool {
        let branch_run = &mut self.branch_runs[place];
        let limit = branch_run.play.head_events().saturating_add(budget);
        while branch_run.play.head_events() < moment.events {
            if branch_run.play.head_events() >= limit {
                return false;
            }
            if branch_run.advance(moment.time, 1) != Progress::More {
                break;
            }
        }
        branch_run.end = branch_run.end.max(moment.time);
        true
    }

    /// Removes what the branch played after `moment`. There are no inputs of the user in it.
    fn rewind_to(&mut self, moment: Moment) -> Result<(), Error> {
        let branch_run = self.branch_run_mut();
        let inputs = branch_run.play.inputs();
        branch_run.play.rewind(moment.events, &inputs)?;
        branch_run.forget_marks_after(moment);
        Ok(())
    }

    pub(super) fn branch_index(&self, id: u32) -> Option<usize> {
        self.branch_runs.iter().position(|branch_run| branch_run.id == id)
    }
}

#[cfg(test)]
mod tests;
