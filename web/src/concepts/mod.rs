//! The concepts of the field: a map of them, and a page for each with the graph of its neighbours
//! and a run that shows it. It draws what surrounds that run.
//!
//! All of it is a chunk of the program, which fetches its texts from files beside the page. This
//! file is the border: the first load calls nothing else.

mod page;
mod opening;
mod text;
mod graph;
mod graph_arrows;
mod navigation;
mod still_figure;
mod request_choice;
mod whole_map;
mod region;
mod concept_links;
mod fetch;
mod linked_text;
mod passage;
pub(crate) mod visits;

use crate::actions::concepts_page::ConceptsPage;
use crate::actions::user_actions::{Tool, UserAction};
use crate::browser::chunk::chunk;
use crate::glossary;
use crate::state::lab_handle::LabHandle;
use faultline_concepts::ConceptSummary;
use faultline_kernel::NodeId;
use std::pin::Pin;
use yew::prelude::*;

/// What the chunk is given to draw a place.
pub(crate) struct PlaceProps<'a> {
    pub(crate) place: &'a ConceptsPage,
    pub(crate) lab: &'a LabHandle,
    pub(crate) tool: Option<Tool>,
    pub(crate) send: &'a Callback<UserAction>,
}

/// The parts of a place around the run that it shows.
#[derive(Default)]
pub(crate) struct HtmlAroundRun {
    /// The classes that arrange them.
    pub(crate) class: &'static str,
    pub(crate) header: Html,
    pub(crate) above_run: Html,
    pub(crate) over_run: Html,
    pub(crate) below_run: Html,
}

/// The functions of the chunk.
pub(crate) struct ConceptsChunk {
    fetch: fn(ConceptsPage) -> FetchFuture,
    view: fn(&PlaceProps<'_>) -> HtmlAroundRun,
    send_request: fn(NodeId) -> bool,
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

static CONCEPTS: ConceptsChunk = ConceptsChunk {
    fetch: |place| Box::pin(fetch::fetch(place)),
    view: page::view,
    send_request: request_choice::send,
};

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

/// Sends a node the request that the reader has chosen; `false` if none is chosen.
pub(crate) fn send_request(node: NodeId) -> bool {
    concepts::loaded().is_some_and(|concepts| (concepts.send_request)(node))
}

/// The concept of which the place is the page.
pub(crate) fn concept(place: &ConceptsPage) -> Option<&'static ConceptSummary> {
    match place {
        ConceptsPage::Map | ConceptsPage::Course => None,
        ConceptsPage::Concept(id) | ConceptsPage::Example(id) => glossary::map()?.get(id),
    }
}

/// Whether the place shows the run of a concept.
pub(crate) fn has_run(place: &ConceptsPage) -> bool {
    matches!(place, ConceptsPage::Example(_)) && concept(place).is_some_and(ConceptSummary::has_run)
}
