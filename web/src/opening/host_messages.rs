//! Reading, carrying out and writing the messages of a page that embeds this one. A chunk of the
//! program: most pages are not embedded.

use super::frame::{self, Frame};
use crate::browser::chunk::chunk;
use faultline_scenario::EventRow;
use faultline_session::Session;
use faultline_wasm::host_message::{HostRequest, MessageToHost, OutgoingMessage};
use faultline_wasm::host_message_handler as handler;
use std::pin::Pin;
use wasm_bindgen::JsValue;

/// The functions of `faultline_wasm::host_message_handler`, and those of the frame.
pub(crate) struct HostMessagesChunk {
    pub(crate) is_ours: fn(&JsValue) -> bool,
    pub(crate) read: fn(&JsValue) -> ReadMessage,
    pub(crate) send: fn(&'static Frame, &OutgoingMessage),
    pub(crate) carry_out_for_frame: CarryOut,
    pub(crate) pass_on: fn(&str),
    pub(crate) control: fn(&mut Session, HostRequest) -> MessageToHost,
    pub(crate) event: fn(&EventRow) -> Option<MessageToHost>,
    pub(crate) tick: fn(&Session) -> MessageToHost,
}

/// See [`frame::carry_out`].
type CarryOut = fn(&'static Frame, JsValue) -> Pin<Box<dyn Future<Output = bool>>>;

/// The id of a message and its request, or the answer that says what is wrong with it.
type ReadMessage = Result<(Option<f64>, HostRequest), Box<OutgoingMessage>>;

static HOST_MESSAGES: HostMessagesChunk = HostMessagesChunk {
    is_ours: frame::is_ours,
    read: handler::read,
    send: frame::send,
    carry_out_for_frame: |frame, message| Box::pin(frame::carry_out(frame, message)),
    pass_on: frame::pass_on,
    control: handler::control,
    event: handler::event,
    tick: handler::tick,
};

chunk!(
    host_messages,
    crate::opening::host_messages::HOST_MESSAGES,
    crate::opening::host_messages::HostMessagesChunk
);
