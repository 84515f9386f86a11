//! The tab *Ask*: questions about a situation that the reader enters, and about the algorithm.
//!
//! The tab is the chunk `ask_tab`. It takes the place of the run, which is paused meanwhile. The
//! first load calls only this file and [`start::notice`].

mod answering;
mod draft;
mod editor;
mod kept;
mod keys;
mod question_link;
mod share;
pub(crate) mod start;
mod tab;
mod table;
mod tools;

use crate::actions::user_actions::UserAction;
use crate::base::words;
use crate::browser::chunk::chunk;
use crate::browser::mount_page::add_styles;
use crate::browser::page_url;
use crate::browser::run_chunks::load_protocol;
use crate::state::lab_handle::LabHandle;
use std::sync::Once;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

/// What the tab is given.
#[derive(Clone, Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) lab: LabHandle,
    /// What follows `ask=` in the link. The tab changes it with [`UserAction::Ask`].
    pub(crate) question: String,
    /// Whether the reader may change the question and the situation.
    pub(crate) editable: bool,
    /// Whether the reader has seen the run, and may want to return to it.
    pub(crate) came_from_run: bool,
    /// Whether the dialog *Share* is open.
    pub(crate) is_sharing: bool,
    pub(crate) send: Callback<UserAction>,
}

/// The functions of the chunk.
pub(crate) struct AskChunk {
    pub(crate) view: fn(Props) -> Html,
}

static ASK: AskChunk = AskChunk { view };

chunk!(ask_tab, crate::ask::ASK, crate::ask::AskChunk);

fn view(props: Props) -> Html {
    static STYLES_AND_TEXTS: Once = Once::new();
    STYLES_AND_TEXTS.call_once(|| {
        // Without its styles the tab is ugly, and still works.
        let _ = add_styles(concat!(include_str!("ask.css"), include_str!("table.css")));
        let _ = add_styles(crate::answer::STYLES);
        words::add(include_str!(concat!(env!("OUT_DIR"), "/ask.txt")));
        crate::search::add_styles_and_texts();
    });
    let key = props.lab.number();
    html! { <WithProtocol {key} ..props /> }
}

/// Waits for the protocol, because the first load has only a part of the first one.
#[component]
fn WithProtocol(props: &Props) -> Html {
    let is_loaded = use_state(|| None);
    let (protocol, setter) =
        (props.lab.read(|session| session.timeline().protocol()), is_loaded.setter());
    let load = move || {
        let setter = setter.clone();
        spawn_local(async move { setter.set(Some(load_protocol(protocol).await)) });
    };
    let load_again = load.clone();
    use_effect_with((), move |()| load());
    match *is_loaded {
        Some(true) => html! { <tab::AskTab ..props.clone() /> },
        Some(false) => html! {
            <main class="ask-waiting">
                <p role="alert">{ words::plain("page-ask-not-loaded") }</p>
                <button type="button" onclick={move |_: MouseEvent| load_again()}>
                    { words::plain("page-try-again") }
                </button>
                <button type="button" onclick={|_| page_url::reload_with(&page_url::fragment())}>
                    { words::plain("page-reload") }
                </button>
            </main>
        },
        None => html! { <main class="ask-waiting">{ words::plain("page-loading-part") }</main> },
    }
}
