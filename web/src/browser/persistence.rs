//! Asks the browser to keep the storage for good. Only chunks use it.
//!
//! Without that promise a browser may delete the storage when its disk is full, and Safari deletes
//! it after seven days of use without a visit to the site.

use crate::base::words;
use crate::browser::page_url;
use gloo::events::EventListener;
use js_sys::{Promise, Reflect};
use std::cell::Cell;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use yew::prelude::*;

/// Under this key the storage has the time of the last request, in milliseconds.
const ASKED_KEY: &str = "faultline-persistence-asked";
/// Firefox passes each request on to the user, so it is repeated only after a week. Other browsers
/// decide by how often the site is used, and may agree later.
const ASK_AGAIN_MS: f64 = 7.0 * 24.0 * 3_600_000.0;
/// The event on the window which tells the reminders that the browser has agreed.
const GRANTED_EVENT: &str = "faultline-persistence-granted";

// Both throw where the browser has no `navigator.storage`, as on a site without HTTPS.
// They are not declared `async`, because then `catch` would only catch a rejected promise.
#[wasm_bindgen(js_namespace = ["navigator", "storage"])]
extern "C" {
    #[wasm_bindgen(catch)]
    fn persist() -> Result<Promise, JsValue>;

    #[wasm_bindgen(catch)]
    fn persisted() -> Result<Promise, JsValue>;
}

thread_local! {
    static HAS_ASKED: Cell<bool> = const { Cell::new(false) };
    /// Whether the storage is kept for good; `None` until the browser has said so.
    static IS_GRANTED: Cell<Option<bool>> = const { Cell::new(None) };
}

/// The user's work has been written to this storage: asks to keep it, if this is the time to ask.
pub(crate) fn request(storage: &web_sys::Storage) {
    if !may_prompt() || HAS_ASKED.replace(true) {
        return;
    }
    let now_ms = js_sys::Date::now();
    let asked_ms = storage.get_item(ASKED_KEY).ok().flatten().and_then(|it| it.parse::<u64>().ok());
    if asked_ms.is_some_and(|asked_ms| (now_ms - asked_ms as f64).abs() < ASK_AGAIN_MS) {
        return;
    }
    // If the storage is full, the next visit asks again.
    let _ = storage.set_item(ASKED_KEY, &(now_ms as u64).to_string());
    spawn_local(async {
        if is_true(persist()).await {
            IS_GRANTED.set(Some(true));
            let event = Event::new(GRANTED_EVENT).expect("any name makes an event");
            // Nothing cancels it.
            let _ = gloo::utils::window().dispatch_event(&event);
        }
    });
}

/// A frame must not prompt over the page of its host, nor a page that the user has not touched.
fn may_prompt() -> bool {
    let window = gloo::utils::window();
    let activation = Reflect::get(&window.navigator(), &"userActivation".into());
    let was_touched = activation.and_then(|it| Reflect::get(&it, &"hasBeenActive".into()));
    // An older browser does not tell.
    !page_url::is_framed() && was_touched.ok().and_then(|it| it.as_bool()).unwrap_or(true)
}

async fn is_true(answer: Result<Promise, JsValue>) -> bool {
    let Ok(answer) = answer else { return false };
    JsFuture::from(answer).await.is_ok_and(|answer| answer.is_truthy())
}

/// Whether the storage ends when the browser quits. That is so in a frame of another site in
/// Safari, and in every browser on an iPhone. A frame cannot tell its host's site from its origin.
pub(crate) fn ends_with_browser() -> bool {
    let window = gloo::utils::window();
    let vendor = Reflect::get(&window.navigator(), &"vendor".into());
    // Reading the document of another origin throws.
    let is_foreign = |top: web_sys::Window| Reflect::get(&top, &"document".into()).is_err();
    vendor.is_ok_and(|vendor| vendor == "Apple Computer, Inc.")
        && window.top().ok().flatten().is_some_and(is_foreign)
}

/// The text with this id, which says that the browser may delete some work, unless it surely will.
pub(crate) fn reminder(word: &str) -> String {
    words::plain(if ends_with_browser() { "page-stored-until-quit" } else { word })
}

/// What a reminder is given.
#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) children: Html,
}

/// Shows a reminder to save a copy, as long as the browser has not agreed to keep the storage.
#[component]
pub(crate) fn UnlessPersistent(Props { children }: &Props) -> Html {
    let redraw = use_force_update();
    use_effect_with((), move |()| {
        let on_answer = redraw.clone();
        spawn_local(async move {
            let is_granted = is_true(persisted()).await;
            // A request may have been granted meanwhile.
            IS_GRANTED.set(Some(is_granted || IS_GRANTED.get() == Some(true)));
            on_answer.force_update();
        });
        let window = gloo::utils::window();
        let listener = EventListener::new(&window, GRANTED_EVENT, move |_| redraw.force_update());
        move || drop(listener)
    });
    if IS_GRANTED.get() == Some(false) { children.clone() } else { Html::default() }
}
