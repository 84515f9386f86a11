//! The sentence that *Find* has quoted from a concept, which its page marks and brings into sight.

use crate::actions::concepts_page::ConceptsPage;
use crate::state::lab_handle::LabHandle;
use std::cell::Cell;
use std::rc::Rc;

/// A sentence in the text of a concept.
#[derive(Clone)]
pub(super) struct Quotation {
    pub(super) sentence: &'static str,
    was_shown: Rc<WasShown>,
}

/// Whether the reader has left the page after it showed its quotation.
#[derive(Default)]
struct WasShown(Cell<bool>);

/// Each choice in *Find* opens a run of its own, also if it is the same sentence again.
impl PartialEq for Quotation {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.was_shown, &other.was_shown)
    }
}

impl Quotation {
    /// The one that has led to this place.
    pub(super) fn at(place: &ConceptsPage, lab: &LabHandle) -> Option<Self> {
        let ConceptsPage::Passage { sentence, .. } = *place else { return None };
        let was_shown = lab.memory::<WasShown>();
        (!was_shown.0.get()).then_some(Self { sentence, was_shown })
    }

    /// Keeps the page from scrolling to it again when the reader comes back.
    pub(super) fn forget(&self) {
        self.was_shown.0.set(true);
    }
}
