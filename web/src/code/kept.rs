//! The programs that this browser keeps, and which of them belongs to the run that opens.

use super::store::{CodeStore, Entry};
use crate::browser::browser_storage::{
    Owner, StorageKey, StoredDrafts, load_setting, local_storage, owner, remove_setting,
    save_setting,
};
use crate::browser::unsaved_work::{self, Unsaved};
use std::cell::RefCell;

type Store = CodeStore<StoredDrafts>;

thread_local! {
    /// A store has texts in memory too, so it serves only the owner for whom it was made.
    static STORE: RefCell<(Owner, Store)> = RefCell::new(new_store());
}

fn new_store() -> (Owner, Store) {
    (owner(), Store::new(StoredDrafts::PROGRAMS))
}

fn follow_owner() {
    if STORE.with_borrow(|(known, _)| *known != owner()) {
        STORE.set(new_store());
        unsaved_work::set(Unsaved::Program, false);
    }
}

/// Reads the store.
pub(super) fn read<R>(read: impl FnOnce(&Store) -> R) -> R {
    follow_owner();
    STORE.with_borrow(|(_, store)| read(store))
}

/// Changes the store. The tab remembers the entry that it had open last, also after a reload.
pub(super) fn change<R>(change: impl FnOnce(&mut Store) -> R) -> R {
    follow_owner();
    STORE.with_borrow_mut(|(_, store)| {
        let result = change(store);
        unsaved_work::set(Unsaved::Program, store.has_unsaved());
        // Without storage there is no entry to come back to.
        let _ = store.open_id().map(|id| save_setting(StorageKey::OpenProgram, id));
        result
    })
}

/// Begins a new program, which is no entry until it is changed.
pub(super) fn begin_anew() {
    change(Store::close);
    // As above.
    let _ = remove_setting(StorageKey::OpenProgram);
}

/// Whether the browser gives this page a storage at all.
pub(super) fn has_storage() -> bool {
    local_storage().is_some()
}

/// The programs that were written for a subject, the latest first.
pub(super) fn of_subject(subject: &str) -> Vec<Entry> {
    let entries = read(Store::entries).into_iter().map(|(_, entry)| entry);
    entries.filter(|entry| is_same_subject(&entry.subject, subject)).collect()
}

/// The title that follows the key of an assignment makes no difference.
pub(super) fn is_same_subject(one: &str, other: &str) -> bool {
    one.split(' ').next() == other.split(' ').next()
}

/// Opens what the user has made of a program, if anything.
pub(super) fn open_for(program: &str) -> Option<String> {
    let own = load_setting(StorageKey::OpenProgram);
    change(|store| store.open_for(program, own.as_deref()))
}

/// Opens the program that was worked on last, in this tab or else in any, among those whose subject
/// fits. Returns its subject and its text. If there is none, no entry stays open.
pub(super) fn open_latest(fits: impl Fn(&str) -> bool) -> Option<(String, String)> {
    let own = load_setting(StorageKey::OpenProgram);
    change(|store| {
        store.close();
        let mut entries = store.entries();
        entries.retain(|(_, entry)| fits(&entry.subject));
        let place = entries.iter().position(|(id, _)| Some(id) == own.as_ref());
        let (id, entry) = entries.into_iter().nth(place.unwrap_or(0))?;
        Some((entry.subject, store.open(&id)?))
    })
}
