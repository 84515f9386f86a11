//! The map and the pages of concepts and courses, and the ways back to them.

use super::{Workspace, way_back};
use crate::actions::course_place;
use crate::chrome::{Chrome, Guide, Mode, Staged};
use crate::concepts::{self, PlaceParts, PlaceProps};
use crate::course;
use std::mem::take;
use yew::prelude::*;

impl Workspace {
    /// What the place puts into the slots. It includes what is `said` about the run, and so does
    /// the result if the page is no place.
    pub(super) fn view_place(&self, said: Html) -> PlaceParts {
        let (visit, send) = (self.visit(), &self.send);
        match visit.mode.place().zip(visit.run.lab()) {
            Some((place, lab)) => {
                course::view_place(&PlaceProps { place, lab, tool: visit.tool, said, send })
            }
            None => PlaceParts { text: said, ..PlaceParts::default() },
        }
    }

    /// The bar of a course, for the header's row.
    pub(super) fn view_course_bar(&self, chrome: Chrome) -> Html {
        course::bar(&self.send, self.has_way_back_in_bar(chrome))
    }

    /// Whether the way back to a course takes the place of its bar. A frame so keeps that row, and
    /// with it the stage's rectangle.
    fn has_way_back_in_bar(&self, chrome: Chrome) -> bool {
        self.options.embed || !(chrome.has_notices || chrome.guide == Guide::Document)
    }

    /// What led the reader here: a course, or a story that was left for a detour.
    pub(super) fn view_ways_back(&self, chrome: Chrome) -> Html {
        let detour = self.visit().trail.detour.as_ref();
        let detour = detour.filter(|_| chrome.has_notices || chrome.stage == Staged::Picture);
        html! { <>
            { course::notices(&self.send, !self.has_way_back_in_bar(chrome)) }
            { detour.map(|it| way_back::view(it, &self.send)) }
        </> }
    }

    /// Shows the run without the text around it.
    pub(super) fn leave_text(&mut self) {
        let visit = &mut self.visits.shown;
        if let Mode::Place(place) = take(&mut visit.mode) {
            let title = concepts::concept(&place).map(|concept| concept.title.clone());
            visit.trail.concept = title.map(|title| [place.fragment(), title]);
        }
        visit.course = None;
        course_place::enter(None);
        // An entry without the run gets it with the next update of the address.
        self.address_bar.push(&visit.run.fragment().unwrap_or_default(), &visit.stored_origin());
    }
}
