//! The form in which a story about the run is written: steps at moments of the run, questions that
//! the run answers, and exercises. Part of the chunk of the settings.

use super::question_form::{ANSWERS_MAX, view_exercise, view_question};
use super::settings::SettingsProps;
use crate::actions::user_actions::{Dialog, UserAction};
use crate::base::lab::{Command, Time};
use crate::base::words;
use crate::browser::persistence::UnlessPersistent;
use crate::state::lab_handle::LabHandle;
use crate::state::story_drafts;
use faultline_lab::{
    Exercise, Expectation, Fact, Goal, PossibleOutcome, Question, Session, Step, StoryDraft,
};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, HtmlInputElement, HtmlTextAreaElement};
use yew::prelude::*;

/// The panel.
pub(super) struct StoryEditor {
    draft: StoryDraft,
    /// Why the browser has not saved it.
    unsaved: Option<String>,
    /// Whether an earlier version of it is a draft of its own.
    has_copy: bool,
    /// What is missing.
    problem: Option<String>,
    /// The place of a step that was added, until the cursor is in it.
    added: Option<usize>,
    /// The place of a step whose question is new or has other answers, and the selector of the
    /// field in it that is to have the cursor.
    asks: Option<(usize, &'static str)>,
    form: NodeRef,
}

/// A text of the story.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Field {
    Title,
    Summary,
    Step,
    Question,
    Answer(usize),
    Because,
    Exercise,
}

pub(super) enum Msg {
    /// Writes a text, for most fields that of a step.
    Write(Field, usize, String),
    AddStep,
    RemoveStep(usize),
    /// Moves a step to the moment that is shown.
    MoveHere(usize),
    GoTo(usize),
    /// Adds a question to a step, or removes it.
    ToggleQuestion(usize),
    ToggleExercise(usize),
    /// Adds an answer to the question of a step.
    AddAnswer(usize),
    /// Removes this answer from the question of a step.
    RemoveAnswer(usize, usize),
    /// Sets what makes an answer of a step right.
    Decide(usize, usize, Option<Expectation>),
    SetGoal(usize, Goal),
    Read,
    Share,
    /// Offers what is so at the moment that is shown now.
    Look,
}

impl Component for StoryEditor {
    type Message = Msg;
    type Properties = SettingsProps;

    fn create(ctx: &Context<Self>) -> Self {
        let lab = &ctx.props().lab;
        Self {
            draft: story_drafts::about(lab).unwrap_or_else(|| lab.written_story()),
            unsaved: story_drafts::problem(lab),
            has_copy: false,
            problem: None,
            added: None,
            asks: None,
            form: NodeRef::default(),
        }
    }

    fn changed(&mut self, ctx: &Context<Self>, before: &SettingsProps) -> bool {
        let props = ctx.props();
        if props.epoch != before.epoch {
            *self = Self { form: self.form.clone(), ..Component::create(ctx) };
        } else if props.interventions != before.interventions {
            self.keep_if_written(&props.lab);
        }
        true
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        let props = ctx.props();
        let now = props.lab.read(|session| session.moment().time);
        self.problem = None;
        match msg {
            Msg::Share => return self.open(ctx, UserAction::ShowDialog(Some(Dialog::Share))),
            Msg::Read => return self.open(ctx, UserAction::OpenTab(None)),
            Msg::GoTo(step) => {
                props.send.emit(UserAction::Do(Command::RunTo(self.draft.steps[step].at_us)));
                return false;
            }
            Msg::Look => return true,
            Msg::AddStep if self.draft.steps.len() >= StoryDraft::STEPS_MAX => {
                let count = [("count", StoryDraft::STEPS_MAX.into())];
                self.problem = Some(words::say("page-write-too-long", &count));
                return true;
            }
            Msg::AddStep => {
                // It stands after all steps of the same or an earlier time.
                self.added = Some(self.draft.steps.partition_point(|it| it.at_us <= now));
                if self.draft.steps.is_empty() {
                    self.draft.settings = props.lab.read(Session::settings_of_story);
                }
            }
            Msg::ToggleQuestion(step) => self.asks = Some((step, "fieldset textarea")),
            Msg::AddAnswer(step) | Msg::RemoveAnswer(step, _) => {
                self.asks = Some((step, "fieldset .answer-form:last-of-type input"));
            }
            _ => {}
        }
        let never = props.lab.read(Session::impossible_condition);
        let redraw = change(&mut self.draft, msg, now, never);
        self.draft.note_change();
        self.keep(&props.lab) || redraw
    }

