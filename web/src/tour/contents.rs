//! A tour in the page's language, and the ways from one of its places to another.

use crate::actions::course_place;
use crate::actions::scenario_request::ScenarioRequest;
use crate::actions::tour_place::TourPlace;
use crate::base::words;
use crate::state::tours::{self, LISTINGS, Listing};
use std::ops::{Deref, Range};

/// What stands in a fragment between the tour and the number of its chapter.
pub(super) const CHAPTER: &str = "&chapter=";

/// A tour.
#[derive(Clone, Copy)]
pub(super) struct Tour(faultline_teaching::tour::Tour);

impl Deref for Tour {
    type Target = faultline_teaching::tour::Tour;

    fn deref(&self) -> &Self::Target {
        &self.0
    }
}

impl Tour {
    pub(super) fn with_id(id: &str) -> Self {
        Self(super::scripts::loaded(id).expect("a tour is loaded when it opens"))
    }

    pub(super) fn of(place: TourPlace) -> Self {
        Self::with_id(place.id)
    }

    /// Its subject, as the first screen lists it.
    pub(super) fn name(self) -> &'static str {
        words::translated(self.listing().title)
    }

    pub(super) fn title(self) -> String {
        words::say("page-tour-title", &[("system", self.name().into())])
    }

    /// The tour after this one.
    pub(super) fn next(self) -> Option<&'static Listing> {
        LISTINGS.iter().skip_while(|tour| tour.id != self.id).nth(1)
    }
}

/// The scripts among which a reader can move from a place.
pub(super) fn reach(place: TourPlace) -> Range<usize> {
    let tour = Tour::of(place);
    let chapter = tour.chapters().into_iter().nth(tour.chapter_of(place.script));
    chapter.filter(|_| place.is_one_chapter).map_or(0..tour.scripts.len(), |it| it.1)
}

/// Whether the script of a place replaces the run before it. The recap continues that run.
pub(super) fn starts_over(place: TourPlace) -> bool {
    place.script > reach(place).start && place.script < Tour::of(place).recap()
}

/// The fragment that leads to the chapter of a place. That of the recap names only the tour.
pub(super) fn fragment(place: TourPlace) -> String {
    let (tour, link) = (Tour::of(place), tours::link(place.id));
    if place.script == tour.recap() {
        return link;
    }
    format!("{link}{CHAPTER}{}", tour.chapter_of(place.script) + 1)
}

/// The request for another place of the open tour, which stays in its course.
pub(super) fn request(place: TourPlace) -> ScenarioRequest {
    let link = ScenarioRequest::link(fragment(place));
    let course = course_place::open();
    ScenarioRequest { tour: Some(place), course, adds_to_history: false, ..link }
}

/// See [`super::TourChunk::beyond`].
pub(super) fn beyond(place: TourPlace, forward: bool) -> Option<ScenarioRequest> {
    let (script, step) =
        if forward { (place.script + 1, 0) } else { (place.script.checked_sub(1)?, usize::MAX) };
    reach(place).contains(&script).then(|| request(TourPlace { script, step, ..place }))
}
