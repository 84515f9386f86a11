//! Gets the pack of a language, and makes it the language of the page.

use super::{chinese, english_marks, spanish};
use crate::browser::mount_page::add_styles;
use crate::browser::{edits, loader};
use faultline_languages::{Pack, prose};
use faultline_scenario::read_json;
use faultline_scenario::words::{self, Language};
use gloo::utils::{document, document_element};
use serde_json::Value;
use wasm_bindgen::closure::Closure;

/// See [`super::LanguagesChunk::switch`].
pub(super) async fn switch_to(entry: String) -> bool {
    let text = fetch(&entry).await.map(edits::with_translations);
    let Some(pack) = text.and_then(Pack::read) else { return false };
    let pack: &'static Pack<'_> = Box::leak(Box::new(pack));
    let add = Closure::<dyn Fn(String)>::new(move |text: String| {
        if let Some(part) = Pack::read(text.leak()) {
            pack.add_part(part);
        }
    });
    // The texts of a part that does not arrive are shown in English.
    let _ = loader::on_translations(add.into_js_value()).await;
    words::set_language(Some(pack));
    // Without these the page is still in its language.
    let _ = document_element().set_attribute("lang", pack.tag());
    let _ = add_styles(include_str!("styles.css"));
    english_marks::keep(pack);
    true
}

async fn fetch(entry: &str) -> Option<&'static str> {
    match entry.split(',').collect::<Vec<_>>()[..] {
        [_, _, file] => {
            // The single file has it inside.
            let json = match document().get_element_by_id(file) {
                Some(element) => element.text_content()?,
                None => loader::fetch_text(file).await?,
            };
            Some(read_json::<String>(&json).ok()?.leak())
        }
        [tag, _] => match loader::main_translations(tag).await.ok()?.as_string() {
            Some(text) => Some(text.leak()),
            None => whole_pack(tag).await,
        },
        _ => None,
    }
}

async fn whole_pack(tag: &str) -> Option<&'static str> {
    match tag {
        "es" if spanish::load().await => Some(spanish::loaded()?()),
        "zh-Hans" if chinese::load().await => Some(chinese::loaded()?()),
        _ => None,
    }
}

/// See [`super::translate_json`].
pub(super) fn translate_json(json: String) -> String {
    // The pack may not have arrived.
    if words::language().is_none() {
        return json;
    }
    let Ok(mut value) = read_json::<Value>(&json) else { return json };
    prose::visit(&mut value, "", &mut |_, text| *text = words::translated(text).to_owned());
    value.to_string()
}
