//! The map and the pages of concepts, which show the run within their texts.

use super::RunPage;
use crate::actions::course_place;
use crate::browser::page_url::ViewOptions;
use crate::concepts::{self, PlaceProps};
use crate::course;
use crate::opening::link_writing::fragment_of;
use crate::pages::listen::drop_file;
use crate::pages::way_back;
use std::mem::take;
use yew::prelude::*;

/// Within a text the run looks as in a page that embeds it, but has *Details*.
const IN_A_TEXT: &str = "embed=1&panels=inspector,properties,events,captions,sentence";

impl RunPage {
    /// The run as the place shows it: in the middle of a text, or alone. The text has the `story`.
    pub(super) fn view_place(&self, run: Html, story: Html) -> Html {
        let (lab, send) = (&self.lab, &self.common.send);
        let props = |place| PlaceProps { place, lab, tool: self.tool, send };
        let parts =
            self.screen.place().map(|it| course::view_place(&props(it))).unwrap_or_default();
        let story = if self.shows_run() { story } else { Html::default() };
        // The run is always at the same place of the document: it goes on when its place changes.
        html! {
            <>
            { course::bar(send) }
            { way_back::view(send) }
            <div class={classes!("place", parts.class)} ondrop={drop_file(send)}
                ondragover={Callback::from(|event: DragEvent| event.prevent_default())}>
                <div class="beside">{ parts.header }</div>
                <div class="column" role={self.screen.place().map(|_| "main")}>
                    <div class="above-run">{ parts.above_run }</div>
                    <div class="run">{ run }{ parts.over_run }</div>
                    <div class="below-run">{ story }{ parts.below_run }</div>
                </div>
            </div>
            </>
        }
    }

    /// Whether the run is seen: the map, the graph of a concept and questions have none.
    pub(super) fn shows_run(&self) -> bool {
        !self.screen.is_ask() && self.screen.place().is_none_or(concepts::has_run)
    }

    /// The options for the run.
    pub(super) fn options_of_run(&self, view_options: &ViewOptions) -> ViewOptions {
        if !self.screen.is_place() {
            let editable = view_options.editable
                && !self.lab.read(|session| session.timeline().is_prerecorded());
            return ViewOptions { editable, ..view_options.clone() };
        }
        let ViewOptions { reduced_motion, editable, .. } = *view_options;
        ViewOptions { editable, ..ViewOptions::parse(IN_A_TEXT, reduced_motion) }
    }

    /// The link and the title of the concept from which the reader came to the run.
    pub(super) fn concept_link(&self) -> Option<[String; 2]> {
        let place = self.came_from.as_ref()?;
        Some([place.fragment(), concepts::concept(place)?.title.clone()])
    }

    /// Shows the run in the lab.
    pub(super) fn open_lab(&mut self) {
        self.came_from = take(&mut self.screen).place().cloned();
        course_place::enter(None);
        // An entry without the run gets it with the next update of the address.
        self.common.address_bar.push(&self.lab.read(fragment_of).unwrap_or_default());
    }
}
