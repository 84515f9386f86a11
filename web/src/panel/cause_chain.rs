//! The chain of causes behind “Why?”. A click on a cause goes to its moment.

use super::event_row_classes;
use crate::actions::keyboard_shortcuts::focus;
use crate::actions::user_actions::UserAction;
use crate::base::lab::{Command, EventRow, MarkLevel};
use crate::base::words;
use crate::state::lab_handle::{LabHandle, ViewVersion};
use crate::widgets::shared_widgets::close_button;
use web_sys::Element;
use yew::prelude::*;

/// What the chain is given.
#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) lab: LabHandle,
    pub(crate) view_version: ViewVersion,
    /// The event to explain.
    pub(crate) event: u32,
    pub(crate) send: Callback<UserAction>,
}

/// The chain, from the event back to its first cause.
#[component]
pub(crate) fn CauseChain(props: &Props) -> Html {
    let rows = props.lab.read(|session| session.why(props.event));
    let panel = use_node_ref();
    {
        // The focus moves to the chain, and back to where it was when the chain is closed.
        let panel = panel.clone();
        use_effect_with((), move |()| {
            let focused = || gloo::utils::document().active_element();
            let focused_before = focused();
            focus(panel.cast());
            move || {
                let within = |panel: Element| panel.contains(focused().as_deref());
                if panel.cast().is_some_and(within) {
                    focus(focused_before);
                }
            }
        });
    }
    // What a violation contradicts has not caused it.
    let is_violation = rows.first().is_some_and(|row| row.mark == Some(MarkLevel::Broken));
    let more = !is_violation && rows.last().is_some_and(|row| row.cause.is_some());
    let mut later = None;
    let chain = rows.into_iter().map(|row| {
        let caused =
            later.replace(row.cause).map(|cause| !is_violation || cause == Some(row.event));
        view_row(props, caused, row)
    });
    let close = props.send.reform(|_: MouseEvent| UserAction::Explain(None));
    html! {
        <section class="cause-chain" aria-labelledby="cause-chain-title" ref={panel} tabindex="-1">
            <header>
                <h2 id="cause-chain-title">{ words::plain("page-why-title") }</h2>
                { close_button(close) }
            </header>
            <ol>{ for chain }</ol>
            <p class="secondary-text" hidden={!more}>{ words::plain("page-why-more") }</p>
        </section>
    }
}

/// An event, and whether it caused the one above it; `None` for the first.
fn view_row(props: &Props, caused: Option<bool>, row: EventRow) -> Html {
    let class = event_row_classes(&row);
    let moment = row.moment;
    let onclick = props.send.reform(move |_: MouseEvent| UserAction::Do(Command::Seek(moment)));
    let because = match caused {
        None => String::new(),
        Some(true) => words::plain("page-because"),
        Some(false) => words::plain("page-before"),
    };
    html! {
        <li {class} key={row.event}>
            <button type="button" {onclick}>
                <time>{ words::clock(row.time) }</time>
                <span><i>{ because }</i>{ row.text }</span>
                <small hidden={row.source.is_empty()}>{ row.source }</small>
            </button>
        </li>
    }
}
