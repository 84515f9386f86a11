//! The address of the page. The query contains the view options, the fragment the scenario.

use crate::browser::history::{self, Write};
use crate::browser::{loader, unsaved_work};
use faultline_lab::single_file::with_language;
use faultline_scenario::link;
use web_sys::window;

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
    history::fragment()
}

/// Whether the page is in a frame, whatever its options say.
pub(crate) fn is_framed() -> bool {
    let window = gloo::utils::window();
    window.parent().ok().flatten().is_some_and(|parent| !js_sys::Object::is(&parent, &window))
}

/// Replaces the fragment of the current history entry. Returns `false`, and changes nothing, if it
/// is too long for an address.
pub(crate) fn replace_fragment(fragment: &str, origin: &str) -> bool {
    write_fragment(Write::Replace, fragment, origin)
}

/// Adds a history entry with this fragment, unless it is too long for an address.
pub(crate) fn push_fragment(fragment: &str, origin: &str) {
    write_fragment(Write::Push, fragment, origin);
}

/// Goes to a fragment, as a link to it does.
pub(crate) fn follow(fragment: &str) {
    // Fails only where the page may not navigate at all.
    let _ = gloo::utils::window().location().set_hash(fragment);
}

fn write_fragment(kind: Write, fragment: &str, origin: &str) -> bool {
    let fits = fragment.len() <= link::READ_CHARS_MAX;
    if fits {
        history::write(kind, fragment, origin);
    }
    fits
}

/// Reloads the page with this scenario if a file was missing because the site was updated, unless
/// that would lose work.
pub(crate) fn reload_if_updated(fragment: &str) {
    if !unsaved_work::exists() {
        loader::reload_if_updated(fragment);
    }
}

/// Reloads the page with this scenario: the site may have another version now.
pub(crate) fn reload_with(fragment: &str) {
    let Some(location) = window().map(|window| window.location()) else { return };
    if fragment.len() <= link::READ_CHARS_MAX {
        history::cancel();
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
