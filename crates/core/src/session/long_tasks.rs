//! Tasks that take longer than a frame: to open a long scenario, to reach a far moment, to find the
//! next mark. They run in slices, so that the page always responds.

use crate::base::scene::Moment;
use crate::catalogue::words;
use crate::session::run_until::StopCondition;
use crate::session::{Session, TICK_EVENTS};
use crate::{Command, Scenario};
use faultline_kernel::Time;
use faultline_sim::Progress;
use std::collections::VecDeque;

/// How many microseconds of virtual time are searched for the next mark.
const MARK_SEARCH_MAX: u64 = 2_000_000;

/// A part of a long task. Its moments are stored ones: they count as the scenario does.
#[derive(Clone, Debug)]
pub(crate) enum PlaybackTask {
    /// Play a branch up to a moment.
    Record(u32, Moment),
    /// Open the branch with this index in the scenario.
    Fork(usize),
    /// Show a moment of a branch, and until then the nearest one that there is. Afterwards a
    /// scenario is open, and its digest is compared.
    Show(u32, Moment),
    /// Replay until the view is at the cursor.
    SeekView,
    /// Play on to the next mark, up to this time.
    FindMark(Time),
    /// Play on until this becomes true, up to this time.
    FindCondition(StopCondition, Time),
    /// Show what there is to read at the step of the story to which the run has jumped.
    Arrive,
    /// Execute a command after the replay that it needs.
    Execute(Command),
}

impl PlaybackTask {
    /// The tasks that open a scenario.
    pub(crate) fn open(scenario: &Scenario) -> VecDeque<Self> {
        let opens = scenario.opening_moment();
        let mut tasks = VecDeque::new();
        let record = |id: u32, end: Option<Moment>| {
            let mut far = end.unwrap_or_default();
            let reaches = match scenario.moment {
                Some(moment) => (far.events, far.time) >= (moment.events, moment.time),
                None => end.is_some_and(|end| end.time >= opens.time),
            };
            if id == scenario.branch && !reaches {
                far = opens;
            }
            // This branch must reach the moments at which others leave it.
            for branch in scenario.branches.iter().filter(|branch| branch.parent == id) {
                far.time = far.time.max(branch.at.time);
                far.events = far.events.max(branch.at.events);
            }
            Self::Record(id, far)
        };
        tasks.push_back(record(0, scenario.end));
        for (place, branch) in scenario.branches.iter().enumerate() {
            tasks.push_back(Self::Fork(place));
            tasks.push_back(record(branch.id, branch.end));
        }
        tasks.push_back(Self::Show(scenario.branch, opens));
        tasks
    }
}

impl Session {
    /// Whether there are tasks: call [`Session::work`].
    #[must_use]
    pub fn pending(&self) -> bool {
        !self.tasks.is_empty()
    }

    /// Whether the scenario has yet to be played up to the moment at which it opens.
    pub(crate) fn is_opening(&self) -> bool {
        self.opening
    }

    /// Whether a paused run is still being replayed up to the moment to which it has jumped. Until
    /// it is there, the scene has the state of an earlier moment.
    #[must_use]
    pub fn is_catching_up(&self) -> bool {
        !self.playing && self.tasks.iter().any(|task| matches!(task, PlaybackTask::SeekView))
    }

    /// Continues the tasks for about `budget` events. Returns whether there are more.
    pub fn work(&mut self, budget: u32) -> bool {
        // A command that was given meanwhile counts more than the moment at which the scenario
        // opens.
        let has_command = self.tasks.iter().any(|task| matches!(task, PlaybackTask::Execute(_)));
        if self.opening && has_command && !self.is_replaying_acts() {
            self.cancel_navigation();
        }
        let (mut left, had_tasks) = (budget, self.pending());
        while left > 0 {
            let Some(task) = self.tasks.pop_front() else {
                break;
            };
            let (used, finished) = self.run_task(task.clone(), left);
            left = left.saturating_sub(used.max(1));
            if finished {
                self.revision += 1;
            } else {
                self.tasks.push_front(task);
            }
        }
        let destination = self.tasks.iter().find_map(|task| match task {
            PlaybackTask::Show(id, moment) => Some((*id, *moment)),
            _ => None,
        });
        if let Some((id, moment)) = destination {
            self.show(id, moment);
        } else if had_tasks && !self.pending() {
            self.mark_exercise();
        }
        self.pending()
    }

