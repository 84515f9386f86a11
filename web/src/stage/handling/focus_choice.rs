//! The choice between the pictures of a protocol that has several: tabs above the stage, or a list
//! where those have no space. The style sheet shows one of the two.

use super::HandlingProps;
use crate::actions::keyboard_shortcuts::focus;
use crate::actions::user_actions::UserAction;
use crate::base::lab::{Session, load_protocol, protocol_title};
use crate::base::words;
use crate::state::lab_handle::LabHandle;
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::spawn_local;
use web_sys::{Element, HtmlSelectElement};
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
            show(&lab, &send, &select.value());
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

/// A tab for each picture.
pub(super) fn view_tabs(props: &HandlingProps) -> Html {
    let (lab, send) = (&props.stage.lab, &props.stage.send);
    let (focuses, shown) = lab.read(|session| (session.focuses(), session.focus().to_owned()));
    if focuses.len() < 2 {
        return Html::default();
    }
    let tab = |(id, name): (&'static str, String)| {
        let (lab, send) = (lab.clone(), send.clone());
        let onclick = move |_: MouseEvent| show(&lab, &send, id);
        html! {
            <button type="button" role="tab" aria-selected={(id == shown).to_string()}
                tabindex={if id == shown { "0" } else { "-1" }} title={name.clone()} {onclick}>
                <span>{ name }</span>
            </button>
        }
    };
    let onkeydown = |event: KeyboardEvent| {
        let tab: Element = event.target_unchecked_into();
        match event.key().as_str() {
            "ArrowLeft" => focus(tab.previous_element_sibling()),
            "ArrowRight" => focus(tab.next_element_sibling()),
            _ => {}
        }
    };
    html! {
        <div class="view-tabs" role="tablist" aria-label={words::plain("page-focus")} {onkeydown}>
            { for focuses.into_iter().map(tab) }
        </div>
    }
}

fn show(lab: &LabHandle, send: &Callback<UserAction>, id: &str) {
    lab.set_view(id);
    send.emit(UserAction::Redraw);
    if !id.is_empty() {
        spawn_local(load_figures(lab.clone(), send.clone()));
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
