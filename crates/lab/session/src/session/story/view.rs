//! What the page shows of a story.

use super::Story;
use super::progress::{AnswerState, StoryProgress};
use faultline_kernel::Time;
use faultline_scenario::sources::library;
use faultline_scenario::words::{say, translated};
use faultline_scenario::{LibraryRow, Question, Scenario, Step};

/// A story, as far as it was told.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct StoryView {
    /// What it shows, in a sentence or two.
    pub summary: String,
    /// The steps up to the current one, which is the last.
    pub steps: Vec<StepView>,
    /// The moments of all steps.
    pub moments: Vec<Time>,
    /// What the reader can do now.
    pub state: StoryPhase,
    /// The story to read after this one.
    pub next: Option<LibraryRow>,
    /// Whether nothing follows in the run: then there is nothing to go on with.
    pub run_is_over: bool,
}

/// What the reader can do now.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum StoryPhase {
    /// Continue with the next step.
    Continues,
    /// Answer the question of this step.
    Asks,
    /// This is the last step.
    Ended,
    /// The reader has intervened, or went on after the end. The flag says whether there is a way
    /// back to the story.
    Left(bool),
}

/// A step that was told.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct StepView {
    /// Its text.
    pub text: String,
    /// Its question.
    pub question: Option<QuestionView>,
    /// Its task.
    pub task: Option<TaskSummary>,
}

/// A question.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct QuestionView {
    /// The index of its step.
    pub step: usize,
    /// The question.
    pub text: String,
    /// The answers on offer.
    pub answers: Vec<String>,
    /// What the reader chose; `None` also if the run was opened after the question, or played
    /// through it.
    pub chosen: Option<usize>,
    /// The right answer and why it is right, when the run has said it. What is wrong with the
    /// chosen answer may follow.
    pub outcome: Option<(usize, String)>,
}

/// A task.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct TaskSummary {
    /// What to do.
    pub text: String,
    /// How many interventions are left, if there is a limit.
    pub interventions_left: Option<usize>,
    /// Whether it is done.
    pub done: bool,
}

impl StoryProgress {
    /// What the page shows at a step of the scenario's story, after so many interventions.
    pub fn view(
        &self,
        scenario: &Scenario,
        current: usize,
        interventions: usize,
        state: StoryPhase,
    ) -> StoryView {
        let told = self.steps.iter().enumerate().take(current + 1);
        let step_view = |(place, step): (usize, &Step)| StepView {
            text: translated(&step.text).to_owned(),
            question: step.question.as_ref().map(|it| self.question_view(place, it)),
            task: step.task.as_ref().map(|task| TaskSummary {
                text: translated(&task.text).to_owned(),
                interventions_left: task
                    .interventions_max
                    .map(|max| (max as usize).saturating_sub(interventions)),
                done: self.task_done,
            }),
        };
        StoryView {
            summary: translated(&scenario.summary).to_owned(),
            steps: told.map(step_view).collect(),
            moments: self.steps.iter().map(|step| step.at_us).collect(),
            state,
            next: [&scenario.title, &scenario.staging.known_as]
                .into_iter()
                .find_map(|title| library::row_after(&scenario.protocol, title)),
            run_is_over: false,
        }
    }

    /// Adds the verdict of a question that was passed over, if `now` is the moment of that verdict.
    /// A link to this moment then shows what its sender saw.
    pub fn with_verdict_at(
        &self,
        now: Time,
        mut story: StoryView,
        right_answer: &dyn Fn(&Question) -> usize,
    ) -> StoryView {
        let place = self.step_at(now);
        if story.state != StoryPhase::Left(true)
            && matches!(self.reply(place), AnswerState::Open | AnswerState::Skipped)
            && let Some(step) = self.steps.get(place).filter(|step| step.at_us < now)
            && let Some(question) = step.question.as_ref().filter(|it| it.decided_at() == now)
            && let Some(shown) = story.steps.get_mut(place).and_then(|it| it.question.as_mut())
        {
            shown.outcome = Some((right_answer(question), translated(&question.because).into()));
        }
        story
    }

    fn question_view(&self, place: usize, question: &Question) -> QuestionView {
        let (chosen, right) = match self.reply(place) {
            AnswerState::Given { chosen, right } => (chosen, right),
            AnswerState::Open | AnswerState::Skipped => (None, None),
        };
        let wrong = chosen.filter(|_| chosen != right);
        let mistake = wrong.and_then(|index| {
            let answer = question.answers.get(index)?;
            let reason = translated(answer.mistake.as_deref()?).to_owned();
            let answer = question.shown(answer).to_owned();
            Some(say("task-you-answered", &[("answer", answer.into()), ("reason", reason.into())]))
        });
        let reasons = [translated(&question.because), mistake.as_deref().unwrap_or_default()];
        QuestionView {
            step: place,
            text: translated(&question.text).to_owned(),
            answers: question.answers.iter().map(|it| question.shown(it).to_owned()).collect(),
            chosen,
            outcome: right.map(|right| (right, reasons.join(" ").trim().to_owned())),
        }
    }
}

impl Story<'_> {
    /// The story, if the scenario has one.
    #[must_use]
    pub fn view(self) -> Option<StoryView> {
        let view = || {
            let (step, state) = (self.current_step(), self.phase());
            self.reader.progress.view(
                self.timeline.opened_scenario(),
                step,
                self.interventions(),
                state,
            )
        };
        self.is_told().then(view)
    }

    pub(in crate::session) fn phase(self) -> StoryPhase {
        if self.waits_for_answer() {
            StoryPhase::Asks
        } else if !self.is_followed() {
            StoryPhase::Left(self.timeline.branch_run().id != 0)
        } else {
            match self.end() {
                Some(end) if self.timeline.now() < end => StoryPhase::Continues,
                Some(_) => StoryPhase::Ended,
                None => StoryPhase::Left(false),
            }
        }
    }
}