    /// A new step may be far from the button that adds it.
    fn rendered(&mut self, _: &Context<Self>, _: bool) {
        let added = self.added.take().map(|step| (step, "label > textarea"));
        let Some((step, field)) = added.or(self.asks.take()) else { return };
        let selector = format!("ol > li:nth-child({}) > {field}", step + 1);
        let text =
            self.form.cast::<Element>().and_then(|form| form.query_selector(&selector).ok()?);
        if let Some(text) = text.and_then(|text| text.dyn_into::<HtmlElement>().ok()) {
            // The browser scrolls to what has the focus.
            let _ = text.focus();
        }
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let link = ctx.link();
        let problem = self.problem.clone().unwrap_or_default();
        html! {
            <section class="panel story-editor" ref={self.form.clone()}
                aria-label={words::plain("page-write")}
                onpointerenter={link.callback(|_| Msg::Look)}
                onfocusin={link.callback(|_| Msg::Look)}>
                <p class="secondary-text">{ words::plain("page-write-about") }</p>
                <p class="secondary-text">{ words::plain("page-write-marks") }</p>
                <p class="warning" role="status">{ story_drafts::doubt(&ctx.props().lab) }</p>
                { self.view_storage(ctx) }
                { view_draft(ctx, &self.draft) }
                <button type="button" onclick={link.callback(|_| Msg::AddStep)}>
                    { words::plain("page-write-add") }
                </button>
                <p class="refused" role="alert" hidden={problem.is_empty()}>{ problem }</p>
                <div class="button-row">
                    <button type="button" class="primary-button"
                        onclick={link.callback(|_| Msg::Read)}>
                        { words::plain("page-write-read") }
                    </button>
                    <button type="button" onclick={link.callback(|_| Msg::Share)}>
                        { words::plain("page-write-share") }
                    </button>
                </div>
            </section>
        }
    }
}

impl StoryEditor {
    /// Saves the draft. Returns whether there is something new to say about that.
    fn keep(&mut self, lab: &LabHandle) -> bool {
        let copied = story_drafts::keep(&self.draft, lab);
        self.has_copy |= copied;
        let before = std::mem::replace(&mut self.unsaved, story_drafts::problem(lab));
        copied || before != self.unsaved
    }

    /// A story that was only looked at is no draft.
    fn keep_if_written(&mut self, lab: &LabHandle) {
        if story_drafts::about(lab).is_some() {
            self.keep(lab);
        }
    }

    /// Where the draft is kept. That it is not stays in sight while the form scrolls.
    fn view_storage(&self, ctx: &Context<Self>) -> Html {
        let share = ctx.props().send.reform(|_| UserAction::ShowDialog(Some(Dialog::Share)));
        let kept = if self.has_copy { "page-write-copied" } else { "page-write-kept" };
        html! {
            <>
                <p class={if self.has_copy { "warning" } else { "secondary-text" }}
                    aria-live="polite" hidden={self.unsaved.is_some()}>{ words::plain(kept) }</p>
                if self.unsaved.is_none() {
                    <UnlessPersistent>
                        <p class="warning">{ words::plain("page-write-at-risk") }</p>
                    </UnlessPersistent>
                }
                <div class="unsaved" role="alert" hidden={self.unsaved.is_none()}>
                    <p>{ self.unsaved.clone() }</p>
                    <button type="button" class="text-button" onclick={share}>
                        { words::plain("page-write-rescue") }
                    </button>
                </div>
            </>
        }
    }

    /// Opens the run with the story at its beginning and does something with it, or says what is
    /// missing.
    fn open(&mut self, ctx: &Context<Self>, then: UserAction) -> bool {
        let props = ctx.props();
        self.draft.settings = props.lab.read(Session::settings_of_story);
        self.keep_if_written(&props.lab);
        match props.lab.read(|session| session.with_story(&self.draft)) {
            Ok(scenario) => {
                props.send.emit(UserAction::PlayInstead(Box::new(scenario)));
                props.send.emit(then);
            }
            // What is not finished can be shared all the same.
            Err(_) if then.opens_overlay() => props.send.emit(then),
            Err(reason) => self.problem = Some(reason.to_string()),
        }
        true
    }
}

/// Changes the story; returns whether the form has to be drawn again. A further answer gets the
/// condition `never`.
fn change(draft: &mut StoryDraft, msg: Msg, now: Time, never: Expectation) -> bool {
    let answer = |text: &str| PossibleOutcome { text: words::plain(text), condition: None };
    match msg {
        Msg::Write(field, step, text) => {
            if let Some(place) = text_of(draft, field, step) {
                *place = text;
            }
            return false;
        }
        Msg::AddStep => draft.add_step(now),
        Msg::RemoveStep(step) => draft.remove_step(step),
        Msg::MoveHere(step) => draft.move_step(step, now),
        Msg::ToggleQuestion(step) => {
            let question = &mut draft.steps[step].question;
            *question = question.is_none().then(|| Question {
                text: String::new(),
                answers: vec![answer("page-write-yes"), answer("page-write-no")],
                because: String::new(),
            });
        }
        Msg::ToggleExercise(step) => {
            let exercise = &mut draft.steps[step].exercise;
            let goal = Goal { waiting_us: Some(Time(1_000_000)), all_up: true, ..Goal::default() };
            *exercise = exercise.is_none().then(|| Exercise {
                text: String::new(),
                interventions_max: None,
                goal,
            });
        }
        Msg::AddAnswer(step) => {
            let question = draft.steps[step].question.as_mut();
            if let Some(question) = question.filter(|it| it.answers.len() < ANSWERS_MAX) {
                question
                    .answers
                    .push(PossibleOutcome { text: String::new(), condition: Some(never) });
            }
        }
        Msg::RemoveAnswer(step, answer) => {
            let question = draft.steps[step].question.as_mut();
            if let Some(question) = question.filter(|it| it.answers.len() > answer.max(2)) {
                question.answers.remove(answer);
            }
        }
        Msg::Decide(step, answer, condition) => {
            if let Some(question) = &mut draft.steps[step].question {
                question.answers[answer].condition = condition;
            }
        }
        Msg::SetGoal(step, goal) => {
            if let Some(exercise) = &mut draft.steps[step].exercise {
                exercise.goal = goal;
            }
        }
        Msg::Read | Msg::Share | Msg::GoTo(_) | Msg::Look => {}
    }
    true
}

