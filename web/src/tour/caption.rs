//! The caption of a tour at one moment, with its question or task, and the button that goes on.

use super::contents::starts_over;
use crate::actions::focus_keeper::OPEN_QUESTION;
use crate::actions::keyboard_shortcuts::focus;
use crate::actions::tour_place::TourPlace;
use crate::actions::user_actions::UserAction;
use crate::base::lab::{QuestionView, Session, StoryPhase, StoryView, TaskState, TaskView};
use crate::base::words;
use crate::glossary::marked;
use crate::panel::story::{verdict, view_question};
use crate::panel::task::view_task;
use faultline_lab::captions::{self, Place};
use yew::prelude::*;

/// How far the open script has been told.
pub(super) struct Caption {
    story: StoryView,
    place: Place,
    text: String,
    task: Option<TaskView>,
    /// The words of the main button, if the script has its own.
    button: Option<String>,
    playing: bool,
}

impl Caption {
    pub(super) fn of(session: &Session) -> Option<Self> {
        let (story, task, playing) = (session.story()?, session.task(), session.playing());
        let steps = &session.opened_scenario().steps;
        let place = Place::at(session.moment().time, steps, &story, task.is_some())?;
        let text = place.caption.map_or("", |step| words::translated(&steps[step].text)).to_owned();
        let button = captions::button(session);
        Some(Self { story, place, text, task, button, playing })
    }

    /// The index of the step that is shown.
    pub(super) fn step(&self) -> usize {
        self.place.step
    }

    pub(super) fn ends_script(&self) -> bool {
        self.place.is_reached && self.place.step + 1 == self.story.moments.len()
    }

    /// Whether this is the first step, as the script has it.
    pub(super) fn begins_script(&self) -> bool {
        self.place.step == 0 && !matches!(self.story.state, StoryPhase::Left(_))
    }

    fn question(&self, step: usize) -> Option<&QuestionView> {
        self.story.steps.get(step)?.question.as_ref()
    }

    /// Whether the question of this step was passed over, as by opening a later one.
    pub(super) fn has_skipped_question(&self) -> bool {
        let is_open = |it: &QuestionView| it.chosen.is_none() && it.outcome.is_none();
        self.story.state == StoryPhase::Continues
            && !self.playing
            && self.question(self.place.step).is_some_and(is_open)
    }

    pub(super) fn view(&self, place: TourPlace, send: &Callback<UserAction>) -> Html {
        let question = self.question(self.place.step);
        let decided = self.place.decided.and_then(|step| self.question(step));
        // On the way to its answer, the run is watched with the question in sight.
        let pending = self.story.steps.last().and_then(|step| step.question.as_ref());
        let pending = pending.filter(|_| !self.place.is_reached);
        let text = pending.map_or(&self.text, |question| &question.text);
        html! {
            <div class="current" aria-current={self.place.is_reached.then_some("step")}>
                if self.place.step == 0 && starts_over(place) {
                    <p class="tour-new-run">{ words::plain("page-tour-new-run") }</p>
                }
                <>{ for decided.and_then(view_verdict) }</>
                <p class="tour-text" hidden={text.is_empty()}>{ marked(text) }</p>
                <>{ for question.map(|question| view_question(send, &self.story, question)) }</>
                <>{ for self.task.iter().map(|task| self.view_task(task, send)) }</>
            </div>
        }
    }

    /// What a goal lacks is said in the words of the protocol, which a beginner does not know yet.
    fn view_task(&self, task: &TaskView, send: &Callback<UserAction>) -> Html {
        let mut task = task.clone();
        task.interventions_left = None;
        if task.state != TaskState::Done {
            task.explanation.clear();
        }
        view_task(&task, self.playing, task.step, send)
    }

    /// The main button. It is never `disabled`, which would take the focus from it. While a
    /// question waits for its answer, it leads there.
    pub(super) fn view_main_button(&self, place: TourPlace, send: &Callback<UserAction>) -> Html {
        let asks = self.story.state == StoryPhase::Asks;
        let skips = self.task.as_ref().is_some_and(|task| task.state != TaskState::Done);
        let next = TourPlace { script: place.script + 1, ..place };
        let usual = if skips {
            "page-tour-skip"
        } else if self.ends_script() && starts_over(next) {
            "page-tour-next-run"
        } else {
            "page-story-continue"
        };
        let send = send.clone();
        let onclick = move |_: MouseEvent| match asks {
            true => focus(gloo::utils::document().query_selector(OPEN_QUESTION).ok().flatten()),
            false => send.emit(UserAction::TurnPage(true)),
        };
        let class = classes!("story-continue", (!skips).then_some("primary-button"));
        html! {
            <button type="button" {class} aria-disabled={asks.then_some("true")} {onclick}>
                { self.button.clone().unwrap_or_else(|| words::plain(usual)) }
            </button>
        }
    }
}

/// The next caption says why.
fn view_verdict(question: &QuestionView) -> Option<Html> {
    let (text, _) = verdict(question)?;
    let is_right = question.outcome.as_ref().map(|it| it.0) == question.chosen;
    Some(html! { <p class={classes!("tour-verdict", is_right.then_some("right"))}>{ text }</p> })
}
