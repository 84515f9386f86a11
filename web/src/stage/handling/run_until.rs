//! *Play until*: the choice of what the run is played on to.

use crate::actions::user_actions::UserAction;
use crate::base::words;
use crate::state::lab_handle::LabHandle;
use faultline_session::{Command, StopCondition, describe};
use web_sys::HtmlSelectElement;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) lab: LabHandle,
    /// The choices change with the session and with its number of nodes.
    pub(super) version: (u32, usize),
    pub(super) send: Callback<UserAction>,
}

#[component]
pub(super) fn RunUntil(props: &Props) -> Html {
    let conditions = props.lab.read(|session| describe::stop_conditions(session.timeline()));
    let option = |(text, _): &(String, StopCondition)| html! { <option>{ text }</option> };
    let options: Vec<Html> = conditions.iter().map(option).collect();
    let send = props.send.clone();
    let onchange = Callback::from(move |event: Event| {
        let select: HtmlSelectElement = event.target_unchecked_into();
        let chosen = usize::try_from(select.selected_index()).unwrap_or(0);
        // The same can be chosen again.
        select.set_selected_index(0);
        if let Some((_, condition)) = chosen.checked_sub(1).and_then(|it| conditions.get(it)) {
            send.emit(UserAction::Do(Command::RunUntil(condition.clone())));
        }
    });
    html! {
        <select class="run-until" aria-label={words::plain("page-run-until")} {onchange}>
            <option selected=true>{ words::plain("page-run-until") }</option>
            <>{ for options }</>
        </select>
    }
}
