//! A tour, or one of its chapters, as an item of a course.
//!
//! Work is stored by chapter, under keys such as `tour/raft/2`, so a tour and its chapters share
//! it. The record under `tour/raft` has only the reader's place.

mod digests;
mod work;

pub(super) use work::{Place, in_chapter};

use super::identity::StoryIdentity;
use super::outline::Outline;
use super::{Course, Item, ItemKind};
use crate::tour::Tour;
use digests::{Chapter, chapters_of};
use faultline_scenario::{Error, Scenario, is_same_name, nearest_first, quoted};
use serde_json::Value;
use std::ops::Range;
use std::sync::Arc;

/// How many tasks of tours a [compact record](Course::compact_record) has space for, with usual
/// solutions and with the questions between them.
const COMPACT_TASKS_MAX: usize = 35;

/// What an item has of a tour.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct TourPart {
    /// The whole tour.
    pub tour: Tour,
    /// The number of its chapter, from 1; `None` for all of them.
    pub chapter: Option<usize>,
    /// The indices of its scripts. Only a whole tour has the recap.
    pub scripts: Range<usize>,
    chapters: Vec<Arc<Chapter>>,
}

fn tour_key(tour: Tour) -> String {
    ["tour/", tour.id].concat()
}

impl TourPart {
    pub(super) fn fragment(&self) -> String {
        let chapter = self.chapter.map(|number| format!("&chapter={number}"));
        format!("tour={}{}", self.tour.id, chapter.unwrap_or_default())
    }

    /// The chapters that count. One that was added to a released tour counts only as an item of its
    /// own, so that the grades and completions of the whole tour stay as they were.
    fn graded(&self) -> impl Iterator<Item = &Arc<Chapter>> {
        let count = self.tour.graded_chapters.filter(|_| self.chapter.is_none());
        self.chapters.iter().take(count.unwrap_or(usize::MAX))
    }

    /// Whether work in the script with this index counts for the item.
    #[must_use]
    pub fn grades(&self, script: usize) -> bool {
        self.graded().any(|chapter| chapter.range.contains(&script))
    }

    /// Plays the scripts that have points.
    pub(super) fn stories(&self) -> Result<Vec<(Scenario, StoryIdentity)>, Error> {
        let scripts = self.graded().flat_map(|chapter| &chapter.scripts);
        let played = scripts.filter(|it| it.outline != Outline::default()).map(|script| {
            let story = self.tour.play(script.index)?;
            let identity = script.identify(StoryIdentity::of(&story)).ok_or_else(|| {
                let (number, id) = (script.index + 1, self.tour.id);
                Error::new(format!("script {number} of the tour {id} cannot be graded"))
            })?;
            Ok((story, identity))
        });
        played.collect()
    }
}

impl Item {
    /// The tour with this id, or its chapter with this number, from 1. No script is played, and no
    /// protocol needs to be loaded.
    ///
    /// # Errors
    /// If there is no such tour or chapter.
    pub fn tour(id: &str, chapter: Option<usize>) -> Result<Self, Error> {
        Self::of_tour(find(id)?, chapter)
    }

    /// The same for any edition of a tour.
    pub fn of_tour(tour: Tour, chapter: Option<usize>) -> Result<Self, Error> {
        let (mut chapters, title) = (chapters_of(tour), tour.listing().title);
        let mut item = Self::new(ItemKind::Tour, tour_key(tour), title);
        let mut scripts = 0..tour.scripts.len();
        if let Some(number) = chapter {
            let found = chapters.iter().find(|it| it.number == number).cloned();
            let own = found.ok_or_else(|| no_chapter(tour, &number.to_string()))?;
            item = Self::new(ItemKind::Tour, own.key.clone(), &format!("{title}: {}", own.title));
            (scripts, chapters) = (own.range.clone(), vec![own]);
        }
        let part = TourPart { tour, chapter, scripts, chapters };
        for script in part.graded().flat_map(|chapter| &chapter.scripts) {
            item.outline.questions.extend_from_slice(&script.outline.questions);
            item.outline.tasks.extend_from_slice(&script.outline.tasks);
        }
        item.tour = Some(Box::new(part));
        Ok(item)
    }

    /// Reads the keys `tour` and `chapter` of a file or a link.
    pub(super) fn written_tour(id: &str, chapter: Option<&Value>) -> Result<Self, Error> {
        let tour = find(id).map_err(|error| error.within("tour"))?;
        let Some(chapter) = chapter else { return Self::of_tour(tour, None) };
        let written = chapter.as_str().map_or_else(|| chapter.to_string(), str::to_owned);
        let number = written.trim().trim_end_matches(".0").parse();
        let number = number.map_err(|_| no_chapter(tour, &written));
        number.and_then(|it| Self::of_tour(tour, Some(it))).map_err(|it| it.within("chapter"))
    }

    /// Its tour or chapter, if it is one.
    #[must_use]
    pub fn tour_part(&self) -> Option<&TourPart> {
        self.tour.as_deref()
    }

    /// Whether the question with this digest comes before its rule, so that any answer earns its
    /// point.
    pub(super) fn is_guess(&self, id: &str) -> bool {
        let chapters = self.tour.iter().flat_map(|part| &part.chapters);
        let scripts = chapters.flat_map(|chapter| &chapter.scripts);
        scripts.flat_map(|script| &script.guesses).any(|guess| guess == id)
    }

    /// The keys under which work on it is stored: its own, and those of a tour's chapters.
    pub(super) fn record_keys(&self) -> impl Iterator<Item = &str> {
        let whole = self.tour.iter().filter(|part| part.chapter.is_none());
        whole.flat_map(|part| &part.chapters).map(|it| it.key.as_str()).chain([self.key()])
    }
}

impl Course {
    /// Whether its tours have more tasks than a [compact record](Self::compact_record) can be
    /// expected to keep solutions for.
    #[must_use]
    pub fn has_too_many_tours_for_scorm(&self) -> bool {
        let tours = self.items().iter().filter(|item| item.kind() == ItemKind::Tour);
        tours.map(Item::tasks).sum::<usize>() > COMPACT_TASKS_MAX
    }
}

/// Takes only an id, because a later release may give a title or a protocol to another tour.
fn find(id: &str) -> Result<Tour, Error> {
    Tour::all().find(|tour| is_same_name(tour.id, id)).ok_or_else(|| {
        let titled = Tour::all().find(|tour| is_same_name(tour.listing().title, id));
        let ids = Vec::from_iter(Tour::all().map(|tour| tour.id));
        let advice = match titled.or_else(|| Tour::named(id)) {
            Some(meant) => format!("the id of “{}” is {}", meant.listing().title, meant.id),
            None => format!("there are {}", nearest_first(id, &ids)),
        };
        Error::new(format!("there is no tour “{}”; {advice}", quoted(id)))
    })
}

fn no_chapter(tour: Tour, written: &str) -> Error {
    let chapters = chapters_of(tour).into_iter().map(|it| format!("{} ({})", it.number, it.title));
    let (id, written, all) = (tour.id, quoted(written), Vec::from_iter(chapters).join(", "));
    Error::new(format!("the tour {id} has no chapter “{written}”; write one of the numbers {all}"))
}
