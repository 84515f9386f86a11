//! The tours: scripts that are read one after the other, with one caption and two buttons.
//!
//! All of it is the chunk `tour`. This file is the border: the first load calls nothing else.

mod chapters;
mod column;
mod contents;
mod handout;
pub(crate) mod homework;
mod opening;
mod recap;
mod record;
pub(crate) mod scripts;
mod share;
mod what_if;

use crate::actions::scenario_request::ScenarioRequest;
use crate::actions::tour_place::TourPlace;
use crate::actions::user_actions::UserAction;
use crate::browser::chunk::chunk;
use crate::dialog::share::TourTargets;
use crate::opening::scenario_loading::{LoadOutcome, LoadTour, Loading};
use crate::state::lab_handle::{LabHandle, ViewVersion};
use faultline_scenario::Scenario;
use yew::prelude::*;

/// What the column of a tour is given.
#[derive(Clone, Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) place: TourPlace,
    pub(crate) lab: LabHandle,
    pub(crate) view_version: ViewVersion,
    pub(crate) playing: bool,
    /// What has come of the reader's changes.
    pub(crate) explanation: Option<Html>,
    /// Whether the words of a caption can be explained.
    pub(crate) glossary: bool,
    /// Whether it has only a caption and one row of controls, below the picture.
    pub(crate) is_figure: bool,
    /// The presenter's controls, while the page fills the screen.
    pub(crate) presenter: Option<Html>,
    pub(crate) send: Callback<UserAction>,
}

/// The functions of the chunk.
pub(crate) struct TourChunk {
    open: LoadTour,
    pub(crate) view: fn(Props) -> Html,
    /// The request for the script after or before this one, if there is one.
    pub(crate) beyond: fn(TourPlace, bool) -> Option<ScenarioRequest>,
    /// The fragment that leads to the chapter.
    pub(crate) fragment: fn(TourPlace) -> String,
    /// Whether the tour only borrows this protocol to show a problem.
    pub(crate) borrows: fn(TourPlace, &str) -> bool,
    /// What *Share* offers besides the run.
    pub(crate) share: fn(TourPlace) -> TourTargets,
}

static TOUR: TourChunk = TourChunk {
    open: |request, what_if| {
        opening::prepare();
        match what_if {
            Some(run) => Box::pin(what_if::open(request, run)),
            None => Box::pin(opening::open(request)),
        }
    },
    view: |props| html! { <column::Column ..props /> },
    beyond: contents::beyond,
    fragment: contents::fragment,
    borrows: |place, protocol| crate::state::tours::borrows(place.id, protocol),
    share: share::targets,
};

chunk!(tour, crate::tour::TOUR, crate::tour::TourChunk);

/// Loads the tours, and gives the request its place in one. A what-if also opens without them.
pub(crate) fn load(request: &mut ScenarioRequest, what_if: Option<Scenario>) -> Loading<'_> {
    Box::pin(async {
        tour::load().await;
        match tour::loaded() {
            Some(chunk) => (chunk.open)(request, what_if).await,
            None => what_if
                .map_or(LoadOutcome::Unavailable, |run| LoadOutcome::Scenario(Box::new(Ok(run)))),
        }
    })
}
