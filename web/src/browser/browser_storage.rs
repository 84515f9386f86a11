//! What the browser remembers for the user. A sandboxed frame has no storage, so all of it is
//! optional.

use crate::browser::{page_url, persistence};
use faultline_lab::DraftStorage;
use std::sync::LazyLock;
use web_sys::Storage;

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
        let window = web_sys::window()?;
        let storage = match self {
            Self::StoryDraft | Self::OpenProgram => window.session_storage(),
            _ => window.local_storage(),
        };
        storage.ok()?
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
    static IS_USED: LazyLock<bool> = LazyLock::new(|| page_url::view_options().uses_storage);
    web_sys::window().filter(|_| *IS_USED)?.local_storage().ok()?
}

/// The storage of this tab, which outlasts a reload, under the same conditions.
pub(crate) fn tab_storage() -> Option<Storage> {
    local_storage().and(web_sys::window())?.session_storage().ok()?
}

/// Stores work of the user, and asks the browser to keep it; `None` if it cannot be stored.
pub(crate) fn save_work(key: &str, text: &str) -> Option<()> {
    let storage = local_storage()?;
    storage.set_item(key, text).ok()?;
    persistence::request(&storage);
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
        let Some(storage) = local_storage() else { return Vec::new() };
        let id = |place| Some(storage.key(place).ok()??.strip_prefix(self.0)?.to_owned());
        (0..storage.length().unwrap_or(0)).filter_map(id).collect()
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
