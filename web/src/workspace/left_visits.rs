//! The visits that the reader has left, and the requests that lead back to them.
//!
//! Each has a link or a script, which the tab's storage keeps for a reload. The latest ones also
//! stay in memory, with their answers and all that can be undone.

use super::origin::Origin;
use super::reading_position::ReadingPosition;
use super::visit::{Trail, Visit};
use crate::actions::scenario_request::{Route, ScenarioRequest, split_at_question};
use crate::chrome::{Section, Sheet};
use crate::opening::scenario_loading::request_fragment;
use faultline_scenario::link;
use faultline_scenario::listings::FEATURED;

/// How many visits with work are kept. The browser's history still has the links of older ones.
const WITH_WORK_MAX: usize = 8;
/// The same for the others.
const OTHERS_MAX: usize = 16;
/// How many of each of these kinds stay in memory.
const IN_MEMORY_MAX: usize = 4;
/// How many visits without work *Recent runs* lists.
const OTHERS_LISTED_MAX: usize = 4;

/// The visits that were left, the latest last.
#[derive(Default)]
pub(super) struct LeftVisits(pub(super) Vec<LeftVisit>);

/// A visit that another one has replaced.
#[derive(Default)]
pub(super) struct LeftVisit {
    pub(super) number: u32,
    /// The link to its run, or else to its address.
    pub(super) link: String,
    /// Whether that link is without the reader's work, because the writer of links was missing.
    pub(super) lacks_link: bool,
    /// Whether no link has its run, as with a recording.
    pub(super) is_only_in_memory: bool,
    /// The text in the editor of scripts, whose link is the same for every text.
    pub(super) script: Option<std::rc::Rc<str>>,
    /// The link to the question that was open in front of the run.
    pub(super) question: Option<String>,
    /// Its entry in the browser's history, which may have several with the same address.
    pub(super) entry: Option<u32>,
    /// What the address showed, which for a tour, a concept or a course is not the run.
    pub(super) address: String,
    /// What the reader knows it by; empty if it is no run that anyone would look for.
    pub(super) name: String,
    /// The protocol and the section that lead back to it, if any do.
    pub(super) section: Option<(String, Section)>,
    /// Whether it has work that no other visit has.
    pub(super) has_work: bool,
    /// See [`Origin::write`].
    pub(super) origin: String,
    pub(super) trail: Trail,
    pub(super) sheet: Sheet,
    pub(super) position: ReadingPosition,
    pub(super) visit: Option<Visit>,
}

impl LeftVisit {
    /// The request that returns to its run.
    pub(super) fn request(&self) -> ScenarioRequest {
        ScenarioRequest::back(self.number, &self.link)
    }

    /// The request that returns to it as it was left, with its question.
    pub(super) fn request_as_left(&self) -> ScenarioRequest {
        ScenarioRequest::back(self.number, self.question.as_ref().unwrap_or(&self.link))
    }

    /// Whether it can be opened again without what is in memory, also after a reload.
    pub(super) fn has_whole_link(&self) -> bool {
        !self.lacks_link && !self.is_only_in_memory && self.link.len() <= link::READ_CHARS_MAX
    }

    fn protocol(&self) -> Option<&str> {
        self.section.as_ref().map(|(protocol, _)| protocol.as_str())
    }

    /// Whether an address names it. That of a question names the run, whichever mode is behind it.
    fn has_address(&self, fragment: &str) -> bool {
        match split_at_question(fragment) {
            (run, Some(_)) => {
                run == self.link || self.question.iter().any(|it| split_at_question(it).0 == run)
            }
            (address, None) => address == self.address,
        }
    }

    /// Whether it is hard or impossible to get again, so that it stays longer than the others.
    fn is_precious(&self) -> bool {
        self.has_work || self.is_only_in_memory
    }
}

impl LeftVisits {
    pub(super) fn get(&self, number: u32) -> Option<&LeftVisit> {
        self.0.iter().find(|left| left.number == number)
    }

