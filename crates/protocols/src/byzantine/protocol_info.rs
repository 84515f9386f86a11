//! The tables with which the protocol describes itself.

use crate::shared::declare::protocol_info_rows::{
    message, metric, note, property, request, role, table,
};
use Importance::{Decision, Detail, Disturbance, Plain};
use faultline_kernel::{
    AnswerKind, ExchangeRole, Importance, MessageKind, MessageShape, Metric, MetricDefinition,
    NoteKind, PropertyKind, ProtocolInfo, RequestKind, RoleKind, RoleShape, TimerKind,
};

const PROBLEM: &str = "Lamport and others 1982 §1, the Byzantine generals problem";
const ORAL: &str = "Lamport and others 1982 §3, OM(m)";
const SIGNED: &str = "Lamport and others 1982 §4, SM(m)";
const SIGNATURES: &str = "Lamport and others 1982 §4, assumption A4";
const TIMEOUTS: &str = "Lamport and others 1982 §6, assumption A3";

pub(super) const INFO: ProtocolInfo = ProtocolInfo {
    id: "byzantine",
    version: 2,
    sources: &[
        "Leslie Lamport, Robert Shostak and Marshall Pease, \"The Byzantine generals problem\", \
         1982.",
    ],
    roles: role::ROWS,
    messages: message::ROWS,
    timers: timer::ROWS,
    notes: note::ROWS,
    requests: request::ROWS,
    answers: answer::ROWS,
    properties: property::ROWS,
};

table! { role: RoleKind {
    IN_CAMP = role("in-camp", RoleShape::Plain),
    UNDECIDED = role("undecided", RoleShape::Dashed),
    ATTACKS = role("attacks", RoleShape::Filled),
    RETREATS = role("retreats", RoleShape::Square),
    TRAITOR = role("traitor", RoleShape::Diamond),
} }

table! { message: MessageKind {
    ORDER_TO_ATTACK = message("order-attack", MessageShape::Diamond, 'A', ExchangeRole::Request),
    ORDER_TO_RETREAT = message("order-retreat", MessageShape::Square, 'R', ExchangeRole::Request),
    REPORT_OF_ATTACK = message("report-attack", MessageShape::Diamond, 'A', ExchangeRole::Reply),
    REPORT_OF_RETREAT = message("report-retreat", MessageShape::Square, 'R', ExchangeRole::Reply),
    FORGERY = message("forgery", MessageShape::Round, 'F', ExchangeRole::Refusal),
} }

table! { timer: TimerKind {
    DECIDE = TimerKind { id: "decide", shown: true },
} }

table! { note: NoteKind {
    GIVES_ORDER = note("gives-order", &["order"], PROBLEM, Plain),
    LIES = note("lies", &["order"], PROBLEM, Detail),
    COMES_TOO_LATE = note("comes-too-late", &["from"], TIMEOUTS, Disturbance),
    ATTACKS = note("attacks", &["votes", "of"], ORAL, Decision),
    RETREATS = note("retreats", &["votes", "of"], ORAL, Decision),
    HAS_ONE_ORDER = note("has-one-order", &["order"], SIGNED, Decision),
    HAS_NO_ORDER = note("has-no-order", &[], SIGNED, Decision),
    HAS_TWO_ORDERS = note("has-two-orders", &[], SIGNED, Decision),
    FINDS_FORGERY = note("finds-forgery", &["from", "order"], SIGNATURES, Plain),
    ACCEPTS_FORGERY = note("accepts-forgery", &["from", "order"], SIGNATURES, Disturbance),
    TRUSTS_COMMANDER = note("trusts-commander", &["order"], ORAL, Disturbance),
} }

table! { request: RequestKind {
    ATTACK = request("attack", &[]),
    RETREAT = request("retreat", &[]),
} }

table! { answer: AnswerKind {
    ALL_HAVE_DECIDED = AnswerKind { id: "all-have-decided", done: true },
    BUSY = AnswerKind { id: "busy", done: false },
    NOT_COMMANDER = AnswerKind { id: "not-commander", done: false },
} }

table! { property: PropertyKind {
    SAME_ORDER = property("same-order", "Lamport and others 1982, condition IC1"),
    LOYAL_COMMANDER = property("loyal-commander", "Lamport and others 1982, condition IC2"),
} }

pub(super) const METRICS: &[Metric] = &[
    metric("orders", MetricDefinition::NoteCount(&[note::GIVES_ORDER])),
    metric("messages_per_order", MetricDefinition::MessagesPerNote(&[note::GIVES_ORDER])),
];
