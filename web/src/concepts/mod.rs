//! The concepts of the field: a map of them, and a page for each with a run that shows it.
//!
//! All of it is a chunk of the program, which fetches its texts from files beside the page. This
//! file is the border: the rest of the program calls nothing else.

mod neighbours;
mod page;
mod fetch;
mod linked_text;
mod whole_map;

use crate::actions::user_actions::UserAction;
use crate::browser::chunk::chunk;
use crate::browser::theme::Theme;
use crate::glossary;
use std::pin::Pin;
use yew::prelude::*;

/// What an address shows instead of the lab.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum ConceptsPage {
    /// The map of all concepts.
    Map,
    /// The page of the concept with this id, which may not exist.
    Concept(String),
}

impl ConceptsPage {
    /// The place that the fragment of an address names, if it does.
    pub(crate) fn in_fragment(fragment: &str) -> Option<Self> {
        match fragment.split_once('=') {
            None if fragment == "map" => Some(Self::Map),
            Some(("c", id)) => Some(Self::Concept(id.to_owned())),
            _ => None,
        }
    }

    /// The fragment of a link to it.
    pub(crate) fn fragment(&self) -> String {
        match self {
            Self::Map => "map".to_owned(),
            Self::Concept(id) => ["c=", id].concat(),
        }
    }
}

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

/// The address of a concept's page.
pub(crate) fn link(id: &str) -> String {
    ["#", &ConceptsPage::Concept(id.to_owned()).fragment()].concat()
}

/// The title of the place, if it is the page of a concept.
pub(crate) fn title(place: &ConceptsPage) -> Option<&'static str> {
    match place {
        ConceptsPage::Map => None,
        ConceptsPage::Concept(id) => Some(&glossary::map()?.get(id)?.title),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_address_names_the_map_a_concept_or_a_run() {
        let concept = ConceptsPage::Concept("quorum".to_owned());
        assert_eq!(ConceptsPage::in_fragment("map"), Some(ConceptsPage::Map));
        assert_eq!(ConceptsPage::in_fragment("c=quorum"), Some(concept.clone()));
        for run in ["", "p=raft&scene=first-leader", "s1=abc", "map=1", "scene=c"] {
            assert_eq!(ConceptsPage::in_fragment(run), None, "{run}");
        }
        for place in [ConceptsPage::Map, concept] {
            assert_eq!(ConceptsPage::in_fragment(&place.fragment()), Some(place));
        }
    }
}
