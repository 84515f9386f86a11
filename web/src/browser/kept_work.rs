//! What the user has made, by its key. It is in the storage that all tabs share, or else in this
//! tab's memory, and then the browser asks before it leaves the page. Only chunks use it.

use crate::browser::browser_storage::{local_storage, save_work};
use crate::browser::unsaved_work::{self, Unsaved};
use std::cell::RefCell;

thread_local! {
    /// The entries that the storage has refused, by their keys.
    static UNSAVED: RefCell<Vec<(String, String)>> = const { RefCell::new(Vec::new()) };
}

/// An id that no tab has used.
pub(crate) fn new_id() -> String {
    format!("{}-{}", js_sys::Date::now() as u64, (js_sys::Math::random() * 1e9) as u64)
}

/// What follows the prefix in each key that has it.
pub(crate) fn ids(prefix: &str) -> Vec<String> {
    let mut keys: Vec<String> =
        UNSAVED.with_borrow(|all| all.iter().map(|(key, _)| key.clone()).collect());
    if let Some(storage) = local_storage() {
        let stored = (0..storage.length().unwrap_or(0)).filter_map(|it| storage.key(it).ok()?);
        keys.extend(stored.filter(|key| !is_unsaved(key)));
    }
    keys.iter().filter_map(|key| key.strip_prefix(prefix)).map(str::to_owned).collect()
}

/// The text of an entry.
pub(crate) fn read(key: &str) -> Option<String> {
    let unsaved = UNSAVED.with_borrow(|all| all.iter().find(|(known, _)| known == key).cloned());
    unsaved.map(|(_, text)| text).or_else(|| local_storage()?.get_item(key).ok()?)
}

/// Writes an entry. If the storage refuses it, this tab keeps it.
pub(crate) fn write(key: &str, text: &str) {
    let is_refused = save_work(key, text).is_none();
    set_unsaved(key, is_refused.then_some(text));
}

/// Whether an entry is only in this tab.
pub(crate) fn is_unsaved(key: &str) -> bool {
    UNSAVED.with_borrow(|all| all.iter().any(|(known, _)| known == key))
}

/// Removes an entry, if the browser allows that.
pub(crate) fn remove(key: &str) {
    let _ = local_storage().map(|storage| storage.remove_item(key));
    set_unsaved(key, None);
}

fn set_unsaved(key: &str, text: Option<&str>) {
    UNSAVED.with_borrow_mut(|all| {
        all.retain(|(known, _)| known != key);
        all.extend(text.map(|text| (key.to_owned(), text.to_owned())));
        unsaved_work::set(Unsaved::Draft, !all.is_empty());
    });
}
