//! *Write this down*: turns the run of another screen into the text with which the editor opens.

use super::opening;
use crate::actions::scenario_request::{OpeningStatus, ScenarioRequest};
use crate::actions::user_actions::UserAction;
use faultline_kernel::Time;
use faultline_lab::writing;
use faultline_session::Session;
use std::cell::RefCell;
use std::rc::Rc;

thread_local! {
    /// The run that was written down last, until the editor has opened it.
    static WRITTEN: RefCell<Option<Written>> = const { RefCell::new(None) };
}

pub(super) struct Written {
    text: Rc<str>,
    pub(super) lacks: Vec<String>,
    /// The moment that was shown.
    pub(super) shown: Time,
}

/// See [`super::ScriptEditorChunk::write_down`].
pub(super) fn write_down(session: &Session) -> UserAction {
    opening::prepare();
    match writing::write_down(session) {
        Ok(script) => {
            let text: Rc<str> = script.text.replace("\r\n", "\n").as_str().into();
            let shown = script.shown;
            WRITTEN.set(Some(Written { text: text.clone(), lacks: script.lacks, shown }));
            UserAction::Request(ScenarioRequest::write(Some(text)))
        }
        Err(reason) => UserAction::ShowOpening(OpeningStatus::NoScript(reason.to_string())),
    }
}

/// What is known about a text, if it has just been written down.
pub(super) fn take(text: &str) -> Option<Written> {
    WRITTEN.take().filter(|written| *written.text == *text)
}
