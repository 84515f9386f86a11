//! What the browser remembers for the user. A sandboxed frame has no storage, so all of it is
//! optional.
//!
//! Several students of a learning platform may share a browser. Once a host has named its student,
//! all work is stored under keys of that student. Preferences stay those of the browser.

use crate::browser::{page_url, persistence};
use faultline_scenario::DraftStorage;
use std::cell::RefCell;
use wasm_bindgen::JsValue;

/// Whose work the page stores.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum Owner {
    /// The user of this browser.
    Browser,
    /// The student whom the host knows by this id.
    Student(String),
    /// Someone whose work is not stored. The number tells such users apart.
    Guest(u32),
}

thread_local! {
    static OWNER: RefCell<Owner> = RefCell::new(
        if page_url::view_options().uses_storage { Owner::Browser } else { Owner::Guest(0) },
    );
}

/// The part of a storage that belongs to one [`Owner`].
pub(crate) struct Storage {
    all: web_sys::Storage,
    prefix: String,
}

impl Storage {
    pub(crate) fn get_item(&self, key: &str) -> Result<Option<String>, JsValue> {
        self.all.get_item(&[&self.prefix, key].concat())
    }

    pub(crate) fn set_item(&self, key: &str, text: &str) -> Result<(), JsValue> {
        self.all.set_item(&[&self.prefix, key].concat(), text)
    }

    pub(crate) fn remove_item(&self, key: &str) -> Result<(), JsValue> {
        self.all.remove_item(&[&self.prefix, key].concat())
    }

    /// The keys that begin with a text, without that text.
    pub(crate) fn keys_after(&self, start: &str) -> Vec<String> {
        let start = [&self.prefix, start].concat();
        let rest = |index| Some(self.all.key(index).ok()??.strip_prefix(&start)?.to_owned());
        (0..self.all.length().unwrap_or(0)).filter_map(rest).collect()
    }
}

/// Whose work the page stores.
pub(crate) fn owner() -> Owner {
    OWNER.with_borrow(Clone::clone)
}

/// From now on the work is that of a host's student. Without an id it is not stored, because the
/// next student would get it.
pub(crate) fn change_owner(student: Option<&str>) {
    OWNER.set(match (student, owner()) {
        (Some(id), _) if page_url::view_options().uses_storage => Owner::Student(id.to_owned()),
        (_, Owner::Guest(number)) => Owner::Guest(number + 1),
        _ => Owner::Guest(0),
    });
}

/// A setting that is saved.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum StorageKey {
    Theme,
    /// The language that the user has chosen. `web/boot.js` reads it.
    Language,
    /// Whether single keys are shortcuts.
    Shortcuts,
    /// How deep the texts about concepts go.
    Depth,
    /// The concepts whose pages were opened.
    VisitedConcepts,
    /// A story that release 0.1 has kept for its tab. It is moved to the other drafts.
    StoryDraft,
    /// The name on the student's receipts.
    StudentName,
    /// The id of the program that this tab had in its editor last.
    OpenProgram,
}

impl StorageKey {
    fn key(self) -> &'static str {
        match self {
            Self::Theme => "faultline-theme",
            Self::Language => "faultline-language",
            Self::Shortcuts => "faultline-shortcuts",
            Self::Depth => "faultline-depth",
            Self::VisitedConcepts => "faultline-visited-concepts",
            Self::StoryDraft => "faultline-story-draft",
            Self::StudentName => "faultline-student-name",
            Self::OpenProgram => "faultline-open-program",
        }
    }

    fn storage(self) -> Option<Storage> {
        match self {
            Self::Theme | Self::Language | Self::Shortcuts | Self::Depth => {
                let all = web_sys::window()?.local_storage().ok()??;
                Some(Storage { all, prefix: String::new() })
            }
            Self::VisitedConcepts | Self::StudentName => local_storage(),
            Self::StoryDraft | Self::OpenProgram => tab_storage(),
        }
    }
}

/// The saved value of a setting, if there is one.
pub(crate) fn load_setting(what: StorageKey) -> Option<String> {
    what.storage()?.get_item(what.key()).ok()?
}

/// Saves a setting; `None` if the browser does not allow that.
pub(crate) fn save_setting(what: StorageKey, text: &str) -> Option<()> {
    what.storage()?.set_item(what.key(), text).ok()
}

/// Removes a setting, if the browser allows that.
pub(crate) fn remove_setting(what: StorageKey) -> Option<()> {
    what.storage()?.remove_item(what.key()).ok()
}

/// The storage that all tabs share, if the browser and the address allow it.
pub(crate) fn local_storage() -> Option<Storage> {
    let prefix = match owner() {
        Owner::Browser => String::new(),
        // An id has no line break, so no prefix is the start of another.
        Owner::Student(id) => ["faultline-student:", &id, "\n"].concat(),
        Owner::Guest(_) => return None,
    };
    Some(Storage { all: web_sys::window()?.local_storage().ok()??, prefix })
}

/// The storage of this tab, which outlasts a reload, under the same conditions.
pub(crate) fn tab_storage() -> Option<Storage> {
    let Storage { prefix, .. } = local_storage()?;
    Some(Storage { all: web_sys::window()?.session_storage().ok()??, prefix })
}

/// The storage of this tab, unless the page is in a frame: the frames of a page would share it.
pub(crate) fn unshared_tab_storage() -> Option<Storage> {
    tab_storage().filter(|_| !page_url::is_framed())
}

/// Stores work of the user, and asks the browser to keep it; `None` if it cannot be stored.
pub(crate) fn save_work(key: &str, text: &str) -> Option<()> {
    let storage = local_storage()?;
    storage.set_item(key, text).ok()?;
    persistence::request(&storage.all);
    Some(())
}

/// Drafts, one entry for each, which all tabs share. Their keys begin with this text.
pub(crate) struct StoredDrafts(&'static str);

impl StoredDrafts {
    pub(crate) const STORIES: Self = Self("faultline-draft-");
    pub(crate) const PROGRAMS: Self = Self("faultline-program-");
}

impl DraftStorage for StoredDrafts {
    fn ids(&self) -> Vec<String> {
        local_storage().map(|storage| storage.keys_after(self.0)).unwrap_or_default()
    }

    fn read(&self, id: &str) -> Option<String> {
        local_storage()?.get_item(&[self.0, id].concat()).ok()?
    }

    fn write(&mut self, id: &str, text: &str) -> bool {
        save_work(&[self.0, id].concat(), text).is_some()
    }

    fn remove(&mut self, id: &str) {
        // If this fails, the draft stays in the list.
        let _ = local_storage().map(|it| it.remove_item(&[self.0, id].concat()));
    }

    fn new_id(&mut self) -> String {
        format!("{}-{}", self.now_ms(), (js_sys::Math::random() * 1e9) as u64)
    }

    fn now_ms(&self) -> u64 {
        js_sys::Date::now() as u64
    }
}

/// Whether single keys are shortcuts: they are unless the user has switched them off.
pub(crate) fn shortcuts_enabled() -> bool {
    load_setting(StorageKey::Shortcuts).as_deref() != Some("off")
}

/// Switches the single-key shortcuts on or off.
pub(crate) fn set_shortcuts_enabled(enabled: bool) {
    // Without storage the choice lasts until the user leaves the page.
    let _ = save_setting(StorageKey::Shortcuts, if enabled { "on" } else { "off" });
}
