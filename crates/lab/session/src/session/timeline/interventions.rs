//! Inputs of the user: apply, undo, redo.

use super::Timeline;
use crate::Command;
use faultline_picture::Moment;
use faultline_scenario::scenario::INPUTS_MAX;
use faultline_scenario::{Error, Input, words};
use faultline_sim::{Progress, ScheduledInput};
use serde_json::Value;

/// An input that can be undone.
#[derive(Clone, Debug)]
pub(in crate::session) struct UndoableInput {
    /// The branch that has it.
    pub(super) branch: u32,
    /// The parent of that branch, if the input opened it.
    pub(super) opened_from: Option<u32>,
    /// The moment at which it was applied.
    moment: Moment,
    /// Its index in the inputs of the branch.
    place: usize,
    /// Whether it was applied together with the entry before, and is undone with it.
    grouped: bool,
    pub(in crate::session) input: Input,
    /// The inputs of the branch before it, if it has cancelled some that the story had planned.
    former_inputs: Option<Vec<ScheduledInput<Value>>>,
}

/// How an input enters the timeline.
#[derive(Clone, Copy, Debug)]
pub(in crate::session) struct Entry {
    /// Whether it opens a branch, instead of extending the one that is shown.
    pub(in crate::session) opens_branch: bool,
    /// Whether it is undone together with the input before.
    pub(in crate::session) grouped: bool,
}

impl Timeline {
    /// Whether there is an input to undo.
    #[must_use]
    pub fn can_undo(&self) -> bool {
        !self.undo_stack.is_empty()
    }

    /// Whether there is an input to redo.
    #[must_use]
    pub fn can_redo(&self) -> bool {
        !self.redo_stack.is_empty()
    }

    /// The moments of the inputs that can be undone, the earliest first.
    pub(crate) fn undoable_moments(&self) -> impl ExactSizeIterator<Item = Moment> {
        self.undo_stack.iter().map(|act| act.moment)
    }

    /// The input that *Undo* would remove, if it is a single one.
    pub fn text_of_input_to_undo(&self) -> Option<String> {
        let act = self.undo_stack.last().filter(|act| !act.grouped)?;
        let play = &self.branch_runs[self.branch_index(act.branch)?].play;
        play.input_text(u32::try_from(act.place).ok()?)
    }

    /// The index of the first of the inputs that were applied together last.
    pub(super) fn last_undo_group(&self) -> Option<usize> {
        self.undo_stack.iter().rposition(|act| !act.grouped)
    }

    /// Makes the reader's inputs undoable in a run that continues `origin` from its moment.
    pub(in crate::session) fn inherit_undo(&mut self, origin: &Self) {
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

    /// Replays about `budget` events of what a command needs that changes the past. Returns whether
    /// the command can run now without a replay. In a story, every input opens a branch.
    pub(in crate::session) fn prepare(
        &mut self,
        command: &Command,
        is_in_story: bool,
        budget: u32,
    ) -> bool {
        let (branch, moment) = match command {
            Command::Intervene(_) | Command::InterveneAll(_) => {
                let newest =
                    self.at_end() && self.branch_run().play.head_time() <= self.cursor.time;
                if newest && !is_in_story {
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

    /// Applies one input, which has been checked, at this moment. `replan` gets the timeline on the
    /// branch that takes the input. It returns the inputs of that branch if they have to change.
    pub(in crate::session) fn intervene(
        &mut self,
        input: &Input,
        Entry { opens_branch, grouped }: Entry,
        replan: impl FnOnce(&Self) -> Option<Vec<ScheduledInput<Value>>>,
    ) -> Result<(), Error> {
        let moment = self.cursor;
        let from = self.branch_run().id;
        if self.branch_run().play.run.inputs_done() >= INPUTS_MAX {
            return Err(Error::new(words::plain("lab-too-many-acts")));
        }
        if self.event_capacity_left() == 0 {
            return Err(Error::new(words::plain("lab-run-is-full")));
        }
        if opens_branch {
            self.open_branch(moment)?;
        } else if self.branch_run().play.head_time() > moment.time {
            // The run is ahead of this moment though no event was added: messages were held, or
            // wait for a paused node.
            self.rewind_to(moment)?;
        }
        let place = self.branch_run().play.run.inputs_done();
        let mut former_inputs = None;
        if let Some(inputs) = replan(self) {
            former_inputs = Some(self.branch_run().play.inputs());
            self.branch_run_mut().play.rewind(moment.events, &inputs)?;
        }
        let outcome = self.branch_run_mut().play.act(moment.time, input);
        if let Err(error) = outcome {
            if opens_branch {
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
            opened_from: opens_branch.then_some(from),
            moment,
            place,
            grouped,
            input: input.clone(),
            former_inputs,
        });
        Ok(())
    }

    /// Removes the inputs that were applied together last, and the branch if they opened one.
    /// Returns whether there were any.
    pub(in crate::session) fn undo(&mut self) -> Result<bool, Error> {
        let Some(first) = self.last_undo_group() else {
            return Ok(false);
        };
        let UndoableInput { branch, opened_from, moment, .. } = self.undo_stack[first];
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
        self.redo_stack.extend(self.undo_stack.drain(first..).rev());
        Ok(true)
    }

    /// How many inputs can be redone.
    pub(in crate::session) fn redo_count(&self) -> usize {
        self.redo_stack.len()
    }

    /// Forgets the inputs that were undone last, so that only so many can be redone.
    pub(in crate::session) fn truncate_redo(&mut self, count: usize) {
        self.redo_stack.truncate(count);
    }

    /// Takes the input that was undone last.
    pub(in crate::session) fn take_redo(&mut self) -> Option<UndoableInput> {
        self.redo_stack.pop()
    }

    /// Takes the next input to redo if it was applied together with the one before.
    pub(in crate::session) fn take_grouped_redo(&mut self) -> Option<UndoableInput> {
        self.redo_stack.pop_if(|act| act.grouped)
    }

    /// Keeps an input that could not be redone, and returns to a moment of a branch.
    pub(in crate::session) fn put_redo_back(
        &mut self,
        act: UndoableInput,
        branch: u32,
        moment: Moment,
    ) {
        self.redo_stack.push(act);
        self.current = self.branch_index(branch).unwrap_or(self.current);
        self.go(moment);
    }

    /// Goes to the moment at which an input was applied. Returns how it entered the timeline there.
    pub(in crate::session) fn go_back_to(&mut self, act: &UndoableInput) -> Result<Entry, Error> {
        let branch = act.opened_from.unwrap_or(act.branch);
        self.current = self.branch_index(branch).unwrap_or(self.current);
        self.replay_branch_to(self.current, act.moment, u32::MAX);
        let head = self.branch_run().play.run.head();
        let beyond = (head.events(), head.now()) > (act.moment.events, act.moment.time);
        if beyond && act.opened_from.is_none() {
            self.rewind_to(act.moment)?;
        }
        self.go(act.moment);
        Ok(Entry { opens_branch: act.opened_from.is_some(), grouped: act.grouped })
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
}

#[cfg(test)]
mod tests;
