//! What a reader has done in a tour, and where the reader is.

use super::digests::{Chapter, Script, chapters_of};
use super::tour_key;
use crate::course::record::{Origin, Record};
use crate::course::{Item, Progress, StoryResult};
use crate::tour::Tour;
use serde::{Deserialize, Serialize};
use std::borrow::Cow;
use std::collections::BTreeMap;
use std::sync::Arc;

/// The number that is stored for the recap, which stays last if a chapter is added.
const RECAP: usize = 0;

/// The number of a chapter, the [id](Script::id) of a script, and the index of a step.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub(in crate::course) struct Place(usize, String, u16);

fn find(chapters: &[Arc<Chapter>], script: usize) -> Option<(&Chapter, &Script)> {
    let chapter = chapters.iter().find(|chapter| chapter.range.contains(&script))?;
    Some((chapter, &chapter.scripts[script - chapter.range.start]))
}

/// The result of a script under its chapter's key and digests; `None` if it is of another story.
pub(in crate::course) fn in_chapter(
    tour: Tour,
    script: usize,
    result: &StoryResult,
) -> Option<StoryResult> {
    let chapters = chapters_of(tour);
    let (chapter, script) = find(&chapters, script)?;
    let mut result = result.clone();
    (result.key, result.identity) = (chapter.key.clone(), script.identify(result.identity)?);
    Some(result)
}

fn work_in(Script { outline, .. }: &Script, record: &Record) -> (Vec<bool>, Vec<bool>) {
    let is_solved = |id: &String| record.solutions.get(id).is_some_and(|it| it.len() > 0);
    let answered = outline.questions.iter().map(|id| record.answers.contains_key(id));
    (answered.collect(), outline.tasks.iter().map(|(id, _)| is_solved(id)).collect())
}

impl Item {
    /// What was done in it, if anything. For a tour that is the sum of its graded chapters.
    pub(in crate::course) fn record_in<'a>(
        &self,
        results: &'a BTreeMap<String, Record>,
    ) -> Option<Cow<'a, Record>> {
        let Some(part) = &self.tour else { return results.get(self.key()).map(Cow::Borrowed) };
        let mut sum: Option<Record> = None;
        let keys = part.graded().map(|it| it.key.as_str()).chain([self.key()]);
        for record in keys.filter_map(|key| results.get(key)) {
            sum.get_or_insert_default().add(record, Origin::Elsewhere);
        }
        let ended = part.graded().all(|it| results.get(&it.key).is_some_and(|it| it.ended));
        Some(Cow::Owned(Record { ended, ..sum? }))
    }
}

/// Scripts are given by their indices in the tour. Each `note` returns whether it was new.
impl Progress {
    /// Adds the answers and solutions of a script, as [`Self::note_in_item`] does for a story.
    /// Outside a course there is no item.
    pub fn note_in_tour(
        &mut self,
        tour: Tour,
        script: usize,
        result: &StoryResult,
        item: Option<&Item>,
    ) -> bool {
        let Some(result) = in_chapter(tour, script, result) else { return false };
        let Record { answers, solutions, .. } = Record::of(&result);
        let answers = Record { answers, ..Record::default() };
        let solved = Record { solutions, ..Record::default() };
        // A slider plays the script with another setting, which must not decide a question anew.
        self.add_answers(item, &result.key, &answers, Origin::Elsewhere)
            | (solved != Record::default() && self.add(&result.key, &solved, Origin::Reader))
    }

    /// Notes that the chapter with this number, from 1, was read to its end.
    pub fn note_chapter_read(&mut self, tour: Tour, chapter: usize) -> bool {
        let record = Record { ended: true, ..Record::default() };
        let found = chapters_of(tour).into_iter().find(|it| it.number == chapter);
        found.is_some_and(|chapter| self.add(&chapter.key, &record, Origin::Reader))
    }

    /// Notes where the reader is, for the tour and for the chapter. To save space, other chapters
    /// keep their places only until they are read.
    pub fn note_tour_place(&mut self, tour: Tour, script: usize, step: usize) -> bool {
        let chapters = chapters_of(tour);
        let (found, step) = (find(&chapters, script), step.try_into().unwrap_or(u16::MAX));
        let (number, id) = found.map_or((RECAP, ""), |(chapter, it)| (chapter.number, &it.id));
        for other in chapters.iter().filter(|chapter| chapter.number != number) {
            if let Some(record) = self.results.get_mut(&other.key).filter(|record| record.ended) {
                record.place = None;
            }
        }
        let record = Record { place: Some(Place(number, id.into(), step)), ..Record::default() };
        self.add(&tour_key(tour), &record, Origin::Reader)
            | found.is_some_and(|(chapter, _)| self.add(&chapter.key, &record, Origin::Reader))
    }

    /// The script and the step at which the reader left a tour or a chapter. If the run of that
    /// script has changed, it is the start of its chapter. The step may be beyond the last.
    #[must_use]
    pub fn tour_place(&self, item: &Item) -> Option<(usize, usize)> {
        let part = item.tour_part()?;
        let Place(number, id, step) = self.results.get(item.key())?.place.as_ref()?;
        if *number == RECAP && part.chapter.is_none() {
            return Some((part.tour.recap(), usize::from(*step)));
        }
        let chapter = part.chapters.iter().find(|chapter| chapter.number == *number)?;
        let script = chapter.scripts.iter().find(|script| script.id == *id);
        Some(script.map_or((chapter.range.start, 0), |it| (it.index, usize::from(*step))))
    }

    /// Whether each question of a script in an item's tour was answered, and whether each task has
    /// its solution.
    #[must_use]
    pub fn script_work(&self, item: &Item, script: usize) -> (Vec<bool>, Vec<bool>) {
        let chapters = item.tour_part().map(|part| chapters_of(part.tour)).unwrap_or_default();
        find(&chapters, script).map_or_else(Default::default, |(chapter, script)| {
            work_in(script, &self.record_under(item, &chapter.key).unwrap_or_default())
        })
    }

    /// Whether each chapter of an item's tour is done, with the answers that count in its course.
    #[must_use]
    pub fn chapters_done(&self, item: &Item) -> Vec<bool> {
        let Some(part) = item.tour_part() else { return Vec::new() };
        let is_done = |chapter: &Arc<Chapter>| {
            Item::of_tour(part.tour, Some(chapter.number)).is_ok_and(|mut chapter| {
                chapter.homework.clone_from(&item.homework);
                self.standing(&chapter).is_done
            })
        };
        chapters_of(part.tour).iter().map(is_done).collect()
    }

    /// The first script of a tour or a chapter that still has a question to answer or a task to
    /// solve.
    #[must_use]
    pub fn open_script(&self, item: &Item) -> Option<usize> {
        let records = self.records_of(item);
        let record = item.record_in(&records).unwrap_or_default();
        let mut scripts = item.tour_part()?.graded().flat_map(|chapter| &chapter.scripts);
        let open = scripts.find(|script| {
            let (answered, solved) = work_in(script, &record);
            answered.contains(&false) || solved.contains(&false)
        });
        open.map(|script| script.index)
    }
}
