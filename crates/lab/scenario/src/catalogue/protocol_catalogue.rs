//! The catalogue: the protocols that `protocols/catalogue.toml` lists, without their types.
//!
//! A protocol comes with its texts and its scenarios. In the page they are a chunk of the program,
//! which is loaded when the protocol is first opened ([`load`]); every other program has them all
//! from the start.
//!
//! After the listed protocols come the guests, which run a user's program or play a recording. They
//! are found by their ids, and are in no list.

use crate::Error;
use crate::base::unknown_names::nearest_first;
use crate::catalogue::words::{MessageTable, table};
use crate::scenario::protocol_entry::ProtocolEntry;
use std::sync::{LazyLock, OnceLock};
#[cfg(feature = "chunks")]
use wasm_split_helpers::SplitLoaderError;

/// `scene=playground` is the scenario with which the playground of a protocol starts.
pub const PLAYGROUND: &str = "playground";

/// `scene=sandbox` is a newer start, which some protocols have. The older one keeps its run.
pub(crate) const SANDBOX: &str = "sandbox";

/// All scenes with which a playground may start. `scene=blank` waits for the reader where the
/// sandbox does not.
pub const STARTS: &[&str] = &[PLAYGROUND, SANDBOX, "blank"];

/// The scene with which the page starts the playground of a protocol, which need not be loaded.
#[must_use]
pub fn start_scene(protocol: &str) -> &'static str {
    let mut newest = include_str!(concat!(env!("OUT_DIR"), "/starts.txt")).lines();
    newest.find_map(|line| line.strip_prefix(protocol)?.strip_prefix(' ')).unwrap_or(PLAYGROUND)
}

/// What belongs to one protocol.
pub struct ProtocolBundle {
    protocol: &'static ProtocolEntry,
    pub(crate) words: &'static LazyLock<MessageTable>,
    /// The messages of `scenario/migrations/former_wordings.ftl` that its pictures can have.
    pub(crate) former_words: &'static LazyLock<MessageTable>,
    /// Its scenarios, in the order of the library.
    pub scenarios: &'static [BundledScenario],
    /// Its playground. Guests have none, and neither has the first load of the page.
    pub narrator: Option<faultline_sim::Narrator>,
    /// The scenes with which that can start, each with its JSON.
    pub(crate) starts: &'static [(&'static str, &'static str)],
}

/// A scenario of the library.
#[derive(Clone, Copy)]
pub struct BundledScenario {
    /// Its name in the library, without the protocol.
    pub id: &'static str,
    /// Whether a reader is led to it from the story before.
    pub(crate) in_path: bool,
    pub(crate) is_listed: bool,
    pub(crate) title: &'static str,
    pub(crate) summary: &'static str,
    /// Empty until it is loaded: of the first protocol, the page has only the first scenario.
    pub(crate) json: &'static str,
    /// The other titles that releases have given it. Their links still have them.
    pub(crate) former_titles: &'static [&'static str],
}

impl BundledScenario {
    /// Whether it has this title, or had it in a release.
    pub fn is_titled(&self, title: &str) -> bool {
        self.title == title || self.former_titles.contains(&title)
    }
}

/// A protocol of the library.
pub struct LoadableProtocol {
    pub(crate) id: &'static str,
    /// The id and the title of its first scenario, known before the protocol is loaded.
    pub(crate) first: Option<(&'static str, &'static str)>,
    /// What the program had from the start.
    included: Option<&'static ProtocolBundle>,
    /// The same with the playground, if only that was loaded.
    with_playground: OnceLock<&'static ProtocolBundle>,
    /// What was loaded later.
    loaded: OnceLock<&'static ProtocolBundle>,
}

impl LoadableProtocol {
    const fn new(
        id: &'static str,
        first: Option<(&'static str, &'static str)>,
        included: Option<&'static ProtocolBundle>,
    ) -> Self {
        Self { id, first, included, with_playground: OnceLock::new(), loaded: OnceLock::new() }
    }

