//! The scripts in `examples/tours/`. Those with the same title are a chapter, and the last one is
//! the recap.

use crate::actions::scenario_request::ScenarioRequest;
use crate::actions::tour_place::TourPlace;
use crate::base::words;
use crate::browser::edits;
use crate::state::tours::{self, LISTINGS, Listing};
use std::ops::Range;

/// What stands in a fragment between the tour and the number of its chapter.
pub(super) const CHAPTER: &str = "&chapter=";

static TOURS: &[Tour] = include!(concat!(env!("OUT_DIR"), "/tours.rs"));

/// A tour.
#[derive(Clone, Copy)]
pub(super) struct Tour {
    pub(super) id: &'static str,
    /// The id of a protocol.
    pub(super) playground: &'static str,
    /// The stories that the recap offers, each as `protocol/id`.
    pub(super) stories: &'static [&'static str],
    /// The chapter of each script in release 4436e28d, which stored scripts by their index.
    pub(super) former_chapters: &'static [usize],
    pub(super) scripts: &'static [&'static str],
}

impl Tour {
    /// The tour with this id, or else the one that introduces the protocol with this name.
    pub(super) fn named(name: &str) -> Option<Self> {
        let with_id = |id: &str| {
            let tour = TOURS.iter().find(|tour| tour.id == id)?;
            Some(Self { scripts: edits::tour_scripts(id).unwrap_or(tour.scripts), ..*tour })
        };
        with_id(name).or_else(|| {
            let protocol = faultline_lab::script::protocol(name)?;
            with_id(tours::of_system(protocol).next()?.id)
        })
    }

    pub(super) fn of(place: TourPlace) -> Self {
        Self::named(place.id).expect("a place is made from a tour")
    }

    /// Its subject, as the first screen lists it.
    pub(super) fn name(self) -> &'static str {
        words::translated(LISTINGS[self.index()].title)
    }

    pub(super) fn title(self) -> String {
        words::say("page-tour-title", &[("system", self.name().into())])
    }

    /// The tour after this one.
    pub(super) fn next(self) -> Option<&'static Listing> {
        LISTINGS.get(self.index() + 1)
    }

    fn index(self) -> usize {
        LISTINGS.iter().position(|tour| tour.id == self.id).expect("every tour is listed")
    }

    /// The title and the scripts of each chapter.
    pub(super) fn chapters(self) -> Vec<(String, Range<usize>)> {
        let mut chapters: Vec<(String, Range<usize>)> = Vec::new();
        for (index, script) in self.scripts[..self.recap()].iter().enumerate() {
            let title = faultline_lab::script::title(script).unwrap_or_default();
            match chapters.last_mut() {
                Some((last, scripts)) if *last == title => scripts.end += 1,
                _ => chapters.push((title, index..index + 1)),
            }
        }
        chapters
    }

    /// The index of a script's chapter. The recap comes after the last.
    pub(super) fn chapter_of(self, script: usize) -> usize {
        self.chapters().partition_point(|(_, scripts)| scripts.end <= script)
    }

    /// The index of the recap's script.
    pub(super) fn recap(self) -> usize {
        self.scripts.len() - 1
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

/// The request for another place of the open tour.
pub(super) fn request(place: TourPlace) -> ScenarioRequest {
    let link = ScenarioRequest::link(fragment(place));
    ScenarioRequest { tour: Some(place), adds_to_history: false, ..link }
}

/// See [`super::TourChunk::beyond`].
pub(super) fn beyond(place: TourPlace, forward: bool) -> Option<ScenarioRequest> {
    let (script, step) =
        if forward { (place.script + 1, 0) } else { (place.script.checked_sub(1)?, usize::MAX) };
    reach(place).contains(&script).then(|| request(TourPlace { script, step, ..place }))
}
