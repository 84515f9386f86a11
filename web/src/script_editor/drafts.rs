//! Keeps what is typed. Each tab remembers its own text for a reload, and each script that the user
//! has worked on is a draft, which all tabs share.

use super::examples;
use crate::actions::scenario_request::WRITE_LINK;
use crate::browser::browser_storage::{StoredDrafts, tab_storage};
use crate::browser::unsaved_work::{self, Unsaved};
pub(super) use crate::state::script_drafts::all;
use crate::state::script_drafts::read;
use faultline_lab::{DraftStorage, script};
use std::cell::RefCell;
use std::rc::Rc;

const TAB_KEY: &str = "faultline-open-script";
/// The tab has this entry while its text is a change that could not be stored as a draft.
const UNSAVED_KEY: &str = "faultline-open-script-unsaved";
/// The cursor's line in the tab's text.
const LINE_KEY: &str = "faultline-open-script-line";

thread_local! {
    /// The text of this tab, and whether its storage has that.
    static OPEN: RefCell<Option<(Rc<str>, bool)>> = const { RefCell::new(None) };
}

/// The text in the editor, and the draft that it belongs to.
pub(super) struct OpenDraft {
    /// The text that the editor was opened with. It becomes a draft only when it is changed.
    given: Rc<str>,
    pub(super) text: Rc<str>,
    id: Option<String>,
    /// Whether the last change could not be stored.
    pub(super) is_unsaved: bool,
}

/// The text with which *Write a script* opens. For a user who comes from a protocol, that is their
/// latest script about it, or else its example.
pub(super) fn first_text(protocol: Option<&str>) -> String {
    let latest = latest();
    let suits = |text: &str| script::protocol(text) == protocol;
    let drafts = all();
    // Another text would take the place of the only copy.
    let is_kept = examples::has(&latest) || drafts.iter().any(|draft| draft.text == latest);
    let is_unsaved = tab_entry(UNSAVED_KEY).is_some() || tab_entry(TAB_KEY).is_none() && !is_kept;
    if protocol.is_none() || is_unsaved || suits(&latest) {
        return latest;
    }
    let examples = script::examples().iter().map(|(_, text)| *text);
    let own = drafts.iter().map(|draft| draft.text.as_str());
    own.chain(examples).find(|text| suits(text)).map_or(latest, str::to_owned)
}

/// The text that this tab had last, or else the latest draft, or else the first example.
fn latest() -> String {
    OPEN.with_borrow(|open| open.as_ref().map(|(text, _)| text.to_string()))
        .or_else(|| tab_entry(TAB_KEY))
        .or_else(|| Some(all().into_iter().next()?.text))
        .unwrap_or_else(|| examples::first().to_owned())
}

fn tab_entry(key: &str) -> Option<String> {
    tab_storage()?.get_item(key).ok()?
}

/// Keeps a text for a reload; `None` if the tab's storage is missing or full.
fn keep_in_tab(text: &str, is_unsaved: bool) -> Option<()> {
    let storage = tab_storage()?;
    storage.set_item(TAB_KEY, text).ok()?;
    if is_unsaved { storage.set_item(UNSAVED_KEY, "") } else { storage.remove_item(UNSAVED_KEY) }
        .ok()
}

/// Keeps the cursor's line for a reload. It is no loss if that fails.
pub(super) fn keep_line(line: usize) {
    let _ = tab_storage().map(|storage| storage.set_item(LINE_KEY, &line.to_string()));
}

/// The line at which this tab has left a text, if that is its last one.
pub(super) fn kept_line(text: &str) -> Option<usize> {
    let line = tab_entry(LINE_KEY)?.parse().ok()?;
    (tab_entry(TAB_KEY)? == text && (1..=text.split('\n').count()).contains(&line)).then_some(line)
}

/// The text that the editor has, or had last.
pub(super) fn open_text() -> Option<Rc<str>> {
    OPEN.with_borrow(|open| Some(open.as_ref()?.0.clone()))
}

/// The fragment that leads back to the text. Without storage it has to carry that.
pub(super) fn fragment() -> Option<String> {
    match OPEN.with_borrow(Clone::clone) {
        Some((text, false)) => (text.len() <= script::BYTES_MAX).then(|| script::link(&text)),
        _ => Some(WRITE_LINK.to_owned()),
    }
}

impl OpenDraft {
    pub(super) fn new(text: Rc<str>) -> Self {
        // A change that could not be stored is still the user's work, so storing is tried again.
        let was_unsaved = tab_entry(UNSAVED_KEY).is_some() && latest() == *text;
        let given = if was_unsaved { "".into() } else { text.clone() };
        let mut open = Self { given, text: text.clone(), id: None, is_unsaved: false };
        open.replace(text);
        open
    }

    /// Whether the text is one of the drafts.
    pub(super) fn is_stored(&self) -> bool {
        self.id.is_some()
    }

    /// Takes a changed text. If another tab has changed the draft meanwhile, both versions stay.
    pub(super) fn change(&mut self, text: Rc<str>) {
        let own = self.id.take().and_then(read).filter(|draft| *draft.text == *self.text);
        self.store(own.map(|draft| draft.id), text);
    }

    /// Makes the text a draft of its own, even if another one reads the same.
    pub(super) fn store_as_new(&mut self) {
        self.store(None, self.text.clone());
    }

    /// Takes another script. The draft of the one before stays as it is.
    pub(super) fn replace(&mut self, text: Rc<str>) {
        self.id = all().into_iter().find(|draft| *draft.text == *text).map(|draft| draft.id);
        if self.id.is_none() && text != self.given && !examples::has(&text) {
            return self.store(None, text);
        }
        self.is_unsaved = false;
        self.remember(text);
    }

    /// Removes the draft. The text stays in the editor.
    pub(super) fn remove(&mut self) {
        let mut storage = StoredDrafts::SCRIPTS;
        if let Some(own) = self.id.take().and_then(read).filter(|it| *it.text == *self.text) {
            storage.remove(&own.id);
        }
        // So that undo stores it again.
        self.given = "".into();
    }

    fn store(&mut self, id: Option<String>, text: Rc<str>) {
        let mut storage = StoredDrafts::SCRIPTS;
        let id = id.unwrap_or_else(|| storage.new_id());
        if text.trim().is_empty() {
            storage.remove(&id);
            self.is_unsaved = false;
        } else {
            let entry = [&storage.now_ms().to_string(), " ", &text].concat();
            self.is_unsaved = !storage.write(&id, &entry);
            self.id = (!self.is_unsaved).then_some(id);
        }
        unsaved_work::set(Unsaved::Script, self.is_unsaved);
        self.remember(text);
    }

    fn remember(&mut self, text: Rc<str>) {
        let is_kept = keep_in_tab(&text, self.is_unsaved).is_some();
        // Without the tab's storage, a text from the address may be the only copy of a change.
        self.is_unsaved |= !is_kept && !self.is_stored() && !examples::has(&text);
        OPEN.set(Some((text.clone(), is_kept)));
        self.text = text;
    }
}
