//! The two pages: that of a run, and that of a swarm. Opening a scenario of the other kind puts its
//! page in the place of this one.

use js_sys::Array;
use std::cell::Cell;
use wasm_bindgen::JsValue;
use web_sys::CssStyleSheet;
use yew::{AppHandle, BaseComponent};

thread_local! {
    /// Removes the page that is shown.
    static REMOVE: Cell<Option<Box<dyn FnOnce()>>> = const { Cell::new(None) };
    static OPENING_SIZE: Cell<Option<[f32; 2]>> = const { Cell::new(None) };
}

/// The size for which the prerendered picture was drawn, once after a page has replaced it.
pub(crate) fn take_opening_size() -> Option<[f32; 2]> {
    OPENING_SIZE.take()
}

fn opening_size() -> Option<[f32; 2]> {
    let opening =
        gloo::utils::document().query_selector(".prerendered .scene > .picture").ok()??;
    let view_box = opening.get_attribute("viewBox").filter(|_| opening.client_width() > 0)?;
    let mut numbers = view_box.split(' ').skip(2).filter_map(|number| number.parse().ok());
    Some([numbers.next()?, numbers.next()?])
}

/// Renders a page in the place of the one that is shown.
pub(crate) fn replace<P: BaseComponent>(props: P::Properties) {
    OPENING_SIZE.set(opening_size());
    if let Some(remove) = REMOVE.take() {
        remove();
    }
    let page: AppHandle<P> = yew::Renderer::<P>::with_props(props).render();
    REMOVE.set(Some(Box::new(move || page.destroy())));
}

/// Adds the styles that a chunk of the program brings.
pub(crate) fn add_styles(rules: &str) -> Result<(), JsValue> {
    let sheet = CssStyleSheet::new()?;
    sheet.replace_sync(rules)?;
    let document = gloo::utils::document();
    let sheets = Array::from(&document.adopted_style_sheets());
    sheets.push(&sheet);
    document.set_adopted_style_sheets(&sheets);
    Ok(())
}
