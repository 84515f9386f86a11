//! The choice between the pictures of a protocol that has several.

use super::HandlingProps;
use crate::actions::user_actions::UserAction;
use crate::base::lab::{Session, load_protocol, protocol_title};
use crate::base::words;
use crate::state::lab_handle::LabHandle;
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::spawn_local;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

/// A button's face, under the browser's own list.
pub(super) fn view(props: &HandlingProps) -> Html {
    let (lab, send) = (props.stage.lab.clone(), props.stage.send.clone());
    let (focuses, shown) = lab.read(|session| (session.focuses(), session.focus().to_owned()));
    if focuses.len() < 2 {
        return Html::default();
    }
    let onchange = Callback::from(move |event: Event| {
        if let Some(select) = event.target().and_then(|it| it.dyn_into::<HtmlSelectElement>().ok())
        {
            lab.set_view(&select.value());
            send.emit(UserAction::Redraw);
            if !select.value().is_empty() {
                spawn_local(load_figures(lab.clone(), send.clone()));
            }
        }
    });
    // A browser ignores `selected` of an option that the user has once chosen, so it is replaced.
    let option = |(id, name): (&'static str, String)| {
        html! { <option key={[id, if id == shown { "!" } else { "" }].concat()} value={id}
        selected={id == shown}>{ name }</option> }
    };
    html! {
        <span class="focus-choice">
            <svg class="icon stroked" viewBox="0 0 18 18" width="18" height="18" aria-hidden="true">
                <path d="M9 2 2 6l7 4 7-4zM2 9.3l7 4 7-4M2 12.6l7 4 7-4" />
            </svg>
            <select title={words::plain("page-focus")} aria-label={words::plain("page-focus")}
                {onchange}>
                { for focuses.into_iter().map(option) }
            </select>
        </span>
    }
}

/// The first load has the figure of the usual picture only; the others come with the protocol.
async fn load_figures(lab: LabHandle, send: Callback<UserAction>) {
    let protocol = lab.read(Session::protocol);
    if !load_protocol(protocol).await {
        let text = words::say("page-not-loaded", &[("protocol", protocol_title(protocol).into())]);
        return send.emit(UserAction::Banner(Some(text)));
    }
    // As a change of the session, so that the picture as text follows too.
    let focus = lab.read(|session| session.focus().to_owned());
    lab.set_view(&focus);
    send.emit(UserAction::Redraw);
}