    /// The latest visit to a protocol, in one section or in any.
    pub(super) fn latest(&self, protocol: &str, section: Option<Section>) -> Option<&LeftVisit> {
        self.0.iter().rfind(|left| {
            let mut own = left.section.iter();
            own.any(|own| own.0 == protocol && section.is_none_or(|section| section == own.1))
        })
    }

    /// The index of the visit that a request leads to. `entry` is the current one of the history.
    pub(super) fn target(&self, request: &ScenarioRequest, entry: Option<u32>) -> Option<usize> {
        let find = |suits: &dyn Fn(&LeftVisit) -> bool| self.0.iter().rposition(suits);
        match request.route {
            Route::Back(number) => find(&|left| left.number == number),
            Route::Along => find(&|left| {
                let origin = left.visit.as_ref().map(|visit| &visit.origin);
                matches!(origin, Some(Origin::Carried { source, .. }) if *source == request.source)
            }),
            Route::Address => {
                let fragment = request_fragment(request);
                // A link that makes a new entry opens afresh, unless that would hide work.
                find(&|left| entry.is_some() && left.entry == entry).or_else(|| {
                    find(&|left| (entry.is_some() || left.has_work) && left.has_address(&fragment))
                })
            }
            Route::Away | Route::Detour(_) | Route::Replay => None,
        }
    }

    /// Keeps a visit, and forgets those that are too old or to which nothing leads any more.
    pub(super) fn keep(&mut self, left: LeftVisit) {
        for earlier in self.0.iter_mut().filter(|it| it.entry.is_some() && it.entry == left.entry) {
            earlier.entry = None;
            // It was an earlier part of the same tour, or the same text at another tab.
            if !earlier.is_precious() && earlier.section == left.section {
                earlier.name.clear();
            }
        }
        self.0.push(left);
        let (mut counts, mut protocols) = ([0; 2], Vec::new());
        for index in (0..self.0.len()).rev() {
            let left = &mut self.0[index];
            let count = &mut counts[usize::from(left.is_precious())];
            *count += 1;
            // The header resumes the latest visit to each of these.
            let featured = FEATURED.iter().find(|protocol| left.protocol() == Some(protocol));
            let is_resumed = featured.is_some() && !protocols.contains(&featured);
            protocols.push(featured);
            if *count > IN_MEMORY_MAX && left.script.is_none() && left.has_whole_link() {
                left.visit = None;
            }
            let is_spare = match (left.is_precious(), left.has_whole_link()) {
                (true, true) => *count > WITH_WORK_MAX,
                _ => *count > OTHERS_MAX,
            };
            if is_spare && !is_resumed {
                self.0.remove(index);
            }
        }
    }

    /// What *Recent runs* lists, the latest first.
    pub(super) fn recent(&self) -> Vec<(String, ScenarioRequest)> {
        let (mut listed, mut others) = (Vec::<&LeftVisit>::new(), 0);
        for left in self.0.iter().rev().filter(|left| !left.name.is_empty()) {
            let is_same = |it: &&LeftVisit| {
                it.link == left.link && it.script == left.script && left.has_whole_link()
            };
            if !listed.iter().any(is_same) && (left.is_precious() || others < OTHERS_LISTED_MAX) {
                others += usize::from(!left.is_precious());
                listed.push(left);
            }
        }
        listed.iter().map(|left| (left.name.clone(), left.request())).collect()
    }

    /// Writes the links of the runs that were left before the writer of links had arrived. Returns
    /// whether there were any.
    pub(super) fn write_missing_links(&mut self) -> bool {
        let mut has_written = false;
        for left in self.0.iter_mut().filter(|left| left.lacks_link) {
            if let Some(link) = left.visit.as_ref().and_then(|visit| visit.run.fragment()) {
                (left.link, left.lacks_link, has_written) = (link, false, true);
            }
        }
        has_written
    }
}
