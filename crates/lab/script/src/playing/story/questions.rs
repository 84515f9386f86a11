//! Collects the lines of a question, and lets the run answer it.

use super::super::judging::{self, Verdict};
use super::{Stage, Story};
use crate::base::limits::ANSWERS_MAX;
use crate::base::report::{Remark, RemarkKind};
use crate::base::wording::time_text;
use crate::reading::conditions::Condition;
use crate::reading::outcomes;
use crate::reading::statement::StoryLine;
use faultline_kernel::Time;
use serde_json::{Value, json};

/// A question that the run has not answered yet.
pub(super) struct OpenQuestion<'a> {
    pub(super) line: usize,
    step: usize,
    answers: Vec<Answer<'a>>,
}

struct Answer<'a> {
    line: usize,
    /// Its table in the scenario. It has its `if` already if that names a time.
    table: Value,
    condition: Option<&'a Condition>,
}

impl Answer<'_> {
    fn is_otherwise(&self) -> bool {
        self.condition.is_none() && self.table["if"].is_null()
    }
}

impl<'a> OpenQuestion<'a> {
    pub(super) fn new(line: usize, step: usize) -> Self {
        Self { line, step, answers: Vec::new() }
    }

    pub(super) fn add(&mut self, line: usize, answer: &'a StoryLine) {
        let (table, condition) = match answer {
            StoryLine::Answer(text, condition) => (json!({ "text": text }), condition.as_ref()),
            StoryLine::TimedAnswer(text, keys) => (json!({ "text": text, "if": keys }), None),
            _ => return,
        };
        self.answers.push(Answer { line, table, condition });
    }

    /// When it is decided, if its answers say so. Otherwise that is at the next caption.
    pub(super) fn own_time(&self) -> Option<Time> {
        let times = self.answers.iter().filter_map(|it| it.table["if"]["at_us"].as_u64());
        times.max().filter(|time| *time > 0).map(Time)
    }

    /// The index of the answer that is right now; `None` if that cannot be checked.
    fn right_answer(&self, stage: &mut Stage<'_>) -> Result<Option<usize>, Remark> {
        let mut right = None;
        for (index, Answer { line, condition, .. }) in self.answers.iter().enumerate() {
            let Some(condition) = condition else { continue };
            match judging::check(stage, *line, condition)? {
                Verdict::Holds => right = right.or(Some(index)),
                Verdict::False(_) => {}
                Verdict::Uncheckable(reason) => {
                    stage.verdicts.push(judging::uncheckable(*line, &reason));
                    return Ok(None);
                }
            }
        }
        let none = || Remark::error(self.line, "none of the answers is right at the next caption");
        right.or(self.answers.iter().position(Answer::is_otherwise)).map(Some).ok_or_else(none)
    }
}

impl Story<'_> {
    /// Keeps the words by which results know the title, question or answer of the line above.
    pub(super) fn set_known_as(
        &mut self,
        above: Option<&StoryLine>,
        text: &str,
    ) -> Result<(), &'static str> {
        let table = match (above, &mut self.question) {
            (Some(StoryLine::Title(_)), _) => &mut self.keys,
            (Some(StoryLine::Question(_)), Some(it)) => &mut self.steps[it.step]["question"],
            (Some(StoryLine::Answer(..) | StoryLine::TimedAnswer(..)), Some(question)) => {
                &mut question.answers.last_mut().ok_or("there is no answer above it")?.table
            }
            (Some(StoryLine::Task(_)), _) => {
                return Err("a task needs no “known_as”: its results do not depend on its words");
            }
            _ => return Err("“known_as” belongs directly below a title, a question or an answer"),
        };
        table["known_as"] = text.into();
        Ok(())
    }

    /// Keeps what is said to those who choose the last answer.
    pub(super) fn explain_answer(&mut self, text: &str) -> Result<(), &'static str> {
        let answer = self.question.as_mut().and_then(|question| question.answers.last_mut());
        let answer = answer.filter(|it| self.steps_here > 0 && it.table["mistake"].is_null());
        let answer =
            answer.ok_or("a mistake belongs below a task, or alone below a wrong answer")?;
        answer.table["mistake"] = text.into();
        Ok(())
    }

    /// Lets the run answer the open question, if there is one, by the time of the next step.
    ///
    /// A scenario's own conditions cannot say all that those of a script can. So an answer without
    /// a time is checked here, and gets a condition that is always true or never.
    pub(super) fn decide(
        &mut self,
        has_moved: bool,
        at: Time,
        stage: &mut Stage<'_>,
    ) -> Result<(), Remark> {
        let Some(mut question) = self.question.take() else { return Ok(()) };
        let (line, step) = (question.line, &mut self.steps[question.step]);
        let refuse = |text: &str| Err(Remark::error(line, text));
        let (asked, own_time) = (Time(step["at_us"].as_u64().unwrap_or(0)), question.own_time());
        if !(2..=ANSWERS_MAX).contains(&question.answers.len()) {
            return refuse("a question needs two to six answers, each as in “- Yes if no leader”");
        }
        if own_time.is_none() && !(has_moved && asked < at) {
            return refuse("an action has to follow a question, so that the run can answer it");
        }
        if question.answers.iter().filter(|answer| answer.is_otherwise()).count() > 1 {
            return refuse("only one answer may be without “if”");
        }
        if let Some(time) = own_time {
            if question.answers.iter().any(|answer| answer.condition.is_some()) {
                return refuse("either all conditions of a question end in a time, or none does");
            }
            if time <= asked || at < time {
                let (what, then) = match time <= asked {
                    true => ("it is not asked until", asked),
                    false => ("the next caption comes before that, at", at),
                };
                let [time, then] = [time, then].map(time_text);
                return refuse(&format!("this question is decided at {time}, but {what} {then}"));
            }
        } else if let Some(right) = question.right_answer(stage)? {
            if let Some(it) =
                question.answers.get(right).filter(|it| it.table["mistake"].is_string())
            {
                let text = "this answer is right, so its “mistake” is never shown".to_owned();
                stage.verdicts.push(Remark::new(it.line, RemarkKind::Warning, text));
            }
            for (index, answer) in question.answers.iter_mut().enumerate() {
                answer.table["if"] = outcomes::constant(self.cast, at.0, index == right);
            }
        } else {
            // No answer can be called right, so the reader is not asked.
            step["question"] = Value::Null;
            return Ok(());
        }
        step["question"]["answers"] = question.answers.into_iter().map(|it| it.table).collect();
        Ok(())
    }
}
