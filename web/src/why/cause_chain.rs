//! The causes of an event as text. A click on a cause goes to its moment.

use crate::actions::user_actions::{Topic, UserAction};
use crate::base::words;
use crate::panel::event_row_classes;
use crate::state::lab_handle::{LabHandle, ViewVersion};
use faultline_explain::why::Subject;
use faultline_scenario::EventRow;
use faultline_session::{Command, describe};
use faultline_sim::MarkLevel;
use std::rc::Rc;
use yew::prelude::*;

/// What the chain is given.
#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) lab: LabHandle,
    pub(super) version: ViewVersion,
    /// The event to explain.
    pub(super) event: Option<u32>,
    pub(super) subject: Rc<Subject>,
    pub(super) send: Callback<UserAction>,
}

/// The chain, from the event back to its first cause.
#[component]
pub(super) fn CauseChain(props: &Props) -> Html {
    let Some(event) = props.event else { return Html::default() };
    let rows = props.lab.read(|session| describe::why(session.timeline(), event));
    // What a violation contradicts has not caused it.
    let is_violation = rows.first().is_some_and(|row| row.mark == Some(MarkLevel::Broken));
    let more = !is_violation && rows.last().is_some_and(|row| row.cause.is_some());
    let mut later = None;
    let chain = rows.into_iter().map(|row| {
        let caused =
            later.replace(row.cause).map(|cause| !is_violation || cause == Some(row.event));
        view_row(props, caused, row)
    });
    html! {
        <div class="cause-chain">
            <ol>{ for chain }</ol>
            <p class="secondary-text" hidden={!more}>{ words::plain("page-why-more") }</p>
        </div>
    }
}

/// An event, and whether it caused the one above it; `None` for the first.
fn view_row(props: &Props, caused: Option<bool>, row: EventRow) -> Html {
    let class = event_row_classes(&row);
    let clock = props.lab.read(|session| words::clock_of(session, row.time));
    let (moment, subject, send) = (row.moment, props.subject.clone(), props.send.clone());
    let onclick = move |_: MouseEvent| {
        send.emit(UserAction::Do(Command::Seek(moment)));
        // The list stays, so that the reader can visit one cause after the other.
        send.emit(UserAction::ExplainTopic(Topic::Kept(subject.clone())));
    };
    let because = match caused {
        None => String::new(),
        Some(true) => words::plain("page-because"),
        Some(false) => words::plain("page-before"),
    };
    html! {
        <li {class} key={row.event}>
            <button type="button" {onclick}>
                <time>{ clock }</time>
                <span><i>{ because }</i>{ row.text }</span>
                <small hidden={row.source.is_empty()}>{ row.source }</small>
            </button>
        </li>
    }
}
