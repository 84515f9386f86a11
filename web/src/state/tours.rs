//! How far the reader has come in each tour. The header asks for it, so it is in the first load.

use crate::browser::browser_storage::local_storage;

/// What the fragment of a tour begins with. The id of its protocol follows.
pub(crate) const TOUR_PREFIX: &str = "tour=";
/// What the stored record of a finished tour begins with.
pub(crate) const FINISHED: &str = "finished";

/// The fragment that opens the tour of a featured protocol where the reader has left it.
pub(crate) fn link(protocol: &str) -> String {
    [TOUR_PREFIX, protocol].concat()
}

/// The key of a tour's record in the browser's storage.
pub(crate) fn key(protocol: &str) -> String {
    ["faultline-tour-", protocol].concat()
}

/// The record of a tour, if the browser has one.
pub(crate) fn record(protocol: &str) -> Option<String> {
    local_storage()?.get_item(&key(protocol)).ok()?
}

/// Whether the reader has reached the recap of a tour.
pub(crate) fn is_finished(protocol: &str) -> bool {
    record(protocol).is_some_and(|record| record.starts_with(FINISHED))
}
