//! The messages about results between this page and the one that embeds it. Only chunks use it.

use crate::actions::course_place;
use crate::actions::user_actions::UserAction;
use crate::opening::frame::{Frame, post};
use crate::state::{progress, shown_run};
use faultline_teaching::course::StoryResult;
use faultline_wasm::host_message::{MessageToHost, OutgoingMessage};
use faultline_wasm::host_message_handler as handler;
use faultline_wasm::result_message::{self, ResultMessage, ResultRequest};
use wasm_bindgen::JsValue;
use web_sys::Window;

/// The page that embeds this one, if there is one.
pub(crate) fn host() -> Option<Window> {
    let window = gloo::utils::window();
    window.parent().ok()?.filter(|parent| !js_sys::Object::is(parent, &window))
}

/// Tells the host of a result, if there is a host.
pub(crate) fn tell(message: &ResultMessage) {
    if host().is_some() {
        post(&result_message::write(message, None));
    }
}

/// What the host may learn of a result.
pub(crate) fn as_told(result: StoryResult) -> StoryResult {
    if course_place::is_graded() { result.without_key() } else { result }
}

/// Carries out a message of the host and answers it; `false` if it is not about results.
pub(super) fn answer(frame: &Frame, message: &JsValue) -> bool {
    let kind = js_sys::Reflect::get(message, &"type".into()).ok().and_then(|it| it.as_string());
    if kind.as_deref() == Some("load") {
        // The host has moved on: there is no way back to a course that it has shown before.
        course_place::LAST.take();
    }
    let Some(request) = result_message::read(message) else { return false };
    post(&match request {
        Ok((id, ResultRequest::Resume { record, name })) => {
            progress::resume(record, name);
            frame.send.emit(UserAction::Redraw);
            handler::write(&OutgoingMessage::new(MessageToHost::Reply, id))
        }
        Ok((id, ResultRequest::GetResults)) => {
            let result = shown_run::result().map(as_told);
            result_message::write(&ResultMessage::results(result.as_ref()), id)
        }
        Err(refusal) => handler::write(&refusal),
    });
    true
}
