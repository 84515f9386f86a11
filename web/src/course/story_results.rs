//! Notes what the reader does in a story, in a course or not, and tells the embedding page of it.

use super::tour_results;
use crate::actions::course_place;
use crate::opening::host_results;
use crate::state::memory::Memory;
use crate::state::{progress, shown_run};
use faultline_analysis::swarm::SwarmSession;
use faultline_teaching::course::{Item, StoryResult};
use faultline_wasm::result_message::changes;
use std::cell::{Cell, RefCell};

/// What has been noted of the story of one run or swarm.
#[derive(Default)]
pub(super) struct Noted {
    /// The revision of its results that was looked at last.
    revision: Cell<Option<u32>>,
    /// What the host was told of them.
    told: RefCell<Option<StoryResult>>,
}

/// Looks at the run that is shown.
pub(super) fn note_run() {
    let Some(lab) = shown_run::lab() else { return };
    let noted = lab.memory::<Noted>();
    let revision = lab.read(|session| session.story().results_revision());
    if noted.advance_to(revision) && revision > 0 {
        note(&noted, shown_run::result());
    }
    tour_results::note_step(&lab);
}

/// Looks at the swarm that is shown.
pub(super) fn note_swarm(swarm: &SwarmSession, memory: &Memory) {
    let (noted, revision) = (memory.get::<Noted>(), swarm.results_revision());
    if noted.advance_to(revision) {
        note(&noted, shown_run::result().filter(|_| revision > 0));
    }
}

impl Noted {
    /// Tells the host of a result that has waited, and that had this revision.
    pub(super) fn tell_late(&self, revision: u32, result: &StoryResult) {
        if self.advance_to(revision) {
            self.tell(result);
        }
    }

    /// Returns whether the revision is another one than the last.
    fn advance_to(&self, revision: u32) -> bool {
        self.revision.replace(Some(revision)) != Some(revision)
    }

    fn tell(&self, result: &StoryResult) {
        let now = host_results::as_told(result.clone());
        let told = self.told.replace(Some(now.clone())).filter(|told| told.key == result.key);
        changes(told.as_ref(), &now).iter().for_each(host_results::tell);
    }
}

/// Whether a result is kept outside of courses. A story that is being written changes its key with
/// its title, and no list shows it.
pub(super) fn is_listed(result: &StoryResult) -> bool {
    !result.key.starts_with("own/")
}

fn note(noted: &Noted, result: Option<StoryResult>) {
    let Some(result) = result else { return };
    noted.tell(&result);
    let place = course_place::open();
    let item = place.as_ref().and_then(|place| place.item.downcast_ref::<Item>());
    if let Some(tour) = shown_run::tour() {
        tour_results::note_work(tour, &result, item);
    } else if let Some(item) = item {
        progress::change(|progress| progress.note_in_item(item, &result));
    } else if is_listed(&result) || place.is_some() {
        progress::change(|progress| progress.note(&result));
    }
}