    /// Runs a task. Returns how many events it took, and whether it is done. A replay from a
    /// snapshot counts as the whole budget, so that a call of `work` begins only one.
    fn run_task(&mut self, task: PlaybackTask, budget: u32) -> (u32, bool) {
        match task {
            PlaybackTask::Record(id, far) => self.record(id, far, budget),
            PlaybackTask::Fork(place) => (budget, self.fork(place, budget)),
            PlaybackTask::Show(id, moment) => {
                self.show(id, moment);
                if std::mem::take(&mut self.opening) {
                    self.verify_check_value();
                }
                (budget, true)
            }
            PlaybackTask::SeekView => {
                (budget, self.branch_run_mut().play.run.continue_seek(budget))
            }
            PlaybackTask::FindMark(until) => self.find_mark(until, budget),
            PlaybackTask::FindCondition(condition, until) => {
                self.find_condition(&condition, until, budget)
            }
            PlaybackTask::Arrive => {
                self.arrive_at_stop();
                (1, true)
            }
            PlaybackTask::Execute(command) => (budget, self.execute_when_ready(command, budget)),
        }
    }

    /// Returns whether the command is done or has failed.
    fn execute_when_ready(&mut self, command: Command, budget: u32) -> bool {
        if !self.prepare(&command, budget) {
            return false;
        }
        if command.cancels_navigation() {
            self.cancel_navigation();
        }
        if let Err(error) = self.execute(command) {
            self.notice = Some(error.to_string());
        }
        true
    }

    /// Plays a branch on to `far`, step by step: it must end exactly there.
    fn record(&mut self, id: u32, far: Moment, budget: u32) -> (u32, bool) {
        let time_limit = self.time_limit();
        let capacity = self.event_capacity_left();
        let Some(branch_run) = self.branch_runs.iter_mut().find(|branch_run| branch_run.id == id)
        else {
            return (1, true);
        };
        let (begin, first) = (branch_run.play.run.head().spent(), branch_run.play.head_events());
        loop {
            let used = branch_run.play.run.head().spent().wrapping_sub(begin);
            if branch_run.play.run.head().position() >= far.events {
                branch_run.play.run.skip_silent(far.time);
                branch_run.end = branch_run
                    .end
                    .max(far.time.min(branch_run.play.run.next_due().unwrap_or(far.time)));
                branch_run.scan_marks();
                return (used, true);
            }
            if used >= budget {
                return (used, false);
            }
            let until = far.time.min(time_limit);
            let may_grow = branch_run.play.head_events() - first < capacity;
            let progress = if may_grow { branch_run.advance(until, 1) } else { Progress::Full };
            match progress {
                Progress::More => {}
                Progress::Done => return (used, true),
                Progress::Full => {
                    self.notify_full();
                    return (used, true);
                }
            }
        }
    }

    /// Goes to a time. What was not played yet is played first, in slices.
    pub(super) fn run_to(&mut self, time: Time) {
        self.skip_story_until(time);
        let (id, far) = (self.branch_run().id, Moment { events: u32::MAX, time });
        let beyond = self.end().time < time.min(self.time_limit());
        if beyond && !self.record(id, far, TICK_EVENTS).1 {
            self.tasks.push_back(PlaybackTask::Record(id, far));
            self.tasks.push_back(PlaybackTask::Show(id, far));
        }
        self.show(id, far);
    }

    /// Whether a scenario that is being opened has inputs of the user that were not repeated yet.
    /// None of them may be lost. The inputs that its file plans are not affected by a new one
    /// before them.
    pub(super) fn is_replaying_acts(&self) -> bool {
        let has_more = |id: u32| {
            self.branch_index(id).is_some_and(|place| {
                let run = &self.branch_runs[place].play.run;
                run.inputs()[run.inputs_done()..].iter().any(|input| input.after.is_some())
            })
        };
        self.opening
            && self.tasks.iter().any(|task| match task {
                PlaybackTask::Fork(_) => true,
                PlaybackTask::Record(id, _) => has_more(*id),
                _ => false,
            })
    }

