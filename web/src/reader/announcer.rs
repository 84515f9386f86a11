//! The live region of a story: each step with its question or task, and their verdicts.
//!
//! It is always in the page, because a screen reader ignores a region that appears together with
//! its text. Only a paragraph that changes is read aloud.

use super::{position, question, task};
use crate::base::words::{self, join_sentences};
use crate::glossary::unmarked;
use faultline_session::StepView;
use faultline_session::captions::Telling;
use yew::prelude::*;

/// The region for a story as it is at this moment.
pub(crate) fn view(telling: Option<&Telling>) -> Html {
    let telling = telling.filter(|telling| telling.has_begun);
    let texts = [telling.and_then(verdict), telling.and_then(step), telling.and_then(attempt)];
    let paragraph = |text: Option<String>| {
        html! { <div>{ text.as_deref().map(unmarked) }</div> }
    };
    html! {
        <div class="story-announcer visually-hidden" aria-live="polite">
            { for texts.into_iter().map(paragraph) }
        </div>
    }
}

fn step(telling: &Telling) -> Option<String> {
    let StepView { text, question, task } = telling.story.steps.last()?;
    let position = position("page-story-progress", telling);
    join_sentences([
        Some([&*position, ": ", text].concat()),
        question.as_ref().map(|it| [&*it.text, " ", &it.answers.join(" / ")].concat()),
        telling.your_move.clone().filter(|your_move| your_move != text),
        task.as_ref().map(|it| words::plain("page-story-exercise") + " " + &it.text),
    ])
}

fn verdict(telling: &Telling) -> Option<String> {
    let mut questions = telling.question.iter().chain(&telling.decided);
    let (verdict, because) = questions.find_map(question::verdict)?;
    join_sentences([Some(verdict), because.map(str::to_owned)])
}

/// What has come of the reader's interventions.
fn attempt(telling: &Telling) -> Option<String> {
    let Some(task) = &telling.task else {
        return telling.has_left().then(|| words::plain("page-story-changed"));
    };
    let verdict = task::verdict(task, telling.playing)?;
    join_sentences([
        Some(verdict),
        task.shown_moves.clone(),
        Some(super::task::explanation(task).to_owned()),
        task::hint(task),
    ])
}
