//! The map and the pages of concepts, which show the run within their texts.

use super::RunPage;
use crate::actions::concepts_page::ConceptsPage;
use crate::base::lab::Session;
use crate::browser::page_url::ViewOptions;
use crate::concepts::{self, PlaceProps};
use yew::prelude::*;

impl RunPage {
    /// The run as the place shows it: in the middle of a text, or alone.
    pub(super) fn view_place(&self, run: Html) -> Html {
        let (class, role) = match &self.place {
            None => ("", None),
            Some(ConceptsPage::Map) => ("with-map", None),
            Some(ConceptsPage::Concept(_)) => ("with-concept", Some("main")),
        };
        let props = |place| PlaceProps { place, theme: self.theme, send: &self.common.send };
        let parts = self.place.as_ref().map(|it| concepts::view(&props(it))).unwrap_or_default();
        // The run is always at the same place of the document: it goes on when its place changes.
        html! {
            <div class={classes!("place", class)}>
                <div class="beside">{ parts.beside }</div>
                <div class="column" {role}>
                    <div class="above-run">{ parts.above_run }</div>
                    <div class="run">{ run }</div>
                    <div class="below-run">{ parts.below_run }</div>
                </div>
            </div>
        }
    }

    /// The options for the run. Within a text it looks as in a page that embeds it.
    pub(super) fn options_of_run(&self, view_options: &ViewOptions) -> ViewOptions {
        if self.place.is_none() {
            return view_options.clone();
        }
        let ViewOptions { reduced_motion, editable, .. } = *view_options;
        ViewOptions { editable, ..ViewOptions::parse("embed=1", reduced_motion) }
    }

    /// The link and the title of the concept from which the reader came to the run.
    pub(super) fn concept_link(&self) -> Option<[String; 2]> {
        let place = self.came_from.as_ref()?;
        Some([place.fragment(), concepts::title(place)?.to_owned()])
    }

    /// Shows the run in the lab.
    pub(super) fn open_lab(&mut self) {
        self.came_from = self.place.take();
        self.common.address_bar.push(&self.lab.read(Session::fragment));
    }
}
