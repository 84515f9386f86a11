//! Marks the sentence that *Find* has quoted, and brings it into sight.

use crate::actions::keyboard_shortcuts::focus;
use gloo::utils::document;
use std::iter::successors;
use std::ops::Range;
use yew::prelude::*;

/// Marks a sentence in a paragraph that is drawn piece by piece.
pub(super) struct Marker {
    /// Where the sentence is in the rest of the paragraph.
    range: Range<usize>,
}

impl Marker {
    pub(super) fn new(paragraph: &str, quoted: Option<&str>) -> Self {
        let range = quoted.and_then(|it| paragraph.find(it).map(|start| start..start + it.len()));
        Self { range: range.unwrap_or_default() }
    }

    /// Draws the next piece.
    pub(super) fn draw(&mut self, piece: &str) -> Html {
        let [start, end] = [self.range.start, self.range.end].map(|it| it.min(piece.len()));
        self.range = self.range.start - start..self.range.end - end;
        match piece.get(start..end).filter(|it| !it.is_empty()) {
            Some(marked) => html! {
                <>{ &piece[..start] }<mark>{ marked }</mark>{ &piece[end..] }</>
            },
            None => html! { piece },
        }
    }
}

/// Draws the two parts of an item, between which *Find* has put `joint`.
pub(super) fn pair([first, joint, second]: [&str; 3], quoted: Option<&str>) -> [Html; 2] {
    let mut marker = Marker::new(&[first, joint, second].concat(), quoted);
    let [first, _, second] = [first, joint, second].map(|piece| marker.draw(piece));
    [first, second]
}

/// Opens the folds around the mark, and takes the reader there.
pub(super) fn reveal() {
    let Ok(Some(mark)) = document().query_selector(".concept-text mark") else { return };
    let around = successors(mark.parent_element(), |it| it.parent_element());
    for fold in around.filter(|it| it.tag_name() == "DETAILS") {
        // This fails only for an invalid name.
        let _ = fold.set_attribute("open", "");
    }
    // A screen reader goes on from here.
    let block = mark.closest("summary, p, li, div").ok().flatten();
    if let Some(text) = block.as_ref().filter(|it| it.tag_name() != "SUMMARY") {
        let _ = text.set_attribute("tabindex", "-1");
    }
    focus(block);
    mark.scroll_into_view();
}
