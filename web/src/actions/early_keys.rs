//! The keys that are pressed after a dialog was asked for and before its chunk has arrived. They
//! are meant for the dialog, and are no shortcuts.

use crate::actions::user_actions::Dialog;
use std::cell::{Cell, RefCell};
use web_sys::KeyboardEvent;

/// How many keys are kept.
const KEYS_MAX: usize = 200;

thread_local! {
    /// The dialog that is not shown yet.
    static AWAITED: Cell<Option<Dialog>> = const { Cell::new(None) };
    /// The names of the keys for the search field of that dialog.
    static KEYS: RefCell<Vec<String>> = const { RefCell::new(Vec::new()) };
}

/// Says which dialog the user has asked for, and whether it can be shown.
pub(crate) fn follow(dialog: Option<Dialog>, is_loaded: bool) {
    AWAITED.set(dialog.filter(|_| !is_loaded));
    if !has_search_field(dialog) {
        take();
    }
}

/// Whether a dialog is about to be shown.
pub(crate) fn is_awaiting() -> bool {
    AWAITED.get().is_some()
}

fn has_search_field(dialog: Option<Dialog>) -> bool {
    matches!(dialog, Some(Dialog::CommandPalette | Dialog::Systems))
}

/// Keeps a key if a search field is about to be shown and has a use for it. Enter is the last one:
/// it closes the dialog.
pub(crate) fn keep(event: &KeyboardEvent) -> bool {
    let key = event.key();
    let is_text = key.chars().count() == 1 && !event.ctrl_key() && !event.meta_key();
    let is_wanted = is_text || matches!(&*key, "Backspace" | "ArrowDown" | "ArrowUp" | "Enter");
    KEYS.with_borrow_mut(|keys| {
        let is_complete = keys.last().is_some_and(|last| last == "Enter");
        let keeps = is_wanted && !is_complete && has_search_field(AWAITED.get());
        if keeps && keys.len() < KEYS_MAX {
            keys.push(key);
        }
        keeps
    })
}

/// The keys that were kept.
pub(crate) fn take() -> Vec<String> {
    KEYS.take()
}
