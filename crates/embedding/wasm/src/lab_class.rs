//! The class `Lab`: the lab without its page, for scripts that draw scenes themselves.

use crate::host_message::{MessageToHost, OutgoingMessage};
use crate::host_message_handler::{self, FEATURES};
use crate::result_message::{self, ResultMessage, ResultRequest};
use faultline_scenario::link;
use faultline_session::Session;
use faultline_session::results::story_result;
use std::sync::LazyLock;
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

/// It follows no course, and so has nothing to resume.
static LAB_FEATURES: LazyLock<Vec<&str>> = LazyLock::new(|| [FEATURES, &["getResults"]].concat());

/// A lab with an open scenario.
#[wasm_bindgen]
pub struct Lab {
    session: Session,
}

#[wasm_bindgen]
impl Lab {
    /// Opens a whole link, or the part after its `#`. An empty text opens the first scenario of the
    /// library.
    ///
    /// # Errors
    /// A string with the error in the link.
    #[wasm_bindgen(constructor)]
    pub fn new(fragment: &str) -> Result<Self, JsValue> {
        let open = || Session::open(link::decode(fragment)?);
        open().map(|session| Self { session }).map_err(|error| JsValue::from(error.to_string()))
    }

    /// Executes a message and returns the answer.
    pub fn send(&mut self, message: &JsValue) -> JsValue {
        if let Some(Ok((id, ResultRequest::GetResults))) = result_message::read(message) {
            self.session.check_untold_task();
            let results = ResultMessage::results(story_result::of_session(&self.session).as_ref());
            return result_message::write(&results, id);
        }
        let mut answer = match host_message_handler::read(message) {
            Ok((id, request)) => {
                OutgoingMessage::new(host_message_handler::execute(&mut self.session, request), id)
            }
            Err(error) => *error,
        };
        if let MessageToHost::Ready { features, .. } = &mut answer.content {
            *features = &LAB_FEATURES;
        }
        host_message_handler::write(&answer)
    }

    /// Lets `elapsed_ms` milliseconds pass if time runs, and continues long tasks. Returns whether
    /// the moment may have changed.
    pub fn tick(&mut self, elapsed_ms: f64) -> bool {
        if self.session.timeline().pending() {
            self.session.work(10_000);
            return true;
        }
        self.session.tick(elapsed_ms)
    }
}
