//! The language of the page. It is chosen and loaded before anything is drawn.
//!
//! A site has each of our languages in parts, which `web/loading/translations.js` fetches with the
//! files that need them. Elsewhere it is one chunk. A language that was added to a site is a file
//! beside the page. An English page loads none of this.

mod english_marks;
mod reading;

use crate::browser::chunk::chunk;
use crate::browser::loader;
use faultline_languages::{CHINESE, SPANISH};
use faultline_wasm::view_options::{InvalidOption, ViewOptions};
use std::pin::Pin;

type Switch = fn(String) -> Pin<Box<dyn Future<Output = bool>>>;

/// The functions of the chunk `languages`.
pub(crate) struct LanguagesChunk {
    /// Switches to the language with this entry in the page's list; `false` if it did not arrive.
    switch: Switch,
    translate_json: fn(String) -> String,
}

static LANGUAGES: LanguagesChunk = LanguagesChunk {
    switch: |entry| Box::pin(reading::switch_to(entry)),
    translate_json: reading::translate_json,
};
static SPANISH_PACK: fn() -> &'static str = || SPANISH;
static CHINESE_PACK: fn() -> &'static str = || CHINESE;

chunk!(languages, crate::language::LANGUAGES, crate::language::LanguagesChunk);
chunk!(spanish, crate::language::SPANISH_PACK, fn() -> &'static str);
chunk!(chinese, crate::language::CHINESE_PACK, fn() -> &'static str);

/// Switches to the language that the address, the reader or the browser asks for. If the address
/// names one that cannot be had, that option counts as invalid.
pub(crate) async fn load(view_options: &mut ViewOptions) {
    let asked = view_options.language.take();
    let entry = loader::language(asked.as_deref().unwrap_or_default(), view_options.embed);
    let is_english = entry.starts_with("en,");
    let is_there = is_english
        || (languages::load().await
            && match languages::loaded() {
                Some(chunk) => (chunk.switch)(entry.clone()).await,
                None => false,
            });
    if let Some(value) = asked.filter(|asked| !is_there || !is_offered(asked)) {
        view_options.invalid_options.push(InvalidOption { name: "lang", value });
    }
}

/// A file about concepts with the texts that have a translation.
pub(crate) fn translate_json(json: String) -> String {
    match languages::loaded() {
        Some(chunk) => (chunk.translate_json)(json),
        None => json,
    }
}

/// Whether the site has a language for a tag. If it has none, the loader gives a frame English.
fn is_offered(tag: &str) -> bool {
    let is_english = |text: &str| text.bytes().take_while(u8::is_ascii_alphabetic).eq(*b"en");
    is_english(tag) || !is_english(&loader::language(tag, true))
}