    /// Ends a search or the way to another moment. The replay of the view and waiting commands go
    /// on.
    pub(super) fn cancel_navigation(&mut self) {
        self.tasks.retain(|task| matches!(task, PlaybackTask::SeekView | PlaybackTask::Execute(_)));
        self.opening = false;
    }

    /// Opens a branch of the scenario. Returns whether that is done or impossible.
    fn fork(&mut self, place: usize, budget: u32) -> bool {
        let Some(branch) = self.scenario.branches.get(place) else {
            return true;
        };
        let Some(parent) =
            self.branch_runs.iter().find(|branch_run| branch_run.id == branch.parent)
        else {
            return true;
        };
        let forked_at = parent.nearest_moment(parent.play.moment_of(branch.at));
        if !parent.play.run.replay_to(forked_at.events, budget) {
            return false;
        }
        let inherited_inputs = parent.play.inputs_done_at(forked_at.events);
        let mut inputs = parent.play.inputs();
        inputs.truncate(inherited_inputs);
        inputs.extend(branch.inputs.iter().cloned());
        // An input with an earlier time would act in a replay of the part that they share.
        if let Some(first) =
            inputs.get_mut(inherited_inputs).filter(|first| first.at <= forked_at.time)
        {
            let stored = parent.play.stored(self.scenario.counting, forked_at);
            first.after = first.after.max(Some(stored.events));
        }
        match parent.play.branch(forked_at.events, &inputs) {
            Ok(play) => {
                let branch_run = parent.fork(branch.id, forked_at, inherited_inputs, play);
                self.branch_runs.push(branch_run);
            }
            Err(error) => self.notice = Some(error.to_string()),
        }
        true
    }

    /// Shows a moment of a branch, or the nearest one that was played.
    fn show(&mut self, id: u32, moment: Moment) {
        self.current = self.branch_index(id).unwrap_or(self.current);
        // A moment without a number of events comes after all events up to its time.
        self.go(match moment.events {
            u32::MAX => self.moment_at(moment.time),
            _ => self.branch_run().play.moment_of(moment),
        });
    }

    /// Tells the user if the run is not the one that was saved.
    fn verify_check_value(&mut self) {
        if let Some(expected) = &self.scenario.check {
            let play = &self.branch_run().play;
            let found = play.check_text(self.scenario.counting, self.cursor.events);
            self.difference = self.scenario.difference(Some(found != *expected));
        }
    }

    pub(super) fn next_mark(&mut self) {
        self.playing = false;
        let events = self.cursor.events;
        let marks = self.branch_run().marks();
        let next = marks.iter().find(|(_, mark)| mark.moment.events > events);
        if let Some(moment) = next.map(|(_, mark)| mark.moment) {
            self.go(moment);
            return self.settle_on_step();
        }
        let end = self.end();
        self.go(end);
        let until = Time(self.cursor.time.0.saturating_add(MARK_SEARCH_MAX));
        let until = until.min(self.time_limit());
        self.tasks.push_back(PlaybackTask::FindMark(until));
    }

    fn find_mark(&mut self, until: Time, budget: u32) -> (u32, bool) {
        let capacity = self.event_capacity_left();
        let branch_run = self.branch_run_mut();
        let marks = branch_run.marks().len();
        let (begin, first) = (branch_run.play.run.head().spent(), branch_run.play.head_events());
        loop {
            let used = branch_run.play.run.head().spent().wrapping_sub(begin);
            let found = branch_run.marks().len() > marks;
            if found || used >= budget {
                self.cursor = branch_run.moment_after(branch_run.play.head_events());
                if found {
                    self.settle_on_step();
                }
                return (used, found);
            }
            let may_grow = branch_run.play.head_events() - first < capacity;
            let progress = if may_grow { branch_run.advance(until, 1) } else { Progress::Full };
            if progress != Progress::More {
                self.cursor = branch_run.end();
                if progress == Progress::Full {
                    self.notify_full();
                } else {
                    let (ids, scale) = (["lab-no-mark", "lab-no-mark-step"], self.time_scale());
                    let (id, until) = words::about_moment(ids, self.cursor.time, scale);
                    self.notice = Some(words::say(id, &[until]));
                }
                return (used, true);
            }
        }
    }
}

#[cfg(test)]
mod tests;
