//! The runs that the reader has left, and the requests that lead back to them.
//!
//! Each has a link or a script, which the tab's storage keeps for a reload. The latest ones also
//! stay in memory, with their screens, answers and what can be undone.

use super::run_page::screen::Screen;
use crate::actions::course_place::CoursePlace;
use crate::actions::scenario_request::{Route, ScenarioRequest, Source, split_at_question};
use crate::actions::user_actions::COMPARE;
use crate::browser::browser_storage::{Storage, tab_storage};
use crate::browser::unsaved_work::{self, Unsaved};
use crate::browser::{history, page_url};
use crate::opening::link_writing::fragment_of;
use crate::opening::scenario_loading::request_fragment;
use crate::state::lab_handle::LabHandle;
use crate::state::tours::TOUR_PREFIX;
use faultline_scenario::link;
use js_sys::{decode_uri_component, encode_uri_component};
use std::cell::RefCell;
use std::rc::Rc;

/// How many runs are kept. The browser's history still has the links of older ones.
const RUNS_MAX: usize = 8;
/// How many of them stay in memory.
const SESSIONS_MAX: usize = 4;
const STORAGE_KEY: &str = "faultline-left-runs";

thread_local! {
    /// The latest is last.
    static LEFT: RefCell<Vec<LeftRun>> = RefCell::new(stored());
}

/// A run that another one has replaced.
#[derive(Default)]
pub(super) struct LeftRun {
    pub(super) number: u32,
    pub(super) link: String,
    /// Whether that link is without the reader's work, because the writer of links was missing.
    pub(super) lacks_link: bool,
    /// The text in the editor of scripts, whose link is the same for every text.
    pub(super) script: Option<Rc<str>>,
    /// Its entry in the browser's history, which may have several with the same address.
    pub(super) entry: Option<u32>,
    /// What the address showed, which for a tour, a concept or a course is not the run.
    pub(super) address: String,
    /// What the reader knows it by.
    pub(super) name: String,
    /// The protocol whose tab *Stories* leads back to it; empty unless it was read under that tab.
    pub(super) story_of: String,
    /// Whether it has work that no other run has, so that the bar offers it.
    pub(super) has_work: bool,
    pub(super) detour: Option<Detour>,
    pub(super) kept: Option<Kept>,
}

/// The way back from a [`Route::Detour`].
pub(super) struct Detour {
    pub(super) link: String,
    pub(super) texts: Rc<[String; 2]>,
}

/// What a link does not have.
pub(super) struct Kept {
    pub(super) lab: LabHandle,
    /// `None` if the reader has only seen a question about it.
    pub(super) screen: Option<Screen>,
    pub(super) course: Option<Rc<CoursePlace>>,
    /// The request with which the tab *Playground* has opened it.
    pub(super) carried_as: Option<Source>,
}

impl LeftRun {
    /// The request that returns to it by one of its links.
    pub(super) fn request(&self, link: &str) -> ScenarioRequest {
        let route = Route::Back(self.number);
        ScenarioRequest { route, ..ScenarioRequest::link(link.to_owned()) }
    }

    /// Whether a request leads to it.
    fn is_target_of(&self, request: &ScenarioRequest) -> bool {
        match request.route {
            Route::Back(number) => number == self.number,
            Route::Along => self.carried_as() == Some(&request.source),
            Route::Address => match split_at_question(&request_fragment(request)) {
                (run, Some(_)) => run == self.link || run == self.link_of_run(),
                (address, None) => address == self.address,
            },
            Route::Away | Route::Detour(_) => false,
        }
    }

    /// The address of a question names the run, whichever screen is behind it.
    fn link_of_run(&self) -> &str {
        self.detour.as_ref().map_or(&self.address, |detour| split_at_question(&detour.link).0)
    }

    fn carried_as(&self) -> Option<&Source> {
        self.kept.as_ref()?.carried_as.as_ref()
    }

    fn protocol_of_tour(&self) -> Option<&'static str> {
        match &self.kept.as_ref()?.screen {
            Some(Screen::Tour(place)) if !self.story_of.is_empty() => Some(place.protocol),
            _ => None,
        }
    }

    /// Whether it can be opened again without what is in memory, also from the browser's history.
    fn has_whole_link(&self) -> bool {
        !self.lacks_link && self.link.len() <= link::READ_CHARS_MAX
    }
}

/// Keeps the run that `request` has replaced, and forgets those to which nothing leads any more.
pub(super) fn keep(mut left: LeftRun, request: &ScenarioRequest) {
    change(|all| {
        left.number = all.last().map_or(0, |last| last.number + 1);
        // The way back to a tour lasts from one problem to the next, and through their solutions.
        let was_in_course = left.kept.as_ref().is_some_and(|kept| kept.course.is_some());
        let goes_on = request.course.is_some() || was_in_course && left.detour.is_some();
        for run in &mut *all {
            if !(goes_on && run.address.starts_with(TOUR_PREFIX)) {
                run.detour = None;
            }
            if !left.story_of.is_empty() {
                run.story_of.clear();
            }
        }
        all.push(left);
        all.retain(|run| {
            let is_reopened = request.route == Route::Away
                && run.script.is_some()
                && run.script == request.script;
            let is_behind_tab = !run.story_of.is_empty() || run.carried_as().is_some();
            let is_wanted = run.has_work || is_behind_tab || run.detour.is_some();
            is_wanted && !is_reopened
        });
        if all.len() > RUNS_MAX {
            let first = |suits: fn(&LeftRun) -> bool| all[..RUNS_MAX].iter().position(suits);
            let spare = first(|run| !run.has_work).or(first(LeftRun::has_whole_link));
            all.remove(spare.unwrap_or(0));
        }
        for run in all.iter_mut().rev().skip(SESSIONS_MAX) {
            if run.script.is_none() && run.has_whole_link() {
                run.kept = None;
            }
        }
    });
}

