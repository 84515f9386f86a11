//! Keeps a frame from playing unseen: while its slide is not shown, and while less than half of a
//! figure is on the screen.

use super::frame::Frame;
use crate::actions::user_actions::UserAction;
use crate::browser::page_url;
use js_sys::{Array, JSON};
use std::cell::Cell;
use wasm_bindgen::prelude::*;
use web_sys::{Element, IntersectionObserverEntry};

/// A figure may be more than twice as high as the window, so this many pixels of it are enough too.
const ENOUGH_HEIGHT: f64 = 340.0;
const THRESHOLDS: &str = r#"{"threshold":[0,0.1,0.2,0.3,0.4,0.5]}"#;

/// Whether a frame is seen. At first it is taken to be.
#[derive(Default)]
pub(super) struct Sight {
    is_slide_left: Cell<bool>,
    is_off_screen: Cell<bool>,
    /// Whether the host's last request opens a run, which may start to play.
    is_loading: Cell<bool>,
}

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_name = IntersectionObserver)]
    type Observer;

    #[wasm_bindgen(constructor, js_class = IntersectionObserver)]
    fn new(callback: &JsValue, options: &JsValue) -> Observer;

    #[wasm_bindgen(method)]
    fn observe(this: &Observer, element: &Element);
}

/// Watches a figure from now on, unless its address says whether it plays.
pub(super) fn watch(frame: &'static Frame) {
    let options = page_url::view_options();
    if !options.is_figure() || options.autoplay.is_some() || options.looped {
        return;
    }
    let on_change = Closure::<dyn FnMut(Array)>::new(move |entries: Array| {
        let latest: IntersectionObserverEntry = entries.pop().unchecked_into();
        let is_in_sight = latest.intersection_ratio() >= 0.5
            || latest.intersection_rect().height() >= ENOUGH_HEIGHT;
        let is_off_screen = !is_in_sight;
        if frame.sight.is_off_screen.replace(is_off_screen) != is_off_screen {
            tell_page(frame);
        }
    });
    let thresholds = JSON::parse(THRESHOLDS).unwrap_or_default();
    Observer::new(&on_change.into_js_value(), &thresholds)
        .observe(&gloo::utils::document_element());
}

/// The slide with this frame is shown, or was left.
pub(super) fn follow_slide(frame: &Frame, is_shown: bool) {
    frame.sight.is_slide_left.set(!is_shown);
    tell_page(frame);
}

/// Called before a request of this type is carried out.
pub(super) fn before_request(frame: &Frame, kind: &str) {
    frame.sight.is_loading.set(kind == "load");
    if kind == "pause" && !is_seen(&frame.sight) {
        // Otherwise the run would go on when it is seen, although the host has paused it.
        frame.send.emit(UserAction::Slide(true));
    }
}

/// Called after a request has been carried out.
pub(super) fn after_request(frame: &Frame) {
    if frame.sight.is_loading.take() && !is_seen(&frame.sight) {
        tell_page(frame);
    }
}

fn is_seen(sight: &Sight) -> bool {
    !sight.is_slide_left.get() && !sight.is_off_screen.get()
}

fn tell_page(frame: &Frame) {
    frame.send.emit(UserAction::Slide(is_seen(&frame.sight)));
}