fn text_of(draft: &mut StoryDraft, field: Field, step: usize) -> Option<&mut String> {
    let of_step = draft.steps.get_mut(step);
    match field {
        Field::Title => Some(&mut draft.title),
        Field::Summary => Some(&mut draft.summary),
        Field::Step => of_step.map(|step| &mut step.text),
        Field::Question => Some(&mut of_step?.question.as_mut()?.text),
        Field::Because => Some(&mut of_step?.question.as_mut()?.because),
        Field::Exercise => Some(&mut of_step?.exercise.as_mut()?.text),
        Field::Answer(answer) => {
            let answer = of_step?.question.as_mut()?.answers.get_mut(answer);
            answer.map(|answer| &mut answer.text)
        }
    }
}

fn view_draft(ctx: &Context<StoryEditor>, draft: &StoryDraft) -> Html {
    // What is so now can decide a question.
    let asks = draft.steps.iter().any(|step| step.question.is_some());
    let facts = if asks { ctx.props().lab.read(Session::facts) } else { Vec::new() };
    let steps = draft.steps.iter().enumerate();
    html! {
        <>
            { line(ctx, Field::Title, 0, "page-write-title", &draft.title) }
            { area(ctx, Field::Summary, 0, "page-write-summary", &draft.summary) }
            <ol>{ for steps.map(|(place, step)| view_step(ctx, place, step, &facts)) }</ol>
        </>
    }
}

fn view_step(ctx: &Context<StoryEditor>, place: usize, step: &Step, facts: &[Fact]) -> Html {
    let link = ctx.link();
    let button = |word: &str, msg: fn(usize) -> Msg| {
        let onclick = link.callback(move |_: MouseEvent| msg(place));
        html! {
            <button type="button" class="text-button" {onclick}>{ words::plain(word) }</button>
        }
    };
    let question = match step.question {
        Some(_) => "page-write-no-question",
        None => "page-write-question",
    };
    let exercise = match step.exercise {
        Some(_) => "page-write-no-exercise",
        None => "page-write-exercise",
    };
    html! {
        <li>
            <header>
                <b>{ words::clock(step.at_us) }</b>
                { button("page-write-go", Msg::GoTo) }
                { button("page-write-here", Msg::MoveHere) }
                { button("page-write-remove", Msg::RemoveStep) }
            </header>
            { area(ctx, Field::Step, place, "page-write-text", &step.text) }
            { for step.question.iter().map(|it| view_question(ctx, place, it, facts)) }
            { for step.exercise.iter().map(|it| view_exercise(ctx, place, it)) }
            <footer>
                { button(question, Msg::ToggleQuestion) }
                { button(exercise, Msg::ToggleExercise) }
            </footer>
        </li>
    }
}

/// A text of one line.
pub(super) fn line(
    ctx: &Context<StoryEditor>,
    field: Field,
    step: usize,
    label: &str,
    text: &str,
) -> Html {
    let oninput = ctx.link().batch_callback(move |event: InputEvent| {
        let input: HtmlInputElement = event.target()?.dyn_into().ok()?;
        Some(Msg::Write(field, step, input.value()))
    });
    html! {
        <label>
            <span>{ words::plain(label) }</span>
            <input value={text.to_owned()} maxlength="200" {oninput} />
        </label>
    }
}

/// A longer text.
pub(super) fn area(
    ctx: &Context<StoryEditor>,
    field: Field,
    step: usize,
    label: &str,
    text: &str,
) -> Html {
    let oninput = ctx.link().batch_callback(move |event: InputEvent| {
        let area: HtmlTextAreaElement = event.target()?.dyn_into().ok()?;
        Some(Msg::Write(field, step, area.value()))
    });
    html! {
        <label>
            <span>{ words::plain(label) }</span>
            <textarea rows="3" maxlength="2000" value={text.to_owned()} {oninput} />
        </label>
    }
}
