//! Finds systems by their own names, and by the stories and concepts that *Find* finds.

use super::command_palette::{Listed, other_pages, use_entries};
use super::library_order::{System, fields};
use crate::base::words;
use faultline_concepts::search::{Query, Searchable};
use faultline_scenario::listings::GROUPS;
use faultline_scenario::protocol_title;
use faultline_scenario::sources::library::aliases;
use yew::prelude::*;

/// The result of a search.
pub(super) struct FoundSystems {
    /// The best is first.
    pub(super) systems: Vec<System>,
    /// Whether more may be found once the texts have arrived.
    pub(super) is_waiting: bool,
}

/// What these words find, unless there are none.
#[hook]
pub(super) fn use_found_systems(typed: &str) -> Option<FoundSystems> {
    let is_asked = !typed.trim().is_empty();
    let pages = use_callback((), |(), ()| other_pages().filter(|it| it.system.is_some()).collect());
    let (listed, has_texts) = use_entries(is_asked.then_some(&pages));
    is_asked
        .then(|| FoundSystems { systems: find(typed, &listed), is_waiting: has_texts.is_none() })
}

/// A system that has the words itself comes before one whose stories or concepts have them.
fn find(typed: &str, (pages, words_of_pages): &Listed) -> Vec<System> {
    let name = Vec::from_iter(typed.split_whitespace()).join("-");
    let alias = |id| aliases(id).into_iter().find(|alias| alias.eq_ignore_ascii_case(&name));
    let systems: Vec<_> =
        fields(GROUPS).map(|[id, _, summary]| System { id, summary, alias: alias(id) }).collect();
    let all: Vec<_> =
        systems.iter().map(searchable).chain(words_of_pages.iter().cloned()).collect();
    let ranked = Query::new(typed, &all).rank(&all);
    let named = ranked.iter().filter_map(|index| systems.get(*index));
    let mentioned = ranked.iter().filter_map(|index| {
        let page = &pages[index.checked_sub(systems.len())?];
        systems.iter().find(|system| Some(system.id) == page.system)
    });
    let mut found: Vec<System> = Vec::new();
    for system in named.chain(mentioned) {
        if found.iter().all(|earlier| earlier.id != system.id) {
            found.push(*system);
        }
    }
    found
}

fn searchable(&System { id, summary, .. }: &System) -> Searchable {
    let (names, title) = ([id, &aliases(id).join(" ")].join(" "), protocol_title(id));
    Searchable::new(&names, &title, words::translated(summary), "").first_for(&[id, &title])
}
