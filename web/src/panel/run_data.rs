//! The list of events, the guarantees, and the state of a node. They are a chunk of the program,
//! because a story is read without them.

use super::Props;
use super::events::Events;
use super::inspector::Inspector;
use super::properties::Properties;
use super::recording::RecordingPanel;
use super::request_form::RequestForm;
use crate::actions::user_actions::Selection;
use crate::browser::chunk::chunk;
use crate::chrome::RunKind;
use crate::widgets::run_data::add_styles;
use yew::prelude::*;

/// The functions that draw them.
pub(crate) struct RunDataChunk {
    pub(crate) events: fn(&Props) -> Html,
    pub(crate) guarantees: fn(&Props) -> Html,
    /// What the card of the selected node or message has under *More*.
    pub(crate) state: fn(&Props) -> Html,
}

static RUN_DATA: RunDataChunk = RunDataChunk { events, guarantees, state };

chunk!(run_data, crate::panel::run_data::RUN_DATA, crate::panel::run_data::RunDataChunk);

fn events(props: &Props) -> Html {
    add_styles();
    html! { <Events ..props.clone() /> }
}

fn guarantees(props: &Props) -> Html {
    add_styles();
    match props.lab.kind() {
        RunKind::Recording => html! { <RecordingPanel ..props.clone() /> },
        kind => html! { <>
            <Properties ..props.clone() />
            { super::search_button(props.may.ask && kind == RunKind::Library, &props.send) }
        </> },
    }
}

fn state(props: &Props) -> Html {
    add_styles();
    html! { <>{ request_form(props) }<Inspector ..props.clone() /></> }
}

/// The form for a request to the selected node.
fn request_form(props: &Props) -> Html {
    let (lab, send) = (props.lab.clone(), props.send.clone());
    let takes_requests = props.may.change && lab.read(|it| it.timeline().takes_requests());
    match props.selection {
        Some(Selection::Node(node)) if takes_requests => {
            html! {
                <RequestForm key={props.view_version.epoch} names={props.lab.names()} {lab} {node}
                    {send} />
            }
        }
        _ => Html::default(),
    }
}
