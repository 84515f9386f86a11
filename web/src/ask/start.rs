//! The warning about a run whose start cannot occur. It is a chunk of its own, because a story
//! with prepared disks needs nothing else of the tab.

use crate::actions::course_place::offers_solver;
use crate::actions::user_actions::UserAction;
use crate::browser::chunk::chunk;
use crate::browser::run_chunks::load_protocol;
use crate::state::lab_handle::LabHandle;
use faultline_ask::{Question, StartWarning, start_warning};
use faultline_session::{Session, describe};
use std::cell::{Cell, RefCell};
use wasm_bindgen_futures::spawn_local;
use yew::Callback;

/// The number of a run, and its epoch, which rises when its settings change.
type RunKey = [u32; 2];
/// The only function of the chunk.
pub(crate) type Warn = fn(&Session, RunKey) -> Option<String>;

thread_local! {
    /// The last run for which the chunk was requested. If that fails, the next run tries again.
    static REQUESTED_FOR: Cell<u32> = const { Cell::new(0) };
    static LOADED_FOR: Cell<u32> = const { Cell::new(0) };
    static CHECKED: RefCell<(RunKey, Option<StartWarning>)> = RefCell::default();
}

static WARN: Warn = warn;

chunk!(start_check, crate::ask::start::WARN, crate::ask::start::Warn);

/// The warning for this moment of the run. The page is redrawn when the chunk has been loaded.
pub(crate) fn notice(lab: &LabHandle, epoch: u32, send: &Callback<UserAction>) -> Option<String> {
    if !lab.read(has_own_start) || !offers_solver() {
        return None;
    }
    let run = lab.number();
    if LOADED_FOR.get() == run {
        let warn = start_check::loaded()?;
        return lab.read(|session| warn(session, [run, epoch]));
    }
    if REQUESTED_FOR.replace(run) != run {
        let (protocol, send) = (lab.read(|session| session.timeline().protocol()), send.clone());
        spawn_local(async move {
            if start_check::load().await && load_protocol(protocol).await {
                LOADED_FOR.set(run.max(LOADED_FOR.get()));
                send.emit(UserAction::Redraw);
            }
        });
    }
    None
}

/// Whether the run starts from a situation that is not from the library.
pub(super) fn has_own_start(session: &Session) -> bool {
    let scenario = session.timeline().opened_scenario();
    !scenario.disks.is_empty()
        && scenario.library_id.is_empty()
        && !Question::of(session.timeline().protocol()).is_empty()
}

fn warn(session: &Session, run: RunKey) -> Option<String> {
    CHECKED.with_borrow_mut(|(checked_run, warning)| {
        if *checked_run != run {
            (*checked_run, *warning) = (run, start_warning(session.timeline().opened_scenario()));
        }
        let StartWarning { text, blame, .. } = warning.as_ref()?;
        let is_violated =
            describe::properties(session.timeline()).iter().any(|row| row.broken.is_some());
        Some(if is_violated { format!("{text} {blame}") } else { text.clone() })
    })
}
