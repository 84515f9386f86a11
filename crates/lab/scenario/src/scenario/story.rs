//! The story of a scenario: steps at which the run waits for the reader, questions that the run
//! answers, and tasks that the simulator marks.

pub(crate) mod task;
pub mod pointer;
pub mod task_rules;

use crate::catalogue::words::translated;
use crate::scenario::expectation::Expectation;
use crate::scenario::input_validation::check_time;
use crate::scenario::staging::{HIDDEN_PARTS, NAME_CHARS_MAX, check_line};
use crate::{Error, Scenario};
use faultline_kernel::{ProtocolInfo, Time};
use faultline_picture::{HIDDEN_BRIEF, HIDDEN_FIELD, HIDDEN_LABEL, HIDDEN_MESSAGE, KEPT_LANE};
use pointer::Pointer;
use serde::{Deserialize, Deserializer, Serialize};
use std::ops::RangeBounds;
use task::Task;

/// How many steps a story may have.
pub const STEPS_MAX: usize = 200;
/// How many answers a question may offer.
const ANSWERS_MAX: usize = 6;
/// How many parts a step may hide, and how many characters the name of one or a button has at most.
const HIDDEN_MAX: usize = 64;
const WORDS_CHARS_MAX: usize = 48;

/// A step of a story: what there is to say about a moment.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Step {
    /// The moment. The run stops there until the reader goes on.
    pub at_us: Time,
    /// What happened, and why.
    pub text: String,
    /// What it points at in the picture.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub point: Option<Pointer>,
    /// The id of its own view, which is empty for the usual one.
    #[serde(default, skip_serializing_if = "Option::is_none", deserialize_with = "read_focus")]
    pub focus: Option<String>,
    /// What its picture and the way to it leave out.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub hide: Vec<String>,
    /// What the button that goes on from it says, unless that is the usual word.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub button: Option<String>,
    /// The text that asks the reader to perform the next action of the script.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub your_move: Option<String>,
    /// See [`Scenario::story_begin`]. It counts only in the first step.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub begin_us: Option<Time>,
    /// What the reader is asked before the run goes on.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub question: Option<Question>,
    /// What the reader should bring about.
    #[serde(rename = "exercise", default, skip_serializing_if = "Option::is_none")]
    pub task: Option<Task>,
}

/// A question about what happens next. The run answers it: the right answer is written nowhere.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Question {
    /// The question.
    pub text: String,
    /// The text by which stored results know it; empty if that is its own.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub known_as: String,
    /// The answers on offer.
    pub answers: Vec<PossibleOutcome>,
    /// Why it is so, shown when the run has answered.
    pub because: String,
}

/// An answer on offer.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct PossibleOutcome {
    /// The answer.
    pub text: String,
    /// The text by which stored results know it; empty if that is its own.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub known_as: String,
    /// It is right if this comes true. Without it, it is right if no other answer is.
    #[serde(rename = "if", default, skip_serializing_if = "Option::is_none")]
    pub condition: Option<Expectation>,
    /// What is said to a reader who chooses it when it is wrong.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub mistake: Option<String>,
}

/// The id of a view may be written in any case.
fn read_focus<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Option<String>, D::Error> {
    Ok(Option::<String>::deserialize(deserializer)?.map(|id| id.to_ascii_lowercase()))
}

impl PossibleOutcome {
    /// An answer that is right if the condition comes true.
    #[must_use]
    pub fn new(text: String, condition: Option<Expectation>) -> Self {
        Self { text, condition, ..Self::default() }
    }
}

impl Question {
    /// Which answer is right in a run that was played to [`Self::decided_at`].
    pub fn right_answer(&self, comes_true: impl Fn(&Expectation) -> bool) -> usize {
        let is_right =
            |answer: &PossibleOutcome| answer.condition.as_ref().is_some_and(&comes_true);
        let otherwise = || self.answers.iter().position(|answer| answer.condition.is_none());
        let last = self.answers.len().saturating_sub(1);
        self.answers.iter().position(is_right).or_else(otherwise).unwrap_or(last)
    }

