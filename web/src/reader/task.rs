//! The task of a story: what to do, how it stands, and the button that goes on with it.

use crate::actions::course_place;
use crate::actions::user_actions::{Dialog, UserAction};
use crate::base::words;
use crate::glossary::marked;
use faultline_session::open_task::Slider;
use faultline_session::{Command, TaskState, TaskView};
use web_sys::HtmlInputElement;
use yew::prelude::*;

fn view_text(text: &str) -> Html {
    let text = marked(&words::for_pointer(text));
    html! { <p><b>{ words::plain("page-story-exercise") }</b>{ " " }{ text }</p> }
}

/// The gesture with which the story goes on.
pub(super) fn view_move(text: &str) -> Html {
    html! { <div class="exercise your-move">{ view_text(text) }</div> }
}

/// A task that nobody checks, as in a swarm.
pub(super) fn view_unchecked_task(text: &str) -> Html {
    html! { <div class="exercise">{ view_text(text) }</div> }
}

/// The task that the reader works on, below the step with this index.
pub(super) fn view_task(
    task: &TaskView,
    playing: bool,
    step: usize,
    outcome: Option<Html>,
    send: &Callback<UserAction>,
) -> Html {
    let is_done = task.state == TaskState::Done;
    let left = task.interventions_left.filter(|_| !is_done);
    // After a miss, they would suggest that this attempt can still succeed.
    let can_succeed = !is_lost(task) || task.may_go_on;
    let left = left.filter(|left| !task.is_in_script || *left > 0 && can_succeed);
    let left = left.map(|left| words::say("page-story-left", &[("count", left.into())]));
    let (verdict, hint) = (verdict(task, playing), hint(task));
    let (label, action) = button(task, playing, step).unzip();
    let (label, action) = (label.map(words::plain), action.unwrap_or(UserAction::Redraw));
    let is_next = !playing
        && !task.is_in_script
        && matches!(task.state, TaskState::Watching | TaskState::Failed);
    // It would compete with what is said about the reader's move.
    let outcome =
        outcome.filter(|_| task.general_explanation.is_none() || course_place::is_graded());
    let shown = task.shown_moves.as_ref().filter(|moves| !moves.is_empty());
    let class = classes!(
        "exercise",
        is_done.then_some("done"),
        is_lost(task).then_some("missed"),
        shown.map(|_| "shown"),
        task.slider.as_ref().map(|_| "has-slider")
    );
    let onclick = send.reform(move |_: MouseEvent| action.clone());
    // The elements stay, so that the button keeps the focus.
    html! {
        <div {class}>
            { view_text(&task.text) }
            { task.slider.as_ref().map(|slider| view_slider(slider, task.state, send)) }
            <p class="secondary-text" hidden={left.is_none()}>{ left.unwrap_or_default() }</p>
            <div class="verdict" hidden={verdict.is_none() && hint.is_none()}>
                if let Some(moves) = shown {
                    <p><b>{ words::plain("page-task-shown") }</b>{ " " }{ moves }</p>
                }
                <p><b>{ verdict }</b>{ " " }{ marked(explanation(task)) }</p>
                { outcome }
                <p hidden={hint.is_none()}>{ hint.as_deref().map(marked) }</p>
            </div>
            <button type="button" hidden={label.is_none()} {onclick}
                class={is_next.then_some("primary-button")}>
                { label.unwrap_or_default() }
            </button>
        </div>
    }
}

/// Whether the attempt has missed the goal, and no solution is known to go on from it. Graded
/// homework does not give away whether the moves so far are right.
pub(super) fn is_lost(task: &TaskView) -> bool {
    let goes_on = if course_place::is_graded() { task.may_go_on } else { task.is_halfway };
    task.has_missed() && !goes_on
}

/// Why it is not done, or what it has shown. In graded homework, a mistake's text would be a hint.
pub(super) fn explanation(task: &TaskView) -> &str {
    let general = task.general_explanation.as_ref().filter(|_| course_place::is_graded());
    general.unwrap_or(&task.explanation)
}

