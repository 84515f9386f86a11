//! Turns captions, questions and tasks into the steps of a story.

mod moves;
mod places;
mod questions;

use super::stage::Stage;
use super::task_draft::TaskDraft;
use super::{emphasis, pointing};
use crate::base::limits::{CALLOUTS_MAX, STEPS_MAX, TARGETS_MAX};
use crate::base::report::Remark;
use crate::reading::cast::Cast;
use crate::reading::pointing::Pointed;
use crate::reading::statement::StoryLine;
use crate::reading::story_lines::{EMPHASIS, includes};
use faultline_kernel::{NodeId, Span, Time};
use questions::OpenQuestion;
use serde_json::{Value, json};

/// The time from the last event of a line to its first caption, and to each further one. All steps
/// of a story fit into one pause.
pub(crate) const FIRST_STEP: Span = Span(100);
const NEXT_STEP: Span = Span(20);
/// The time from the last event of the set-up to the beginning of the story.
const BEGINNING: Span = Span(50);

pub(super) struct Story<'a> {
    cast: &'a Cast<'a>,
    title: Option<&'a str>,
    /// The summary and `known_as`, as keys of the scenario.
    keys: Value,
    places: Vec<(NodeId, [u16; 2])>,
    /// The last line of the story.
    above: Option<&'a StoryLine>,
    steps: Vec<Value>,
    /// How many steps there are since the last action.
    steps_here: u64,
    has_moved: bool,
    /// The number of events at the last step, and at the one before.
    events: u32,
    earlier_events: u32,
    /// When the story begins, if there is a set-up, and whether a line has said so.
    begins_at: Option<Time>,
    has_begin_line: bool,
    /// What the author points at in the last step. It replaces what its caption names.
    pointed: Vec<String>,
    /// The view of the first step, and that of the next one.
    first_view: &'a str,
    view: &'a str,
    hidden: Vec<&'a str>,
    /// The line of a `view`, `show` or `hide` that no step has followed yet.
    unused_line: Option<usize>,
    question: Option<OpenQuestion<'a>>,
    /// The task of the last step, until the next action or step.
    pub(super) task: Option<TaskDraft>,
    /// The line and the time of a `your move`, until its action is played.
    pub(super) open_move: Option<(usize, Time)>,
}

impl<'a> Story<'a> {
    pub(super) fn new(cast: &'a Cast<'a>) -> Self {
        Self {
            cast,
            title: None,
            keys: Value::Null,
            places: Vec::new(),
            above: None,
            steps: Vec::new(),
            steps_here: 0,
            has_moved: false,
            events: 0,
            earlier_events: 0,
            begins_at: None,
            has_begin_line: false,
            pointed: Vec::new(),
            first_view: cast.first_view(),
            view: cast.first_view(),
            hidden: Vec::new(),
            unused_line: None,
            question: None,
            task: None,
            open_move: None,
        }
    }

    /// The nodes have started.
    pub(super) fn begin(&mut self, stage: &Stage<'_>) {
        self.events = stage.run.log().len();
    }

    /// All that has happened so far is set-up, and is not shown.
    pub(super) fn end_setup(&mut self, stage: &Stage<'_>) {
        (self.begins_at, self.events) = (Some(stage.in_pause(BEGINNING)), stage.run.log().len());
    }

    pub(super) fn begins_at(&self) -> Option<Time> {
        self.begins_at
    }

    pub(super) fn has_moved(&self) -> bool {
        self.has_moved
    }

    /// The time of the last step since the last action, or else of the first one that may follow.
    pub(super) fn moment(&self, stage: &Stage<'_>) -> Time {
        stage.in_pause(Span(FIRST_STEP.0 + NEXT_STEP.0 * self.steps_here.saturating_sub(1)))
    }

    pub(super) fn before_action(&mut self) -> Result<(), Remark> {
        (self.has_moved, self.steps_here) = (true, 0);
        self.close_task(false)
    }

