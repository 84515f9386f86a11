//! Copies texts and pictures to the clipboard.

use crate::base::words;
use crate::dialog::documents::{call, get};
use crate::dialog::picture_export::png;
use js_sys::{Array, Object, Promise, Reflect};
use std::rc::Rc;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, future_to_promise, spawn_local};
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

/// What a [`CopyField`] is given.
#[derive(Properties, PartialEq)]
pub(crate) struct CopyFieldProps {
    pub(crate) label: String,
    pub(crate) text: String,
    pub(crate) rows: u32,
}

/// A read-only text with a button that copies it. If the browser does not allow that, the button
/// selects the text instead.
#[component]
pub(crate) fn CopyField(props: &CopyFieldProps) -> Html {
    let field = use_node_ref();
    let button_word = use_state_eq(|| "page-copy");
    let reset = button_word.setter();
    use_effect_with(props.text.clone(), move |_| reset.set("page-copy"));
    let onclick = {
        let (field, button_word, text) = (field.clone(), button_word.clone(), props.text.clone());
        Callback::from(move |_: MouseEvent| {
            let (field, button_word, text) = (field.clone(), button_word.clone(), text.clone());
            spawn_local(async move {
                if copy(&text).await.is_some() {
                    button_word.set("page-copied");
                } else if let Some(field) = field.cast::<HtmlTextAreaElement>() {
                    // Without the focus the text is still selected.
                    let _ = field.focus();
                    field.select();
                    button_word.set("page-selected");
                }
            });
        })
    };
    html! {
        <div class="copy-field">
            <label>
                <span>{ &props.label }</span>
                <textarea readonly=true ref={field} rows={props.rows.to_string()}
                    value={props.text.clone()} />
            </label>
            <button type="button" {onclick} aria-live="polite">
                { words::plain(*button_word) }
            </button>
        </div>
    }
}

/// Copies a text to the clipboard; `None` if the browser does not allow it.
pub(super) async fn copy(text: &str) -> Option<()> {
    let navigator = web_sys::window()?.navigator();
    // The type says that there always is a clipboard, but embedded and unencrypted pages have none.
    let clipboard = js_sys::Reflect::get(&navigator, &"clipboard".into()).ok()?;
    let clipboard: web_sys::Clipboard = clipboard.dyn_into().ok()?;
    JsFuture::from(clipboard.write_text(text)).await.ok().map(|_| ())
}

/// Copies a picture as PNG; `None` if the browser does not allow it.
pub(super) async fn copy_picture(svg: Rc<str>) -> Option<()> {
    let window = gloo::utils::window();
    // Safari allows it only during the click, so it gets a promise of the pixels.
    let pixels = async move { png(&svg).await.map(JsValue::from).ok_or(JsValue::NULL) };
    let content = Object::new();
    Reflect::set(&content, &"image/png".into(), &future_to_promise(pixels)).ok()?;
    let class: js_sys::Function = get(&window, "ClipboardItem").dyn_into().ok()?;
    let item = Reflect::construct(&class, &Array::of1(&content)).ok()?;
    let clipboard = get(&window.navigator(), "clipboard");
    let written: Promise = call(&clipboard, "write", &[&Array::of1(&item)]).ok()?.unchecked_into();
    JsFuture::from(written).await.ok().map(|_| ())
}

/// What is said when something has been copied, or could not be.
pub(super) fn copied(accepted: Option<()>) -> Result<String, String> {
    accepted.map(|()| words::plain("page-copied")).ok_or_else(|| words::plain("page-cannot-copy"))
}
