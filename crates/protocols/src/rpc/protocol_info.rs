//! The tables with which the protocol describes itself.

use crate::shared::declare::protocol_info_rows::{
    message, metric, note, property, request, role, table,
};
use Importance::{Detail, Disturbance, Plain};
use faultline_kernel::{
    AnswerKind, ExchangeRole, Importance, MessageKind, MessageShape, Metric, MetricDefinition,
    NoteKind, PropertyKind, ProtocolInfo, RequestKind, RoleKind, RoleShape, TimerKind,
};

const EXCHANGE: &str = "Birrell and Nelson 1984, the packet-level transport protocol";
const RETRIES: &str = "Brooker 2015";
const KEYS: &str = "Featonby 2021";
const OVERLOAD: &str = "Bronson and others 2021, retries";

pub(super) const INFO: ProtocolInfo = ProtocolInfo {
    id: "rpc",
    version: 1,
    sources: &[
        "Andrew D. Birrell and Bruce Jay Nelson, \"Implementing remote procedure calls\", 1984.",
        "Marc Brooker, \"Exponential backoff and jitter\", 2015.",
        "Malcolm Featonby, \"Making retries safe with idempotent APIs\", 2021.",
        "Nathan Bronson, Abutalib Aghayev, Aleksey Charapko and Timothy Zhu, \"Metastable failures \
         in distributed systems\", 2021.",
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
    IDLE = role("idle", RoleShape::Plain),
    WAITING = role("waiting", RoleShape::Dashed),
    SERVER = role("server", RoleShape::Hexagon),
} }

table! { message: MessageKind {
    CALL = message("call", MessageShape::Diamond, 'C', ExchangeRole::Request),
    REPLY = message("reply", MessageShape::Diamond, 'R', ExchangeRole::Reply),
    REFUSE = message("refuse", MessageShape::Diamond, 'F', ExchangeRole::Refusal),
} }

table! { timer: TimerKind {
    WORK = TimerKind { id: "work", shown: true },
    RETRY = TimerKind { id: "retry", shown: true },
} }

table! { note: NoteKind {
    CALLS = note("calls", &["server", "order"], EXCHANGE, Plain),
    CALLS_AGAIN = note("calls-again", &["order", "waited", "attempt"], RETRIES, Plain),
    GIVES_UP = note("gives-up", &["order", "waited"], EXCHANGE, Disturbance),
    IGNORES_REPLY = note("ignores-reply", &["order"], EXCHANGE, Detail),
    PAYS = note("pays", &["order"], "", Plain),
    QUEUES = note("queues", &["order", "ahead"], OVERLOAD, Detail),
    REFUSES = note("refuses", &["order", "ahead"], OVERLOAD, Plain),
    SKIPS = note("skips", &["order"], OVERLOAD, Plain),
    RECOGNISES = note("recognises", &["order"], KEYS, Plain),
    HAS_CALL = note("has-call", &["order"], KEYS, Detail),
    FORGETS_KEYS = note("forgets-keys", &[], KEYS, Disturbance),
} }

table! { request: RequestKind {
    PAY = request("pay", &[]),
} }

table! { answer: AnswerKind {
    PAID = AnswerKind { id: "paid", done: true },
    GIVEN_UP = AnswerKind { id: "given-up", done: false },
    ASK_CALLER = AnswerKind { id: "ask-caller", done: false },
} }

table! { property: PropertyKind {
    PAID_ONCE = property("paid-once", KEYS),
    PAID_IF_ANSWERED = property("paid-if-answered", EXCHANGE),
    ANSWERED_IN_TIME = property("answered-in-time", EXCHANGE),
} }

/// What is measured in a run.
pub(super) const METRICS: &[Metric] = &[
    metric("mean_latency_ms", MetricDefinition::ClientLatency),
    metric("repeated_calls", MetricDefinition::NoteCount(&[note::CALLS_AGAIN])),
    metric("payments", MetricDefinition::NoteCount(&[note::PAYS])),
];
