//! A what-if: the reader changes the run of a story, and not in order to solve a task.

use super::readers_cuts::ReadersCuts;
use crate::Input;
use crate::scenario::INPUTS_MAX;
use crate::session::Session;
use faultline_kernel::NodeId;
use faultline_sim::{Condition, ScheduledInput};
use serde_json::Value;
use std::mem::discriminant;

/// The index of the first event of the what-if that is shown, if one is.
#[must_use]
pub fn what_if_start(session: &Session) -> Option<u32> {
    if let Some(moves) = session.moves_of_solved_task() {
        return Some(session.undo_stack.get(moves)?.moment.events);
    }
    if !session.has_story() || session.follows_story() || session.step_of_task().is_some() {
        return None;
    }
    let run = &session.branch_run().play.run;
    run.log().events_at(run.head().counting(), run.inputs().iter().find_map(|it| it.after)?)
}

impl Session {
    /// Before an intervention: once an open task is solved, further ones are a what-if.
    pub(in crate::session) fn note_solved_task(&mut self) {
        let is_solved = self.story.exercise_done && self.is_in_open_task() && !self.follows_story();
        let moves = self.story.moves_of_solution.unwrap_or(self.undo_stack.len());
        self.story.moves_of_solution = is_solved.then_some(moves);
    }

    /// In a what-if after a solved task: how many entries of the undo stack came before it.
    pub(in crate::session) fn moves_of_solved_task(&self) -> Option<usize> {
        let moves = self.story.moves_of_solution?;
        let is_shown = self.story.exercise_done && self.has_story() && !self.follows_story();
        (is_shown && moves < self.undo_stack.len()).then_some(moves)
    }

    /// Undoes a what-if after a solved task, or in a tour, which has no timeline on which a branch
    /// could be found again. Returns whether the reader is back.
    pub(super) fn undo_what_if(&mut self) -> bool {
        let is_away = |session: &Self| what_if_start(session).is_some();
        let is_undone = self.scenario.staging.is_in_tour || self.moves_of_solved_task().is_some();
        if !is_undone || !is_away(self) {
            return false;
        }
        while is_away(self) && self.can_undo() && self.undo().is_ok() {
            self.catch_up();
        }
        (self.playing, self.remark) = (false, None);
        !is_away(self)
    }

    /// The inputs of the branch with a plan that does not take this input back, if that differs. A
    /// task keeps its plan, because its stored solutions are replayed against that.
    pub(in crate::session) fn inputs_yielding_to(
        &self,
        input: &Input,
    ) -> Option<Vec<ScheduledInput<Value>>> {
        if !self.has_story() || self.step_of_task().is_some() {
            return None;
        }
        let play = &self.branch_run().play;
        let mut inputs = play.inputs();
        let plan = inputs.split_off(play.run.inputs_done());
        let condition = |node: &NodeId| play.run.head().condition(*node);
        let mut changed = match input {
            _ if plan.is_empty() => return None,
            // These have no effect, so the fault is still the story's.
            Input::Crash { node } if condition(node) == Condition::Down => return None,
            Input::Pause { node } if condition(node) != Condition::Up => return None,
            Input::Cut { .. } | Input::Heal | Input::CutLink { .. } | Input::HealLink { .. } => {
                let (absent, all) = (self.absent_nodes(), (0..).map(NodeId).take(self.nodes()));
                let is_shown = |node: &NodeId| !absent.contains(node) && !self.is_bystander(*node);
                let nodes = Vec::from_iter(all.filter(is_shown));
                let former = ReadersCuts::after(&inputs, &nodes);
                let (at, after) = (self.cursor.time, Some(self.cursor.events));
                inputs.push(ScheduledInput { at, after, input: input.clone() });
                let cuts = ReadersCuts::after(&inputs, &nodes);
                inputs.pop();
                cuts.replan(&former, &plan)
            }
            _ => plan.clone(),
        };
        changed.retain(|planned| planned.after.is_some() || !overrules(input, &planned.input));
        if changed.len() > plan.len() {
            changed.truncate(INPUTS_MAX.saturating_sub(inputs.len() + 1));
        }
        (changed != plan).then(|| [inputs, changed].concat())
    }
}

/// Whether the reader's input cancels a planned one. A planned fault goes together with its repair,
/// or else it would last for ever once the reader has repaired their own.
fn overrules(own: &Input, planned: &Input) -> bool {
    use faultline_sim::Input::{
        Bandwidth, Clock, Crash, Disk, Duplication, Latency, Load, Loss, Override, Pause, Restart,
        Resume,
    };
    match (own, planned) {
        (Crash { node } | Pause { node }, Crash { node: other } | Restart { node: other })
        | (Pause { node }, Pause { node: other } | Resume { node: other })
        | (Clock { node, .. }, Clock { node: other, .. }) => node == other,
        (Bandwidth { scope, .. }, Bandwidth { scope: other, .. }) => scope == other,
        (Override(own), Override(other)) => own.removal() == other.removal(),
        (Loss { .. } | Duplication { .. } | Latency { .. } | Disk { .. } | Load { .. }, _) => {
            discriminant(own) == discriminant(planned)
        }
        _ => false,
    }
}
