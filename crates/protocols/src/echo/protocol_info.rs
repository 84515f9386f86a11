//! The tables of the protocol: every id names a text in `en.ftl`.

use crate::shared::declare::protocol_info_rows::{message, note, property, request, role, table};
use Importance::{Decision, Disturbance, Plain};
use faultline_kernel::{
    AnswerKind, ExchangeRole, Importance, MessageKind, MessageShape, NoteKind, PropertyKind,
    ProtocolInfo, RequestKind, RoleKind, RoleShape, TimerKind,
};

const SOURCE: &str = "RFC 862";

pub(super) const INFO: ProtocolInfo = ProtocolInfo {
    id: "echo",
    version: 1,
    sources: &["Jon Postel, \"Echo protocol\", RFC 862, 1983."],
    roles: role::ROWS,
    messages: message::ROWS,
    timers: timer::ROWS,
    notes: note::ROWS,
    requests: request::ROWS,
    answers: answer::ROWS,
    properties: property::ROWS,
};

table! { role: RoleKind {
    IDLE = role("idle", RoleShape::Plain),
    ASKING = role("asking", RoleShape::Dashed),
} }

table! { message: MessageKind {
    ASK = message("ask", MessageShape::Diamond, 'E', ExchangeRole::Request),
    REPLY = message("reply", MessageShape::Diamond, 'R', ExchangeRole::Reply),
} }

table! { timer: TimerKind {
    RETRY = TimerKind { id: "patience", shown: true },
} }

table! { note: NoteKind {
    ASKS = note("asks", &["number", "to"], SOURCE, Plain),
    ASKS_AGAIN = note("asks-again", &["number", "waited"], "", Disturbance),
    ECHOED = note("echoed", &["number"], SOURCE, Decision),
} }

table! { request: RequestKind {
    SEND = request("send", &["number"]),
} }

table! { answer: AnswerKind {
    ECHOED = AnswerKind { id: "echoed", done: true },
    BUSY = AnswerKind { id: "busy", done: false },
} }

table! { property: PropertyKind {
    ONLY_WHAT_WAS_ASKED = property("only-what-was-asked", SOURCE),
} }
