//! Where the reader is in a tour, stored as in `3 7 90210 2`: the number of the chapter (0 for the
//! recap), a bit for each chapter that was read to its end, the script's checksum, and the step.
//!
//! Chapters keep their numbers, because links name them. Scripts may change: if none has the
//! checksum, the reader resumes at the start of the chapter.

use super::contents::{Tour, reach};
use crate::actions::tour_place::TourPlace;
use crate::browser::browser_storage::local_storage;
use crate::state::tours::{self, FINISHED};

/// The number that is stored for the recap, which stays last if a chapter is added.
const RECAP: usize = 0;

/// A record. One that is missing or damaged stands for the start.
#[derive(Clone, Copy, Default)]
pub(super) struct Record {
    pub(super) script: usize,
    pub(super) step: usize,
    chapters_read: usize,
}

impl Record {
    pub(super) fn of(tour: Tour) -> Self {
        Self::stored(tour).or_else(|| Self::former(tour)).unwrap_or_default()
    }

    pub(super) fn has_read(self, chapter: usize) -> bool {
        self.chapters_read >> chapter & 1 == 1
    }

    fn stored(tour: Tour) -> Option<Self> {
        let text = local_storage()?.get_item(&key(tour)).ok()??;
        let [chapter, chapters_read, sum, step] = numbers(&text)?;
        match (0..tour.scripts.len()).find(|script| checksum(tour, *script) == sum) {
            Some(script) => Some(Self { script, step, chapters_read }),
            None => Self::at_start_of(tour, chapter, chapters_read),
        }
    }

    /// Release 4436e28d kept the record in the tour's status, as in `reading 3 2 7`.
    fn former(tour: Tour) -> Option<Self> {
        // That release also set a bit for the recap.
        let chapter_bits = all_bits(*tour.former_chapters.last()?);
        let [script, _step, chapters_read] = numbers(tours::status(tour.id)?.split_once(' ')?.1)?;
        let chapter = tour.former_chapters.get(script).copied().unwrap_or(RECAP);
        Self::at_start_of(tour, chapter, chapters_read & chapter_bits)
    }

    fn at_start_of(tour: Tour, chapter: usize, chapters_read: usize) -> Option<Self> {
        let script = match chapter {
            RECAP => tour.recap(),
            _ => tour.chapters().get(chapter - 1).map(|(_, scripts)| scripts.start)?,
        };
        Some(Self { script, step: 0, chapters_read })
    }
}

/// Notes that the reader is at a place, which may be the last step of its script. A chapter in a
/// frame is not remembered, so that it always begins at its start.
pub(super) fn keep(place: TourPlace, ends_script: bool) {
    let (tour, TourPlace { script, step, .. }) = (Tour::of(place), place);
    let Some(storage) = local_storage().filter(|_| !place.is_one_chapter) else { return };
    let chapter = if script == tour.recap() { RECAP } else { tour.chapter_of(script) + 1 };
    let is_last_script = script + 1 == reach(TourPlace { is_one_chapter: true, ..place }).end;
    let before = Record::of(tour);
    let mut read = before.chapters_read;
    // *Back* from the next chapter also leads to the last step.
    let has_advanced = (before.script, before.step) < (script, step);
    if chapter != RECAP && is_last_script && ends_script && has_advanced {
        read |= 1 << (chapter - 1);
    }
    let sum = checksum(tour, script);
    // If the storage is full, the tour only forgets.
    let _ = storage.set_item(&key(tour), &format!("{chapter} {read} {sum} {step}"));
    let all = all_bits(tour.chapters().len());
    if read & all == all && !tours::is_finished(tour.id) {
        let _ = storage.set_item(&tours::status_key(tour.id), FINISHED);
    }
}

fn all_bits(chapter_count: usize) -> usize {
    (1 << chapter_count) - 1
}

fn key(tour: Tour) -> String {
    tours::status_key(tour.id) + ".place"
}

fn numbers<const COUNT: usize>(text: &str) -> Option<[usize; COUNT]> {
    let numbers: Option<Vec<usize>> = text.split(' ').map(|number| number.parse().ok()).collect();
    numbers?.try_into().ok()
}

/// It is stored, so it cannot use the standard library's hasher, which may change.
/// It is that of the compiled script, so that an author who saves a caption stays at its step.
fn checksum(tour: Tour, script: usize) -> usize {
    let compiled = super::scripts::compiled(tour.id).and_then(|it| it.scripts.get(script));
    let text = compiled.unwrap_or(&tour.scripts[script]);
    text.bytes().fold(0, |sum, byte| sum.wrapping_mul(31).wrapping_add(byte.into()))
}
