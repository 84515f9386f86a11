//! The exercise of a story: what to do, how it stands, and the button that goes on with it.

use crate::actions::course_place;
use crate::actions::user_actions::{Dialog, UserAction};
use crate::base::lab::{Command, TaskState, TaskView};
use crate::base::words;
use crate::glossary::marked;
use yew::prelude::*;

fn view_text(text: &str) -> Html {
    html! { <p><b>{ words::plain("page-story-exercise") }</b>{ " " }{ marked(text) }</p> }
}

/// An exercise that nobody checks, as in a swarm.
pub(super) fn view_unchecked_task(text: &str) -> Html {
    html! { <div class="exercise">{ view_text(text) }</div> }
}

/// The exercise that the reader works on, below the step with this index.
pub(super) fn view_task(
    task: &TaskView,
    playing: bool,
    step: usize,
    send: &Callback<UserAction>,
) -> Html {
    let is_done = task.state == TaskState::Done;
    let next = match task.state {
        TaskState::Done => None,
        TaskState::Failed => Some(("page-task-again", Command::ReturnToStory)),
        TaskState::Watching if playing => Some(("page-pause", Command::Pause)),
        TaskState::NotYet | TaskState::Watching => Some(("page-task-run", Command::Play)),
        _ => {
            let start = task.start.filter(|_| task.step == step);
            start.map(|start| ("page-task-go-back", Command::SeekTime(start)))
        }
    };
    let left = task.interventions_left.filter(|_| !is_done);
    let left = left.map(|left| words::say("page-story-left", &[("count", left.into())]));
    let (verdict, hint) = (verdict(task, playing), hint(task));
    // A frame has no header with *Share*, and no address that its reader could copy.
    // In a course the solution is homework, and a link would pass it on.
    let is_shared = is_done && !course_place::is_in_item();
    let (label, action) = match next {
        Some((word, command)) => (Some(word), UserAction::Do(command)),
        None => {
            (is_shared.then_some("page-task-link"), UserAction::ShowDialog(Some(Dialog::Share)))
        }
    };
    let label = label.map(words::plain);
    let onclick = send.reform(move |_: MouseEvent| action.clone());
    // The elements stay, so that the button keeps the focus.
    html! {
        <div class={classes!("exercise", is_done.then_some("done"))}>
            { view_text(&task.text) }
            <p class="secondary-text" hidden={left.is_none()}>{ left.unwrap_or_default() }</p>
            <div class="verdict" hidden={verdict.is_none()}>
                <p><b>{ verdict }</b>{ " " }{ marked(&task.explanation) }</p>
                <p hidden={hint.is_none()}>{ hint.as_deref().map(marked) }</p>
            </div>
            <button type="button" hidden={label.is_none()} {onclick}>
                { label.unwrap_or_default() }
            </button>
        </div>
    }
}

/// How the exercise stands, once the reader has begun it.
pub(super) fn verdict(task: &TaskView, playing: bool) -> Option<String> {
    Some(words::plain(match task.state {
        TaskState::Done => "page-story-done",
        TaskState::Failed => "page-task-failed",
        TaskState::NotYet => "page-task-not-yet",
        TaskState::Watching if playing => "page-task-watching",
        TaskState::Watching => "page-task-stands",
        _ => return None,
    }))
}

/// The hint after a failed attempt. Graded homework has none.
pub(super) fn hint(task: &TaskView) -> Option<String> {
    let has_hint = !task.hint.is_empty() && !course_place::is_graded();
    has_hint.then(|| words::say("page-task-hint", &[("hint", task.hint.as_str().into())]))
}
