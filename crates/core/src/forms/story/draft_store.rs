//! The stories that are being written, kept in a storage that several tabs share.
//!
//! Each draft is an entry of its own, with its run. A tab only writes over what it has itself read
//! or written: where it finds anything else, a change of another tab or damage, it adds an entry.
//! No entry is removed unless the user asks for that.

use super::editor::StoryDraft;
use super::unfinished::tells;
use crate::base::read_json::read_json;
use crate::scenario::JSON_BYTES_MAX;
use crate::{Scenario, Session};
use serde::{Deserialize, Serialize};

/// The version of the entries.
const FORMAT: u32 = 1;

/// Texts by their ids, such as the storage of a browser.
pub trait DraftStorage {
    /// The ids of all entries.
    fn ids(&self) -> Vec<String>;
    /// The text of an entry.
    fn read(&self, id: &str) -> Option<String>;
    /// Writes an entry; `false` if the storage is denied or full. Nothing has changed then.
    fn write(&mut self, id: &str, text: &str) -> bool;
    /// Removes an entry.
    fn remove(&mut self, id: &str);
    /// An id that no tab has used.
    fn new_id(&mut self) -> String;
    /// The time in milliseconds since 1970.
    fn now_ms(&self) -> u64;
}

/// Why a draft is not in the storage.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum DraftProblem {
    /// The storage is denied or full.
    Refused,
    /// There are [`DraftStore::DRAFTS_MAX`] drafts already.
    TooMany,
    /// With its run it is larger than a scenario may be.
    TooLarge,
}

/// A draft in the list of all drafts.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct DraftRow {
    /// The id of its entry.
    pub id: String,
    /// The draft; `None` if the entry is damaged, or that of a later release.
    pub draft: Option<StoryDraft>,
    /// When it was last changed, in milliseconds since 1970.
    pub changed_ms: u64,
    /// Whether it is in the storage as it is now.
    pub is_saved: bool,
}

/// The run that a tab shows.
#[derive(Clone, Copy)]
pub struct RunOfDraft<'a> {
    /// Its session.
    pub session: &'a Session,
    /// Rises by one with every scenario that the tab opens, and not with a change of settings.
    pub number: u32,
}

#[derive(Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct Entry {
    format: u32,
    changed_ms: u64,
    draft: StoryDraft,
    /// The JSON of the run's scenario, which can only be read once its protocol is loaded.
    run: Option<String>,
}

impl Entry {
    fn read(text: &str) -> Option<Self> {
        let entry: Self = read_json(Some(text).filter(|it| it.len() <= JSON_BYTES_MAX)?).ok()?;
        (entry.format == FORMAT).then_some(entry)
    }

    fn to_json(&self) -> String {
        serde_json::to_string(self).expect("texts and numbers can be written")
    }

    /// Whether the session has opened its scenario, and not just one with the same title. The
    /// reader may have intervened in either.
    fn has_scenario_of(&self, session: &Session) -> bool {
        let planned = |mut run: Scenario| {
            run.inputs.retain(|input| input.after.is_none());
            (run.seed, run.config, run.network, run.workload, run.disks, run.inputs, run.steps)
        };
        let same = |run: Scenario| planned(run) == planned(session.scenario());
        tells(session, &self.draft)
            || self.run.as_ref().is_none_or(|json| Scenario::from_json(json).is_ok_and(same))
    }

    /// Whether nothing of its run is lost if that of the session takes its place.
    fn has_run_of(&self, session: &Session) -> bool {
        let inputs = |run: Scenario| {
            let branches: Vec<_> = run.branches.into_iter().map(|it| it.inputs).collect();
            (run.seed, run.config, run.network, run.workload, run.disks, run.inputs, branches)
        };
        let same = |run: Scenario| inputs(run) == inputs(session.scenario());
        self.run.as_ref().is_none_or(|json| Scenario::from_json(json).is_ok_and(same))
    }
}