    pub(super) fn tell(
        &mut self,
        line: usize,
        told: &'a StoryLine,
        stage: &mut Stage<'_>,
    ) -> Result<(), Remark> {
        let refuse = |text: &str| Err(Remark::error(line, text));
        let asks = self.steps_here > 0 && self.question.is_some() && self.task.is_none();
        let last = self.steps.len().saturating_sub(1);
        let above = self.above.replace(told);
        match told {
            StoryLine::Title(_) if self.title.is_some() => {
                return refuse("there is a title already");
            }
            StoryLine::Title(title) => self.title = Some(title),
            StoryLine::Summary(_) if self.keys["summary"].is_string() => {
                return refuse("there is a summary already");
            }
            StoryLine::Summary(text) => self.keys["summary"] = json!(text),
            StoryLine::Premise(_) if self.keys["premise"].is_array() => {
                return refuse("there is a premise already");
            }
            StoryLine::Premise(ids) => self.keys["premise"] = json!(ids),
            StoryLine::KnownAs(text) => self.set_known_as(above, text).or_else(refuse)?,
            StoryLine::Place(node, place) => self.places.push((*node, *place)),
            StoryLine::Name(..) | StoryLine::Paragraph => {}
            StoryLine::Caption(text) => self.add_step(line, text, stage)?,
            StoryLine::Begin => self.read_begin(stage).or_else(refuse)?,
            StoryLine::Point(pointed, words) => {
                self.point(pointed, words.as_deref(), stage).or_else(|text| refuse(&text))?;
            }
            StoryLine::View(view) => (self.view, self.unused_line) = (view, Some(line)),
            StoryLine::Show(parts, is_shown) => self.show(line, parts, *is_shown),
            StoryLine::Button(_) if self.steps_here == 0 => {
                return refuse(
                    "a button belongs below a caption, before the action that it starts",
                );
            }
            StoryLine::Button(text) => self.steps[last]["button"] = json!(text),
            StoryLine::Question(text) => {
                let step = self.free_step(line, text, stage)?;
                self.steps[step]["question"] = json!({ "text": text, "because": "" });
                self.question = Some(OpenQuestion::new(line, step));
            }
            StoryLine::Answer(..) | StoryLine::TimedAnswer(..) => match &mut self.question {
                Some(question) if asks => question.add(line, told),
                _ => return refuse("an answer belongs directly below an “ask” line"),
            },
            StoryLine::Move(text) => self.add_move(line, text, stage)?,
            StoryLine::Task(text) => self.add_task(line, text, stage)?,
            StoryLine::Because(text) if asks => {
                self.steps[last]["question"]["because"] = json!(text)
            }
            StoryLine::Mistake(text) if self.task.is_none() => {
                self.explain_answer(text).or_else(refuse)?;
            }
            StoryLine::Because(_)
            | StoryLine::Mistake(_)
            | StoryLine::Goal(_)
            | StoryLine::Slider(_)
            | StoryLine::TaskRule(..) => {
                let stray = "this belongs directly below a “task” line, or “because” below “ask”";
                self.task.as_mut().ok_or(stray).and_then(|task| task.add(told)).or_else(refuse)?;
            }
        }
        Ok(())
    }

    fn show(&mut self, line: usize, parts: &'a [String], is_shown: bool) {
        for part in parts {
            self.hidden.retain(|hidden| !includes(part, hidden));
            self.hidden.extend((!is_shown).then_some(part.as_str()));
        }
        self.unused_line = Some(line);
    }

    /// A task also shares the step of a question that needs no caption to be decided.
    fn add_task(&mut self, line: usize, text: &str, stage: &mut Stage<'_>) -> Result<(), Remark> {
        let is_timed = self.question.as_ref().is_some_and(|it| it.own_time().is_some());
        if !is_timed || self.steps_here == 0 || self.task.is_some() {
            self.free_step(line, text, stage)?;
        }
        self.task = Some(TaskDraft::new(line, text));
        Ok(())
    }

