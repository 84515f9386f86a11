//! What the user has made, by its key. It is in the storage that all tabs share, or else in this
//! tab's memory, and then the browser asks before it leaves the page. Only chunks use it.

use crate::browser::browser_storage::{Owner, local_storage, owner, save_work};
use crate::browser::unsaved_work::{self, Unsaved};
use std::cell::RefCell;

thread_local! {
    /// The entries that the storage has refused, with their owners and their keys.
    static UNSAVED: RefCell<Vec<(Owner, String, String)>> = const { RefCell::new(Vec::new()) };
}

/// An id that no tab has used.
pub(crate) fn new_id() -> String {
    format!("{}-{}", js_sys::Date::now() as u64, (js_sys::Math::random() * 1e9) as u64)
}

/// What follows the prefix in each key that has it.
pub(crate) fn ids(prefix: &str) -> Vec<String> {
    let unsaved = own_unsaved().into_iter().map(|(key, _)| key);
    let mut ids = Vec::from_iter(unsaved.filter_map(|key| Some(key.strip_prefix(prefix)?.into())));
    let stored = local_storage().map(|storage| storage.keys_after(prefix)).unwrap_or_default();
    ids.extend(stored.into_iter().filter(|id| !is_unsaved(&[prefix, id].concat())));
    ids
}

/// The text of an entry.
pub(crate) fn read(key: &str) -> Option<String> {
    let unsaved = own_unsaved().into_iter().find(|(known, _)| known == key);
    unsaved.map(|(_, text)| text).or_else(|| local_storage()?.get_item(key).ok()?)
}

/// Writes an entry. If the storage refuses it, this tab keeps it.
pub(crate) fn write(key: &str, text: &str) {
    let is_refused = save_work(key, text).is_none();
    set_unsaved(key, is_refused.then_some(text));
}

/// Whether an entry is only in this tab.
pub(crate) fn is_unsaved(key: &str) -> bool {
    own_unsaved().iter().any(|(known, _)| known == key)
}

/// Removes an entry, if the browser allows that.
pub(crate) fn remove(key: &str) {
    let _ = local_storage().map(|storage| storage.remove_item(key));
    set_unsaved(key, None);
}

/// The keys and texts in memory, without those of a host's earlier students.
fn own_unsaved() -> Vec<(String, String)> {
    UNSAVED.with_borrow(|all| {
        let own = all.iter().filter(|(known, ..)| *known == owner());
        own.map(|(_, key, text)| (key.clone(), text.clone())).collect()
    })
}

fn set_unsaved(key: &str, text: Option<&str>) {
    UNSAVED.with_borrow_mut(|all| {
        all.retain(|(user, known, _)| *user != owner() || known != key);
        all.extend(text.map(|text| (owner(), key.to_owned(), text.to_owned())));
        unsaved_work::set(Unsaved::Draft, !all.is_empty());
    });
}
