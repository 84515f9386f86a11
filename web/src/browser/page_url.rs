//! The address of the page. The query contains the view options, the fragment the scenario.

use crate::base::lab::link;
use crate::browser::loader;
use faultline_lab::single_file::with_language;
use wasm_bindgen::JsValue;
use web_sys::{History, window};

pub(crate) use crate::browser::loader::query;
pub(crate) use faultline_wasm::view_options::{ShownControls, ViewOptions};

/// The view options in the query.
pub(crate) fn view_options() -> ViewOptions {
    let prefers_reduced_motion = window()
        .and_then(|window| window.match_media("(prefers-reduced-motion: reduce)").ok()?)
        .is_some_and(|list| list.matches());
    ViewOptions::parse(&query(), prefers_reduced_motion)
}

/// What names the scenario: the fragment, or the query if the `#` was encoded and is part of it.
pub(crate) fn link() -> String {
    let fragment = fragment();
    let query = query();
    // `?p=123` belongs to another program; `%23` and `%2523` are a `#`.
    let has_hash = query.contains("%23") || query.contains("%2523");
    if fragment.is_empty() && has_hash && link::is_in(&query) {
        query
    } else {
        ["#", &fragment].concat()
    }
}

/// The fragment, without `#`.
pub(crate) fn fragment() -> String {
    loader::fragment().trim_start_matches('#').to_owned()
}

/// Replaces the fragment of the current history entry. Returns `false`, and changes nothing, if it
/// is too long for an address.
pub(crate) fn replace_fragment(fragment: &str) -> bool {
    write_fragment(fragment, History::replace_state_with_url)
}

/// Adds a history entry with this fragment, unless it is too long for an address.
pub(crate) fn push_fragment(fragment: &str) {
    write_fragment(fragment, History::push_state_with_url);
}

fn write_fragment(
    fragment: &str,
    write: fn(&History, &JsValue, &str, Option<&str>) -> Result<(), JsValue>,
) -> bool {
    if fragment.len() > link::LENGTH_MAX {
        return false;
    }
    let url = ["#", fragment].concat();
    if let Some(history) = window().and_then(|window| window.history().ok()) {
        // A sandboxed frame may not change its address; the run does not need it.
        let _ = write(&history, &JsValue::NULL, "", Some(&url));
    }
    true
}

/// Reloads the page with this scenario: the site may have another version now.
pub(crate) fn reload_with(fragment: &str) {
    let Some(location) = window().map(|window| window.location()) else { return };
    if fragment.len() <= link::READ_CHARS_MAX {
        // Sandboxed frames can change their fragment, too.
        let _ = location.set_hash(fragment);
    }
    // Fails only where the page may not navigate at all.
    let _ = location.reload();
}

/// The query of an embedded page, and of one in which the reader can only play and step.
pub(crate) const EMBED: &str = "?embed=1";
pub(crate) const EMBED_TO_PLAY: &str = "?embed=1&controls=play";

/// The full address of a scenario, with view options in the query.
pub(crate) fn share_url(fragment: &str, query: &str) -> String {
    // A file has no origin in some browsers.
    let address = window().and_then(|window| window.location().href().ok()).unwrap_or_default();
    // A frame is English unless it says otherwise. A link follows the language of its reader.
    let query = if query.is_empty() { String::new() } else { with_language(query) };
    [address.split(['?', '#']).next().unwrap_or_default(), &query, "#", fragment].concat()
}
