//! What the browser remembers of a tour, as in `reading 3 2 7`: whether it is finished, the script
//! and the step at which the reader is, and a bit for each chapter that was read to its end.

use super::contents::{Tour, reach};
use crate::actions::tour_place::TourPlace;
use crate::browser::browser_storage::local_storage;
use crate::state::tours::{self, FINISHED};

/// A record. One that is missing or damaged stands for the start.
#[derive(Clone, Copy, Default)]
pub(super) struct Record {
    is_finished: bool,
    pub(super) script: usize,
    pub(super) step: usize,
    chapters_read: usize,
}

impl Record {
    pub(super) fn of(tour: Tour) -> Self {
        let text = tours::record(tour.protocol).unwrap_or_default();
        let mut numbers = text.split(' ').skip(1).map(|number| number.parse().unwrap_or(0));
        let [script, step, chapters_read] = [(); 3].map(|()| numbers.next().unwrap_or(0));
        let is_finished = text.starts_with(FINISHED);
        Self { is_finished, script: script.min(tour.recap()), step, chapters_read }
    }

    pub(super) fn has_read(self, chapter: usize) -> bool {
        self.chapters_read >> chapter & 1 == 1
    }
}

/// Notes that the reader is at a place, which may be the last step of its script. A chapter in a
/// frame is not remembered, so that it always begins at its start.
pub(super) fn keep(place: TourPlace, ends_script: bool) {
    let (tour, TourPlace { script, step, .. }) = (Tour::of(place), place);
    let Some(storage) = local_storage().filter(|_| !place.is_one_chapter) else { return };
    let record = Record::of(tour);
    let chapter = reach(TourPlace { is_one_chapter: true, ..place });
    let ends_chapter = ends_script && script + 1 == chapter.end;
    let read = record.chapters_read | usize::from(ends_chapter) << tour.chapter_of(script);
    let state = if record.is_finished || script == tour.recap() { FINISHED } else { "reading" };
    // If the storage is full, the tour only forgets.
    let _ =
        storage.set_item(&tours::key(tour.protocol), &format!("{state} {script} {step} {read}"));
}
