//! Gives `lang="en"` to the elements that show English for want of a translation, so that a screen
//! reader pronounces them rightly. It watches the document, so no other part needs to know.
//! An element with `data-own-lang` keeps the language that it was given.

use faultline_languages::Pack;
use faultline_scenario::words::Language;
use js_sys::Array;
use wasm_bindgen::prelude::*;
use web_sys::{MutationObserver, MutationObserverInit, MutationRecord, Node};

/// Keeps the marks right for as long as the page is open.
pub(super) fn keep(pack: &'static Pack<'_>) -> Option<()> {
    let on_changes = Closure::<dyn Fn(Array)>::new(move |records: Array| {
        for record in records.iter().map(JsCast::unchecked_into::<MutationRecord>) {
            let added = record.added_nodes();
            let added = (0..added.length()).filter_map(|place| added.item(place));
            let changed = record.target().filter(|node| node.node_type() == Node::TEXT_NODE);
            added.chain(changed).for_each(|node| mark_below(&node, pack));
        }
    });
    let observer = MutationObserver::new(on_changes.into_js_value().unchecked_ref()).ok()?;
    let what = MutationObserverInit::new();
    what.set_subtree(true);
    what.set_child_list(true);
    what.set_character_data(true);
    observer.observe_with_options(&gloo::utils::body(), &what).ok()
}

fn mark_below(node: &Node, pack: &Pack<'_>) {
    if node.node_type() == Node::TEXT_NODE {
        mark(node, pack);
    }
    for child in std::iter::successors(node.first_child(), Node::next_sibling) {
        mark_below(&child, pack);
    }
}

fn mark(text_node: &Node, pack: &Pack<'_>) -> Option<()> {
    let (element, text) = (text_node.parent_element()?, text_node.text_content()?);
    // A piece of a sentence may be too short to tell, and then the other pieces decide.
    let is_piece = text_node.next_sibling().or_else(|| text_node.previous_sibling()).is_some();
    let is_short = text.split_ascii_whitespace().nth(2).is_none() && text.is_ascii();
    match pack.was_english(&text) {
        _ if element.has_attribute("data-own-lang") => None,
        true => element.set_attribute("lang", "en").ok(),
        false if is_piece && is_short => None,
        false => {
            element.remove_attribute("lang").ok()?;
            // What a word means is translated, also inside an English text.
            let around = element.closest("[lang]").ok()??.get_attribute("lang")?;
            (around == "en" && !is_short).then(|| element.set_attribute("lang", pack.tag()).ok())?
        }
    }
}
