//! A sandboxed frame may be forbidden to download files, and the browser does not tell it so.
//! Wherever that is possible, saving a file also shows a notice with the file's text to copy.

use crate::base::words;
use crate::browser::mount_page::add_styles;
use gloo::events::EventListener;
use gloo::utils::{body, document, window};
use std::sync::Once;
use wasm_bindgen::JsCast;
use web_sys::{Element, Event, HtmlTextAreaElement};

/// A longer text would make the page hang. Every receipt is shorter.
const TEXT_BYTES_MAX: usize = 2 << 20;

/// A download has been started. `text` is the content of the file, if it is a text.
pub(crate) fn show_if_in_doubt(name: &str, text: Option<&str>) {
    if may_download() == Some(true) {
        return;
    }
    static STYLES: Once = Once::new();
    // The text can still be copied without them.
    STYLES.call_once(|| _ = add_styles(include_str!("download_notice.css")));
    remove_notice();
    add_notice(name, text.filter(|text| text.len() <= TEXT_BYTES_MAX));
}

fn remove_notice() {
    if let Ok(Some(notice)) = document().query_selector(".download-notice") {
        notice.remove();
    }
}

/// `None` if a page around this one has another origin, so that its sandbox cannot be read.
fn may_download() -> Option<bool> {
    let mut inner = window();
    loop {
        let outer = inner.parent().ok()??;
        if js_sys::Object::is(&outer, &inner) {
            return Some(true);
        }
        let sandbox = inner.frame_element().ok()??.get_attribute("sandbox");
        if sandbox.is_some_and(|allowed| !allowed.contains("allow-downloads")) {
            return Some(false);
        }
        inner = outer;
    }
}

fn add_notice(name: &str, text: Option<&str>) -> Option<()> {
    let add = |parent: &Element, tag: &str, content: &str| {
        let element = document().create_element(tag).ok()?;
        element.set_text_content(Some(content));
        parent.append_child(&element).ok()?;
        Some(element)
    };
    // Nothing outside the topmost dialog can be used.
    let dialogs = js_sys::Array::from(&document().query_selector_all("dialog[open]").ok()?.into());
    let parent: Element = dialogs.pop().dyn_into().unwrap_or_else(|_| body().into());
    let notice = add(&parent, "div", "")?;
    notice.set_class_name("download-notice");
    let word = if text.is_some() { "page-download-copy" } else { "page-download-doubt" };
    let sentence = add(&notice, "p", &words::say(word, &[("name", name.into())]))?;
    sentence.set_attribute("role", "alert").ok()?;
    let field: HtmlTextAreaElement = add(&notice, "textarea", "")?.unchecked_into();
    field.set_value(text.unwrap_or_default());
    field.set_read_only(true);
    field.set_hidden(text.is_none());
    field.set_attribute("aria-label", name).ok()?;
    let button = add(&notice, "button", &words::plain("page-close"))?;
    // The listeners hold no element, so a notice that is removed takes its text along.
    EventListener::new(&field, "focus", select_text).forget();
    EventListener::new(&button, "click", |_| remove_notice()).forget();
    Some(())
}

fn select_text(focus: &Event) {
    if let Some(field) = focus.target() {
        field.unchecked_into::<HtmlTextAreaElement>().select();
    }
}