/// The id of the label of the task's own button, and what it does.
fn button(task: &TaskView, playing: bool, step: usize) -> Option<(&'static str, UserAction)> {
    let again = ("page-task-again", Command::ReturnToStory);
    let (label, command) = match (task.state, &task.slider) {
        // The main button lets it run.
        (TaskState::Watching, _) if task.is_in_script => return None,
        (TaskState::Watching, _) if playing => ("page-pause", Command::Pause),
        (TaskState::Open, Some(slider)) if slider.buttons.is_empty() => {
            return Some(("page-task-try-value", UserAction::TryValue(slider.value)));
        }
        (TaskState::Done | TaskState::NotYet | TaskState::Failed, Some(_)) => return None,
        (TaskState::Done, _) if task.shown_moves.is_some() => again,
        // In a course the solution is homework, and a link would pass it on.
        (TaskState::Done, _) if course_place::is_in_item() => return None,
        // A frame has no header with *Share*, and no address that its reader could copy.
        (TaskState::Done, _) => {
            return Some(("page-task-link", UserAction::ShowDialog(Some(Dialog::Share))));
        }
        // The main button tries again.
        (TaskState::NotYet | TaskState::Failed, _) if task.is_in_script => {
            let is_offered = is_lost(task) && task.has_solution && !course_place::is_graded();
            let has_points = course_place::is_in_item();
            let label = if has_points { "page-course-show-solution" } else { "page-task-show" };
            return is_offered.then_some((label, UserAction::TurnStory(true)));
        }
        (TaskState::Failed, _) => again,
        (TaskState::NotYet | TaskState::Watching, _) => ("page-task-run", Command::Play),
        _ if task.step == step => ("page-task-go-back", Command::SeekTime(task.start?)),
        _ => return None,
    };
    Some((label, UserAction::Do(command)))
}

fn view_slider(slider: &Slider, state: TaskState, send: &Callback<UserAction>) -> Html {
    let view_button = |(value, text): (u64, &String)| {
        let is_chosen = value == slider.value && state != TaskState::Open;
        html! {
            <button type="button" aria-pressed={is_chosen.to_string()}
                onclick={send.reform(move |_: MouseEvent| UserAction::TryValue(value))}>
                { text }
            </button>
        }
    };
    if !slider.buttons.is_empty() {
        return html! {
            <div class="task-choice" role="group" aria-label={slider.label.clone()}>
                <span aria-hidden="true">{ &slider.label }</span>
                <>{ for (slider.min..).zip(&slider.buttons).map(view_button) }</>
            </div>
        };
    }
    let oninput = send.reform(|event: InputEvent| {
        let value = event.target_unchecked_into::<HtmlInputElement>().value();
        value.parse().map_or(UserAction::Redraw, UserAction::TryValue)
    });
    html! {
        <label class="task-slider">
            <span>{ &slider.label }</span>{ " " }<b aria-hidden="true">{ &slider.text }</b>
            <input type="range" min={slider.min.to_string()} max={slider.max.to_string()}
                value={slider.value.to_string()} aria-valuetext={slider.text.clone()} {oninput} />
        </label>
    }
}

/// How the task stands, once the reader has begun it.
pub(super) fn verdict(task: &TaskView, playing: bool) -> Option<String> {
    Some(words::plain(match task.state {
        TaskState::Done => "page-story-done",
        TaskState::Failed => "page-task-failed",
        TaskState::NotYet if is_lost(task) => "page-task-not-yet",
        TaskState::NotYet => "page-task-so-far",
        TaskState::Watching if playing => "page-task-watching",
        TaskState::Watching => "page-task-stands",
        _ => return None,
    }))
}

/// The hint after a failed attempt. Graded homework has none.
pub(super) fn hint(task: &TaskView) -> Option<String> {
    let has_hint = !task.hint.is_empty() && !course_place::is_graded();
    has_hint
        .then(|| words::say("page-task-hint", &[("hint", words::for_pointer(&task.hint).into())]))
}
