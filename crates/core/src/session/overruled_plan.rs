//! A story does not repair a fault that its reader has caused: a node that the reader has crashed
//! stays down. A task keeps its whole plan, because it is graded against that.

use crate::Input;
use crate::session::Session;

impl Session {
    /// Whether an input of the reader takes the place of one that the story plans for later.
    pub(super) fn overrules(&self, own: &Input, planned: &Input) -> bool {
        let has_same_subject = match (own, planned) {
            (
                Input::Crash { node },
                Input::Crash { node: other } | Input::Restart { node: other },
            )
            | (
                Input::Pause { node },
                Input::Pause { node: other } | Input::Resume { node: other },
            ) => node == other,
            (Input::Cut { .. }, Input::Cut { .. } | Input::Heal) => true,
            _ => false,
        };
        has_same_subject && self.has_story() && self.step_of_task().is_none()
    }

    /// Whether it does so with any input that is still to come.
    pub(super) fn overrules_plan(&self, own: &Input) -> bool {
        let play = &self.branch_run().play;
        let done = play.run.view().inputs_done();
        self.has_story() && play.inputs().iter().skip(done).any(|it| self.overrules(own, &it.input))
    }
}
