//! The caption of a figure that tells a story, and the buttons that go from step to step.

use crate::actions::user_actions::UserAction;
use crate::base::lab::{StoryPhase, StoryView, TaskView, Time};
use crate::base::words;
use crate::base::writing_direction::direction_of;
use crate::glossary::marked;
use crate::panel::story::view_question;
use crate::panel::task::view_task;
use crate::widgets::icons::{Icon, icon};
use faultline_lab::Step;
use faultline_lab::captions::Place;
use yew::prelude::*;

/// How far the story of a run or a swarm has been told.
#[derive(Clone, PartialEq)]
pub(crate) struct Told {
    pub(crate) story: StoryView,
    pub(crate) now: Time,
    pub(crate) task: Option<TaskView>,
    /// The author's words for *Next*.
    pub(crate) button: Option<String>,
}

/// A story at one moment, with all its steps.
pub(super) struct Telling<'a> {
    told: &'a Told,
    steps: &'a [Step],
    place: Place,
    playing: bool,
}

impl<'a> Telling<'a> {
    pub(super) fn new(told: &'a Told, steps: &'a [Step], playing: bool) -> Option<Self> {
        let place = Place::at(told.now, steps, &told.story, told.task.is_some() && !playing)?;
        Some(Self { told, steps, place, playing })
    }

    /// The author's text, with the question or the task of its step.
    pub(super) fn caption(&self, send: &Callback<UserAction>) -> Html {
        let (Told { story, task, .. }, place) = (self.told, self.place);
        let question_of = |step: usize| story.steps.get(step)?.question.as_ref();
        let question = question_of(place.step).filter(|_| place.is_reached);
        let decided = place.decided.and_then(question_of).filter(|it| it.outcome.is_some());
        // Once the run has answered, the text of the step is about an earlier moment.
        let is_answered = question.is_some_and(|question| question.outcome.is_some());
        let text = place.caption.map_or("", |step| words::translated(&self.steps[step].text));
        let task = task.as_ref().filter(|_| place.step < story.steps.len());
        html! {
            <div class={classes!(is_answered.then_some("is-answered"))}
                aria-current={place.is_reached.then_some("step")}>
                if let Some(decided) = decided {
                    <div class="is-answered">{ view_question(send, story, decided) }</div>
                }
                <p hidden={is_answered || text.is_empty()}>{ marked(text) }</p>
                { question.map(|question| view_question(send, story, question)) }
                { task.map(|task| view_task(task, self.playing, place.step, send)) }
            </div>
        }
    }

    /// An invisible box as high as the longest caption, so that the picture keeps its size.
    pub(super) fn space(&self) -> Html {
        let text = |step: &Step| words::translated(&step.text).to_owned();
        html! {
            <div class="caption-space" aria-hidden="true">
                { for self.steps.iter().map(|step| html! { <p data-text={text(step)} /> }) }
            </div>
        }
    }

    /// *Back*, the number of the step, and *Next*.
    pub(super) fn buttons(&self, send: &Callback<UserAction>, reduced_motion: bool) -> Html {
        let (Told { story, now, .. }, step) = (self.told, self.place.step);
        let is_last = step + 1 == self.steps.len();
        let (can_go_back, can_go_on) = match story.state {
            StoryPhase::Left(true) => (true, !is_last),
            state => {
                let goes_on = matches!(state, StoryPhase::Continues | StoryPhase::Asks);
                (*now > self.steps[0].at_us, goes_on)
            }
        };
        // A key of a clicker starts the run, or else completes the step that it is on its way to.
        // Unless the reader is wanted there, *Next* then goes on, so that its number always rises.
        let is_moving = self.playing && !self.place.is_reached;
        let waits = self.steps[step].question.is_some() || self.steps[step].exercise.is_some();
        let is_twice = match is_moving {
            true => !is_last && !waits,
            false => reduced_motion && story.state == StoryPhase::Continues,
        };
        let button = |forward: bool, word: &str, is_enabled: bool| {
            let own = self.told.button.clone().filter(|_| forward);
            let (send, name) = (send.clone(), own.unwrap_or_else(|| words::plain(word)));
            let presses = usize::from(is_enabled) * (1 + usize::from(forward && is_twice));
            let onclick = move |_: MouseEvent| {
                (0..presses).for_each(|_| send.emit(UserAction::TurnPage(forward)));
            };
            // A button that is disabled would lose the focus.
            html! {
                <button type="button" class={if forward { "next" } else { "back" }} {onclick}
                    aria-label={name.clone()} aria-disabled={(!is_enabled).then_some("true")}>
                    { icon(Icon::Chevron) }<span dir={direction_of(&name)}>{ &name }</span>
                </button>
            }
        };
        let position = [("step", (step + 1).into()), ("count", self.steps.len().into())];
        html! {
            <div class="figure-steps">
                { button(false, "page-figure-back", can_go_back) }
                <span>{ words::say("page-figure-position", &position) }</span>
                { button(true, "page-figure-next", can_go_on) }
            </div>
        }
    }
}