    fn read_begin(&mut self, stage: &Stage<'_>) -> Result<(), &'static str> {
        if std::mem::replace(&mut self.has_begin_line, true) {
            return Err("there is a “begin” already");
        }
        if !self.steps.is_empty() {
            return Err(
                "what comes before “begin” is not shown, so put it above the first caption",
            );
        }
        self.end_setup(stage);
        Ok(())
    }

    /// Adds targets to the last step. A callout is drawn at the first target of its line.
    fn point(
        &mut self,
        pointed: &Pointed,
        words: Option<&str>,
        stage: &mut Stage<'_>,
    ) -> Result<(), String> {
        if self.steps_here == 0 {
            return Err("“point at” belongs below a caption, before the next action".to_owned());
        }
        let mut targets = pointing::targets(stage, pointed, self.earlier_events)?;
        let last = self.steps.len() - 1;
        let is_hidden = targets.iter().any(|target| self.is_hidden_message(target));
        if is_hidden && !matches!(pointed, Pointed::Part(_)) {
            return Err("these messages are hidden; “show” them above the caption".to_owned());
        }
        let earlier_words = self.steps[last]["point"]["words"].as_str().map(str::to_owned);
        let mut also = self.steps[last]["point"]["also"].as_array().cloned().unwrap_or_default();
        if words.is_some() && earlier_words.is_some() {
            if also.len() + 1 >= CALLOUTS_MAX || !(1..=TARGETS_MAX).contains(&targets.len()) {
                return Err(format!(
                    "a caption has at most {CALLOUTS_MAX} callouts, each for 1 to {TARGETS_MAX} \
                     things"
                ));
            }
            also.push(json!({ "on": targets, "words": words }));
            self.steps[last]["point"]["also"] = also.into();
            return Ok(());
        }
        if words.is_some() {
            std::mem::swap(&mut self.pointed, &mut targets);
        }
        // A label that is named twice stands for two that look alike.
        let may_repeat = matches!(pointed, Pointed::Part(_));
        targets.retain(|target| may_repeat || !self.pointed.contains(target));
        self.pointed.append(&mut targets);
        if self.pointed.len() > TARGETS_MAX {
            let count = self.pointed.len();
            return Err(format!(
                "a caption points at {TARGETS_MAX} things at most, and these are {count}; name \
                 fewer nodes, or choose some with “at”, “from” or “to”"
            ));
        }
        let words = words.map(str::to_owned).or(earlier_words);
        let pointer = json!({ "on": self.pointed, "words": words, "also": also });
        self.steps[last]["point"] = if self.pointed.is_empty() { Value::Null } else { pointer };
        Ok(())
    }

    /// The step for a question or a task: that of the caption before it, or a new one without text.
    fn free_step(
        &mut self,
        line: usize,
        text: &str,
        stage: &mut Stage<'_>,
    ) -> Result<usize, Remark> {
        self.check_no_move_waits()?;
        if self.steps_here == 0 || self.question.is_some() || self.task.is_some() {
            self.add_step(line, "", stage)?;
            self.emphasise(text, stage, stage.run.log().len());
        }
        Ok(self.steps.len() - 1)
    }

    fn add_step(&mut self, line: usize, text: &str, stage: &mut Stage<'_>) -> Result<(), Remark> {
        self.close_task(false)?;
        self.check_no_move_waits()?;
        // One is kept for the end.
        if self.steps.len() + usize::from(!text.is_empty()) >= STEPS_MAX {
            return Err(Remark::error(
                line,
                format!("a script has fewer than {STEPS_MAX} captions"),
            ));
        }
        let has_moved = self.steps_here == 0;
        self.steps_here += 1;
        let at = self.moment(stage);
        self.decide(has_moved, at, stage)?;
        if self.steps.is_empty() {
            self.first_view = self.view;
        }
        let mut step = json!({ "at_us": at.0, "text": text });
        if self.view != self.first_view {
            step["focus"] = self.view.into();
        }
        let hidden = Vec::from_iter(self.hidden.iter().copied().filter(|part| *part != EMPHASIS));
        if !hidden.is_empty() {
            step["hide"] = hidden.into();
        }
        if let Some(time) = self.begins_at.filter(|_| self.steps.is_empty()) {
            step["begin_us"] = time.0.into();
        }
        self.steps.push(step);
        self.pointed.clear();
        self.unused_line = None;
        self.earlier_events = std::mem::replace(&mut self.events, stage.run.log().len());
        self.emphasise(text, stage, self.earlier_events);
        Ok(())
    }

    fn emphasise(&mut self, text: &str, stage: &Stage<'_>, since: u32) {
        let text = if self.hidden.contains(&EMPHASIS) { "" } else { text };
        let mut targets = emphasis::targets(stage, text, since);
        targets.retain(|target| !self.is_hidden_message(target));
        if let Some(step) = self.steps.last_mut().filter(|_| !targets.is_empty()) {
            step["point"] = json!({ "on": targets });
        }
    }

    /// Pointing at such a message would leave a mark on its link that nothing explains.
    fn is_hidden_message(&self, target: &str) -> bool {
        let Some((_, id)) = target.split_once('#').filter(|(way, _)| way.contains('>')) else {
            return false;
        };
        let is_routine = self.cast.about().messages.iter().any(|it| it.id == id && it.routine);
        let hides = |part: &&str| {
            part.strip_prefix("message:") == Some(id) || (is_routine && *part == "routine")
        };
        self.hidden.iter().any(hides)
    }

    fn close_task(&mut self, ends_script: bool) -> Result<(), Remark> {
        if let Some((task, step)) = self.task.take().zip(self.steps.last_mut()) {
            step["exercise"] = task.finish(ends_script)?;
        }
        Ok(())
    }

    /// Whether something follows the last step. After `from`, time alone does not count, and one
    /// more step must not end a task.
    fn has_rest(&self, stage: &Stage<'_>) -> bool {
        let Some(last) = self.steps.last().filter(|_| self.steps_here == 0) else { return false };
        let is_later = |at: Time| last["at_us"].as_u64() < Some(at.0) && at <= stage.now;
        self.cast.origin.is_none()
            || last["exercise"].is_null() && stage.inputs.iter().any(|input| is_later(input.at))
    }

    /// Writes the story into its scenario. What follows the last caption gets a step without text,
    /// so that the reader sees all of the script.
    pub(super) fn finish(
        &mut self,
        stage: &mut Stage<'_>,
        scenario: &mut Value,
    ) -> Result<(), Remark> {
        self.close_task(true)?;
        self.check_no_move_waits()?;
        let decided_at = self.question.as_ref().and_then(OpenQuestion::own_time);
        if let Some(time) = decided_at {
            self.decide(true, time, stage)?;
        }
        let has_rest = decided_at < Some(stage.now) && self.has_rest(stage);
        let hides_something = !self.hidden.is_empty() || self.begins_at.is_some();
        let is_hiding = self.steps.is_empty() && hides_something;
        let may_go_on = |last: &Value| last["exercise"]["goal"]["in_script"].is_null();
        let changes_picture =
            self.unused_line.is_some() && self.steps.last().is_some_and(may_go_on);
        if has_rest || is_hiding || changes_picture || self.question.is_some() {
            let line = self.question.as_ref().map(|it| it.line).or(self.unused_line);
            self.add_step(line.unwrap_or(usize::MAX), "", stage)?;
        }
        scenario["focus"] = if self.steps.is_empty() { self.view } else { self.first_view }.into();
        for (key, value) in self.keys.as_object().into_iter().flatten() {
            scenario[key] = value.clone();
        }
        for (node, place) in &self.places {
            places::set(scenario, *node, *place, self.cast.names.len());
        }
        scenario["title"] = self.title.unwrap_or_default().into();
        scenario["steps"] = std::mem::take(&mut self.steps).into();
        Ok(())
    }
}
