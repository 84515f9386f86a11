//! Notes what the reader does in a story, in a course or not, and tells the embedding page of it.

use super::tour_results;
use crate::actions::course_place;
use crate::opening::host_results;
use crate::state::{progress, shown_run};
use faultline_analysis::swarm::SwarmSession;
use faultline_teaching::course::{Item, StoryResult};
use faultline_wasm::result_message::changes;
use std::cell::{Cell, RefCell};

/// A session that the page has opened, by its number.
#[derive(Clone, Copy, PartialEq)]
enum Opened {
    Run(u32),
    Swarm(u32),
}

thread_local! {
    /// The session that was looked at last, and the revision of its results.
    static SEEN: Cell<Option<(Opened, u32)>> = const { Cell::new(None) };
    /// What the host was told of that session.
    static TOLD: RefCell<Option<StoryResult>> = const { RefCell::new(None) };
}

/// Looks at the run that is shown.
pub(super) fn note_run() {
    let Some(lab) = shown_run::lab() else { return };
    let revision = lab.read(|session| session.story().results_revision());
    if has_changed(Opened::Run(lab.number()), revision) && revision > 0 {
        note(shown_run::result());
    }
    tour_results::note_step(&lab);
}

/// Looks at the swarm that is shown.
pub(super) fn note_swarm(swarm: &SwarmSession, epoch: u32) {
    let revision = swarm.results_revision();
    if has_changed(Opened::Swarm(epoch), revision) {
        shown_run::set_swarm(Some(swarm));
        note(shown_run::result().filter(|_| revision > 0));
    }
}

/// The next page of swarms counts its epochs anew.
pub(super) fn forget_swarm() {
    SEEN.set(None);
    shown_run::set_swarm(None);
}

fn has_changed(session: Opened, revision: u32) -> bool {
    let before = SEEN.replace(Some((session, revision)));
    if before.is_none_or(|(seen, _)| seen != session) {
        TOLD.set(None);
    }
    before != Some((session, revision))
}

/// Tells the host of a result that has waited, with the number of its run and its revision.
pub(super) fn tell_late((run, revision): (u32, u32), result: &StoryResult) {
    if has_changed(Opened::Run(run), revision) {
        tell(result);
    }
}

/// Whether a result is kept outside of courses. A story that is being written changes its key with
/// its title, and no list shows it.
pub(super) fn is_listed(result: &StoryResult) -> bool {
    !result.key.starts_with("own/")
}

fn tell(result: &StoryResult) {
    let now = host_results::as_told(result.clone());
    let told = TOLD.replace(Some(now.clone())).filter(|told| told.key == result.key);
    changes(told.as_ref(), &now).iter().for_each(host_results::tell);
}

fn note(result: Option<StoryResult>) {
    let Some(result) = result else { return };
    tell(&result);
    let place = course_place::open();
    let item = place.as_ref().and_then(|place| place.item.downcast_ref::<Item>());
    if let Some(tour) = shown_run::TOUR.get() {
        tour_results::note_work(tour, &result, item);
    } else if let Some(item) = item {
        progress::change(|progress| progress.note_in_item(item, &result));
    } else if is_listed(&result) || place.is_some() {
        progress::change(|progress| progress.note(&result));
    }
}
