//! Events from outside the page's own elements: keys, changes of the address, dropped files.

use crate::actions::early_keys::EarlyKeys;
use crate::actions::scenario_request::ScenarioRequest;
use crate::actions::user_actions::UserAction;
use crate::actions::{course_place, keyboard_shortcuts};
use crate::browser::browser_storage::shortcuts_enabled;
use crate::opening::local_files;
use gloo::events::EventListener;
use std::cell::Cell;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::KeyboardEvent;
use yew::prelude::*;

/// Listens to the keyboard, and to addresses that the user types or goes back to.
pub(super) fn listen(
    act: Callback<UserAction>,
    early_keys: Rc<EarlyKeys>,
    has_passed_key: Rc<Cell<bool>>,
) -> [EventListener; 5] {
    let window = gloo::utils::window();
    let open_from_url = act.reform(|()| UserAction::Request(ScenarioRequest::address()));
    let redraw = act.reform(|()| UserAction::Redraw);
    let on_resize = redraw.clone();
    let on_key = move |event: &web_sys::Event| {
        let Some(event) = event.dyn_ref::<KeyboardEvent>() else { return };
        if early_keys.keep(event) {
            event.prevent_default();
        } else if let Some(action) =
            keyboard_shortcuts::action_for_key(event, shortcuts_enabled(), &early_keys)
        {
            has_passed_key.set(false);
            act.emit(action);
            // The browser scrolls the host with a key that the page has no use for.
            if !has_passed_key.get() {
                event.prevent_default();
            }
        }
    };
    let options = gloo::events::EventListenerOptions::enable_prevent_default();
    [
        EventListener::new_with_options(&window, "keydown", options, on_key),
        EventListener::new(&window, "click", |event| {
            event.dyn_ref().into_iter().for_each(keyboard_shortcuts::release_focus);
            keyboard_shortcuts::close_drop_down(event.dyn_ref());
        }),
        EventListener::new(&window, "fullscreenchange", move |_| redraw.emit(())),
        // The chrome depends on the size of the window, also where no stage observes it.
        EventListener::new(&window, "resize", move |_| on_resize.emit(())),
        EventListener::new(&window, "hashchange", move |_| open_from_url.emit(())),
    ]
}

/// Opens the file that is dropped on the page. Several files may be receipts.
pub(super) fn drop_file(send: &Callback<UserAction>) -> Callback<DragEvent> {
    let send = send.clone();
    Callback::from(move |event: DragEvent| {
        event.prevent_default();
        let Some(files) = event.data_transfer().and_then(|data| data.files()) else { return };
        if files.get(1).is_some() {
            let request = ScenarioRequest::link(course_place::DROPPED_LINK.to_owned());
            send.emit(UserAction::Request(request.attach(js_sys::Array::from(&files))));
        } else if let Some(file) = files.get(0) {
            local_files::read(&file, send.clone());
        }
    })
}
