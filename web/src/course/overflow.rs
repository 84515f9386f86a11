//! The solutions and programs that have no space in a host's record. The browser keeps them for
//! the host's student, so they are back when that student continues here.

use crate::browser::browser_storage::{local_storage, save_work};
use crate::state::progress::{self, Keeper, keeper};
use faultline_teaching::course::{Course, Progress};

fn key(course: &Course) -> String {
    ["faultline-overflow-", course.id()].concat()
}

/// Stores the work in a course if the host's record lacks some of it.
pub(super) fn keep(course: &Course, progress: &Progress) {
    if keeper() == Keeper::Host && !course.fits_compact_record(progress) {
        // If this fails, the student is asked to solve those tasks again.
        let _ = save_work(&key(course), &progress.within(course).to_text());
    }
}

/// Completes the host's record of a course.
pub(super) fn restore(course: &Course) {
    let text = local_storage().and_then(|storage| storage.get_item(&key(course)).ok()?);
    if let Some(Ok(whole)) = text.map(|text| Progress::from_text(&text)) {
        progress::change_without_storing(|progress| progress.restore_lost(&whole));
    }
}