/// Removes the run that a request leads to, and returns what is in memory of it.
pub(super) fn take(request: &ScenarioRequest) -> Option<Kept> {
    change(|all| all.remove(target(all, request)?).kept)
}

/// Gives a request for the editor the text of the script to which it leads back, if it does.
pub(super) fn add_script(request: &mut ScenarioRequest) {
    if request.script.is_none() && request.asks_to_write() {
        request.script = read(|all| all[target(all, request)?].script.clone());
    }
}

/// The index of the run that a request leads to: that of the current entry, or else the latest.
fn target(all: &[LeftRun], request: &ScenarioRequest) -> Option<usize> {
    let entry = history::entry().filter(|_| request.route == Route::Address);
    let is_here = |run: &LeftRun| entry.is_some() && run.entry == entry;
    let of_entry = all.iter().rposition(|run| is_here(run) && run.is_target_of(request));
    of_entry.or_else(|| all.iter().rposition(|run| run.is_target_of(request)))
}

/// Writes the links of the runs that were left before the writer of links had arrived.
pub(super) fn write_missing_links() {
    if !read(|all| all.iter().any(|run| run.lacks_link)) {
        return;
    }
    change(|all| {
        for run in all.iter_mut().filter(|run| run.lacks_link) {
            if let Some(link) = run.kept.as_ref().and_then(|kept| kept.lab.read(fragment_of)) {
                (run.link, run.lacks_link) = (link, false);
            }
        }
    });
}

/// The request for the story, tour or script that was left for a run of this protocol.
pub(super) fn story(protocol: &str) -> Option<ScenarioRequest> {
    let suits =
        |run: &&LeftRun| run.story_of == protocol || run.protocol_of_tour() == Some(protocol);
    read(|all| all.iter().rfind(suits).map(|run| run.request(&run.link)))
}

/// The protocol that was the subject there. A tour may have shown a run of another one.
pub(super) fn subject(protocol: &'static str) -> &'static str {
    read(|all| all.iter().rfind(|run| run.story_of == protocol)?.protocol_of_tour())
        .unwrap_or(protocol)
}

/// The request for the question whose answer has opened the run that is shown.
pub(super) fn question() -> Option<ScenarioRequest> {
    let request = read(|all| Some(all.last()?.request(&all.last()?.detour.as_ref()?.link)));
    request.filter(|request| request.question().is_some_and(|it| !it.starts_with(COMPARE)))
}

/// Reads them all, the latest last.
pub(super) fn read<R>(read: impl FnOnce(&[LeftRun]) -> R) -> R {
    LEFT.with_borrow(|all| read(all))
}

/// Changes them, also in the tab's storage.
pub(super) fn change<R>(change: impl FnOnce(&mut Vec<LeftRun>) -> R) -> R {
    let result = LEFT.with_borrow_mut(change);
    read(store);
    result
}

/// The frames of a page would share one storage, and each starts afresh after a reload.
fn storage() -> Option<Storage> {
    if page_url::view_options().embed { None } else { tab_storage() }
}

fn store(all: &[LeftRun]) {
    let mut text = String::new();
    for run in all.iter().filter(|run| run.has_whole_link()) {
        let work = if run.has_work { "work" } else { "" };
        let script = String::from(encode_uri_component(run.script.as_deref().unwrap_or_default()));
        let entry = run.entry.map(|entry| entry.to_string()).unwrap_or_default();
        text += &[work, &run.story_of, &run.link, &run.name, &script, &entry].join("\t");
        text.push('\n');
    }
    // Without storage, the browser's history still leads back to these.
    let _ = storage().map(|storage| storage.set_item(STORAGE_KEY, &text));
    unsaved_work::set(Unsaved::LeftRun, all.iter().any(|it| it.has_work && !it.has_whole_link()));
}

fn stored() -> Vec<LeftRun> {
    let text = storage().and_then(|storage| storage.get_item(STORAGE_KEY).ok()?);
    let run = |(number, line): (u32, &str)| {
        let mut fields = line.split('\t').map(str::to_owned);
        let has_work = !fields.next()?.is_empty();
        let (story_of, link, name) = (fields.next()?, fields.next()?, fields.next()?);
        // Releases up to 0.7 have not stored these two.
        let script = fields.next().and_then(|text| decode_uri_component(&text).ok()?.as_string());
        let entry = fields.next().and_then(|number| number.parse().ok());
        Some(LeftRun {
            number,
            address: link.clone(),
            link,
            script: script.filter(|text| !text.is_empty()).map(Into::into),
            entry,
            name,
            story_of,
            has_work,
            ..LeftRun::default()
        })
    };
    (0..).zip(text.unwrap_or_default().split('\n')).take(RUNS_MAX).filter_map(run).collect()
}
