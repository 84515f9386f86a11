//! What the reader has answered, solved and read, in courses and in the library. Only chunks use
//! it.
//!
//! All tabs share one record in the browser's storage. A tab reads it anew for every change, and
//! holds on to nothing but what it could not write.

use crate::actions::course_place;
use crate::browser::browser_storage::{
    StorageKey, change_owner, load_setting, local_storage, save_setting, save_work,
};
use crate::browser::persistence::ends_with_browser;
use crate::browser::unsaved_work::{self, Unsaved};
use faultline_teaching::course::{Progress, StudentId};
use gloo::events::EventListener;
use std::cell::RefCell;
use std::rc::{Rc, Weak};
use yew::prelude::*;

/// The keys of the record. One whose text is damaged, or of a later release, stays as it is, and
/// the next one is written.
const KEYS: [&str; 3] = ["faultline-progress", "faultline-progress-2", "faultline-progress-3"];

/// Where the progress lasts.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Keeper {
    /// In the browser's storage.
    Browser,
    /// In the page that embeds this one.
    Host,
    /// Only in this tab: the storage is denied or full.
    Tab,
}

/// What a [`Watcher`] is told about a change.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Change {
    /// Anything may have changed.
    Work,
    /// The reader has only moved to another step of a tour.
    Place,
}

#[derive(Default)]
struct Record {
    /// What is not in the storage.
    unsaved: Progress,
    is_refused: bool,
    is_kept_by_host: bool,
    /// Whether the student works in this frame although [`needs_own_tab`] has advised against it.
    stays_in_frame: bool,
    /// The student's name, where the storage does not have it.
    name: Option<String>,
    /// The texts of the keys when they were last read, and all that could be read of them.
    stored: ([Option<String>; 3], Progress),
    /// The first key that may be written.
    key: Option<&'static str>,
}

thread_local! {
    static RECORD: RefCell<Record> =
        RefCell::new(Record { key: Some(KEYS[0]), ..Record::default() });
    static WATCHERS: RefCell<Vec<Weak<Callback<Change>>>> = const { RefCell::new(Vec::new()) };
}

impl Record {
    fn read(&mut self) -> Progress {
        if self.is_kept_by_host {
            return self.unsaved.clone();
        }
        let texts = KEYS.map(|key| local_storage()?.get_item(key).ok()?);
        if texts != self.stored.0 {
            let read = |text: &Option<String>| match text {
                Some(text) => Progress::from_text(text).ok(),
                None => Some(Progress::default()),
            };
            let parts = texts.each_ref().map(read);
            self.key = parts.iter().position(Option::is_some).map(|place| KEYS[place]);
            let mut all = Progress::default();
            for part in parts.iter().flatten() {
                all.merge(part);
            }
            self.stored = (texts, all);
        }
        if self.unsaved.is_empty() {
            return self.stored.1.clone();
        }
        let mut all = self.unsaved.clone();
        all.merge(&self.stored.1);
        all
    }

    fn write(&mut self, progress: Progress) {
        let is_saved = !self.is_kept_by_host && self.save(&progress).is_some();
        self.is_refused = !is_saved;
        self.unsaved = if is_saved { Progress::default() } else { progress };
    }

    fn save(&self, progress: &Progress) -> Option<()> {
        let (storage, key) = local_storage().zip(self.key)?;
        save_work(key, &progress.to_text())?;
        // What the other keys had is in this one now, and must not return once it is forgotten.
        for (other, text) in KEYS.iter().zip(&self.stored.0).filter(|(other, _)| **other != key) {
            if text.as_ref().is_some_and(|text| Progress::from_text(text).is_ok()) {
                // If it stays, it is merged again.
                let _ = storage.remove_item(other);
            }
        }
        Some(())
    }
}

/// All that the reader has done.
pub(crate) fn current() -> Progress {
    RECORD.with_borrow_mut(Record::read)
}

/// Changes the progress and keeps it. `set` returns whether it has changed anything.
pub(crate) fn change(set: impl FnOnce(&mut Progress) -> bool) {
    apply(Change::Work, set);
}

/// Like [`change`], for a change of nothing but the reader's place in a tour.
pub(crate) fn change_place(set: impl FnOnce(&mut Progress) -> bool) {
    apply(Change::Place, set);
}

