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
mod quotation;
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
    fetch: fn(ConceptsPage, bool) -> FetchFuture,
    view: fn(&PlaceProps<'_>) -> HtmlAroundRun,
    chosen_request: fn(&LabHandle, NodeId) -> Option<UserAction>,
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
    fetch: |place, is_by_host| Box::pin(fetch::fetch(place, is_by_host)),
    view: page::view,
    chosen_request: request_choice::chosen,
};

chunk!(concepts, crate::concepts::CONCEPTS, crate::concepts::ConceptsChunk);

/// Fetches what a place shows. Its concept counts as visited, unless a host has asked for it,
/// whose messages store nothing.
pub(crate) async fn fetch(place: ConceptsPage, is_by_host: bool) -> Fetched {
    if !glossary::fetch().await || !concepts::load().await {
        return Fetched::Unavailable;
    }
    match concepts::loaded() {
        Some(concepts) => (concepts.fetch)(place, is_by_host).await,
        None => Fetched::Unavailable,
    }
}

/// The parts of a place whose texts are there.
pub(crate) fn view(props: &PlaceProps<'_>) -> HtmlAroundRun {
    concepts::loaded().map(|concepts| (concepts.view)(props)).unwrap_or_default()
}

/// The action that sends a node the request that the reader has chosen, if there is one.
pub(crate) fn chosen_request(lab: &LabHandle, node: NodeId) -> Option<UserAction> {
    (concepts::loaded()?.chosen_request)(lab, node)
}

/// The concept of which the place is the page.
pub(crate) fn concept(place: &ConceptsPage) -> Option<&'static ConceptSummary> {
    glossary::map()?.get(place.id()?)
}

/// Whether the place shows the run of a concept.
pub(crate) fn has_run(place: &ConceptsPage) -> bool {
    place.is_example() && concept(place).is_some_and(ConceptSummary::has_run)
}
