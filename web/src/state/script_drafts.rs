//! Reads the scripts that the user has worked on. Only their editor writes them.

use crate::browser::browser_storage::StoredDrafts;
use faultline_lab::DraftStorage;

/// A script in the browser's storage. Its entry is the time of its last change, a space and its
/// text.
pub(crate) struct Draft {
    pub(crate) id: String,
    pub(crate) changed_at_ms: u64,
    pub(crate) text: String,
}

/// All drafts, the latest first.
pub(crate) fn all() -> Vec<Draft> {
    let mut drafts: Vec<Draft> = Vec::new();
    for draft in StoredDrafts::SCRIPTS.ids().into_iter().filter_map(read) {
        drafts.insert(drafts.partition_point(|it| it.changed_at_ms > draft.changed_at_ms), draft);
    }
    drafts
}

/// The draft with this id.
pub(crate) fn read(id: String) -> Option<Draft> {
    let entry = StoredDrafts::SCRIPTS.read(&id)?;
    let (time, text) = entry.split_once(' ')?;
    Some(Draft { id, changed_at_ms: time.parse().ok()?, text: text.to_owned() })
}
