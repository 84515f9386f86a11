//! *Details*: the state of the selection, the properties and the events. They are a chunk of the
//! program, because a story is read without them.

use super::Props;
use super::events::Events;
use super::inspector::Inspector;
use super::properties::Properties;
use super::recording::RecordingPanel;
use super::request_form::RequestForm;
use crate::actions::user_actions::{Selection, UserAction};
use crate::base::words;
use crate::browser::chunk::chunk;
use faultline_session::{Command, StopCondition, describe};
use wasm_bindgen::JsCast;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

/// The function that draws the panel. It is told whether the user may change the run.
pub(crate) struct DetailsChunk {
    pub(crate) view: fn(&Props, bool) -> Html,
}

static DETAILS: DetailsChunk = DetailsChunk { view };

chunk!(details, crate::panel::details::DETAILS, crate::panel::details::DetailsChunk);

fn view(props: &Props, editable: bool) -> Html {
    crate::widgets::run_data::add_styles();
    html! {
        <>
            <Inspector ..props.clone() />
            if editable {
                { request_form(props) }
            }
            if props.lab.read(|session| session.timeline().is_recording()) {
                <RecordingPanel ..props.clone() />
            } else {
                <Properties ..props.clone() />
            }
            if editable {
                { run_until(props) }
            }
            <Events ..props.clone() />
        </>
    }
}

/// The form for a request to the selected node.
fn request_form(props: &Props) -> Html {
    let (lab, send) = (props.lab.clone(), props.send.clone());
    match props.selection {
        Some(Selection::Node(node)) if lab.read(|session| session.timeline().takes_requests()) => {
            html! {
                <RequestForm key={props.view_version.epoch} names={props.lab.names()} {lab} {node}
                    {send} />
            }
        }
        _ => Html::default(),
    }
}

/// The choice of what the run is played on to.
fn run_until(props: &Props) -> Html {
    let conditions = props.lab.read(|session| describe::stop_conditions(session.timeline()));
    let option = |(text, _): &(String, StopCondition)| html! { <option>{ text }</option> };
    let options: Vec<Html> = conditions.iter().map(option).collect();
    let send = props.send.clone();
    let onchange = Callback::from(move |event: Event| {
        let select = event.target().and_then(|it| it.dyn_into::<HtmlSelectElement>().ok());
        let Some(select) = select else { return };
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
