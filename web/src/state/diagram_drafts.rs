//! The drafts of diagrams. Only chunks use it.

use crate::browser::browser_storage::local_storage;
use crate::state::drafts::{Draft, DraftKind, OpenDraft};
use faultline_scenario::read_json;
use serde::{Deserialize, Serialize};
use std::rc::Rc;

/// Releases up to 0.8 have stored one diagram, under these keys.
const OLD_DRAWN_KEY: &str = "faultline-diagram";
const OLD_TYPED_KEY: &str = "faultline-diagram-typed";
/// How many lines, and how many characters of them, name a diagram without a title.
const NAME_LINES_MAX: usize = 4;
const NAME_CHARS_MAX: usize = 60;

/// What the editor has. A draft is its JSON.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
pub(crate) struct DiagramText {
    /// The last text without a mistake, which the figure and the address show.
    pub(crate) drawn: String,
    /// The text in the field.
    pub(crate) typed: String,
}

impl DiagramText {
    /// A text without a mistake.
    pub(crate) fn new(text: &str) -> Self {
        Self { drawn: text.to_owned(), typed: text.to_owned() }
    }

    pub(crate) fn to_draft(&self) -> Rc<str> {
        serde_json::to_string(self).expect("texts can be written").into()
    }

    /// Its title, or else its first lines.
    pub(crate) fn name(&self) -> String {
        let lines = || self.drawn.lines().map(str::trim).filter(|line| !line.is_empty());
        let name = match lines().filter_map(|line| line.strip_prefix("title:")).next_back() {
            Some(title) => title.trim().to_owned(),
            None => Vec::from_iter(lines().take(NAME_LINES_MAX)).join(" · "),
        };
        name.chars().take(NAME_CHARS_MAX).collect()
    }
}

/// All diagrams, the latest first.
pub(crate) fn all() -> Vec<(Draft, DiagramText)> {
    adopt_old_diagram();
    let read = |draft: Draft| read_json(&draft.text).ok().map(|text| (draft, text));
    DraftKind::Diagram.all().into_iter().filter_map(read).collect()
}

/// Makes the diagram of an earlier release a draft. Its keys stay until the storage has that.
fn adopt_old_diagram() -> Option<()> {
    let storage = local_storage()?;
    let drawn = storage.get_item(OLD_DRAWN_KEY).ok()??;
    let typed = storage.get_item(OLD_TYPED_KEY).ok()?.unwrap_or_else(|| drawn.clone());
    let mut draft = OpenDraft::new(DraftKind::Diagram, DiagramText { drawn, typed }.to_draft());
    draft.keep();
    if !draft.is_unsaved() {
        storage.remove_item(OLD_DRAWN_KEY).ok()?;
        storage.remove_item(OLD_TYPED_KEY).ok()?;
    }
    Some(())
}
