//! What a reader has done in the story of one session.

use super::achievements::{Achievements, AtStep};
use super::identity::StoryIdentity;
use super::{Solution, recognition};
use crate::Session;
use faultline_scenario::{Scenario, script};
use std::ops::Deref;

/// What a reader has done in a story since it was opened.
#[derive(Clone, PartialEq, Debug)]
pub struct StoryResult {
    /// The key of the story in a course: its name if the library has it. See [`Self::in_item`].
    pub key: String,
    /// Its title.
    pub title: String,
    /// Its questions, in their order.
    pub questions: Vec<QuestionResult>,
    /// Its tasks, in their order.
    pub tasks: Vec<TaskResult>,
    /// Whether its last step was reached.
    pub ended: bool,
    /// What tells the story from others, and from other editions of itself.
    pub identity: StoryIdentity,
}

/// A question, and the first answer to it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct QuestionResult {
    /// The index of its step.
    pub step: usize,
    /// The question.
    pub text: String,
    /// The index of the answer that was chosen first.
    pub chosen: Option<usize>,
    /// The index of the right answer, once one was chosen and the run has decided.
    pub right: Option<usize>,
}

/// A task, and how it was solved.
#[derive(Clone, PartialEq, Debug)]
pub struct TaskResult {
    /// The index of its step.
    pub step: usize,
    /// What to do.
    pub text: String,
    /// The latest solution. It stays if the reader takes it back.
    pub solution: Option<Solution>,
}

/// What a result needs to know about an item of a course.
pub trait CourseItem {
    /// The key under which its results are stored.
    fn key(&self) -> &str;
    /// Its story, unless that comes from the library.
    fn own_scenario(&self) -> Option<&Scenario>;
}

impl<Pointer: Deref<Target: CourseItem>> CourseItem for Pointer {
    fn key(&self) -> &str {
        (**self).key()
    }

    fn own_scenario(&self) -> Option<&Scenario> {
        (**self).own_scenario()
    }
}

impl StoryResult {
    /// One point for each right answer and each solved task.
    #[must_use]
    pub fn score(&self) -> usize {
        let right = self.questions.iter().filter(|it| it.right.is_some() && it.right == it.chosen);
        right.count() + self.tasks.iter().filter(|task| task.solution.is_some()).count()
    }

    /// The highest score.
    #[must_use]
    pub fn max(&self) -> usize {
        self.questions.len() + self.tasks.len()
    }

    /// The same result under the key of this item of a course, if the item carries this story.
    #[must_use]
    pub fn in_item(self, item: &impl CourseItem) -> Self {
        let carried = item.own_scenario().map(StoryIdentity::of);
        match carried.is_some_and(|it| it.own_key == self.identity.own_key) {
            true => Self { key: item.key().to_owned(), ..self },
            false => self,
        }
    }

    /// The same result without the right answers, for graded homework.
    #[must_use]
    pub fn without_key(mut self) -> Self {
        self.questions.iter_mut().for_each(|question| question.right = None);
        self
    }
}

impl Achievements {
    /// The result, given the story in which this was achieved; `None` if that has no steps.
    #[must_use]
    pub fn result(self, scenario: &Scenario) -> Option<StoryResult> {
        scenario.steps.first()?;
        let (mut questions, mut tasks) = (Vec::new(), Vec::new());
        for (step, (written, achieved)) in scenario.steps.iter().zip(self.steps).enumerate() {
            let AtStep { chosen, right, solution } = achieved;
            if let Some(question) = &written.question {
                questions.push(QuestionResult { step, text: question.text.clone(), chosen, right });
            }
            if let Some(task) = &written.task
                && script::has_graded_task(scenario, step)
            {
                tasks.push(TaskResult { step, text: task.text.clone(), solution });
            }
        }
        let identity = StoryIdentity::of(scenario);
        let key =
            recognition::original(scenario).map_or_else(|| identity.own_key.clone(), |it| it.0);
        let (title, ended) = (scenario.title.clone(), self.has_ended);
        Some(StoryResult { key, title, questions, tasks, ended, identity })
    }
}

/// What the reader has done in the story; `None` if the scenario has none. Call it when
/// [`crate::Story::results_revision`] has changed.
#[must_use]
pub fn of_session(session: &Session) -> Option<StoryResult> {
    Achievements::of(session).result(session.timeline().opened_scenario())
}
