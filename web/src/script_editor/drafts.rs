//! Keeps what is typed. Each tab remembers its own text for a reload, and each script that the user
//! has worked on is a draft, which all tabs share.

use super::examples;
use crate::actions::scenario_request::WRITE_LINK;
use crate::browser::browser_storage::tab_storage;
use crate::state::drafts::{Draft, DraftKind, OpenDraft};
use faultline_scenario::script;
use std::cell::RefCell;
use std::rc::Rc;

const TAB_KEY: &str = "faultline-open-script";
/// The tab has this entry while its text is a change that could not be stored as a draft.
const UNSAVED_KEY: &str = "faultline-open-script-unsaved";
/// The cursor's line in the tab's text.
const LINE_KEY: &str = "faultline-open-script-line";

thread_local! {
    /// The text of this tab, and whether its storage has that. Without storage, nothing else
    /// brings the text back after a visit to another page.
    static OPEN: RefCell<Option<(Rc<str>, bool)>> = const { RefCell::new(None) };
}

/// The script in the editor.
pub(super) struct OpenScript {
    /// The text that the editor was opened with. It becomes a draft only when it is changed.
    given: Rc<str>,
    draft: OpenDraft,
    /// Whether no storage has the text.
    pub(super) is_unsaved: bool,
}

/// The user's scripts, the latest first.
pub(super) fn all() -> Vec<Draft> {
    DraftKind::Script.all()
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
        Some((text, false)) => {
            (text.len() <= faultline_script::BYTES_MAX).then(|| script::link(&text))
        }
        _ => Some(WRITE_LINK.to_owned()),
    }
}

impl OpenScript {
    pub(super) fn new(text: Rc<str>) -> Self {
        // A change that could not be stored is still the user's work, so storing is tried again.
        let was_unsaved = tab_entry(UNSAVED_KEY).is_some() && latest() == *text;
        let given = if was_unsaved { "".into() } else { text.clone() };
        let draft = OpenDraft::new(DraftKind::Script, text);
        let mut open = Self { given, draft, is_unsaved: false };
        open.keep_if_own();
        open
    }

    pub(super) fn text(&self) -> &Rc<str> {
        &self.draft.text
    }

    /// Whether the text is one of the drafts.
    pub(super) fn is_draft(&self) -> bool {
        self.draft.id().is_some()
    }

    /// See [`OpenDraft::change`].
    pub(super) fn change(&mut self, text: Rc<str>) {
        self.draft.change(text);
        self.remember();
    }

    /// See [`OpenDraft::store_as_new`].
    pub(super) fn store_as_new(&mut self) {
        self.draft.store_as_new();
        self.remember();
    }

    /// Takes another script. The draft of the one before stays as it is.
    pub(super) fn replace(&mut self, text: Rc<str>) {
        self.draft = OpenDraft::new(DraftKind::Script, text);
        self.keep_if_own();
    }

    /// Removes the draft. The text stays in the editor.
    pub(super) fn remove(&mut self) {
        self.draft.remove();
        // So that undo stores it again.
        self.given = "".into();
    }

    /// Stores a text that the user has written, and that the storage does not have.
    fn keep_if_own(&mut self) {
        let is_new = !self.is_draft() && *self.text() != self.given && !examples::has(self.text());
        if is_new || self.draft.is_unsaved() {
            self.draft.keep();
        }
        self.remember();
    }

    fn remember(&mut self) {
        let text = self.text().clone();
        let is_kept = keep_in_tab(&text, self.draft.is_unsaved()).is_some();
        // Without the tab's storage, a text from the address may be the only copy of a change.
        let is_only_copy = !is_kept && !self.is_draft() && !examples::has(&text);
        self.is_unsaved = self.draft.is_unsaved() || is_only_copy;
        OPEN.set(Some((text, is_kept)));
    }
}
