//! What a reader has achieved in a story: first answers, solutions of tasks, and the end. The
//! session only keeps it; `results/` makes a result of it.

use super::Story;
use super::progress::StoryProgress;
use crate::run::expectation_check;
use crate::session::timeline::Timeline;
use faultline_kernel::Time;
use faultline_picture::Moment;
use faultline_scenario::Question;
use faultline_scenario::scenario::TIME_MAX;
use faultline_sim::{Counting, ScheduledInput};
use serde_json::Value;

/// The interventions that solved a task. Its positions count steps, so that no later note of a
/// protocol moves them.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Solution {
    /// The interventions of the reader, in their order. It has none if they were too many to keep.
    pub interventions: Vec<ScheduledInput<Value>>,
    /// The moment at which the goal held.
    pub moment: Moment,
}

impl Solution {
    /// The reader's interventions up to the shown moment.
    pub(in crate::session) fn until_now(timeline: &Timeline) -> Self {
        let mut interventions = timeline.inputs_until_now();
        interventions.retain(|input| input.after.is_some());
        let moment = timeline.branch_run().play.stored(Counting::Steps, timeline.moment());
        Self { interventions, moment }
    }
}

/// What stays of the reader's work, for each step.
#[derive(Clone, Debug)]
pub(crate) struct Achieved {
    pub(crate) first_answers: Vec<Option<usize>>,
    /// The latest solution.
    pub(crate) solutions: Vec<Option<Solution>>,
    times_solved: u32,
}

impl Achieved {
    pub(super) fn new(steps: usize) -> Self {
        let solutions = (0..steps).map(|_| None).collect();
        Self { first_answers: vec![None; steps], solutions, times_solved: 0 }
    }

    /// Keeps the interventions up to the shown moment as the solution of a step's task.
    pub(super) fn keep_solution(&mut self, timeline: &Timeline, step: usize) {
        self.solutions[step] = Some(Solution::until_now(timeline));
        self.times_solved += 1;
    }
}

/// A story, and how far its own run was played.
#[derive(Clone, Copy)]
pub struct Reading<'a> {
    /// What the reader has answered and solved.
    pub story: &'a StoryProgress,
    /// The latest time that the reader has seen.
    pub reached: Time,
}

impl Reading<'_> {
    pub(crate) fn has_ended(self) -> bool {
        self.story.last_stop().is_some_and(|end| end <= self.reached)
    }

    pub(crate) fn has_decided(self, question: &Question) -> bool {
        question.decided_at() <= self.reached
    }

    /// Counts the answers, those that the run has decided, the solutions and the end.
    pub fn revision(self) -> u32 {
        let mut count = self.story.achieved.times_solved + u32::from(self.has_ended());
        for (answer, step) in self.story.achieved.first_answers.iter().zip(&self.story.steps) {
            if let (Some(_), Some(question)) = (answer, &step.question) {
                count += 1 + u32::from(self.has_decided(question));
            }
        }
        count
    }
}

impl<'a> Story<'a> {
    /// A number that changes when the result of the story does. It is 0 as long as the reader has
    /// achieved nothing.
    #[must_use]
    pub fn results_revision(self) -> u32 {
        self.reading().revision()
    }

    /// What the reader has achieved in the story.
    pub(crate) fn reading(self) -> Reading<'a> {
        let played = self.timeline.branch_runs()[0].end().time;
        let is_over = self.timeline.opened_scenario().until_us.is_some_and(|until| until <= played);
        // A link may have interventions in its trunk. What follows them is not the story's run.
        let changed =
            self.timeline.branch_runs()[0].play.run.inputs().iter().find(|it| it.after.is_some());
        let own_until = changed.map_or(TIME_MAX, |input| input.at);
        Reading {
            story: &self.reader.progress,
            reached: own_until.min(if is_over { TIME_MAX } else { played }),
        }
    }

    /// Which answer is right, once `reading` has reached the moment that decides it.
    pub fn right_answer(self, question: &Question) -> usize {
        let trunk = &self.timeline.branch_runs()[0].play;
        question.right_answer(|expected| {
            expectation_check::why_unmet(expected, self.timeline.about(), trunk).is_none()
        })
    }
}
