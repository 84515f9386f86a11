//! Keeps the goals that the reader reaches in a playground, for the courses that have them.

use crate::state::lab_handle::LabHandle;
use crate::state::progress;

/// The run has just reached this goal.
pub(crate) fn note(lab: &LabHandle, goal: &str) {
    progress::change(|progress| lab.read(|session| progress.note_goal(session, goal)));
}
