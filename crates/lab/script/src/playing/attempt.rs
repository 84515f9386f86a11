//! Watches a run for the goal of a task. A reader's run and an author's solution are
//! checked by this same code.

use super::judging::{self, Tense};
use super::mistakes::Matcher;
use super::stage::Stage;
use super::start;
use super::task_draft::TaskDraft;
use crate::base::fact::Fact;
use crate::base::lab::Lab;
use crate::base::limits::ATTEMPT_WORK_MAX;
use crate::base::plan::GESTURE;
use crate::reading::conditions::Claim;
use crate::reading::statement::{Statement, StoryLine};
use crate::reading::task_lines::Goal;
use crate::reading::{self, Script};
use faultline_kernel::{Span, Time};
use faultline_sim::{Input, Run};
use serde_json::Value;

/// A run in which the reader has intervened.
pub(super) struct Attempt<'a> {
    pub(super) stage: Stage<'a>,
    pub(super) matcher: Matcher<'a>,
    /// The parts of the goal, each with the time since which it has held.
    goals: Vec<(&'a Goal, Option<Time>)>,
    /// From when on the run is the reader's doing. A slider changes all of it.
    begins: Time,
    /// See [`TaskDraft::horizon`].
    pub(super) horizon: Span,
    /// What is true instead of the goal; `None` once that is reached.
    pub(super) lacks: Option<String>,
}

/// Which task is watched, and when.
#[derive(Clone, Copy)]
pub struct Watch {
    /// How many tasks come after it.
    pub later_tasks: usize,
    /// When it is set.
    pub set_at: Time,
    /// From when on its goal counts.
    pub from: Time,
}

/// What a script says about a reader's attempt at one of its tasks.
#[derive(Clone, Copy)]
pub enum Verdict {
    /// The goal is reached at this time.
    Reached(Time),
    /// It is not reached while it counts.
    Missed,
    /// The run could not be watched to the end.
    Unchecked,
}

impl Verdict {
    /// When the goal is reached, if it is.
    #[must_use]
    pub fn reached_at(self) -> Option<Time> {
        if let Self::Reached(time) = self { Some(time) } else { None }
    }
}

/// The lines below the task that so many others follow, each with its number.
pub(super) fn task_lines<'a>(
    script: &'a Script<'_>,
    later_tasks: usize,
) -> Vec<(usize, &'a StoryLine)> {
    let told = Vec::from_iter(script.lines.iter().filter_map(|line| match &line.statement {
        Ok(Statement::Story(told)) => Some((line.number, told)),
        _ => None,
    }));
    let mut tasks = told.rsplit(|(_, line)| matches!(line, StoryLine::Task(_)));
    tasks.nth(later_tasks).unwrap_or_default().to_vec()
}

impl<'a> Attempt<'a> {
    /// Plays a run until it is watched. It starts anew, because conditions also ask about the past.
    pub(super) fn new(script: &'a Script<'a>, run: Run, watch: Watch) -> Result<Self, String> {
        let mut attempt = Self::unplayed(script, run, watch)?;
        attempt.stage.play_until(watch.from)?;
        Ok(attempt)
    }

    pub(super) fn unplayed(script: &'a Script<'a>, run: Run, watch: Watch) -> Result<Self, String> {
        let (_, mut stage) = start::start(script, &script.lines).map_err(|error| error.text)?;
        stage.run = run;
        let (mut goals, mut begins) = (Vec::new(), watch.set_at);
        let mut draft = TaskDraft::new(0, "");
        for (_, line) in task_lines(script, watch.later_tasks) {
            draft.add(line)?;
            match line {
                StoryLine::Goal(goal) => goals.push((goal, None)),
                StoryLine::Slider(_) => begins = Time::ZERO,
                _ => {}
            }
        }
        let horizon = draft.horizon();
        let matcher = Matcher::new(&script.mistakes);
        Ok(Self {
            stage,
            matcher,
            goals,
            begins,
            horizon,
            lacks: Some("it makes no move".to_owned()),
        })
    }

    /// Plays an unplayed run, and watches it between two times. `None` if the task has no goal.
    fn verdict(mut self, from: Time, until: Time) -> Option<Verdict> {
        self.goals.first()?;
        self.stage.work_max = ATTEMPT_WORK_MAX;
        Some(match self.stage.play_until(from).and_then(|()| self.watch(until)) {
            Err(_) => Verdict::Unchecked,
            Ok(()) if self.lacks.is_some() => Verdict::Missed,
            Ok(()) => Verdict::Reached(self.stage.now),
        })
    }

