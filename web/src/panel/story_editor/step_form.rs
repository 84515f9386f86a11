//! The form of one step: its moment, its text and its view, around the forms of its other parts.

use super::fields::{area, choice, text_button};
use super::{Msg, Pointing, StoryEditor, edit};
use crate::base::lab::{Session, StoryDraft, Time};
use crate::base::words;
use crate::state::lab_handle::LabHandle;
use faultline_lab::Step;
use yew::prelude::*;

/// What the forms of a step are drawn from.
pub(super) struct StepForm<'a> {
    pub(super) ctx: &'a Context<StoryEditor>,
    pub(super) draft: &'a StoryDraft,
    pub(super) place: usize,
    pub(super) step: &'a Step,
    /// The time that the picture shows.
    pub(super) now: Time,
}

impl StepForm<'_> {
    pub(super) fn view(&self, pointing: Option<&Pointing>) -> Html {
        let (step, place) = (self.step, self.place);
        let button = |word: &str, msg: fn(usize) -> Msg| {
            text_button(word, self.ctx.link().callback(move |_| msg(place)))
        };
        let question = match step.question {
            Some(_) => "page-write-no-question",
            None => "page-write-question",
        };
        let exercise = match step.exercise {
            Some(_) => "page-write-no-exercise",
            None => "page-write-exercise",
        };
        let write = self.edit(|draft, step, text| draft.steps[step].text = text);
        html! {
            <li class={classes!((step.at_us == self.now).then_some("in-picture"))}>
                <header>
                    <b>{ words::clock(step.at_us) }</b>
                    { button("page-write-go", Msg::GoTo) }
                    { button("page-write-here", Msg::MoveHere) }
                    { button("page-write-remove", Msg::RemoveStep) }
                </header>
                if self.next_time() == Some(step.at_us) {
                    <p class="warning">{ words::plain("page-write-same-moment") }</p>
                }
                { area("page-write-text", &step.text, &write) }
                { self.view_pointing(pointing.filter(|it| it.step == place)) }
                { self.view_choice_of_view().unwrap_or_default() }
                <>{ for step.question.as_ref().map(|it| self.view_question(it)) }</>
                <>{ for step.exercise.as_ref().map(|it| self.view_task(it)) }</>
                <footer>
                    { button(question, Msg::ToggleQuestion) }
                    { button(exercise, Msg::ToggleExercise) }
                </footer>
            </li>
        }
    }

    fn view_choice_of_view(&self) -> Option<Html> {
        let views = Some(self.lab().read(Session::focuses)).filter(|views| views.len() > 1)?;
        let mut options = vec![(words::plain("page-write-view-of-story"), None)];
        options.extend(views.into_iter().map(|(id, name)| (name, Some(id.to_owned()))));
        let place = self.place;
        let set = self.ctx.link().callback(move |view| Msg::SetView(place, view));
        Some(choice("page-write-step-view", options, &self.draft.view(place), &set))
    }

    pub(super) fn lab(&self) -> &LabHandle {
        &self.ctx.props().lab
    }

    /// The time of the next step.
    pub(super) fn next_time(&self) -> Option<Time> {
        self.draft.steps.get(self.place + 1).map(|next| next.at_us)
    }

    /// A callback that changes the draft. `change` is given the index of this step, and a value.
    pub(super) fn edit<T: 'static>(
        &self,
        change: impl Fn(&mut StoryDraft, usize, T) + Copy + 'static,
    ) -> Callback<T> {
        let place = self.place;
        edit(self.ctx, move |draft, value| change(draft, place, value))
    }
}