    /// What belongs to the protocol, if it is loaded.
    pub fn bundle(&self) -> Option<&'static ProtocolBundle> {
        self.loaded.get().or(self.with_playground.get()).copied().or(self.included)
    }

    /// Gives a protocol that the program had from the start other scenarios. This works once.
    pub(crate) fn replace_scenarios(&self, scenarios: &'static [BundledScenario]) {
        if let Some(included) = self.included {
            self.loaded
                .get_or_init(|| Box::leak(Box::new(ProtocolBundle { scenarios, ..*included })));
        }
    }

    /// Whether all is there that the scenario with this id needs; without an id, the first one.
    pub(crate) fn has(&self, scenario: Option<&str>) -> bool {
        self.loaded.get().copied().or(self.included).is_some_and(|bundle| {
            if scenario.is_some_and(|id| STARTS.contains(&id)) && bundle.starts.is_empty() {
                return self.loaded.get().is_some();
            }
            let mut all = bundle.scenarios.iter();
            let wanted = all.clone().find(|it| scenario == Some(it.id)).or(all.next());
            wanted.is_none_or(|it| !it.json.is_empty())
        })
    }
}

// The build script writes the static `CATALOGUE`, and the functions that fetch chunks.
include!(concat!(env!("OUT_DIR"), "/catalogue.rs"));

/// All protocols, in the order of the library. A link without a protocol opens the first, which
/// every program has.
pub(crate) fn entries() -> &'static [LoadableProtocol] {
    &CATALOGUE[..LISTED]
}

/// The same, and after them the guests.
pub(crate) fn with_guests() -> &'static [LoadableProtocol] {
    &CATALOGUE
}

/// The titles of all scenarios, also of those that are not loaded. The page has them in the part
/// that shows the library.
pub(crate) fn titles() -> &'static str {
    include_str!(concat!(env!("OUT_DIR"), "/titles.txt"))
}

/// The summaries of all scenarios. The page has them in a part of their own, for searching.
pub(crate) fn summaries() -> &'static str {
    include_str!(concat!(env!("OUT_DIR"), "/summaries.txt"))
}

/// The scenarios that are not listed: in each line the protocol, a slash and the id.
pub(crate) fn unlisted() -> &'static str {
    include_str!(concat!(env!("OUT_DIR"), "/unlisted.txt"))
}

/// Protocols that solve the same problem as others: in each line the id and the problem. The page
/// has them in the part that compares runs.
pub fn problems() -> &'static str {
    include_str!(concat!(env!("OUT_DIR"), "/problems.txt"))
}

/// The id of a protocol of the catalogue, whether or not it is loaded.
#[must_use]
pub fn known_protocol(id: &str) -> Option<&'static str> {
    entry(id).map(|entry| entry.id)
}

/// The entry of a protocol, if it exists.
pub fn entry(id: &str) -> Option<&'static LoadableProtocol> {
    CATALOGUE.iter().find(|entry| entry.id == id)
}

/// The protocols that are loaded.
pub fn protocols() -> impl Iterator<Item = &'static ProtocolEntry> {
    entries().iter().filter_map(|entry| Some(entry.bundle()?.protocol))
}

/// The protocol with this id.
pub fn protocol(id: &str) -> Result<&'static ProtocolEntry, Error> {
    let Some(entry) = entry(id) else {
        let ids: Vec<&str> = entries().iter().map(|entry| entry.id).collect();
        let ids = nearest_first(id, &ids);
        return Err(Error::new(format!("there is no protocol “{id}”; there are {ids}")));
    };
    let bundle = entry.bundle().ok_or_else(|| Error::new(format!("{id} could not be loaded")));
    Ok(bundle?.protocol)
}

/// Loads a protocol with all its scenarios. Returns `false` if that fails; it can be tried again.
pub async fn load(protocol: &str) -> bool {
    let (Some(entry), Some(bundle)) = (entry(protocol), fetch(protocol).await) else {
        return false;
    };
    entry.loaded.get_or_init(|| bundle);
    true
}

/// Whether [`load`] has succeeded for this protocol.
#[must_use]
pub fn is_loaded(protocol: &str) -> bool {
    entry(protocol).is_some_and(|entry| entry.loaded.get().is_some())
}

/// Loads what the playground of a protocol needs. For the first protocol that is much less than
/// its stories. Returns `false` if that fails.
pub async fn load_playground(protocol: &str) -> bool {
    #[cfg(feature = "chunks")]
    if protocol == CATALOGUE[0].id && CATALOGUE[0].loaded.get().is_none() {
        let Ok(bundle) = first_playground().await else { return false };
        CATALOGUE[0].with_playground.get_or_init(|| bundle);
        return true;
    }
    load(protocol).await
}