/// A draft that this tab has opened or written.
struct OpenDraft {
    id: String,
    entry: Entry,
    /// The text of the entry when this tab last read or wrote it.
    stored: Option<String>,
    /// The number of the run that it belongs to.
    run_number: Option<u32>,
    /// Whether that run is known to be its own, or to have come from it.
    shows_run: bool,
    problem: Option<DraftProblem>,
}

/// The drafts as one tab sees them.
pub struct DraftStore<S> {
    storage: S,
    /// The latest is the last.
    open: Vec<OpenDraft>,
}

impl<S: DraftStorage> DraftStore<S> {
    /// How many drafts are kept.
    pub const DRAFTS_MAX: usize = 50;

    /// A tab that has opened no draft.
    pub const fn new(storage: S) -> Self {
        Self { storage, open: Vec::new() }
    }

    /// Adds a draft of which the run is not known. Returns whether it is in the storage.
    pub fn adopt(&mut self, draft: StoryDraft) -> bool {
        let entry = Entry { format: FORMAT, changed_ms: self.storage.now_ms(), draft, run: None };
        let added = self.new_draft(entry);
        self.write(added).is_none()
    }

    /// Opens a draft for the run with this number, or for any run of its scenario. Returns it, and
    /// the JSON of its run if that is known.
    pub fn open(&mut self, id: &str, run: Option<u32>) -> Option<(StoryDraft, Option<String>)> {
        let place = self.open.iter().position(|open| open.id == id);
        let unsaved = place.map(|place| self.open.remove(place)).filter(|it| it.problem.is_some());
        let open = unsaved.or_else(|| {
            let text = self.storage.read(id)?;
            let (id, entry, stored) = (id.to_owned(), Entry::read(&text)?, Some(text));
            Some(OpenDraft { id, entry, stored, run_number: None, shows_run: false, problem: None })
        })?;
        let Entry { draft, run: json, .. } = open.entry.clone();
        self.open.push(OpenDraft { run_number: run, shows_run: false, ..open });
        Some((draft, json))
    }

    fn place_for(&self, run: RunOfDraft<'_>) -> Option<usize> {
        let belongs = |open: &OpenDraft| {
            open.run_number == Some(run.number)
                && open.entry.draft.protocol == run.session.protocol()
        };
        let fits = |open: &OpenDraft| {
            // After a reload the tab shows the run that it had, whose settings may have changed.
            let is_reloaded = open.run_number.is_none() && run.number <= 1;
            open.entry.draft.is_about(run.session)
                && (is_reloaded || open.entry.has_scenario_of(run.session))
        };
        self.open.iter().rposition(belongs).or_else(|| self.open.iter().rposition(fits))
    }

    /// Lets the draft about a run follow it through later changes, if it is its own run.
    pub fn attach(&mut self, run: RunOfDraft<'_>) {
        let open = self.place_for(run).map(|place| &mut self.open[place]);
        let open = open.filter(|open| !open.shows_run || open.run_number != Some(run.number));
        if let Some(open) = open.filter(|open| open.entry.has_run_of(run.session)) {
            (open.run_number, open.shows_run) = (Some(run.number), true);
        }
    }

    /// The draft that this tab has about a run.
    #[must_use]
    pub fn about(&self, run: RunOfDraft<'_>) -> Option<&StoryDraft> {
        self.place_for(run).map(|place| &self.open[place].entry.draft)
    }

    /// Why that draft is not in the storage.
    #[must_use]
    pub fn problem(&self, run: RunOfDraft<'_>) -> Option<DraftProblem> {
        self.open[self.place_for(run)?].problem
    }

    /// The id of the draft that was opened or written last.
    #[must_use]
    pub fn latest_id(&self) -> Option<&str> {
        self.open.last().map(|open| open.id.as_str())
    }

    /// Whether something would be lost with this tab.
    #[must_use]
    pub fn has_unsaved(&self) -> bool {
        self.open.iter().any(|open| open.problem.is_some())
    }

