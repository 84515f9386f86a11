//! Prints a handout or an exam.

use super::mount_page::add_styles;
use faultline_lab::handout;
use gloo::events::EventListener;
use gloo::utils::{document, document_element, window};
use std::sync::Once;
use wasm_bindgen::JsValue;

/// While there is a handout beside the body, it is all that is printed, and it is never shown.
const PRINT_STYLES: &str = "
@media screen { :root > .handout { display: none; } }
@media print {
  :root:has(> .handout) { height: auto; color-scheme: light; background: #fff; }
  :root:has(> .handout) > body { display: none; }
}";

/// Adds the styles of the class `handout`.
pub(crate) fn add_handout_styles() {
    static STYLES: Once = Once::new();
    STYLES.call_once(|| {
        // Without them the handout is ugly, and still says everything.
        let _ = add_styles(&[handout::STYLES, PRINT_STYLES].concat());
    });
}

/// The page's policy allows no frame with styles of its own, so the page itself is printed.
pub(crate) fn print(body: &str) -> Result<(), JsValue> {
    add_handout_styles();
    remove_printed();
    let printed = document().create_element("div")?;
    printed.set_class_name("handout");
    // The lab has escaped all texts.
    printed.set_inner_html(body);
    document_element().append_child(&printed)?;
    EventListener::once(&window(), "afterprint", |_| remove_printed()).forget();
    window().print()
}

fn remove_printed() {
    if let Ok(Some(printed)) = document().query_selector(":root > .handout") {
        let _ = document_element().remove_child(&printed);
    }
}
