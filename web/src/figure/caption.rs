//! The caption of a figure that tells a story.

use crate::actions::user_actions::UserAction;
use crate::base::lab::{StoryView, TaskView};
use crate::glossary::marked;
use crate::panel::story::view_question;
use crate::panel::task::view_task;
use faultline_lab::Commentary;
use yew::prelude::*;

/// The current step with its question or task. Between two steps it is the latest event.
pub(crate) fn of_story(
    story: &StoryView,
    commentary: Option<Commentary>,
    task: Option<TaskView>,
    playing: bool,
    send: &Callback<UserAction>,
) -> Html {
    let Some(step) = story.steps.last() else { return Html::default() };
    if let Some(commentary) = commentary {
        return html! { <p>{ commentary.sentences.last().cloned() }</p> };
    }
    let question = step.question.as_ref();
    // Once the run has answered, the text of the step is about an earlier moment.
    let is_answered = question.is_some_and(|question| question.outcome.is_some());
    html! {
        <div class={classes!(is_answered.then_some("is-answered"))} aria-current="step">
            <p hidden={is_answered}>{ marked(&step.text) }</p>
            { question.map(|question| view_question(send, story, question)) }
            { task.map(|task| view_task(&task, playing, story.steps.len() - 1, send)) }
        </div>
    }
}
