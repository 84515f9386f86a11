//! How far the texts of a visit are scrolled, and which of their folds are open. The browser holds
//! both, and forgets them with the elements.

use gloo::utils::document;
use wasm_bindgen::JsCast;
use web_sys::Element;

/// What can scroll. Which of them does depends on the width of the window.
const SCROLLING: &str =
    ".page, .document, .concept-graph, .story-steps, .tour, .guide, .tab-panel, .tour-list";
/// The folds of texts and panels. Menus are closed when the reader returns.
const FOLDS: &str = ".page details:not(.drop-down, .drop-down *, dialog *)";

/// Each list has a value for every such element, in the order of the document.
#[derive(Clone, PartialEq, Default, Debug)]
pub(super) struct ReadingPosition {
    scrolled: Vec<i32>,
    unfolded: Vec<bool>,
}

impl ReadingPosition {
    /// The position in the page as it is now.
    pub(super) fn of_page() -> Self {
        Self {
            scrolled: elements(SCROLLING).map(|element| element.scroll_top()).collect(),
            unfolded: elements(FOLDS).map(|fold| fold.has_attribute("open")).collect(),
        }
    }

    /// Returns to it, once the page shows its visit again.
    pub(super) fn restore(&self) {
        for (fold, is_open) in elements(FOLDS).zip(&self.unfolded) {
            // Fails for no name.
            let _ = fold.toggle_attribute_with_force("open", *is_open);
        }
        for (element, top) in elements(SCROLLING).zip(&self.scrolled) {
            element.set_scroll_top(*top);
        }
    }
}

fn elements(selector: &str) -> impl Iterator<Item = Element> {
    let list = document().query_selector_all(selector).ok();
    (0..).map_while(move |index| list.as_ref()?.get(index)?.dyn_into().ok())
}
