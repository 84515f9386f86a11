//! Remembers which stored work was in use when the page crashed. Running that work again unasked
//! would crash every later visit too, and lock the reader out. Only chunks use it.

use crate::browser::browser_storage::{Storage, local_storage, tab_storage};
use gloo::events::EventListener;
use std::hash::{BuildHasher, BuildHasherDefault, DefaultHasher};

/// The event on the window with which `web/boot.js` reports a panic.
const PANIC_EVENT: &str = "faultline-panic";

/// As long as it exists, a panic marks a text as one that has crashed the page.
pub(crate) struct CrashGuard {
    key: String,
    _on_panic: EventListener,
}

/// Whether the page has crashed while it used this text.
pub(crate) fn has_crashed(text: &str) -> bool {
    let key = key_of(text);
    storages().any(|storage| matches!(storage.get_item(&key), Ok(Some(_))))
}

impl CrashGuard {
    /// Begins to watch a text, which gets a new chance if it has crashed before.
    pub(crate) fn new(text: &str) -> Self {
        let key = key_of(text);
        unmark(&key);
        let marked = key.clone();
        let window = gloo::utils::window();
        Self { key, _on_panic: EventListener::new(&window, PANIC_EVENT, move |_| mark(&marked)) }
    }

    /// Does work on the text. If that never ends, and the reader closes the tab, it has crashed
    /// too.
    pub(crate) fn run<R>(&self, work: impl FnOnce() -> R) -> R {
        mark(&self.key);
        let result = work();
        unmark(&self.key);
        result
    }
}

/// The key depends on the release, because the next one may have mended the bug.
fn key_of(text: &str) -> String {
    let hasher = BuildHasherDefault::<DefaultHasher>::new();
    format!("faultline-crashed-{}", hasher.hash_one((env!("CARGO_PKG_VERSION"), text)))
}

/// Both get the mark, because either may be full.
fn storages() -> impl Iterator<Item = Storage> {
    [local_storage(), tab_storage()].into_iter().flatten()
}

fn mark(key: &str) {
    storages().for_each(|storage| drop(storage.set_item(key, "")));
}

fn unmark(key: &str) {
    storages().for_each(|storage| drop(storage.remove_item(key)));
}
