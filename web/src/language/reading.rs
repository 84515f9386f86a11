//! Gets the pack of a language, and makes it the language of the page.

use super::{chinese, english_marks, spanish};
use crate::base::lab::read_json;
use crate::browser::mount_page::add_styles;
use crate::browser::{edits, loader};
use faultline_lab::words::{self, Language};
use faultline_languages::{Pack, prose};
use gloo::utils::{document, document_element};
use serde_json::Value;

/// See [`super::Switch`].
pub(super) async fn switch_to(entry: String) -> bool {
    let text = fetch(&entry).await.map(edits::with_translations);
    let Some(pack) = text.and_then(Pack::read) else { return false };
    let pack: &'static Pack<'_> = Box::leak(Box::new(pack));
    words::set_language(Some(pack));
    loader::TRANSLATE_JSON.set(Some(translate_json));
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
        ["es", _] if spanish::load().await => Some(spanish::loaded()?()),
        ["zh-Hans", _] if chinese::load().await => Some(chinese::loaded()?()),
        _ => None,
    }
}

/// A file about concepts with the texts that have a translation.
fn translate_json(json: String) -> String {
    let Ok(mut value) = read_json::<Value>(&json) else { return json };
    prose::visit(&mut value, "", &mut |_, text| *text = words::translated(text).to_owned());
    value.to_string()
}
