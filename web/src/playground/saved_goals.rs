//! Keeps the ticks of *Try next* across a reload. The tab's storage has those of the run that each
//! protocol has shown last.

use crate::browser::browser_storage::{Storage, tab_storage};
use crate::browser::page_url;
use faultline_explain::playground::Follower;
use faultline_session::Session;

/// Gives a new follower the goals that its run had before the page was reloaded.
pub(super) fn restore(follower: &mut Follower, session: &Session) -> Option<()> {
    let stored = storage()?.get_item(&key(session)).ok()??;
    let (page, line) = stored.split_once('\n')?;
    // Without a reload it is a fresh playground, which only looks like the one before.
    (page != page_id()).then(|| follower.restore_goals(session, line))
}

/// Stores the goals of the run that is shown; `None` if the browser does not allow that.
pub(super) fn save(follower: &Follower, session: &Session) -> Option<()> {
    let (storage, key) = (storage()?, key(session));
    let text = follower.saved_goals(session).map(|line| [&page_id(), "\n", &line].concat());
    match text {
        _ if storage.get_item(&key).ok()? == text => Some(()),
        Some(text) => storage.set_item(&key, &text).ok(),
        None => storage.remove_item(&key).ok(),
    }
}

fn key(session: &Session) -> String {
    ["faultline-goals-", session.timeline().protocol()].concat()
}

/// The time at which the page was loaded.
fn page_id() -> String {
    let milliseconds = gloo::utils::window().performance().map_or(0.0, |clock| clock.time_origin());
    (milliseconds as u64).to_string()
}

/// The frames of a page would share one storage.
fn storage() -> Option<Storage> {
    tab_storage().filter(|_| !page_url::is_framed())
}
