//! The glossary: what the words of the field mean, wherever the page uses them.
//!
//! It is a chunk of the program, which every visitor soon needs, and comes from the map of all
//! concepts, which it fetches. The pages of the concepts are a chunk of their own, which it
//! links to and never calls.

mod explained_text;
mod find_names;
mod find_words;
mod marked_text;

pub(crate) use find_names::split_at_names;
pub(crate) use find_words::{Piece, entries, split};

use crate::base::node_names::NodeNames;
use crate::base::writing_direction::directed;
use crate::browser::chunk::chunk;
use crate::browser::loader;
use crate::language;
use faultline_concepts::Map;
use faultline_scenario::read_json;
use gloo::timers::callback::Timeout;
use std::pin::Pin;
use std::sync::OnceLock;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

/// The glossary is fetched this long after the page is built, in milliseconds: the first frames and
/// the first click should not wait for it.
pub(crate) const FETCH_DELAY_MS: u32 = 1_500;

/// The map of all concepts, once it is there.
static MAP: OnceLock<Map> = OnceLock::new();

/// The functions of the chunk.
pub(crate) struct GlossaryChunk {
    fetch: fn() -> Pin<Box<dyn Future<Output = bool>>>,
    explain: fn(&str, &NodeNames) -> Html,
    marked: fn(&str) -> Html,
    unbroken: fn(&str) -> Html,
    unmarked: fn(&str) -> String,
}

static GLOSSARY: GlossaryChunk = GlossaryChunk {
    fetch: || Box::pin(fetch_map()),
    explain: explained_text::explain,
    marked: |text| marked_text::view(text, &mut |words| html! { words }),
    unbroken: |text| marked_text::with_formulas(text, &mut |words| html! { words }),
    unmarked: faultline_scenario::markup::plain,
};

chunk!(glossary, crate::glossary::GLOSSARY, crate::glossary::GlossaryChunk);

/// Fetches the map, from which the glossary is made; `false` if that fails.
pub(crate) async fn fetch() -> bool {
    if !glossary::load().await {
        return false;
    }
    match glossary::loaded() {
        Some(chunk) => (chunk.fetch)().await,
        None => false,
    }
}

/// Fetches the map a while after a page is built. If that fails, its words stay plain text.
pub(crate) fn fetch_later(has_story: bool, loaded: Callback<()>) {
    let task = async move {
        if fetch().await {
            loaded.emit(());
        }
    };
    // A story in a link may have marks, which are shown as they were typed until then.
    let link = loader::fragment();
    let has_marks = ["s1=", "*", "%60"].into_iter().any(|mark| link.contains(mark));
    let delay_ms = if has_story && has_marks { 0 } else { FETCH_DELAY_MS };
    Timeout::new(delay_ms, move || spawn_local(task)).forget();
}

/// The text, in which the words of the glossary are explained once it is there, and the names of
/// nodes can be lit.
pub(crate) fn explain(text: &str, names: &NodeNames) -> Html {
    let view = glossary::loaded().map(|chunk| (chunk.explain)(text, names));
    directed(text, view.unwrap_or_else(|| html! { text }))
}

/// A text of a story with its paragraphs, emphasis and code, once the chunk is there.
pub(crate) fn marked(text: &str) -> Html {
    let view = glossary::loaded().map(|chunk| (chunk.marked)(text));
    directed(text, view.unwrap_or_else(|| html! { text }))
}

/// A text without marks, in which a formula such as `x = 5` stays on one line.
pub(crate) fn unbroken(text: &str) -> Html {
    glossary::loaded().map_or_else(|| html! { text }, |chunk| (chunk.unbroken)(text))
}

/// A story's text without its marks.
pub(crate) fn unmarked(text: &str) -> String {
    glossary::loaded().map_or_else(|| text.to_owned(), |chunk| (chunk.unmarked)(text))
}

/// The map, once it is there.
pub(crate) fn map() -> Option<&'static Map> {
    MAP.get()
}

async fn fetch_map() -> bool {
    if MAP.get().is_none() {
        let Some(map) = fetch_file::<Map>("map").await else { return false };
        // Another place may have asked for it at the same time.
        if MAP.set(map).is_ok() {
            marked_text::add_own_styles();
        }
    }
    true
}

/// Fetches one of the files about concepts, which are beside the page.
pub(crate) async fn fetch_file<T: serde::de::DeserializeOwned>(name: &str) -> Option<T> {
    let json = loader::fetch_text(&["concepts/", name, ".json"].concat()).await?;
    read_json(&language::translate_json(json)).ok()
}
