//! Reading, carrying out and writing the messages of a page that embeds this one. A chunk of the
//! program: most pages are not embedded.

use crate::base::lab::{EventRow, Session};
use crate::browser::chunk::chunk;
use faultline_wasm::host_message::{HostRequest, MessageToHost, OutgoingMessage};
use faultline_wasm::host_message_handler as handler;
use wasm_bindgen::JsValue;

/// The functions of `faultline_wasm::host_message_handler`.
pub(crate) struct HostMessagesChunk {
    pub(crate) is_ours: fn(&JsValue) -> bool,
    pub(crate) read: fn(&JsValue) -> ReadMessage,
    pub(crate) write: fn(&OutgoingMessage) -> JsValue,
    pub(crate) control: fn(&mut Session, HostRequest) -> MessageToHost,
    pub(crate) event: fn(&EventRow) -> Option<MessageToHost>,
    pub(crate) tick: fn(&Session) -> MessageToHost,
}

/// The id of a message and its request, or the answer that says what is wrong with it.
type ReadMessage = Result<(Option<f64>, HostRequest), Box<OutgoingMessage>>;

static HOST_MESSAGES: HostMessagesChunk = HostMessagesChunk {
    is_ours: handler::is_ours,
    read: handler::read,
    write: handler::write,
    control: handler::control,
    event: handler::event,
    tick: handler::tick,
};

chunk!(
    host_messages,
    crate::opening::host_messages::HOST_MESSAGES,
    crate::opening::host_messages::HostMessagesChunk
);
