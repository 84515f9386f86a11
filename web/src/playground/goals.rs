//! *Try next*: the first goal that is not reached. It unfolds to its hint and to the other goals.

use crate::base::words;
use crate::widgets::icons::{Icon, icon};
use faultline_explain::playground::GoalRow;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) goals: Vec<GoalRow>,
    /// The label of a button, if it takes a request to see what the last fault has done.
    pub(super) request: Option<String>,
    /// Whether the reader has a course, which would not count a goal that is reached in this run.
    pub(super) misses_course: bool,
}

#[component]
pub(super) fn Goals(props: &Props) -> Html {
    let goals = &props.goals;
    let Some(next) = goals.iter().find(|goal| !goal.is_reached).or(goals.last()) else {
        return Html::default();
    };
    let reached = goals.iter().filter(|goal| goal.is_reached).count();
    let count = [("done", reached.into()), ("count", goals.len().into())];
    let count = (reached > 0).then(|| words::say("page-playground-reached", &count));
    let others = goals.iter().filter(|goal| goal.id != next.id);
    let others = others.map(|goal| html! { <li>{ view_goal(goal) }{ view_more(goal) }</li> });
    let advise =
        |label: &str| words::say("page-playground-needs-request", &[("button", label.into())]);
    html! {
        <section class="things-to-try" aria-labelledby="things-to-try-title">
            <h2 id="things-to-try-title">{ words::plain("page-playground-goals") }</h2>
            <p aria-live="polite">{ count }</p>
            <details>
                <summary>{ view_goal(next) }{ icon(Icon::Chevron) }</summary>
                { view_more(next) }
                <ul>{ for others }</ul>
            </details>
            <p class="needs-request" hidden={props.request.is_none()}>
                { props.request.as_deref().map(advise) }
            </p>
            if props.misses_course {
                <p class="not-counted">{ words::plain("page-playground-not-counted") }</p>
            }
        </section>
    }
}

fn view_goal(goal: &GoalRow) -> Html {
    let state = if goal.is_reached { "page-playground-done" } else { "page-playground-open" };
    html! {
        <span class={classes!("goal-line", goal.is_reached.then_some("is-reached"))}>
            <span class="goal-tick" role="img" aria-label={words::plain(state)}></span>
            { &goal.text }
        </span>
    }
}

/// The hint, or once the goal is reached, what it shows.
fn view_more(goal: &GoalRow) -> Html {
    let hint = || words::say("page-task-hint", &[("hint", goal.hint.as_str().into())]);
    let text = if goal.is_reached { goal.shows.clone() } else { hint() };
    html! { <p>{ text }</p> }
}
