//! Magnifies a figure that fills the screen, so that the last row of a lecture hall can read it.

use crate::browser::full_screen::is_full_screen;
use gloo::events::EventListener;
use gloo::utils::{document_element, window};
use wasm_bindgen::JsCast;
use web_sys::HtmlElement;
use yew::prelude::*;

/// The page is laid out for this height. The smallest font of a picture has 12 pixels, which is
/// just over a fortieth of it.
const HEIGHT: f64 = 478.0;
/// An upright screen is magnified less, so that the page keeps this width.
const WIDTH_MIN: f64 = 560.0;

/// Magnifies the page for as long as it is rendered.
#[component]
pub(super) fn Projector() -> Html {
    use_effect_with((), |()| {
        magnify();
        let listener = EventListener::new(&window(), "resize", |_| magnify());
        move || {
            drop(listener);
            set_zoom("");
        }
    });
    Html::default()
}

fn magnify() {
    let [width, height] = [window().inner_width(), window().inner_height()]
        .map(|pixels| pixels.ok().and_then(|pixels| pixels.as_f64()).unwrap_or_default());
    if is_full_screen() {
        let percent = ((height / HEIGHT).min(width / WIDTH_MIN).max(1.0) * 100.0).ceil() as u32;
        set_zoom(&format!("{percent}%"));
    }
}

fn set_zoom(zoom: &str) {
    // If the browser refuses, the figure still fills the screen.
    let _ = document_element().unchecked_into::<HtmlElement>().style().set_property("zoom", zoom);
}
