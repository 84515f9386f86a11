//! The clients, at the bottom of the stage: who asked whom for what, and what came of it.

use crate::base::lab::{RequestRow, RequestState};
use crate::base::words;
use crate::diagram::painter::ALL_LINKS_NODES_MAX;
use crate::state::lab_handle::{LabHandle, ViewVersion};
use yew::prelude::*;

/// How many requests are shown at most. A narrow stage has space for fewer.
const SHOWN_MAX: usize = 3;

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) lab: LabHandle,
    pub(super) view_version: ViewVersion,
}

/// The latest request of each client, the latest of all first.
#[component]
pub(super) fn Clients(props: &Props) -> Html {
    let rows = props.lab.read(|session| session.latest_requests(SHOWN_MAX));
    let row = |row: RequestRow| {
        let (class, outcome) = match row.state {
            RequestState::Waiting => ("waiting", words::plain("page-client-waits")),
            RequestState::Answered(_) => ("answered", row.answer),
            // The sentence says that the node is down.
            RequestState::Refused => ("refused", String::new()),
            RequestState::GivenUp => ("refused", words::plain("page-client-gave-up")),
        };
        html! { <li {class}><span>{ row.text }</span>{ " " }<b>{ outcome }</b></li> }
    };
    if rows.is_empty() {
        // As long as no client has asked, there is space to say how to read the diagram.
        let large = props.lab.read(|session| session.scene().nodes.len() > ALL_LINKS_NODES_MAX);
        let hint = if large { "page-few-links" } else { "page-mark-hint" };
        return html! { <p class="clients">{ words::plain(hint) }</p> };
    }
    html! {
        <ul class="clients" aria-label={words::plain("page-clients")}>
            { for rows.into_iter().map(row) }
        </ul>
    }
}
