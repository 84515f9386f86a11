//! Keeps what the reader does in stories and tours until the chunk `results` can note it: in
//! memory, and for a reload in the browser's storage. This is in the first load, and
//! `late_results.rs` is its counterpart in that chunk.

use super::story_results::Noted;
use super::tour_results;
use crate::actions::tour_place::TourPlace;
use crate::browser::page_url;
use crate::browser::unsaved_work::{self, Unsaved};
use crate::opening::link_writing::link_writer;
use crate::state::lab_handle::LabHandle;
use crate::state::shown_run;
use crate::state::waiting_work::WaitingWork;
use faultline_scenario::{Scenario, link};
use faultline_session::Session;
use faultline_session::results::achievements::Achievements;
use std::cell::{Cell, RefCell};
use std::rc::Rc;

/// How many results stay in memory. Older ones are only in the storage.
const WAITING_MAX: usize = 500;

thread_local! {
    /// The oldest is first. It is `None` once the chunk has noted them.
    static WAITING: RefCell<Option<Vec<WaitingResult>>> = const { RefCell::new(Some(Vec::new())) };
}

/// What has been done about one run while the chunk is not there.
#[derive(Default)]
pub(super) struct Watched {
    /// The revision of its results that was looked at last.
    revision: Cell<u32>,
    /// Whether it has asked for the chunk. If that fails, the next run asks.
    pub(super) has_asked: Cell<bool>,
}

/// What the reader had achieved in a run at one moment.
pub(super) struct WaitingResult {
    /// What has been noted of its run.
    pub(super) noted: Rc<Noted>,
    /// The revision of that run's results.
    pub(super) revision: u32,
    pub(super) story: Scenario,
    pub(super) achievements: Achievements,
    pub(super) tour: Option<TourPlace>,
    /// Whether the reader has just come to the last step of that tour's script.
    pub(super) ends_script: bool,
    /// Its line in the storage. The fields are the id of the tour or the link of the story, the
    /// index of the script, `end` if that has ended, the answers, and the solutions.
    pub(super) line: String,
    /// Whether the storage has that line, with the solutions.
    is_stored: bool,
}

/// Whether the chunk has noted all that has waited, and takes each result from now on.
pub(super) fn is_over() -> bool {
    WAITING.with_borrow(Option::is_none)
}

/// Looks at the run that is shown, and returns whether it has the first result that waits.
pub(super) fn watch(lab: &LabHandle) -> bool {
    let ends_script = tour_results::new_step(lab).is_some_and(|step| step.ends_script);
    let revision = lab.read(|session| session.story().results_revision());
    let has_changed = lab.memory::<Watched>().revision.replace(revision) != revision;
    let is_new = has_changed && revision > 0 || ends_script;
    WAITING.with_borrow_mut(|waiting| {
        let Some(waiting) = waiting else { return false };
        if is_new {
            let noted = lab.memory();
            waiting.push(lab.read(|session| WaitingResult::new(session, noted, ends_script)));
        }
        if waiting.len() > WAITING_MAX {
            waiting.remove(0);
        }
        waiting.iter_mut().filter(|it| !it.is_stored).for_each(WaitingResult::store);
        unsaved_work::set(Unsaved::Results, waiting.iter().any(|it| !it.is_stored));
        is_new && waiting.len() == 1
    })
}

/// Whether a line of the storage is also in memory.
pub(super) fn has(line: &str) -> bool {
    WAITING.with_borrow(|waiting| waiting.iter().flatten().any(|result| result.line == line))
}

/// Ends the waiting, and returns the results that are in memory.
pub(super) fn end() -> Vec<WaitingResult> {
    unsaved_work::set(Unsaved::Results, false);
    WAITING.take().unwrap_or_default()
}

impl WaitingResult {
    fn new(session: &Session, noted: Rc<Noted>, ends_script: bool) -> Self {
        let (story, tour) = (session.timeline().opened_scenario().clone(), shown_run::tour());
        let origin = match tour {
            Some(place) => format!("{}\t{}", place.id, place.script),
            None if story.library_id.is_empty() => page_url::fragment() + "\t",
            None => link::library_link(&story.protocol, &story.library_id) + "\t",
        };
        let (achievements, end) = (Achievements::of(session), if ends_script { "end" } else { "" });
        let line = [&origin, "\t", end, "\t", &achievements.write_answers(&story), "\t"].concat();
        let revision = session.story().results_revision();
        Self { noted, revision, story, achievements, tour, ends_script, line, is_stored: false }
    }

    /// Solutions are written in JSON, so they follow once the writer of links has arrived.
    fn store(&mut self) {
        let mut lacks_solutions = self.achievements.has_solutions() && self.line.ends_with('\t');
        if lacks_solutions && let Some(writer) = link_writer::loaded() {
            self.line += &(writer.solutions)(&self.achievements);
            lacks_solutions = false;
        }
        self.is_stored = WaitingWork::RESULTS.add(&self.line) && !lacks_solutions;
    }
}
