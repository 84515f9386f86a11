//! When a tour stands beside the run.

use super::Workspace;
use crate::actions::tour_place::TourPlace;
use crate::chrome::{Chrome, Side};
use crate::state::lab_handle::LabHandle;
use crate::tour::{self, TourChunk};
use yew::Html;

impl Workspace {
    /// The functions of tours and the place in one, if one is open.
    pub(super) fn tour(&self) -> Option<(&'static TourChunk, TourPlace)> {
        tour::tour::loaded().zip(self.visit().mode.tour())
    }

    /// Opens the next script of the tour, or else the one before; `false` if there is none.
    pub(super) fn turn_script(&mut self, forward: bool) -> bool {
        let request = self.tour().and_then(|(tour, place)| (tour.beyond)(place, forward));
        request.map(|request| self.request(request)).is_some()
    }

    /// The column of the tour, if one is open.
    pub(super) fn view_tour(&self, lab: &LabHandle, playing: bool, chrome: Chrome) -> Option<Html> {
        let (tour, place) = self.tour()?;
        let (explanation, glossary) = (self.view_outcome(lab), self.glossary);
        let (is_figure, presenter) = (chrome.grid.side == Side::Caption, self.view_presenter(lab));
        let (lab, view_version, send) = (lab.clone(), self.view_version, self.send.clone());
        let props = tour::Props {
            place,
            lab,
            view_version,
            playing,
            explanation,
            glossary,
            is_figure,
            presenter,
            send,
        };
        Some((tour.view)(props))
    }
}
