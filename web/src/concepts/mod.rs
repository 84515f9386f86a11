//! The concepts of the field: a map of them, and a page for each with a run that shows it.
//! It draws what surrounds that run, and never knows the run itself.
//!
//! All of it is a chunk of the program, which fetches its texts from files beside the page. This
//! file is the border: the rest of the program calls nothing else.

mod neighbours;
mod page;
mod fetch;
mod linked_text;
mod whole_map;

use crate::actions::concepts_page::ConceptsPage;
use crate::actions::user_actions::UserAction;
use crate::browser::chunk::chunk;
use crate::browser::theme::Theme;
use crate::glossary;
use std::pin::Pin;
use yew::prelude::*;

/// What the chunk is given to draw a place.
pub(crate) struct PlaceProps<'a> {
    pub(crate) place: &'a ConceptsPage,
    pub(crate) theme: Theme,
    pub(crate) send: &'a Callback<UserAction>,
}

/// The parts of a place around the run that it shows.
#[derive(Default)]
pub(crate) struct HtmlAroundRun {
    /// The header and the map.
    pub(crate) beside: Html,
    pub(crate) above_run: Html,
    pub(crate) below_run: Html,
}

/// The functions of the chunk.
pub(crate) struct ConceptsChunk {
    fetch: fn(ConceptsPage) -> FetchFuture,
    view: fn(&PlaceProps<'_>) -> HtmlAroundRun,
}

type FetchFuture = Pin<Box<dyn Future<Output = Fetched>>>;

/// What fetching a place has led to.
pub(crate) enum Fetched {
    /// Its texts are there. It shows the scenario of this link.
    Place(String),
    /// There is no such concept; the text says so.
    Unknown(String),
    /// Its files could not be fetched.
    Unavailable,
}

static CONCEPTS: ConceptsChunk =
    ConceptsChunk { fetch: |place| Box::pin(fetch::fetch(place)), view: page::view };

chunk!(concepts, crate::concepts::CONCEPTS, crate::concepts::ConceptsChunk);

/// Fetches what a place shows.
pub(crate) async fn fetch(place: ConceptsPage) -> Fetched {
    if !glossary::fetch().await || !concepts::load().await {
        return Fetched::Unavailable;
    }
    match concepts::loaded() {
        Some(concepts) => (concepts.fetch)(place).await,
        None => Fetched::Unavailable,
    }
}

/// The parts of a place whose texts are there.
pub(crate) fn view(props: &PlaceProps<'_>) -> HtmlAroundRun {
    concepts::loaded().map(|concepts| (concepts.view)(props)).unwrap_or_default()
}

/// The title of the place, if it is the page of a concept.
pub(crate) fn title(place: &ConceptsPage) -> Option<&'static str> {
    match place {
        ConceptsPage::Map => None,
        ConceptsPage::Concept(id) => Some(&glossary::map()?.get(id)?.title),
    }
}
