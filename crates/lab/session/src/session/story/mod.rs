//! The reader of a story: how far they are, what they have answered, and how their task stands.

pub mod captions;
mod connections;
mod feedback;
pub mod moves;
pub mod open_task;
#[cfg(test)]
mod play_through_tests;
pub mod page_turn;
mod position;
mod presentation;
pub mod progress;
mod readers_cuts;
pub mod results;
#[cfg(test)]
pub(crate) mod tests;
pub(crate) mod task;
mod telling;
mod timing;
pub(crate) mod view;
mod what_if;

use crate::run::expectation_check;
use crate::session::story::open_task::CheckedRun;
use crate::session::story::progress::StoryProgress;
use crate::session::timeline::Timeline;
use faultline_kernel::Span;
use faultline_scenario::scenario::TIME_MAX;
use faultline_scenario::{Expectation, Input, Question, Scenario, Step};
use faultline_script::Plan;
use std::cell::{OnceCell, RefCell};

/// How long before a step of the story the event may be that it speaks of.
pub(super) const STEP_AFTER_EVENT_MAX: Span = Span::millis(10);

/// What the reader of a run's story has done and found out.
pub(super) struct StoryReader {
    progress: StoryProgress,
    /// Whether only the author's texts are shown, without the sentences between two steps.
    has_only_captions: bool,
    /// The gestures so far, of a move that needs several.
    gestures_made: Vec<Input>,
    /// How many inputs could be undone when the reader went on intervening after solving the task.
    moves_of_solution: Option<usize>,
    /// Whether the interventions are those of the author's solution.
    shows_solution: bool,
    /// Whether an attempt at the open task has failed, so that its hint stays for the next.
    has_missed_task: bool,
    /// Whether the interventions come from a receipt, which has their exact times.
    is_replayed: bool,
    /// The value of the task's slider in the story's own run, if the reader has moved it.
    first_slider_value: Option<u64>,
    /// What the script asks of the reader, once that was needed.
    plan: OnceCell<Plan>,
    checked: RefCell<CheckedRun>,
}

/// The reader of a story together with the timeline: where the story stands at the shown moment.
#[derive(Clone, Copy)]
pub struct Story<'a> {
    reader: &'a StoryReader,
    timeline: &'a Timeline,
    /// Whether time runs.
    playing: bool,
}

impl<'a> Story<'a> {
    pub(super) fn new(reader: &'a StoryReader, timeline: &'a Timeline, playing: bool) -> Self {
        Self { reader, timeline, playing }
    }

    /// The timeline on which it is read.
    pub(super) fn timeline(self) -> &'a Timeline {
        self.timeline
    }
}

impl StoryReader {
    /// A reader at the beginning of a story that is not told yet.
    pub(super) fn new(steps: Vec<Step>) -> Self {
        Self {
            progress: StoryProgress::new(steps),
            has_only_captions: false,
            gestures_made: Vec::new(),
            moves_of_solution: None,
            shows_solution: false,
            has_missed_task: false,
            is_replayed: false,
            first_slider_value: None,
            plan: OnceCell::new(),
            checked: RefCell::default(),
        }
    }

    /// The steps and the answers, which a swarm's story has too.
    pub(super) fn progress(&self) -> &StoryProgress {
        &self.progress
    }

    pub(super) fn progress_mut(&mut self) -> &mut StoryProgress {
        &mut self.progress
    }

    /// Changes from the story of the timeline to that of a scenario with the same run.
    pub(super) fn change_story(&mut self, timeline: &Timeline, scenario: &Scenario) {
        let own = timeline.opened_scenario();
        if scenario.script() != own.script() {
            self.plan.take();
            self.checked.take();
        }
        if scenario.has_steps_of(own) {
            self.progress.steps.clone_from(&scenario.steps);
        } else {
            let Self { plan, checked, first_slider_value, .. } =
                std::mem::replace(self, Self::new(scenario.steps.clone()));
            (self.plan, self.checked, self.first_slider_value) =
                (plan, checked, first_slider_value);
            self.progress.skip_until(timeline.now());
        }
    }

    /// Keeps what does not depend on the run, when this one takes the place of another.
    pub(super) fn take_over_from(&mut self, other: &Self) {
        self.has_only_captions = other.has_only_captions;
        self.has_missed_task = other.has_missed_task;
    }

    /// Shows what there is to read at this moment. Returns whether a playing run goes on by itself.
    pub(super) fn arrive(&mut self, timeline: &Timeline) -> bool {
        let (about, play) = (timeline.about(), &timeline.branch_run().play);
        let comes_true =
            |expected: &Expectation| expectation_check::why_unmet(expected, about, play).is_none();
        let right_answer = |question: &Question| question.right_answer(comes_true);
        self.progress.arrive(timeline.now(), right_answer)
    }

    /// Forgets the gestures of a move that was not completed.
    pub(super) fn forget_gestures(&mut self) {
        self.gestures_made.clear();
    }

    /// Tells the story to a receipt, which answers no question.
    pub(super) fn begin_replay(&mut self) {
        self.progress.tell();
        self.is_replayed = true;
        self.progress.skip_until(TIME_MAX);
    }

    /// Hands the story back to a reader who is this far in it.
    pub(super) fn end_replay(&mut self, progress: StoryProgress) {
        (self.progress, self.is_replayed) = (progress, false);
    }

    /// Whether the interventions are those of the author's solution.
    pub(super) fn shows_solution(&self) -> bool {
        self.shows_solution
    }

    /// Whether the interventions come from a receipt.
    pub(super) fn is_replayed(&self) -> bool {
        self.is_replayed
    }

    /// Notes that the task of a step is solved at this moment. The interventions are kept as its
    /// solution, unless they are the author's.
    pub(super) fn note_solution(&mut self, timeline: &Timeline, step: usize) {
        if !self.shows_solution {
            self.progress.achieved.keep_solution(timeline, step);
        }
        (self.progress.task_done, self.moves_of_solution) = (true, None);
    }

    /// Before an intervention: once an open task is solved, further ones are a what-if.
    pub(super) fn note_solved_task(&mut self, timeline: &Timeline, playing: bool) {
        let story = Story::new(self, timeline, playing);
        let is_solved = self.progress.task_done && story.is_in_open_task() && !story.is_followed();
        let moves = self.moves_of_solution.unwrap_or(timeline.undoable_moments().len());
        self.moves_of_solution = is_solved.then_some(moves);
    }

    /// Notes that an attempt at the open task has failed.
    pub(super) fn note_miss(&mut self) {
        self.has_missed_task = true;
    }

    /// Lets the task count as not done.
    pub(super) fn reopen_task(&mut self) {
        self.progress.task_done = false;
    }

    /// Sets whether the interventions are those of the author's solution.
    pub(super) fn set_shows_solution(&mut self, shows_solution: bool) {
        self.shows_solution = shows_solution;
    }

    /// Forgets what was said about an attempt that has been taken back.
    pub(super) fn forget_attempt(&mut self) {
        self.checked.get_mut().feedback.take();
        self.shows_solution = false;
    }
}