    /// Keeps the draft about a run, together with the run. Returns whether it has become a second
    /// draft, because the first has changed in the storage or is about another run.
    pub fn keep(&mut self, draft: &StoryDraft, run: RunOfDraft<'_>) -> bool {
        let entry = Entry {
            format: FORMAT,
            changed_ms: self.storage.now_ms(),
            draft: StoryDraft { run: run.session.title().to_owned(), ..draft.clone() },
            run: Some(run.session.scenario().to_json()),
        };
        let place = self.place_for(run);
        let may_replace = |place: &usize| {
            let open = &self.open[*place];
            let is_known = open.shows_run && open.run_number == Some(run.number);
            let found = self.storage.read(&open.id);
            (found.is_none() || found == open.stored)
                && (is_known || open.entry.has_run_of(run.session))
        };
        let replaced = place.filter(may_replace);
        let open = match replaced {
            Some(place) => OpenDraft { entry, ..self.open.remove(place) },
            None => self.new_draft(entry),
        };
        self.write(OpenDraft { run_number: Some(run.number), shows_run: true, ..open });
        place != replaced
    }

    fn new_draft(&mut self, entry: Entry) -> OpenDraft {
        let id = self.storage.new_id();
        OpenDraft { id, entry, stored: None, run_number: None, shows_run: false, problem: None }
    }

    /// Makes a draft the latest one, and writes it if that is possible.
    fn write(&mut self, mut open: OpenDraft) -> Option<DraftProblem> {
        let text = open.entry.to_json();
        let is_new = self.storage.read(&open.id).is_none();
        open.problem = if text.len() > JSON_BYTES_MAX {
            Some(DraftProblem::TooLarge)
        } else if is_new && self.storage.ids().len() >= Self::DRAFTS_MAX {
            Some(DraftProblem::TooMany)
        } else if self.storage.write(&open.id, &text) {
            open.stored = Some(text);
            None
        } else {
            Some(DraftProblem::Refused)
        };
        let problem = open.problem;
        self.open.push(open);
        problem
    }

    /// Deletes a draft. What could not be saved gets the space.
    pub fn delete(&mut self, id: &str) {
        self.storage.remove(id);
        for open in std::mem::take(&mut self.open).into_iter().filter(|open| open.id != id) {
            let found = self.storage.read(&open.id);
            if open.problem.is_some() && (found.is_none() || found == open.stored) {
                self.write(open);
            } else {
                self.open.push(open);
            }
        }
    }

    /// The text of an entry as it is in the storage, whether or not it can be read.
    #[must_use]
    pub fn stored_text(&self, id: &str) -> Option<String> {
        self.storage.read(id)
    }

    /// All drafts, the latest first, and then the entries that cannot be read.
    #[must_use]
    pub fn rows(&self) -> Vec<DraftRow> {
        let row = |id: String, entry: Option<Entry>, is_saved| {
            let changed_ms = entry.as_ref().map_or(0, |entry| entry.changed_ms);
            DraftRow { id, draft: entry.map(|entry| entry.draft), changed_ms, is_saved }
        };
        let unsaved = || self.open.iter().filter(|open| open.problem.is_some());
        let ids = self.storage.ids().into_iter().filter(|id| unsaved().all(|open| open.id != *id));
        // Tabs that write at the same time can pass the limit by a few.
        let saved = ids.take(2 * Self::DRAFTS_MAX).map(|id| {
            let entry = self.storage.read(&id).and_then(|text| Entry::read(&text));
            row(id, entry, true)
        });
        let unsaved = unsaved().map(|it| row(it.id.clone(), Some(it.entry.clone()), false));
        let mut rows: Vec<DraftRow> = unsaved.chain(saved).collect();
        rows.sort_by_key(|row| std::cmp::Reverse(row.changed_ms));
        rows
    }
}

#[cfg(test)]
mod tests;
