//! *Things to try*. Each opens to a hint, and once it is reached, to what it shows.

use crate::base::words;
use faultline_lab::playground::GoalRow;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) goals: Vec<GoalRow>,
}

#[component]
pub(super) fn Goals(props: &Props) -> Html {
    let reached = props.goals.iter().filter(|goal| goal.is_reached).count();
    let count = [("done", reached.into()), ("count", props.goals.len().into())];
    html! {
        <section class="things-to-try" aria-labelledby="things-to-try-title">
            <h2 id="things-to-try-title">{ words::plain("page-playground-goals") }</h2>
            <p aria-live="polite">{ words::say("page-playground-reached", &count) }</p>
            <ul>{ for props.goals.iter().map(view_goal) }</ul>
        </section>
    }
}

fn view_goal(goal: &GoalRow) -> Html {
    let (state, more) = match goal.is_reached {
        true => ("page-playground-done", goal.shows.clone()),
        false => (
            "page-playground-open",
            words::say("page-task-hint", &[("hint", goal.hint.as_str().into())]),
        ),
    };
    html! {
        <li key={goal.id} class={classes!(goal.is_reached.then_some("is-reached"))}>
            <details open={goal.is_reached}>
                <summary>
                    <span class="goal-tick" role="img" aria-label={words::plain(state)}></span>
                    { &goal.text }
                </summary>
                <p>{ more }</p>
            </details>
        </li>
    }
}
