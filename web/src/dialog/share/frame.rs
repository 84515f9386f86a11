//! The page in a frame, as the readers of another page will get it.

use super::pane::{preview, use_made};
use crate::actions::user_actions::UserAction;
use crate::base::words;
use crate::browser::loader;
use crate::browser::page_url::share_url;
use crate::dialog::documents::get;
use crate::dialog::qr_code::reach;
use crate::opening::banners::not_loaded;
use faultline_lab::single_file::{Opens, fill};
use gloo::events::{EventListener, EventListenerOptions};
use wasm_bindgen::JsCast;
use web_sys::Document;
use yew::prelude::*;

#[derive(Clone, Properties, PartialEq)]
pub(super) struct Props {
    pub(super) fragment: String,
    /// The view options, with their `?`.
    pub(super) query: String,
    pub(super) send: Callback<UserAction>,
}

#[component]
pub(super) fn Frame(Props { fragment, query, send }: &Props) -> Html {
    // What is tried in a preview is not the user's progress.
    let query = format!("{query}&storage=0");
    let url = share_url(fragment, &query);
    let copy = use_made(url.clone(), copy_of_single_file(fragment.clone(), query));
    let (is_foreign, keys) = (use_state_eq(|| false), use_mut_ref(|| None));
    let onload = {
        let (is_foreign, send) = (is_foreign.setter(), send.clone());
        move |event: Event| {
            let inner = event.target().map(|frame| get(&frame, "contentDocument"));
            let inner = inner.filter(|document| document.is_object());
            is_foreign.set(inner.is_none());
            keys.replace(inner.map(|it| close_on_escape(it.unchecked_ref(), send.clone())));
        }
    };
    let Some(Ok(copy)) = copy else { return preview(copy.and_then(Result::err).map(Err)) };
    html! {
        <>
            <iframe class="share-preview" title={words::plain("page-share-preview")}
                src={copy.is_none().then(|| url.clone())} srcdoc={(*copy).clone()} {onload} />
            if *is_foreign && copy.is_none() {
                <a href={url} target="_blank">{ words::plain("page-share-no-frames") }</a>
            }
        </>
    }
}

/// The single file may load nothing, not even itself, so its frame gets a copy.
async fn copy_of_single_file(fragment: String, query: String) -> Result<Option<AttrValue>, String> {
    if !loader::is_single_file() {
        return Ok(None);
    }
    let opens = Opens { fragment: &fragment, options: &query[1..], ..Opens::default() };
    let page = loader::fetch_single_file().await.and_then(|page| fill(&page, &opens));
    Ok(Some(page.ok_or_else(not_loaded)?.into()))
}

/// Keys in a frame do not reach the dialog. Escape first closes what is open in the frame.
fn close_on_escape(inner: &Document, send: Callback<UserAction>) -> EventListener {
    let (document, first) = (inner.clone(), EventListenerOptions::run_in_capture_phase());
    EventListener::new_with_options(inner, "keydown", first, move |event| {
        let has_menu = matches!(document.query_selector("dialog[open], .actions"), Ok(Some(_)));
        if get(event, "key") == "Escape" && !has_menu {
            send.emit(UserAction::ShowDialog(None));
        }
    })
}

/// A warning if the readers of a published page could not reach this one.
pub(super) fn reach_warning() -> Html {
    html! {
        if let Some(word) = reach(&share_url("", "")) {
            <p class="warning">{ words::plain(word) }{ " " }{ words::plain("page-share-host") }</p>
        }
    }
}