    /// Makes a move at this moment.
    pub(super) fn intervene(&mut self, input: &Input<Value>) -> Result<(), String> {
        self.matcher.note(&mut self.stage, input);
        let (cast, now) = (self.stage.cast, self.stage.now);
        let (input, events) = (
            cast.lab.decode(cast.about().id, input, cast.names.len())?,
            self.stage.run.log().len(),
        );
        self.stage.run.intervene(now, input);
        self.stage.observe(events);
        self.stage.play_until(now + GESTURE)?;
        self.goals.iter_mut().for_each(|(_, since)| *since = None);
        self.watch(self.stage.now)
    }

    /// Plays on until the goal is reached, but not beyond a time.
    pub(super) fn watch(&mut self, until: Time) -> Result<(), String> {
        loop {
            let due = self.check()?;
            if self.lacks.is_none() || self.stage.now >= until {
                return Ok(());
            }
            let next = self.stage.next_due().into_iter().chain(due).fold(until, Time::min);
            self.stage.play_until(next.max(self.stage.now + Span(1)))?;
        }
    }

    /// Plays on after the goal was reached. If that stops holding by a time, returns what is true
    /// instead.
    pub(super) fn relapse(&mut self, until: Time) -> Option<String> {
        while self.lacks.is_none() {
            let next = self.stage.next_due().filter(|next| *next <= until)?;
            self.stage.play_until(next.max(self.stage.now + Span(1))).ok()?;
            self.check().ok()?;
        }
        self.lacks.clone()
    }

    /// What is true now instead of the parts of the goal that do not hold, for the reader.
    pub(super) fn shortfall(&mut self) -> Result<Vec<Fact>, String> {
        let (mut facts, mut holds) = (Vec::new(), true);
        for (goal, _) in &self.goals {
            if objection(&mut self.stage, goal, self.begins)?.is_some() {
                holds = false;
                for fact in judging::facts(&mut self.stage, &goal.condition, self.begins)? {
                    fact.add_to(&mut facts);
                }
            }
        }
        facts.extend(holds.then(|| Fact::new("feedback-too-short")));
        Ok(facts)
    }

    /// Checks the goal. If time alone may bring it about, returns when to check it again.
    fn check(&mut self) -> Result<Option<Time>, String> {
        let (now, mut due) = (self.stage.now, self.stage.now);
        self.lacks = None;
        for (goal, since) in &mut self.goals {
            match objection(&mut self.stage, goal, self.begins)? {
                Some(truth) => (*since, self.lacks) = (None, Some(truth)),
                None => due = due.max(*since.get_or_insert(now) + goal.lasts),
            }
        }
        if self.lacks.is_some() {
            let waits = self.goals.iter().filter_map(|(goal, _)| goal.wait());
            let left = waits.map(|wanted| judging::wait_left(&self.stage, wanted)).max();
            return Ok(left.filter(|left| *left > Span::ZERO).map(|left| now + left));
        }
        if due == now {
            return Ok(None);
        }
        self.lacks = Some("it has not held for long enough".to_owned());
        Ok(Some(due))
    }
}

/// What is true instead of a part of the goal, in an attempt that begins at this time.
fn objection(stage: &mut Stage<'_>, goal: &Goal, begins: Time) -> Result<Option<String>, String> {
    let Goal { condition, lasts, .. } = goal;
    if let doubt @ Some(_) = judging::doubt(stage, condition) {
        return Ok(doubt);
    }
    let objection = judging::objection(stage, condition, Tense::SoFar)?;
    if matches!(condition.claim, Claim::Answer(_))
        && judging::answered_at(stage).is_none_or(|time| time < begins)
    {
        // Only a goal that keeps an answer away for some time needs no new one.
        let needs_answer = condition.is_wanted || lasts.0 == 0;
        return Ok(needs_answer.then(|| "no client has got an answer since the task began".into()));
    }
    Ok(objection)
}

/// Checks a run that has the reader's inputs, the `last` of them at this time, and has not been
/// played yet. `None` if the script has no such task: then the task is that of a scenario file.
pub fn watch_goal(
    lab: &dyn Lab,
    text: &str,
    run: Run,
    watch: Watch,
    last: Time,
) -> Option<Verdict> {
    let script = reading::read(lab, text).ok()?;
    let attempt = Attempt::unplayed(&script, run, watch).ok()?;
    let until = last + attempt.horizon;
    attempt.verdict(watch.from, until)
}
