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
    // Only the goal that was reached last opens by itself, so that the others stay in sight.
    let order = use_mut_ref(Vec::<&'static str>::new);
    let mut order = order.borrow_mut();
    order.retain(|id| props.goals.iter().any(|goal| goal.id == *id && goal.is_reached));
    for goal in &props.goals {
        if goal.is_reached && !order.contains(&goal.id) {
            order.push(goal.id);
        }
    }
    let (reached, latest) = (order.len(), order.last().copied());
    let count = [("done", reached.into()), ("count", props.goals.len().into())];
    html! {
        <section class="things-to-try" aria-labelledby="things-to-try-title">
            <h2 id="things-to-try-title">{ words::plain("page-playground-goals") }</h2>
            <p aria-live="polite">{ words::say("page-playground-reached", &count) }</p>
            <ul>{ for props.goals.iter().map(|goal| view_goal(goal, latest == Some(goal.id))) }</ul>
        </section>
    }
}

fn view_goal(goal: &GoalRow, open: bool) -> Html {
    let (state, more) = match goal.is_reached {
        true => ("page-playground-done", goal.shows.clone()),
        false => (
            "page-playground-open",
            words::say("page-task-hint", &[("hint", goal.hint.as_str().into())]),
        ),
    };
    html! {
        <li key={goal.id} class={classes!(goal.is_reached.then_some("is-reached"))}>
            <details {open}>
                <summary>
                    <span class="goal-tick" role="img" aria-label={words::plain(state)}></span>
                    { &goal.text }
                </summary>
                <p>{ more }</p>
            </details>
        </li>
    }
}
