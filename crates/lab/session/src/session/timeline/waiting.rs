//! What a command does to the long tasks: it waits behind them, or ends them.

use super::Timeline;
use super::long_tasks::LongTask;
use crate::Command;
use faultline_scenario::{Error, words};
use std::collections::VecDeque;

/// How many commands may wait for the replay that they need.
const WAITING_COMMANDS_MAX: usize = 64;

/// What a command has interrupted. It goes on if the command fails.
pub(in crate::session) struct Interrupted {
    tasks: VecDeque<LongTask>,
    notice: Option<String>,
    opening: bool,
}

impl Interrupted {
    pub(in crate::session) fn had_notice(&self) -> bool {
        self.notice.is_some()
    }
}

impl Timeline {
    /// Whether a command has to wait behind the long tasks.
    ///
    /// # Errors
    /// If this run takes no such command, or too many are waiting. Nothing has changed then.
    pub(in crate::session) fn must_wait(&self, command: &Command) -> Result<bool, Error> {
        if self.is_prerecorded()
            && matches!(command, Command::Intervene(_) | Command::InterveneAll(_))
        {
            return Err(Error::new(words::word(&[self.protocol(), "cannot-branch"])));
        }
        let waiting = self.waiting_commands();
        if waiting >= WAITING_COMMANDS_MAX {
            return Err(Error::new(words::plain("lab-much-waits")));
        }
        Ok(waiting > 0 || (command.cancels_navigation() && self.is_replaying_acts()))
    }

    /// Removes the notice, and ends the tasks that a command makes pointless.
    pub(in crate::session) fn interrupt_for(&mut self, command: &Command) -> Interrupted {
        let (tasks, notice) = (self.tasks.clone(), self.notice.take());
        let interrupted = Interrupted { tasks, notice, opening: self.opening };
        if command.cancels_navigation() {
            self.cancel_navigation();
        }
        interrupted
    }

    /// Goes on with what a failed command has interrupted.
    pub(in crate::session) fn resume(
        &mut self,
        Interrupted { tasks, notice, opening }: Interrupted,
    ) {
        (self.tasks, self.notice, self.opening) = (tasks, notice, opening);
    }

    /// A command that was given meanwhile counts more than the moment at which the scenario opens.
    pub(in crate::session) fn stop_opening_for_command(&mut self) {
        if self.opening && self.waiting_commands() > 0 && !self.is_replaying_acts() {
            self.cancel_navigation();
        }
    }

    /// Ends a search or the way to another moment. The replay of the view and waiting commands go
    /// on.
    pub(in crate::session) fn cancel_navigation(&mut self) {
        self.tasks.retain(|task| matches!(task, LongTask::SeekView | LongTask::Execute(_)));
        self.opening = false;
    }

    fn waiting_commands(&self) -> usize {
        self.tasks.iter().filter(|task| matches!(task, LongTask::Execute(_))).count()
    }

    /// Whether a scenario that is being opened has inputs of the user that were not repeated yet.
    /// None of them may be lost. The inputs that its file plans are not affected by a new one
    /// before them.
    fn is_replaying_acts(&self) -> bool {
        let has_more = |id: u32| {
            self.branch_index(id).is_some_and(|place| {
                let run = &self.branch_runs[place].play.run;
                run.inputs()[run.inputs_done()..].iter().any(|input| input.after.is_some())
            })
        };
        self.opening
            && self.tasks.iter().any(|task| match task {
                LongTask::Fork(_) => true,
                LongTask::Record(id, _) => has_more(*id),
                _ => false,
            })
    }
}