    /// The moment at which the run has answered it.
    #[must_use]
    pub fn decided_at(&self) -> Time {
        let conditions = self.answers.iter().filter_map(|answer| answer.condition.as_ref());
        conditions.map(|condition| condition.at_us).max().unwrap_or_default()
    }

    /// Checks a question that is asked at `asked` and must be answered by `end`.
    pub fn check(
        &self,
        asked: Time,
        end: Option<Time>,
        about: &ProtocolInfo,
        members: usize,
    ) -> Result<(), Error> {
        if !(2..=ANSWERS_MAX).contains(&self.answers.len()) {
            let message = format!("a question has two to {ANSWERS_MAX} answers");
            return Err(Error::new(message).within("answers"));
        }
        let mut is_otherwise = false;
        for (place, answer) in self.answers.iter().enumerate() {
            let checked = match &answer.condition {
                Some(condition) => condition.check(about, members),
                None if !std::mem::replace(&mut is_otherwise, true) => Ok(()),
                None => Err(Error::new("only one answer may leave it out")),
            };
            checked.map_err(|error| error.within("if").within(place).within("answers"))?;
        }
        let decided = self.decided_at();
        if decided <= asked || end.is_some_and(|end| decided > end) {
            let message = "the run must answer after this step and before the next one ends";
            return Err(Error::new(message).within("answers"));
        }
        Ok(())
    }

    /// An answer in the language of its question. Another story may have the same short answer.
    pub fn shown<'a>(&self, answer: &'a PossibleOutcome) -> &'a str {
        if translated(&self.text) == self.text { &answer.text } else { translated(&answer.text) }
    }
}

impl Step {
    /// A step that has only a text.
    #[must_use]
    pub fn new(at_us: Time, text: String) -> Self {
        Self { at_us, text, ..Self::default() }
    }

    /// The same moment, text, question and task, without presentation, feedback or further rules.
    pub fn bare(&self) -> Self {
        let answer =
            |it: &PossibleOutcome| PossibleOutcome::new(it.text.clone(), it.condition.clone());
        let question = self.question.as_ref().map(|question| Question {
            text: question.text.clone(),
            known_as: String::new(),
            answers: question.answers.iter().map(answer).collect(),
            because: question.because.clone(),
        });
        let task = self.task.as_ref().map(|task| Task {
            text: task.text.clone(),
            interventions_max: task.interventions_max,
            goal: task.goal.bare(),
            ..Task::default()
        });
        Self { question, task, ..Self::new(self.at_us, self.text.clone()) }
    }

    /// Leaves out what it cannot have at its time, in a run with so many nodes.
    pub fn fit(&mut self, members: usize) {
        self.point = self.point.take().and_then(|point| point.among(members));
        self.begin_us.take_if(|begin| *begin > self.at_us);
        if let Some(Task { start_us, goal, .. }) = &mut self.task {
            start_us.take_if(|start| *start > self.at_us);
            goal.down = goal.down.map(|down| down.min(members));
            goal.up.retain(|node| node.index() < members);
            goal.up.truncate(members);
        }
    }

    /// The last moment that it is about: its own, or that at which its question is decided.
    pub fn last_moment(&self) -> Time {
        self.at_us.max(self.question.as_ref().map(Question::decided_at).unwrap_or_default())
    }
}

impl Scenario {
    /// The moment of its last step, or at which the question of that step is decided.
    #[must_use]
    pub fn story_end(&self) -> Option<Time> {
        self.steps.last().map(Step::last_moment)
    }

    /// When its story begins, if what happens before that is set-up, which pictures leave out.
    /// Unlike `open_us`, this stays the same in a link to a later moment.
    #[must_use]
    pub fn story_begin(&self) -> Option<Time> {
        self.steps.first()?.begin_us
    }

    /// What the step with this index points at.
    #[must_use]
    pub fn pointer(&self, step: usize) -> Option<&Pointer> {
        self.steps.get(step)?.point.as_ref()
    }

    /// Removes the steps with these indices. The view stays the same, although the meaning of an
    /// empty focus depends on whether any step points.
    pub fn remove_steps(&mut self, range: impl RangeBounds<usize>) {
        let view = self.view_and_subject().0.to_owned();
        self.steps.drain(range);
        if self.view_and_subject().0 != view {
            self.staging.focus = self.focus_for(&view);
        }
    }

