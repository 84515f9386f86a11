//! The user's programs: those that the browser keeps, and files.

use super::kept;
use super::open_exercise::subject_title;
use super::panel::{CodePanel, Msg};
use super::store::Entry;
use crate::base::words;
use crate::opening::local_files::is_program;
use faultline_code::limits::PROGRAM_BYTES_MAX;
use faultline_scenario::decode_text;
use gloo::events::{EventListener, EventListenerOptions, EventListenerPhase};
use js_sys::Uint8Array;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{File, HtmlInputElement};
use yew::html::Scope;
use yew::prelude::*;

/// How many bytes a character may take in a file.
const BYTES_PER_CHARACTER: usize = 4;

/// The buttons for files, and the list of programs. Of the entry `deleting` the user is asked.
pub(super) fn view(link: &Scope<CodePanel>, deleting: Option<&str>) -> Html {
    let (entries, open) = kept::read(|it| (it.entries(), it.open_id().map(str::to_owned)));
    let chosen = link.clone();
    let onchange = move |event: Event| {
        let Some(input) = event.target_dyn_into::<HtmlInputElement>() else { return };
        input
            .files()
            .and_then(|it| it.get(0))
            .into_iter()
            .for_each(|file| open_file(&chosen, file));
        // Without this, choosing the same file again would cause no event.
        input.set_value("");
    };
    let row = |(id, entry): &(String, Entry)| {
        view_entry(link, id, entry, open.as_ref() == Some(id), deleting == Some(id))
    };
    html! {
        <div class="code-files">
            <p class="code-row">
                <button type="button" onclick={link.callback(|_| Msg::Save)}>
                    { words::plain("page-code-save") }
                </button>
                <label class="button">
                    { words::plain("page-code-open") }
                    <input class="visually-hidden" type="file" {onchange} />
                </label>
                <button type="button" onclick={link.callback(|_| Msg::BeginAnew)}>
                    { words::plain("page-code-starter") }
                </button>
            </p>
            <p class="secondary-text" hidden={!kept::has_storage()}>
                { words::plain("page-code-kept") }
            </p>
            <ul>{ for entries.iter().map(row) }</ul>
        </div>
    }
}

fn view_entry(link: &Scope<CodePanel>, id: &str, entry: &Entry, is_open: bool, asks: bool) -> Html {
    let date = js_sys::Date::new(&JsValue::from_f64(entry.changed_ms as f64));
    let date = String::from(date.to_locale_string("default", &JsValue::UNDEFINED));
    let lines = words::say("page-code-lines", &[("count", entry.text.lines().count().into())]);
    let name = [subject_title(&entry.subject), &lines, &date].join(" · ");
    let onclick = |msg: fn(String) -> Msg| {
        let id = id.to_owned();
        link.callback(move |_: MouseEvent| msg(id.clone()))
    };
    let delete = words::plain(if asks { "page-code-delete-now" } else { "page-code-delete" });
    html! {
        <li key={id}>
            <button type="button" class="text-button" aria-current={is_open.then_some("true")}
                onclick={onclick(Msg::OpenKept)}>{ &name }</button>
            if is_open {
                <small>{ words::plain("page-code-is-open") }</small>
            } else {
                <button type="button" class={classes!("small-button", asks.then_some("delete"))}
                    onclick={onclick(Msg::Delete)}
                    aria-label={[&delete, ": ", &name].concat()}>{ &delete }</button>
            }
        </li>
    }
}

/// Opens a program that is dropped anywhere in the window. Any other file is left to the page.
pub(super) fn listen_for_drops(link: &Scope<CodePanel>) -> EventListener {
    let link = link.clone();
    let options = EventListenerOptions { phase: EventListenerPhase::Capture, passive: false };
    EventListener::new_with_options(&gloo::utils::window(), "drop", options, move |event| {
        let file = event.dyn_ref::<DragEvent>().and_then(|it| it.data_transfer()?.files()?.get(0));
        if let Some(file) = file.filter(|file| is_program(&file.name())) {
            event.prevent_default();
            event.stop_propagation();
            open_file(&link, file);
        }
    })
}

fn open_file(link: &Scope<CodePanel>, file: File) {
    let link = link.clone();
    spawn_local(async move { link.send_message(Msg::OpenFile(read(&file).await)) });
}

async fn read(file: &File) -> Result<String, String> {
    let too_long = || words::say("page-code-too-long", &[("bytes", PROGRAM_BYTES_MAX.into())]);
    if file.size() > (PROGRAM_BYTES_MAX * BYTES_PER_CHARACTER) as f64 {
        return Err(too_long());
    }
    let buffer = JsFuture::from(file.array_buffer()).await;
    let bytes =
        Uint8Array::new(&buffer.map_err(|_| words::plain("page-file-unreadable"))?).to_vec();
    let text = decode_text(&bytes).map_err(|reason| reason.to_string())?;
    // As the editor would give it back.
    let text = text.replace("\r\n", "\n").replace('\r', "\n");
    if text.len() > PROGRAM_BYTES_MAX { Err(too_long()) } else { Ok(text) }
}
