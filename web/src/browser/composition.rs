//! Keys that belong to an input method, such as the Enter that confirms a Chinese word.
//!
//! They are stopped before any other listener, so no field or shortcut has to check for them.

use gloo::events::{EventListener, EventListenerOptions, EventListenerPhase};
use wasm_bindgen::JsCast;
use web_sys::{HtmlElement, HtmlInputElement, KeyboardEvent};

/// The code of a key that an input method has handled. Safari ends the composition before it
/// reports its last key, which can only be recognised by this.
const HANDLED_KEY_CODE: u32 = 229;

/// Call this before any listener for keys is added.
pub(crate) fn ignore_its_keys() {
    let options = EventListenerOptions { phase: EventListenerPhase::Capture, passive: false };
    let listener =
        EventListener::new_with_options(&gloo::utils::window(), "keydown", options, stop);
    listener.forget();
}

fn stop(event: &web_sys::Event) {
    let Some(key) = event.dyn_ref::<KeyboardEvent>() else { return };
    let field = event.composed_path().get(0);
    // The code editor follows compositions itself, and passes no key on.
    let is_in_editor = field.dyn_ref().is_some_and(HtmlElement::is_content_editable);
    if is_in_editor || !(key.is_composing() || key.key_code() == HANDLED_KEY_CODE) {
        return;
    }
    event.stop_immediate_propagation();
    // The browser must not close the dialog or submit the form either.
    if key.key() == "Escape" || (key.key() == "Enter" && field.has_type::<HtmlInputElement>()) {
        event.prevent_default();
    }
}
