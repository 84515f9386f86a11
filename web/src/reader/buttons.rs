//! *Back* and the main button. They are never `disabled`, which would take the focus from them.

use super::task::is_lost;
use super::{Layout, Props, position};
use crate::actions::course_place;
use crate::actions::focus_keeper::OPEN_QUESTION;
use crate::actions::keyboard_shortcuts::focus;
use crate::actions::user_actions::UserAction;
use crate::base::words;
use crate::base::writing_direction::direction_of;
use crate::widgets::icons::{Icon, icon};
use faultline_session::captions::{ReaderState, Telling};
use faultline_session::{Command, TaskState};
use gloo::timers::callback::Timeout;
use yew::prelude::*;

/// How long the main button takes no presses after it has begun to lead out of the story.
const ENDING_MS: u32 = 1_000;
/// The same after the run has stopped at something that the reader is to do.
pub(crate) const STOPPING_MS: u32 = 600;

/// What the main button says and does.
#[derive(Clone, PartialEq)]
pub(crate) struct Button {
    label: String,
    /// Without one, the button leads to the open question, if there is any.
    action: Option<UserAction>,
}

impl Button {
    /// A button whose label has this id.
    pub(crate) fn new(id: &str, action: UserAction) -> Self {
        Self { label: words::plain(id), action: Some(action) }
    }
}

/// Whether the main button leads out of the story, whose last caption would then be gone.
fn leads_out(props: &Props, telling: &Telling) -> bool {
    let action = main_button(props, telling).action;
    matches!(action, Some(UserAction::Request(_) | UserAction::Do(Command::ReadAgain)))
}

/// Whether the main button has only just got another meaning. A press is then still meant for
/// *Continue*, and must neither leave the story nor take a move from the reader.
#[hook]
pub(super) fn use_just_changed(props: &Props) -> bool {
    let telling = props.telling.as_ref();
    let is_moving = telling
        .is_some_and(|it| it.playing && (it.state == ReaderState::Moving || is_watching(it)));
    let just_ended = use_just_begun(telling.is_some_and(|it| leads_out(props, it)), ENDING_MS);
    let just_stopped = use_just_begun(!is_moving, STOPPING_MS);
    let just_retried = use_just_begun(!telling.is_some_and(can_retry), STOPPING_MS);
    let takes_over = |it: &Telling| can_retry(it) || can_show(it) && !is_watching(it);
    just_ended || (just_stopped || just_retried) && telling.is_some_and(takes_over)
}

/// Whether a condition has come true within so many milliseconds.
#[hook]
fn use_just_begun(holds: bool, ms: u32) -> bool {
    let is_settled = use_state_eq(|| holds);
    let settle = is_settled.setter();
    use_effect_with(holds, move |_| {
        if !holds {
            settle.set(false);
        }
        let timer = holds.then(|| Timeout::new(ms, move || settle.set(true)));
        move || drop(timer)
    });
    holds && !*is_settled
}

pub(super) fn view(props: &Props, telling: &Telling, just_changed: bool) -> Html {
    let (back, main) = (view_back(props, telling), view_main(props, telling, just_changed));
    if !props.layout.is_compact() {
        return html! { <>{ back }{ main }</> };
    }
    // A chapter has several scripts, so the number of a step would mislead.
    let position = (!props.layout.is_tour()).then(|| position("page-figure-position", telling));
    html! {
        <div class={classes!("story-turns", returns(telling).then_some("returns"))}>
            { back }<span hidden={position.is_none()}>{ position }</span>{ main }
        </div>
    }
}

/// Whether the story can only go on without the reader's changes.
fn returns(telling: &Telling) -> bool {
    telling.has_left() && !telling.is_at_end
}

/// Whether the run has yet to show what comes of the moves in an open task.
fn is_watching(telling: &Telling) -> bool {
    telling.task.as_ref().is_some_and(|task| task.is_in_script && task.state == TaskState::Watching)
}

/// Whether the moves in an open task were watched without success, and can be taken back.
fn can_retry(telling: &Telling) -> bool {
    telling.task.iter().any(|task| task.is_in_script && task.has_missed() && task.slider.is_none())
}

