//! The script that cannot be played to its end, for which *Share* offers a link to its text.

use std::cell::RefCell;
use std::rc::Rc;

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
