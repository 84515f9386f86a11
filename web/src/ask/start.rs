//! The warning about a run whose start cannot occur. It is a chunk of its own, because a story
//! with prepared disks needs nothing else of the tab.

use crate::actions::user_actions::UserAction;
use crate::browser::chunk::chunk;
use crate::browser::run_chunks::load_protocol;
use crate::state::lab_handle::LabHandle;
use faultline_ask::{Question, StartWarning, start_warning};
use faultline_session::{Session, describe};
use std::cell::{Cell, RefCell};
use wasm_bindgen_futures::spawn_local;
use yew::Callback;

/// The only function of the chunk. It takes the epoch, which changes with the run's session.
pub(crate) type Warn = fn(&LabHandle, u32) -> Option<String>;

/// The protocols for which a run has asked for the chunk. An edit of a script can name another one.
#[derive(Default)]
struct Loading {
    /// If loading fails, the next run tries again.
    requested: Cell<&'static str>,
    loaded: Cell<&'static str>,
}

/// The epoch that was checked last, and its warning.
#[derive(Default)]
struct Checked(RefCell<(Option<u32>, Option<StartWarning>)>);

static WARN: Warn = warn;

chunk!(start_check, crate::ask::start::WARN, crate::ask::start::Warn);

/// The warning for this moment of the run. The page is redrawn when the chunk has been loaded.
pub(crate) fn notice(lab: &LabHandle, epoch: u32, send: &Callback<UserAction>) -> Option<String> {
    if !lab.read(has_own_start) {
        return None;
    }
    let protocol = lab.read(|session| session.timeline().protocol());
    let loading = lab.memory::<Loading>();
    if loading.loaded.get() == protocol {
        return start_check::loaded()?(lab, epoch);
    }
    if loading.requested.replace(protocol) != protocol {
        let send = send.clone();
        spawn_local(async move {
            let is_loaded = start_check::load().await && load_protocol(protocol).await;
            if is_loaded && loading.requested.get() == protocol {
                loading.loaded.set(protocol);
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

fn warn(lab: &LabHandle, epoch: u32) -> Option<String> {
    let checked = lab.memory::<Checked>();
    let (checked_epoch, warning) = &mut *checked.0.borrow_mut();
    lab.read(|session| {
        if checked_epoch.replace(epoch) != Some(epoch) {
            *warning = start_warning(session.timeline().opened_scenario());
        }
        let StartWarning { text, blame, .. } = warning.as_ref()?;
        let is_violated =
            describe::properties(session.timeline()).iter().any(|row| row.broken.is_some());
        Some(if is_violated { format!("{text} {blame}") } else { text.clone() })
    })
}
