//! Notes what the reader does in a tour. All but graded answers count in every course that has it.

use crate::actions::course_place::{self, CoursePlace};
use crate::actions::tour_place::TourPlace;
use crate::state::lab_handle::LabHandle;
use crate::state::{progress, shown_run};
use crate::tour::scripts;
use faultline_teaching::course::{Item, StoryResult};
use std::cell::Cell;
use std::rc::Rc;

thread_local! {
    /// The step that was drawn last, and the item in which that was.
    static SEEN: Cell<Option<(TourPlace, Option<Rc<CoursePlace>>)>> = const { Cell::new(None) };
}

/// A step of a tour to which the reader has just come.
pub(super) struct NewStep {
    place: TourPlace,
    /// Whether it is the last of its script, and the reader has not come back to it.
    pub(super) ends_script: bool,
    /// Whether a course resumes at it.
    is_kept: bool,
}

/// The step that is shown, unless it was the one at the last call. The first load calls it too.
pub(super) fn new_step(lab: &LabHandle) -> Option<NewStep> {
    let (place, telling) = (shown_run::tour()?, lab.telling()?);
    let (now, item) = (TourPlace { step: telling.step(), ..place }, course_place::open());
    let seen = SEEN.replace(Some((now, item.clone())));
    let before = seen.filter(|seen| seen.0.id == now.id && seen.1 == item).map(|seen| seen.0);
    // *Back* from the next chapter also leads to the last step.
    let has_advanced = before.is_none_or(|it| (it.script, it.step) < (now.script, now.step));
    let ends_script = has_advanced && now.step + 1 == telling.story.moments.len();
    // Opening an item stores nothing, because the embedding page may have asked for it.
    let is_kept = item.is_some() && before.is_some();
    (before != Some(now)).then_some(NewStep { place: now, ends_script, is_kept })
}

/// Notes the answers and the solution in the script of a place, which may be in an item.
pub(super) fn note_work(place: TourPlace, result: &StoryResult, item: Option<&Item>) {
    let Some(tour) = scripts::loaded(place.id) else { return };
    progress::change(|progress| progress.note_in_tour(tour, place.script, result, item));
}

/// Notes the end of a chapter, and in a course the step at which the student resumes.
pub(super) fn note_step(lab: &LabHandle) {
    let Some(NewStep { place, ends_script, is_kept }) = new_step(lab) else { return };
    if is_kept && let Some(tour) = scripts::loaded(place.id) {
        progress::change_place(|progress| progress.note_tour_place(tour, place.script, place.step));
    }
    if ends_script {
        note_end_of_script(place);
    }
}

/// Notes that a chapter was read, if the script of this place is its last.
pub(super) fn note_end_of_script(place: TourPlace) {
    let Some(tour) = scripts::loaded(place.id) else { return };
    let chapter = tour.chapter_of(place.script);
    if tour.chapter_of(place.script + 1) > chapter {
        progress::change(|progress| progress.note_chapter_read(tour, chapter + 1));
    }
}
