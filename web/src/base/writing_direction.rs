//! The direction of an author's text, which need not be that of the page.
//!
//! The browser's `dir="auto"` goes by the first letter, which often belongs to the name of a node.

use faultline_picture::is_right_to_left;
use yew::prelude::*;

/// The attribute `dir` of an element that has only this text.
pub(crate) fn direction_of(text: &str) -> Option<&'static str> {
    is_right_to_left(text).then_some("rtl")
}

/// Gives the view of a text the direction of that text.
pub(crate) fn directed(text: &str, view: Html) -> Html {
    if is_right_to_left(text) {
        html! { <span class="right-to-left" dir="rtl">{ view }</span> }
    } else {
        view
    }
}

/// A text that keeps its direction when it is quoted in a sentence of the page.
pub(crate) fn isolated(text: String) -> String {
    if is_right_to_left(&text) { ["\u{2067}", &text, "\u{2069}"].concat() } else { text }
}
