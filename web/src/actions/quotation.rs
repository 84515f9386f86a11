//! The sentence that *Find* has quoted from a concept, on its way to the page of that concept.

use super::concepts_page::{ConceptsPage, link};
use std::cell::Cell;

thread_local! {
    static CHOSEN: Cell<Option<Quotation>> = const { Cell::new(None) };
    static CHOICES: Cell<u32> = const { Cell::new(0) };
}

/// A sentence in the text of a concept.
#[derive(Clone, Copy, PartialEq)]
pub(crate) struct Quotation {
    concept: &'static str,
    pub(crate) sentence: &'static str,
    /// Tells apart two choices of the same sentence.
    number: u32,
}

impl Quotation {
    /// Notes the concept and the sentence of the result that the reader has chosen, if it has them.
    pub(crate) fn choose(quoted: Option<(&'static str, &'static str)>) {
        let number = CHOICES.replace(CHOICES.get().wrapping_add(1));
        CHOSEN.set(quoted.map(|(concept, sentence)| Self { concept, sentence, number }));
    }

    /// The one that has led to this place.
    pub(crate) fn at(place: &ConceptsPage) -> Option<Self> {
        let target = |it: &Self| ConceptsPage::in_fragment(&link(it.concept)[1..]);
        CHOSEN.get().filter(|it| target(it).as_ref() == Some(place))
    }

    /// Lets the next visit begin at the top of the page.
    pub(crate) fn forget(self) {
        CHOSEN.set(CHOSEN.get().filter(|it| *it != self));
    }
}
