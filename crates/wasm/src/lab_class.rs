//! The class `Lab`: the lab without its page, for scripts that draw scenes themselves.

use crate::host_message::OutgoingMessage;
use crate::host_message_handler;
use faultline_lab::{Session, link};
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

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
        let answer = match host_message_handler::read(message) {
            Ok((id, request)) => {
                OutgoingMessage::new(host_message_handler::execute(&mut self.session, request), id)
            }
            Err(error) => *error,
        };
        host_message_handler::write(&answer)
    }

    /// Lets `elapsed_ms` milliseconds pass if time runs, and continues long tasks. Returns whether
    /// the moment may have changed.
    pub fn tick(&mut self, elapsed_ms: f64) -> bool {
        if self.session.pending() {
            self.session.work(10_000);
            return true;
        }
        self.session.tick(elapsed_ms)
    }
}
