//! Makes a point of the comma that is typed or pasted into a number field.
//!
//! In English, Chromium leaves that comma out, so `2,5` would become 25. With a point, the field
//! takes the number as it was meant or refuses it.

use gloo::events::{EventListener, EventListenerOptions};
use js_sys::{Function, Reflect};
use wasm_bindgen::JsCast;
use web_sys::{HtmlInputElement, InputEvent};

/// Call this once.
pub(crate) fn keep_in_number_fields() {
    let options = EventListenerOptions::enable_prevent_default();
    let listen = |event: &web_sys::Event| _ = replace(event);
    EventListener::new_with_options(&gloo::utils::window(), "beforeinput", options, listen)
        .forget();
}

fn replace(event: &web_sys::Event) -> Option<()> {
    let field = event.target()?.dyn_into::<HtmlInputElement>().ok()?;
    let text = event.dyn_ref::<InputEvent>()?.data()?;
    (field.type_() == "number" && text.contains(',')).then_some(())?;
    // A number field has no selection, so only this command can insert text at its cursor.
    let document = gloo::utils::document();
    let command: Function = Reflect::get(&document, &"execCommand".into()).ok()?.dyn_into().ok()?;
    event.prevent_default();
    let text = text.replace(',', ".").into();
    command.call3(&document, &"insertText".into(), &false.into(), &text).ok().map(drop)
}
