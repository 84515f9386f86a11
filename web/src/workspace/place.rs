//! The map and the pages of concepts and courses, which show the run within their texts.

use super::listen::drop_file;
use super::{Workspace, way_back};
use crate::actions::course_place;
use crate::browser::page_url::ViewOptions;
use crate::chrome::{Chrome, Mode};
use crate::concepts::{self, PlaceProps};
use crate::course;
use std::mem::take;
use yew::prelude::*;

/// Within a text the run looks as in a page that embeds it, but has *Details*.
pub(super) const IN_A_TEXT: &str = "embed=1&panels=inspector,properties,events,captions,sentence";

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
            { visit.trail.detour.as_ref().map(|detour| way_back::view(detour, send)) }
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

    /// The options for the parts around the run.
    pub(super) fn options_of_run(&self) -> ViewOptions {
        let (chrome, address) = (self.chrome(), &self.options);
        let options = if chrome.is_in_text {
            ViewOptions::parse(IN_A_TEXT, address.reduced_motion)
        } else {
            address.clone()
        };
        // A recording cannot be changed, whatever the address says.
        let editable = options.editable && address.editable && chrome.may.change == chrome.may.edit;
        ViewOptions { editable: editable || chrome.may.change, ..options }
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
