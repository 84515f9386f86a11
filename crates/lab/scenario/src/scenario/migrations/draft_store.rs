//! The drafts of stories in the storage that a browser's tabs share.
//!
//! Each draft is an entry of its own, with its run. No entry is changed or removed here.

use super::story_draft::StoryDraft;
use crate::base::draft_storage::DraftStorage;
use crate::base::read_json::read_json;
use crate::scenario::JSON_BYTES_MAX;
use serde::{Deserialize, Serialize};
use std::cmp::Reverse;

/// The version of the entries.
const FORMAT: u32 = 1;
/// How many drafts are kept.
const DRAFTS_MAX: usize = 50;

/// An entry in the list of all drafts.
pub struct DraftRow {
    /// Its id in the storage; `None` if the storage has refused it.
    pub id: Option<String>,
    /// When it was last changed, in milliseconds since 1970.
    pub changed_ms: u64,
    /// What it holds.
    pub content: DraftContent,
}

/// What an entry holds.
pub enum DraftContent {
    /// A draft, and the JSON of its run if that is known.
    Story(StoryDraft, Option<String>),
    /// The text of an entry that is damaged, or that of a later release.
    Unreadable(String),
}

#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct Entry {
    format: u32,
    changed_ms: u64,
    draft: StoryDraft,
    /// The JSON of the run's scenario, which can only be read once its protocol is loaded.
    run: Option<String>,
}

impl Entry {
    fn read(text: &str) -> Option<Self> {
        let entry: Self = read_json(Some(text).filter(|it| it.len() <= JSON_BYTES_MAX)?).ok()?;
        (entry.format == FORMAT).then_some(entry)
    }

    fn into_row(self, id: Option<String>) -> DraftRow {
        DraftRow {
            id,
            changed_ms: self.changed_ms,
            content: DraftContent::Story(self.draft, self.run),
        }
    }

    /// Adds it to the storage, unless there is no space for it.
    fn add_to(&self, storage: &mut impl DraftStorage) -> bool {
        let text = serde_json::to_string(self).expect("texts and numbers can be written");
        let id = storage.new_id();
        text.len() <= JSON_BYTES_MAX
            && storage.ids().len() < DRAFTS_MAX
            && storage.write(&id, &text)
    }
}

/// All drafts, the latest first, and then the entries that cannot be read. A draft that only one
/// tab has stored, without its run, is first added to the storage.
pub fn stored_drafts(storage: &mut impl DraftStorage, of_tab: Option<StoryDraft>) -> Vec<DraftRow> {
    let mut rows = Vec::new();
    if let Some(draft) = of_tab {
        let entry = Entry { format: FORMAT, changed_ms: storage.now_ms(), draft, run: None };
        if !entry.add_to(storage) {
            rows.push(entry.into_row(None));
        }
    }
    // Tabs that write at the same time can pass the limit by a few.
    for id in storage.ids().into_iter().take(2 * DRAFTS_MAX) {
        let text = storage.read(&id).unwrap_or_default();
        rows.push(match Entry::read(&text) {
            Some(entry) => entry.into_row(Some(id)),
            None => {
                DraftRow { id: Some(id), changed_ms: 0, content: DraftContent::Unreadable(text) }
            }
        });
    }
    rows.sort_by_key(|row| Reverse(row.changed_ms));
    rows
}

#[cfg(test)]
mod tests;
