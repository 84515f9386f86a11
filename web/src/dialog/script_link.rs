//! The script that cannot be played to its end, for which *Share* offers a link to its text.

use std::cell::RefCell;
use std::rc::Rc;

thread_local! {
    /// The text in the editor of scripts, while the open run is not all of it.
    pub(crate) static UNPLAYABLE: RefCell<Option<Rc<str>>> = const { RefCell::new(None) };
}
