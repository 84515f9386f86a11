//! Fetches the texts of concepts, and keeps them.

use super::Fetched;
use crate::actions::concepts_page::ConceptsPage;
use crate::base::lab::link::library_link;
use crate::base::words::{self, TextArgument};
use crate::browser::browser_storage::{StorageKey, load_setting, save_setting};
use crate::browser::mount_page::add_styles;
use crate::glossary::{fetch_file, map};
use faultline_concepts::{ConceptSummary, FIRST, Text};
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;
use std::sync::Once;

thread_local! {
    /// The texts of the concepts that were opened, by their ids.
    static TEXTS: RefCell<BTreeMap<String, Rc<Text>>> = const { RefCell::new(BTreeMap::new()) };
}

/// A concept and its text, if they are there.
pub(super) fn concept(id: &str) -> Option<(&'static ConceptSummary, Rc<Text>)> {
    Some((map()?.get(id)?, TEXTS.with_borrow(|texts| texts.get(id).cloned())?))
}

/// Fetches what a place shows. See [`super::fetch`].
pub(super) async fn fetch(place: ConceptsPage) -> Fetched {
    static STYLES: Once = Once::new();
    STYLES.call_once(|| {
        // Without them the page is ugly, and still says everything.
        let _ = add_styles(concat!(include_str!("page.css"), include_str!("maps.css")));
    });
    let is_concept = place != ConceptsPage::Map;
    let id = match place {
        ConceptsPage::Concept(id) => id,
        ConceptsPage::Map => FIRST.to_owned(),
    };
    // The id comes from the address: only one that the map knows becomes the name of a file.
    let Some(concept) = map().and_then(|map| map.get(&id)) else {
        return Fetched::Unknown(words::say("page-no-concept", &[("id", TextArgument::from(id))]));
    };
    if TEXTS.with_borrow(|texts| !texts.contains_key(&id)) {
        let Some(text) = fetch_file(&id).await else { return Fetched::Unavailable };
        TEXTS.with_borrow_mut(|texts| texts.insert(id.clone(), Rc::new(text)));
    }
    if is_concept {
        remember_visit(&id);
    }
    Fetched::Place(scenario_link(&concept.live.scenario))
}

/// The fragment of a link to a scenario such as `raft/first-leader`.
pub(super) fn scenario_link(scenario: &str) -> String {
    let (protocol, id) = scenario.split_once('/').unwrap_or((scenario, ""));
    library_link(protocol, id)
}

/// The ids of the concepts whose pages the reader has opened.
pub(super) fn visited() -> Vec<String> {
    let saved = load_setting(StorageKey::VisitedConcepts).unwrap_or_default();
    let known = |id: &&str| map().is_some_and(|map| map.get(id).is_some());
    saved.split(',').filter(known).map(str::to_owned).collect()
}

fn remember_visit(id: &str) {
    let mut visited = visited();
    if !visited.iter().any(|known| known == id) {
        visited.push(id.to_owned());
        // Without storage the map shows no visits.
        let _ = save_setting(StorageKey::VisitedConcepts, &visited.join(","));
    }
}
