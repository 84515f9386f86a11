//! What *Share* knows of the editor of scripts: whether it is open, and a text that cannot be
//! played to its end, to which it offers a link.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

/// Whether the run is that of the editor, which writes a title into its text.
#[derive(Default)]
pub(crate) struct IsEdited(pub(crate) Cell<bool>);

/// The text in the editor of scripts, while the run is not all of it. The run's memory has it.
#[derive(Default)]
pub(crate) struct Unplayable(RefCell<Option<Rc<str>>>);

impl Unplayable {
    pub(crate) fn get(&self) -> Option<Rc<str>> {
        self.0.borrow().clone()
    }

    pub(crate) fn set(&self, text: Option<Rc<str>>) {
        self.0.replace(text);
    }
}