    /// Whether another scenario has the same steps, as far as [`Step::bare`] keeps them.
    pub fn has_steps_of(&self, other: &Self) -> bool {
        self.steps.iter().map(Step::bare).eq(other.steps.iter().map(Step::bare))
    }

    /// Removes `known_as` from all questions and answers.
    pub fn drop_known_as_of_steps(&mut self) {
        for question in self.steps.iter_mut().filter_map(|step| step.question.as_mut()) {
            question.known_as.clear();
            for answer in &mut question.answers {
                answer.known_as.clear();
            }
        }
    }

    /// Whether a step has a task whose goal is in the script. Only the last one can.
    pub fn has_open_task(&self, step: usize) -> bool {
        step + 1 == self.steps.len()
            && self.script().is_some()
            && self.steps[step].task.as_ref().is_some_and(|task| task.goal.in_script)
    }
}

/// Checks the steps of a story.
pub(crate) fn check_steps(
    scenario: &Scenario,
    about: &ProtocolInfo,
    members: usize,
) -> Result<(), Error> {
    let steps = &scenario.steps;
    if steps.len() > STEPS_MAX {
        return Err(Error::new(format!("at most {STEPS_MAX} are allowed")));
    }
    for (place, step) in steps.iter().enumerate() {
        let next = steps.get(place + 1).map(|next| next.at_us);
        check_step(step, next, about, members).map_err(|error| error.within(place))?;
        if let Some(task) = &step.task
            && !(scenario.has_open_task(place) && task.goal.bare() == task::Goal::default())
        {
            task.check(about).map_err(|error| error.within("exercise").within(place))?;
        }
        if let Some(pointer) = &step.point {
            pointer.check(members).map_err(|error| error.within("point").within(place))?;
        }
        if let Some(view) = step.focus.as_deref().filter(|view| !view.is_empty()) {
            check_line(view, NAME_CHARS_MAX)
                .map_err(|error| error.within("focus").within(place))?;
        }
        check_hidden(&step.hide).map_err(|error| error.within("hide").within(place))?;
        if let Some(words) = &step.button {
            check_line(words, WORDS_CHARS_MAX)
                .map_err(|error| error.within("button").within(place))?;
        }
        if step.begin_us > Some(step.at_us) {
            return Err(Error::new("it is after the step").within("begin_us").within(place));
        }
        if let Some(task) = &step.task {
            let checked = task.check_rules(step.at_us, members);
            checked.map_err(|error| error.within("exercise").within(place))?;
        }
    }
    Ok(())
}

/// A story may be played under another protocol, so any id of a message or a field is accepted.
fn check_hidden(hidden: &[String]) -> Result<(), Error> {
    let is_known = |name: &String| {
        let has_id = [HIDDEN_MESSAGE, HIDDEN_FIELD, HIDDEN_LABEL, HIDDEN_BRIEF, KEPT_LANE]
            .iter()
            .any(|it| name.starts_with(it));
        (has_id && name.len() <= WORDS_CHARS_MAX) || HIDDEN_PARTS.split(' ').any(|it| it == name)
    };
    if hidden.len() <= HIDDEN_MAX && hidden.iter().all(is_known) {
        return Ok(());
    }
    let parts = HIDDEN_PARTS.replace(' ', ", ");
    Err(Error::new(
        ["a step can hide ", &parts, ", brief:ID, label:ID, message:ID, only-lane:ID and field:ID"]
            .concat(),
    ))
}

fn check_step(
    step: &Step,
    next: Option<Time>,
    about: &ProtocolInfo,
    members: usize,
) -> Result<(), Error> {
    check_time("at_us", Some(step.at_us))?;
    if next.is_some_and(|next| next < step.at_us) {
        return Err(Error::new("the next step is earlier").within("at_us"));
    }
    if let Some(question) = &step.question {
        let checked = question.check(step.at_us, next, about, members);
        checked.map_err(|error| error.within("question"))?;
    }
    Ok(())
}
