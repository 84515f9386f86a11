//! The caption of one moment with its question or task, or else what the reader has changed.

use super::{Layout, Props, question, task};
use crate::actions::user_actions::UserAction;
use crate::base::words;
use crate::glossary;
use faultline_session::captions::{ReaderState, Telling};
use yew::prelude::*;

pub(super) fn view(props: &Props, telling: &Telling) -> Html {
    if let (Layout::Figure, Some(explanation)) = (props.layout, &props.explanation)
        && telling.task.is_none()
    {
        return html! { <div class="current changed">{ explanation.clone() }</div> };
    }
    if telling.state == ReaderState::Changed {
        return view_what_if(props, telling);
    }
    let send = &props.send;
    let view_text = |text: &String| {
        let explained = props.names.as_ref().map(|names| glossary::explain(text, names));
        let text = explained.unwrap_or_else(|| glossary::marked(text));
        html! { <p class="caption-text">{ text }</p> }
    };
    let task = telling.story.steps.last().and_then(|step| step.task.as_ref());
    let mut explanation = props.explanation.clone();
    let task = match (&telling.task, task) {
        (Some(task), _) => task::view_task(
            task,
            telling.playing,
            telling.step(),
            explanation.take_if(|_| task.is_in_script),
            send,
        ),
        (None, Some(task)) if telling.has_begun => task::view_unchecked_task(&task.text),
        (None, _) => telling.your_move.as_deref().map(task::view_move).unwrap_or_default(),
    };
    let question_class = match &telling.question {
        _ if telling.state == ReaderState::Asks => Some("asks"),
        Some(question) if question.outcome.is_some() && telling.captions.is_empty() => {
            Some("answered")
        }
        _ => None,
    };
    // It would be taken for the verdict on the reader's attempt.
    let has_tried = telling.has_left() || telling.task.iter().any(|task| !task.hint.is_empty());
    let decided = telling.decided.as_ref().filter(|_| !has_tried);
    let texts = html! { <>
        { decided.map(|decided| question::view_decided(decided, telling)) }
        <>{ for telling.captions.iter().map(view_text) }</>
    </> };
    let scrolls = (decided.is_some() || !telling.captions.is_empty())
        && (telling.question.is_some() || telling.task.is_some() || telling.your_move.is_some());
    let dimmed = (!telling.is_current).then_some("dimmed");
    let class = classes!("current", question_class, dimmed, scrolls.then_some("awaits"));
    let [before, after] = props.around_caption.clone();
    html! {
        <div key={telling.step()} {class} aria-current="step">
            { before }
            if !telling.has_begun {
                <p class="caption-text">{ words::plain("story-begins") }</p>
            }
            if scrolls {
                <div class="caption-texts" tabindex="0">{ texts }</div>
            } else {
                { texts }
            }
            { telling.question.as_ref().map(|question| question::view(question, telling, send)) }
            { task }
            { explanation }
            { after }
        </div>
    }
}

/// What the reader has done, and what comes of it. Without the journal it has the latest change.
fn view_what_if(props: &Props, telling: &Telling) -> Html {
    let change = || html! { <p class="caption-text">{ telling.change.clone() }</p> };
    let play = if telling.playing { "page-pause" } else { "page-story-play-on" };
    html! {
        <div class="current changed what-if">
            <div class="what-if-head">
                <b>{ words::plain("page-story-what-if") }</b>
                if !props.layout.is_compact() {
                    <button type="button" class="text-button"
                        onclick={props.send.reform(|_: MouseEvent| UserAction::PlayOrPause)}>
                        { words::plain(play) }
                    </button>
                }
            </div>
            { props.explanation.clone().unwrap_or_else(change) }
        </div>
    }
}
