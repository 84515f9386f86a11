//! The user's programs in a storage that several tabs share.
//!
//! Each program is an entry. A tab writes only over what it has itself read or written: where it
//! finds anything else, it adds an entry. No entry is removed unless the user asks for that.

use faultline_scenario::{DraftStorage, read_json};
use serde::{Deserialize, Serialize};
use std::cmp::Reverse;

/// The version of the entries.
const FORMAT: u32 = 1;
/// How many programs are kept.
pub(super) const ENTRIES_MAX: usize = 100;
/// An entry knows so many of its earlier texts that were run.
const RUNS_MAX: usize = 50;

/// A program as it is stored.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub(super) struct Entry {
    format: u32,
    pub(super) changed_ms: u64,
    /// What it is written for: the name of a workload or of an exercise.
    pub(super) subject: String,
    pub(super) text: String,
    /// The digests of the programs that were running while it was written; the latest is the last.
    runs: Vec<u32>,
}

/// Why a program is not in the storage.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum NotKept {
    /// The storage is denied or full.
    Refused,
    /// There are [`ENTRIES_MAX`] programs already.
    TooMany,
}

/// A program that this tab has opened or written.
struct Held {
    id: String,
    entry: Entry,
    /// What the storage had when this tab last read or wrote it.
    stored: Option<String>,
    problem: Option<NotKept>,
}

/// The programs as one tab sees them.
pub(super) struct CodeStore<S> {
    storage: S,
    /// The one in the editor, unless that shows what the user has not written.
    open: Option<Held>,
    /// Those that the storage has not taken. They last as long as the tab.
    unsaved: Vec<Held>,
}

impl<S: DraftStorage> CodeStore<S> {
    pub(super) const fn new(storage: S) -> Self {
        Self { storage, open: None, unsaved: Vec::new() }
    }

    /// The id of the open entry.
    pub(super) fn open_id(&self) -> Option<&str> {
        self.open.as_ref().map(|held| &*held.id)
    }

    /// Why the open program is not in the storage.
    pub(super) fn problem(&self) -> Option<NotKept> {
        self.open.as_ref()?.problem
    }

    /// Whether any program is only in this tab.
    pub(super) fn has_unsaved(&self) -> bool {
        self.problem().is_some() || !self.unsaved.is_empty()
    }

    /// All programs with their ids, the latest first. An entry that is damaged, or that of a later
    /// release, stays in the storage and is not listed.
    pub(super) fn entries(&self) -> Vec<(String, Entry)> {
        let unsaved = self.unsaved.iter().chain(&self.open).filter(|it| it.problem.is_some());
        let mut all: Vec<_> = unsaved.map(|held| (held.id.clone(), held.entry.clone())).collect();
        for id in self.storage.ids() {
            if all.iter().all(|(known, _)| *known != id) {
                all.extend(self.read(&id).map(|held| (id, held.entry)));
            }
        }
        all.sort_by_key(|(_, entry)| Reverse(entry.changed_ms));
        all
    }

    /// Opens an entry, and returns its text.
    pub(super) fn open(&mut self, id: &str) -> Option<String> {
        self.close();
        self.open = match self.unsaved.iter().position(|held| held.id == id) {
            Some(place) => Some(self.unsaved.remove(place)),
            None => self.read(id),
        };
        self.open.as_ref().map(|held| held.entry.text.clone())
    }

    /// Opens the entry in which the user has gone on with a program, and returns its text. Of the
    /// entry `own`, which this tab had open, every program that was run counts.
    pub(super) fn open_for(&mut self, program: &str, own: Option<&str>) -> Option<String> {
        self.close();
        let (entries, wanted) = (self.entries(), digest(program));
        let find =
            |fits: &dyn Fn(&str, &Entry) -> bool| entries.iter().find(|it| fits(&it.0, &it.1));
        let (id, _) = find(&|id, entry| Some(id) == own && entry.runs.contains(&wanted))
            .or_else(|| find(&|_, entry| entry.text == program))
            .or_else(|| find(&|_, entry| entry.runs.last() == Some(&wanted)))?;
        self.open(id)
    }

    /// Leaves the open entry as it is: the next text is a new one.
    pub(super) fn close(&mut self) {
        self.unsaved.extend(self.open.take().filter(|held| held.problem.is_some()));
    }

    /// Keeps the text of the editor. `running` is the program of the run beside it.
    pub(super) fn write(&mut self, subject: &str, text: &str, running: &str) {
        let running = digest(running);
        // Another tab that has the entry open would add one for nothing.
        let is_kept = |Held { entry, problem, .. }: &Held| {
            let is_same = entry.subject == subject && entry.text == text;
            is_same && problem.is_none() && entry.runs.last() == Some(&running)
        };
        if self.open.as_ref().is_some_and(is_kept) {
            return;
        }
        let before = self.open.take();
        let mut runs = before.as_ref().map(|held| held.entry.runs.clone()).unwrap_or_default();
        runs.retain(|run| *run != running);
        runs.push(running);
        runs.drain(..runs.len().saturating_sub(RUNS_MAX));
        let (subject, text) = (subject.to_owned(), text.to_owned());
        let entry =
            Entry { format: FORMAT, changed_ms: self.storage.now_ms(), subject, text, runs };
        let own = before.filter(|held| self.storage.read(&held.id) == held.stored);
        let (id, stored) =
            own.map_or_else(|| (self.storage.new_id(), None), |it| (it.id, it.stored));
        let json = serde_json::to_string(&entry).expect("texts and numbers can be written");
        let problem = if stored.is_none() && self.storage.ids().len() >= ENTRIES_MAX {
            Some(NotKept::TooMany)
        } else {
            (!self.storage.write(&id, &json)).then_some(NotKept::Refused)
        };
        let stored = if problem.is_none() { Some(json) } else { stored };
        self.open = Some(Held { id, entry, stored, problem });
    }

