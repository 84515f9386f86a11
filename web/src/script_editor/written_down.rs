//! *Write this down*: turns the run of another screen into the text with which the editor opens.

use super::opening;
use crate::actions::scenario_request::{OpeningStatus, ScenarioRequest};
use crate::actions::user_actions::UserAction;
use crate::state::lab_handle::LabHandle;
use faultline_kernel::Time;
use faultline_lab::writing;
use faultline_session::Session;
use std::cell::Cell;

/// What is known about a run that was written down, besides its text.
pub(super) struct Written {
    pub(super) lacks: Vec<String>,
    /// The moment that was shown.
    pub(super) shown: Time,
}

/// See [`super::ScriptEditorChunk::write_down`].
pub(super) fn write_down(session: &Session) -> UserAction {
    opening::prepare();
    match writing::write_down(session) {
        Ok(script) => {
            let written = Written { lacks: script.lacks, shown: script.shown };
            let request = ScenarioRequest::write(Some(script.text.as_str().into()));
            UserAction::Request(request.attach(Cell::new(Some(written))))
        }
        Err(reason) => UserAction::ShowOpening(OpeningStatus::NoScript(reason.to_string())),
    }
}

/// What is known about the script of a run, if it has just been written down.
pub(super) fn take(lab: &LabHandle) -> Option<Written> {
    lab.memory::<Cell<Option<Written>>>().take()
}
