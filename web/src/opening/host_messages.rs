//! Reading, carrying out and writing the messages of a page that embeds this one. A chunk of the
//! program: most pages are not embedded.

use super::frame::{self, Frame};
use super::host_page::ReceivedRequest;
use super::host_requests;
use crate::browser::chunk::chunk;
use faultline_scenario::EventRow;
use faultline_session::Session;
use faultline_wasm::host_message::{HostRequest, MessageToHost, OutgoingMessage};
use faultline_wasm::host_message_handler as handler;
use std::pin::Pin;
use wasm_bindgen::JsValue;
use yew::Callback;

/// The functions of `faultline_wasm::host_message_handler`, and those of the frame.
pub(crate) struct HostMessagesChunk {
    pub(crate) is_ours: fn(&JsValue) -> bool,
    pub(crate) send: fn(&'static Frame, &OutgoingMessage),
    pub(crate) carry_out: CarryOut,
    pub(crate) refuse: fn(&'static Frame, &JsValue, &str),
    pub(crate) pass_on: fn(&str),
    pub(crate) control: fn(&mut Session, HostRequest) -> MessageToHost,
    pub(crate) event: fn(&EventRow) -> Option<MessageToHost>,
    pub(crate) tick: fn(&Session) -> MessageToHost,
}

/// See [`host_requests::carry_out`].
type CarryOut =
    fn(&'static Frame, JsValue, Callback<ReceivedRequest>) -> Pin<Box<dyn Future<Output = ()>>>;

static HOST_MESSAGES: HostMessagesChunk = HostMessagesChunk {
    is_ours: frame::is_ours,
    send: frame::send,
    carry_out: |frame, message, page| Box::pin(host_requests::carry_out(frame, message, page)),
    refuse: host_requests::refuse,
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