    /// Removes an entry that is not open.
    pub(super) fn delete(&mut self, id: &str) {
        self.unsaved.retain(|held| held.id != id);
        self.storage.remove(id);
    }

    fn read(&self, id: &str) -> Option<Held> {
        let json = self.storage.read(id)?;
        let entry = read_json::<Entry>(&json).ok().filter(|entry| entry.format == FORMAT)?;
        Some(Held { id: id.to_owned(), entry, stored: Some(json), problem: None })
    }
}

/// FNV-1a. Entries store it.
fn digest(text: &str) -> u32 {
    text.bytes().fold(0x811c_9dc5, |hash, byte| (hash ^ u32::from(byte)).wrapping_mul(0x0100_0193))
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::cell::{Cell, RefCell};
    use std::collections::BTreeMap;

    #[derive(Default)]
    struct Browser {
        entries: RefCell<BTreeMap<String, String>>,
        is_full: Cell<bool>,
        clock: Cell<u64>,
    }

    impl DraftStorage for &Browser {
        fn ids(&self) -> Vec<String> {
            self.entries.borrow().keys().cloned().collect()
        }
        fn read(&self, id: &str) -> Option<String> {
            self.entries.borrow().get(id).cloned()
        }
        fn write(&mut self, id: &str, text: &str) -> bool {
            if !self.is_full.get() {
                self.entries.borrow_mut().insert(id.to_owned(), text.to_owned());
            }
            !self.is_full.get()
        }
        fn remove(&mut self, id: &str) {
            self.entries.borrow_mut().remove(id);
        }
        fn new_id(&mut self) -> String {
            self.now_ms().to_string()
        }
        fn now_ms(&self) -> u64 {
            self.clock.replace(self.clock.get() + 1)
        }
    }

    fn texts(store: &CodeStore<&Browser>) -> Vec<String> {
        store.entries().into_iter().map(|(_, entry)| entry.text).collect()
    }

    #[test]
    fn two_tabs_that_change_one_program_keep_both_texts() {
        let browser = Browser::default();
        let [mut one, mut other] = [(); 2].map(|()| CodeStore::new(&browser));
        one.write("echo", "a", "a");
        assert_eq!(other.open_for("a", None).as_deref(), Some("a"));
        one.write("echo", "ab", "a");
        other.write("echo", "ac", "a");
        other.write("echo", "acd", "a");
        assert_eq!(texts(&one), ["acd", "ab"]);
    }

    #[test]
    fn only_its_own_tab_finds_an_entry_by_an_earlier_program() {
        let browser = Browser::default();
        let mut store = CodeStore::new(&browser);
        store.write("echo", "b", "a");
        store.write("echo", "c", "b");
        let id = store.open_id().map(str::to_owned);
        assert_eq!(store.open_for("a", id.as_deref()).as_deref(), Some("c"));
        assert_eq!(store.open_for("b", None).as_deref(), Some("c"));
        assert_eq!(store.open_for("a", None), None);
        store.write("echo", "a stranger's", "a");
        assert_eq!(texts(&store), ["a stranger's", "c"]);
    }

    #[test]
    fn what_the_storage_refuses_stays_in_the_tab() {
        let browser = Browser::default();
        let mut store = CodeStore::new(&browser);
        store.write("echo", "a", "a");
        browser.is_full.set(true);
        store.write("echo", "ab", "a");
        assert_eq!(store.problem(), Some(NotKept::Refused));
        store.close();
        assert!(store.has_unsaved());
        let id = store.entries().remove(0).0;
        assert_eq!(store.open(&id).as_deref(), Some("ab"));
        browser.is_full.set(false);
        store.write("echo", "abc", "a");
        assert_eq!((store.problem(), texts(&store)), (None, vec!["abc".to_owned()]));
        assert!(!store.has_unsaved());
    }

    #[test]
    fn no_entry_gives_way_to_a_new_one() {
        let browser = Browser::default();
        let mut store = CodeStore::new(&browser);
        for _ in 0..=ENTRIES_MAX {
            store.close();
            store.write("echo", "a", "a");
        }
        assert_eq!(store.problem(), Some(NotKept::TooMany));
        assert_eq!(browser.entries.borrow().len(), ENTRIES_MAX);
    }

    #[test]
    fn the_first_format_opens_and_a_later_one_is_left_alone() {
        let first =
            r#"{"format":1,"changed_ms":5,"subject":"echo","text":"b","runs":[3826002220]}"#;
        let browser = Browser::default();
        let entries = [("x", first.to_owned()), ("y", first.replace(":1,", ":2,"))];
        browser.entries.borrow_mut().extend(entries.map(|(id, text)| (id.to_owned(), text)));
        let mut store = CodeStore::new(&browser);
        assert_eq!(store.open_for("a", None).as_deref(), Some("b"));
        assert_eq!((texts(&store).len(), browser.entries.borrow().len()), (1, 2));
    }
}