fn apply(change: Change, set: impl FnOnce(&mut Progress) -> bool) {
    let mut progress = current();
    if set(&mut progress) {
        RECORD.with_borrow_mut(|record| record.write(progress));
        let lasts = match keeper() {
            Keeper::Browser => !ends_with_browser(),
            Keeper::Host => true,
            Keeper::Tab => false,
        };
        // A guess in a figure or a step in a tour is no reason to keep a reader from leaving.
        if lasts || course_place::open().is_some() && change == Change::Work {
            unsaved_work::set(Unsaved::Progress, !lasts);
        }
        tell_watchers(change);
    }
}

/// Changes which program is handed in for the item with this key, and notes when that was.
pub(crate) fn change_program(key: &str, set: impl FnOnce(&mut Progress) -> bool) {
    change(|progress| {
        let is_set = set(progress);
        if is_set {
            progress.date_program(key, js_sys::Date::now() as u64);
        }
        is_set
    });
}

/// Like [`change`], for what a message of the host has caused, which may store nothing. It is
/// stored with the reader's next change.
pub(crate) fn change_without_storing(change: impl FnOnce(&mut Progress) -> bool) {
    if RECORD.with_borrow_mut(|record| change(&mut record.unsaved)) {
        tell_watchers(Change::Work);
    }
}

/// From now on the host keeps the progress, and has this much of it.
pub(crate) fn resume(progress: Option<Progress>, name: Option<String>) {
    let unsaved = progress.unwrap_or_default();
    change_owner(unsaved.platform_student().map(StudentId::as_str));
    unsaved_work::set(Unsaved::Progress, false);
    RECORD.set(Record { unsaved, name, is_kept_by_host: true, ..Record::default() });
    tell_watchers(Change::Work);
}

/// Where the progress lasts.
pub(crate) fn keeper() -> Keeper {
    RECORD.with_borrow(|record| match record {
        Record { is_kept_by_host: true, .. } => Keeper::Host,
        Record { is_refused: false, .. } if local_storage().is_some() => Keeper::Browser,
        _ => Keeper::Tab,
    })
}

/// Whether a course should be followed in a tab of its own, because the storage of this frame ends
/// when the browser quits.
pub(crate) fn needs_own_tab() -> bool {
    keeper() == Keeper::Browser
        && ends_with_browser()
        && !RECORD.with_borrow(|record| record.stays_in_frame)
}

/// The student has chosen to work in the frame nevertheless.
pub(crate) fn stay_in_frame() {
    RECORD.with_borrow_mut(|record| record.stays_in_frame = true);
    tell_watchers(Change::Work);
}

/// The name that the student has typed, or that the host has given.
pub(crate) fn student_name() -> String {
    let stored = || load_setting(StorageKey::StudentName).filter(|_| keeper() != Keeper::Host);
    RECORD.with_borrow(|record| record.name.clone()).or_else(stored).unwrap_or_default()
}

/// Keeps the student's name for the next receipt.
pub(crate) fn set_student_name(name: &str) {
    let is_saved =
        keeper() != Keeper::Host && save_setting(StorageKey::StudentName, name).is_some();
    RECORD.with_borrow_mut(|record| record.name = (!is_saved).then(|| name.to_owned()));
}

/// Calls a callback whenever this tab or another one changes the progress, until it is dropped.
pub(crate) struct Watcher {
    _callback: Rc<Callback<Change>>,
    _other_tabs: EventListener,
}

impl Watcher {
    pub(crate) fn new(on_change: Callback<Change>) -> Self {
        let callback = Rc::new(on_change.clone());
        WATCHERS.with_borrow_mut(|watchers| {
            watchers.retain(|watcher| watcher.strong_count() > 0);
            watchers.push(Rc::downgrade(&callback));
        });
        let window = gloo::utils::window();
        let other_tabs =
            EventListener::new(&window, "storage", move |_| on_change.emit(Change::Work));
        Self { _callback: callback, _other_tabs: other_tabs }
    }
}

fn tell_watchers(change: Change) {
    let watchers = WATCHERS.with_borrow(Clone::clone);
    watchers.iter().filter_map(Weak::upgrade).for_each(|watcher| watcher.emit(change));
}

/// The progress, for a component that is drawn again when it changes.
#[hook]
pub(crate) fn use_progress() -> Progress {
    let redraw = use_force_update();
    use_memo((), |()| Watcher::new(Callback::from(move |_| redraw.force_update())));
    current()
}
