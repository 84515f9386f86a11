//! The properties of the protocol: those that are broken, and then the others.

use super::Props;
use crate::actions::user_actions::UserAction;
use crate::base::words;
use faultline_scenario::PropertyRow;
use faultline_session::{Command, describe};
use yew::prelude::*;

/// The panel.
#[component]
pub(crate) fn Properties(props: &Props) -> Html {
    let rows = props.lab.read(|session| describe::properties(session.timeline()));
    let hidden = rows.is_empty();
    let (broken, holding): (Vec<_>, Vec<_>) =
        rows.into_iter().partition(|row| row.broken.is_some());
    let count = words::say("page-properties-hold", &[("count", holding.len().into())]);
    let list = |rows: Vec<PropertyRow>| {
        html! { <ul>{ for rows.into_iter().map(|row| property(props, row)) }</ul> }
    };
    let all_broken = holding.is_empty();
    html! {
        <div class="panel properties" {hidden}>
            <>{ for (!broken.is_empty()).then(|| list(broken)) }</>
            <div hidden={all_broken}>
                <p class="all-hold">{ count }</p>
                { list(holding) }
            </div>
        </div>
    }
}

fn property(props: &Props, row: PropertyRow) -> Html {
    let (class, state) = match &row.broken {
        Some(it) if !props.lab.read(|lab| describe::was_promised(lab.timeline(), it.event)) => {
            ("", "page-unpromised")
        }
        Some(_) => ("violated", "page-broken"),
        None => ("holds", "page-holds"),
    };
    let violation = row.broken.map(|broken| {
        let go_there = UserAction::Do(Command::Seek(broken.moment));
        let explain = UserAction::Explain(Some(broken.event));
        let onclick = |action: UserAction| props.send.reform(move |_: MouseEvent| action.clone());
        html! {
            <>
                <button type="button" class="text-button" onclick={onclick(go_there)}>
                    { broken.text }
                </button>
                <button type="button" class="explain-button" onclick={onclick(explain)}>
                    { words::plain("page-why") }
                </button>
            </>
        }
    });
    html! {
        <li {class}>
            <details>
                <summary data-statement={row.statement.clone()}>
                    { row.name }<span>{ words::plain(state) }</span>
                </summary>
                <p>{ row.statement }</p>
                <p class="source">{ row.source }</p>
            </details>
            { violation.unwrap_or_default() }
        </li>
    }
}
