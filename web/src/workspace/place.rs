//! The map and the pages of concepts and courses, which show the run within their texts.

use super::listen::drop_file;
use super::{Workspace, way_back};
use crate::actions::course_place;
use crate::chrome::{Chrome, Mode};
use crate::concepts::{self, PlaceProps};
use crate::course;
use std::mem::take;
use yew::prelude::*;

impl Workspace {
    /// The run as the place shows it: in the middle of a text, or alone. The text has the `story`.
    pub(super) fn view_place(&self, chrome: Chrome, run: Html, story: Html) -> Html {
        let (visit, send) = (self.visit(), &self.send);
        let parts = visit.mode.place().zip(visit.run.lab()).map(|(place, lab)| {
            course::view_place(&PlaceProps { place, lab, tool: visit.tool, send })
        });
        let parts = parts.unwrap_or_default();
        let story = if chrome.shows_run { story } else { Html::default() };
        // The run is always at the same place of the document: it goes on when its place changes.
        html! {
            <>
            { course::bar(send) }
            // Otherwise these are in the guide.
            <div class="above-page">{ (!chrome.has_notices).then(|| self.view_ways_back()) }</div>
            <div class={classes!("place", parts.class)} ondrop={drop_file(send)}
                ondragover={Callback::from(|event: DragEvent| event.prevent_default())}>
                <div class="beside">{ parts.header }</div>
                <div class="column" role={chrome.is_in_text.then_some("main")}>
                    <div class="above-run">{ parts.above_run }</div>
                    <div class="run">{ run }{ parts.over_run }</div>
                    <div class="below-run">{ story }{ parts.below_run }</div>
                </div>
            </div>
            </>
        }
    }

    /// What led the reader here: a course, or a story that was left for a detour.
    pub(super) fn view_ways_back(&self) -> Html {
        let detour = self.visit().trail.detour.as_ref();
        html! { <>
            { course::notices(&self.send) }{ detour.map(|it| way_back::view(it, &self.send)) }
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
