//! Saves and opens scenario files.

use crate::actions::scenario_request::ScenarioRequest;
use crate::actions::user_actions::UserAction;
use crate::base::words;
use crate::browser::download_notice;
use js_sys::{Array, Uint8Array};
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Blob, File, FileReader, HtmlAnchorElement, Url, window};
use yew::Callback;

pub(crate) use faultline_scenario::export_text::file_name;

/// Larger files are not read, in bytes.
const FILE_BYTES_MAX: f64 = faultline_foreign::recording::BYTES_MAX as f64;

/// Whether a file with this name has JavaScript.
pub(crate) fn is_program(name: &str) -> bool {
    name.rsplit_once('.').is_some_and(|(_, ending)| matches!(ending, "js" | "mjs" | "cjs"))
}

/// Offers a text for download as a file with this name; `None` if the browser refuses.
pub(crate) fn save(name: &str, text: &str) -> Option<()> {
    let parts = Array::of1(&JsValue::from_str(text));
    download_notice::show_if_in_doubt(name, Some(text));
    download_blob(name, &Blob::new_with_str_sequence(&parts).ok()?)
}

/// Offers data for download as a file with this name; `None` if the browser refuses.
pub(crate) fn save_blob(name: &str, blob: &Blob) -> Option<()> {
    download_notice::show_if_in_doubt(name, None);
    download_blob(name, blob)
}

fn download_blob(name: &str, blob: &Blob) -> Option<()> {
    let address = Url::create_object_url_with_blob(blob).ok()?;
    download(name, &address)?;
    Url::revoke_object_url(&address).ok()
}

fn download(name: &str, address: &str) -> Option<()> {
    let document = window()?.document()?;
    let anchor: HtmlAnchorElement = document.create_element("a").ok()?.dyn_into().ok()?;
    anchor.set_href(address);
    anchor.set_download(name);
    anchor.click();
    Some(())
}

/// Reads a file and sends its content, or an error.
pub(crate) fn read(file: &File, send: Callback<UserAction>) {
    if file.size() > FILE_BYTES_MAX {
        send.emit(UserAction::Banner(Some(words::plain("page-file-too-large"))));
        return;
    }
    let Ok(reader) = FileReader::new() else { return };
    let ended = {
        let (reader, name) = (reader.clone(), file.name());
        Closure::once_into_js(move || {
            // There is nothing if the file has disappeared or may not be read.
            let buffer = reader.result().ok().filter(JsValue::is_object);
            send.emit(buffer.map_or_else(
                || UserAction::Banner(Some(words::plain("page-file-unreadable"))),
                |buffer| {
                    let bytes = Uint8Array::new(&buffer).to_vec();
                    UserAction::Request(ScenarioRequest::named_file(&name, bytes))
                },
            ));
        })
    };
    reader.set_onloadend(Some(ended.unchecked_ref()));
    // Fails only for an object that is not a file.
    let _ = reader.read_as_array_buffer(file);
}
