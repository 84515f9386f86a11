//! Finds systems by their own names, and by the stories and concepts that *Find* finds.

use super::command_palette::{Listed, PaletteEntry, other_pages, use_entries};
use super::library_order::{System, fields};
use crate::base::words;
use faultline_concepts::search::{Query, Searchable};
use faultline_scenario::listings::GROUPS;
use faultline_scenario::protocol_title;
use faultline_scenario::sources::library::aliases_of;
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

/// How a query fits a system. The best is first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Fit {
    /// It is one of the names of the system, or of a variant that has a story.
    Exact,
    /// The names of the system have its words.
    System,
    /// Those of one of its stories have them.
    Story,
    Summary,
    /// Its stories or concepts mention them.
    Mentioned,
}

/// If the words name a story and not its system, that is found with the story.
fn find(typed: &str, (pages, words_of_pages): &Listed) -> Vec<System> {
    let systems: Vec<_> =
        fields(GROUPS).map(|[id, _, summary]| System { id, summary, story: None }).collect();
    // In *Find*, a story leaves a name such as "saga" to the concept.
    let with_all_names =
        |(page, words): (&PaletteEntry, &Searchable)| match page.system.zip(page.story) {
            Some((system, story)) => words.clone().also_called(&aliases_of(system, Some(story))),
            None => words.clone(),
        };
    let of_pages = pages.iter().zip(words_of_pages).map(with_all_names);
    let all: Vec<_> = systems.iter().map(searchable).chain(of_pages).collect();
    let query = Query::new(typed, &all);
    let rate = |index: usize| {
        let page = index.checked_sub(systems.len()).map(|index| &pages[index]);
        let story = page.and_then(|page| page.story).filter(|_| query.names(&all[index]));
        let system = match page {
            Some(page) => *systems.iter().find(|system| Some(system.id) == page.system)?,
            None => systems[index],
        };
        let fit = match page {
            _ if query.is_name_of(&all[index]) => Fit::Exact,
            None if query.names(&all[index]) => Fit::System,
            None => Fit::Summary,
            Some(_) if story.is_some() => Fit::Story,
            Some(_) => Fit::Mentioned,
        };
        Some((fit, System { story, ..system }))
    };
    let mut rated = Vec::from_iter(query.rank(&all).into_iter().filter_map(rate));
    rated.sort_by_key(|(fit, _)| *fit);
    let mut found: Vec<System> = Vec::new();
    for (_, system) in rated {
        if found.iter().all(|earlier| earlier.id != system.id) {
            found.push(system);
        }
    }
    found
}

/// The names of its variants are left to their stories.
fn searchable(&System { id, summary, .. }: &System) -> Searchable {
    let title = protocol_title(id);
    let names = [vec![id, &title], aliases_of(id, None)].concat();
    Searchable::new("", &title, words::translated(summary), "").also_called(&names)
}
