//! When a tour stands beside the run.

use super::RunPage;
use super::screen::Screen;
use crate::actions::tour_place::TourPlace;
use crate::pages::page::Page;
use crate::tour::{self, TourChunk};
use yew::Html;

impl RunPage {
    /// The functions of tours and the place in one, if one is open.
    pub(super) fn tour(&self) -> Option<(&'static TourChunk, TourPlace)> {
        let Screen::Tour(place) = self.screen else { return None };
        Some((tour::tour::loaded()?, place))
    }

    /// Opens the next script of the tour, or else the one before; `false` if there is none.
    pub(super) fn turn_script(&mut self, forward: bool) -> bool {
        let request = self.tour().and_then(|(tour, place)| (tour.beyond)(place, forward));
        request.map(|request| self.request(request)).is_some()
    }

    /// The column of the tour, if one is open.
    pub(super) fn view_tour(&self, playing: bool) -> Option<Html> {
        let (tour, place) = self.tour()?;
        let (lab, send) = (self.lab.clone(), self.common.send.clone());
        let view_version = self.view_version;
        let (explanation, glossary) = (self.view_outcome(), self.glossary);
        let props = tour::Props { place, lab, view_version, playing, explanation, glossary, send };
        Some((tour.view)(props))
    }
}
