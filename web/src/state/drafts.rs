//! The texts that the user has worked on. Each is a draft, which all tabs share, and which changes
//! only when the user edits that very text. Only chunks use it.

use crate::browser::kept_work;
use crate::state::undo_history::Step;
use std::rc::Rc;

/// What a draft is the text of.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum DraftKind {
    Script,
    /// See `diagram_drafts.rs`.
    Diagram,
    /// A situation of the tab *Ask*: the id of its protocol, and its text from the second line on.
    Situation,
    /// The form of an exam that was printed or saved.
    Exam,
}

/// A draft. Its entry is the time of its last change, a space and its text.
pub(crate) struct Draft {
    pub(crate) id: String,
    pub(crate) changed_at_ms: u64,
    pub(crate) text: String,
}

/// The text in an editor, and the draft that it belongs to.
pub(crate) struct OpenDraft {
    kind: DraftKind,
    pub(crate) text: Rc<str>,
    id: Option<String>,
}

impl DraftKind {
    /// All drafts of this kind, the latest first.
    pub(crate) fn all(self) -> Vec<Draft> {
        let mut drafts: Vec<Draft> = Vec::new();
        for draft in kept_work::ids(&self.key("")).into_iter().filter_map(|id| self.read(id)) {
            let index = drafts.partition_point(|it| it.changed_at_ms > draft.changed_at_ms);
            drafts.insert(index, draft);
        }
        drafts
    }

    /// Whether a draft is only in this tab, because the storage has refused it.
    pub(crate) fn is_unsaved(self, id: &str) -> bool {
        kept_work::is_unsaved(&self.key(id))
    }

    pub(crate) fn remove(self, id: &str) {
        kept_work::remove(&self.key(id));
    }

    fn read(self, id: String) -> Option<Draft> {
        let entry = kept_work::read(&self.key(&id))?;
        let (time, text) = entry.split_once(' ')?;
        Some(Draft { id, changed_at_ms: time.parse().ok()?, text: text.to_owned() })
    }

    fn key(self, id: &str) -> String {
        let prefix = match self {
            Self::Script => "faultline-script-",
            Self::Diagram => "faultline-drawing-",
            Self::Situation => "faultline-situation-",
            Self::Exam => "faultline-exam-",
        };
        [prefix, id].concat()
    }
}

impl OpenDraft {
    /// Opens a text. Unless it is a draft already, it becomes one only when it is changed.
    pub(crate) fn new(kind: DraftKind, text: Rc<str>) -> Self {
        let id = kind.all().into_iter().find(|draft| *draft.text == *text).map(|draft| draft.id);
        Self { kind, text, id }
    }

    /// The id of the draft, if the text is one.
    pub(crate) fn id(&self) -> Option<&str> {
        self.id.as_deref()
    }

    /// Whether the draft is only in this tab.
    pub(crate) fn is_unsaved(&self) -> bool {
        self.id().is_some_and(|id| self.kind.is_unsaved(id))
    }

    /// Takes the text to which a step has led. An edit changes the draft, and a replacement leaves
    /// it as it is.
    pub(crate) fn follow(&mut self, step: Step, text: Rc<str>) {
        match step {
            Step::Edit => self.change(text),
            Step::Replacement => *self = Self::new(self.kind, text),
        }
    }

    /// Takes a changed text. If another tab has changed the draft meanwhile, both versions stay.
    pub(crate) fn change(&mut self, text: Rc<str>) {
        let id = self.take_own_id();
        self.text = text;
        self.store(id);
    }

    /// Makes the text a draft, unless it is one.
    pub(crate) fn keep(&mut self) {
        self.change(self.text.clone());
    }

    /// Makes the text a draft of its own, even if another one reads the same.
    pub(crate) fn store_as_new(&mut self) {
        self.store(None);
    }

    /// Removes the draft. The text stays in the editor.
    pub(crate) fn remove(&mut self) {
        if let Some(id) = self.take_own_id() {
            self.kind.remove(&id);
        }
    }

    /// The id, if the draft is still as this tab has read or written it.
    fn take_own_id(&mut self) -> Option<String> {
        let draft = self.kind.read(self.id.take()?)?;
        (*draft.text == *self.text).then_some(draft.id)
    }

    fn store(&mut self, id: Option<String>) {
        let id = id.unwrap_or_else(kept_work::new_id);
        if self.text.trim().is_empty() {
            self.kind.remove(&id);
        } else {
            let now_ms = js_sys::Date::now() as u64;
            kept_work::write(&self.kind.key(&id), &format!("{now_ms} {}", self.text));
            self.id = Some(id);
        }
    }
}
