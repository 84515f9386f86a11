//! The concepts that the reader has opened.

use crate::browser::browser_storage::{StorageKey, load_setting, save_setting};
use crate::glossary::map;
use crate::state::progress::{Keeper, keeper};

/// The ids of the concepts whose pages the reader has opened.
pub(crate) fn visited() -> Vec<String> {
    let saved = load_setting(StorageKey::VisitedConcepts).unwrap_or_default();
    let known = |id: &&str| map().is_some_and(|map| map.get(id).is_some());
    saved.split(',').filter(known).map(str::to_owned).collect()
}

/// Remembers that the page of a concept was opened, unless a host keeps the progress.
pub(crate) fn remember_visit(id: &str) {
    if keeper() == Keeper::Host {
        return;
    }
    let mut visited = visited();
    if !visited.iter().any(|known| known == id) {
        visited.push(id.to_owned());
        // Without storage the map shows no visits.
        let _ = save_setting(StorageKey::VisitedConcepts, &visited.join(","));
    }
}