/// Whether there is a move or a solution that *Show me* could play.
fn can_show(telling: &Telling) -> bool {
    let has_solution = telling.task.as_ref().is_some_and(|task| task.has_solution);
    let has_any = telling.your_move.is_some() || has_solution && !course_place::is_graded();
    has_any && !telling.plays_alone
}

fn main_button(props: &Props, telling: &Telling) -> Button {
    let is_figure = props.layout == Layout::Figure;
    let go_on = |id| Button::new(id, UserAction::TurnStory(true));
    let usual = go_on(if is_figure { "page-figure-next" } else { "page-story-continue" });
    let has_points = props.layout.is_tour() && course_place::is_in_item();
    match telling.state {
        _ if is_watching(telling) && !telling.playing => go_on("page-task-run"),
        _ if is_watching(telling) => usual,
        _ if can_retry(telling) => {
            Button::new("page-task-again", UserAction::Do(Command::ReturnToStory))
        }
        ReaderState::Task if has_points && can_show(telling) => go_on("page-course-show-solution"),
        _ if can_show(telling) => go_on("page-task-show"),
        _ if returns(telling) => {
            let id = if props.layout.is_tour() { "page-tour-return" } else { "page-story-return" };
            Button::new(id, UserAction::Do(Command::ReturnToStory))
        }
        // A frame that only plays has no other button for it.
        _ if telling.plays_alone && props.layout == Layout::Story => {
            Button::new("page-pause", UserAction::PlayOrPause)
        }
        _ if telling.is_at_end => props.onward.clone().unwrap_or(Button { action: None, ..usual }),
        ReaderState::Asks if course_place::is_graded() => Button { action: None, ..usual },
        ReaderState::Asks if has_points => go_on("page-course-show-answer"),
        ReaderState::Asks if !is_figure => go_on("page-story-show-answer"),
        ReaderState::Moving => usual,
        _ => Button { label: telling.button.clone().unwrap_or(usual.label), ..usual },
    }
}

fn view_main(props: &Props, telling: &Telling, just_changed: bool) -> Html {
    let Button { label, action } = main_button(props, telling);
    let action = action.filter(|_| !just_changed);
    // The button recedes while it would pass over something that the reader is asked to do.
    let (state, is_primary) = match telling.state {
        ReaderState::Moving => ("moving", true),
        ReaderState::Asks => ("asks", false),
        _ if can_retry(telling) => ("ready", telling.task.iter().any(is_lost)),
        ReaderState::Task => ("ready", is_watching(telling)),
        _ => ("ready", telling.your_move.is_none()),
    };
    let (send, is_idle) = (props.send.clone(), action.is_none());
    let retries = can_retry(telling);
    let onclick = move |_: MouseEvent| {
        let find = |selector| gloo::utils::document().query_selector(selector).ok().flatten();
        let Some(action) = &action else { return focus(find(OPEN_QUESTION)) };
        // The next attempt begins at a node, and another Enter here would show the solution.
        if retries && find(".story-continue:focus-visible").is_some() {
            focus(find(".node-button[tabindex='0']"));
        }
        send.emit(action.clone());
    };
    let class = classes!("story-continue", is_primary.then_some("primary-button"));
    html! {
        <button type="button" {class} {onclick} data-state={state}
            aria-disabled={is_idle.then_some("true")}>
            <span dir={direction_of(&label)}>{ &label }</span>
            { props.layout.is_compact().then(|| icon(Icon::Chevron)) }
        </button>
    }
}

fn view_back(props: &Props, telling: &Telling) -> Html {
    let is_idle = !telling.can_go_back && !props.has_previous;
    let undoes = telling.can_undo;
    let (sign, label, action) = if undoes {
        (Icon::Undo, "page-undo", UserAction::Do(Command::Undo))
    } else if telling.has_left() {
        (Icon::Chevron, "page-story-back", UserAction::Do(Command::ReturnToStory))
    } else {
        (Icon::Chevron, "page-story-back", UserAction::TurnStory(false))
    };
    html! {
        <button type="button" class={classes!("story-back", undoes.then_some("undoes"))}
            aria-disabled={is_idle.then_some("true")}
            onclick={props.send.reform(move |_: MouseEvent| action.clone())}>
            { icon(sign) }<span>{ words::plain(label) }</span>
        </button>
    }
}
