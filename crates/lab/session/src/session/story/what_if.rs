//! A what-if: the reader changes the run of a story, and not in order to solve a task.

use super::Story;
use super::readers_cuts::ReadersCuts;
use faultline_kernel::NodeId;
use faultline_scenario::Input;
use faultline_scenario::scenario::INPUTS_MAX;
use faultline_sim::{Condition, ScheduledInput};
use serde_json::Value;
use std::mem::discriminant;

impl Story<'_> {
    /// The index of the first event of the what-if that is shown, if one is.
    #[must_use]
    pub fn what_if_start(self) -> Option<u32> {
        if let Some(moves) = self.moves_of_solved_task() {
            return Some(self.timeline.undoable_moments().nth(moves)?.events);
        }
        if !self.is_told() || self.is_followed() || self.step_of_task().is_some() {
            return None;
        }
        let run = &self.timeline.branch_run().play.run;
        run.log().events_at(run.head().counting(), run.inputs().iter().find_map(|it| it.after)?)
    }

    /// In a what-if after a solved task: how many entries of the undo stack came before it.
    pub(in crate::session) fn moves_of_solved_task(self) -> Option<usize> {
        let moves = self.reader.moves_of_solution?;
        let is_shown = self.reader.progress.task_done && self.is_told() && !self.is_followed();
        (is_shown && moves < self.timeline.undoable_moments().len()).then_some(moves)
    }

    /// The inputs of the branch with a plan that does not take this input back, if that differs. A
    /// task keeps its plan, because its stored solutions are replayed against that.
    pub(in crate::session) fn inputs_yielding_to(
        self,
        input: &Input,
    ) -> Option<Vec<ScheduledInput<Value>>> {
        if !self.is_told() || self.step_of_task().is_some() {
            return None;
        }
        let play = &self.timeline.branch_run().play;
        let mut inputs = play.inputs();
        let plan = inputs.split_off(play.run.inputs_done());
        let condition = |node: &NodeId| play.run.head().condition(*node);
        let mut changed = match input {
            _ if plan.is_empty() => return None,
            // These have no effect, so the fault is still the story's.
            Input::Crash { node } if condition(node) == Condition::Down => return None,
            Input::Pause { node } if condition(node) != Condition::Up => return None,
            Input::Cut { .. } | Input::Heal | Input::CutLink { .. } | Input::HealLink { .. } => {
                let (absent, all) =
                    (self.timeline.absent_nodes(), (0..).map(NodeId).take(self.timeline.nodes()));
                let is_shown =
                    |node: &NodeId| !absent.contains(node) && !self.timeline.is_bystander(*node);
                let nodes = Vec::from_iter(all.filter(is_shown));
                let former = ReadersCuts::after(&inputs, &nodes);
                let (at, after) = (self.timeline.now(), Some(self.timeline.moment().events));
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
