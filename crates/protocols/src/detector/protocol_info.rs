//! The tables of the protocol: every id names a text in `en.ftl`.

use crate::shared::declare::protocol_info_rows::{
    message, metric, note, property, request, role, routine, table,
};
use Importance::{Decision, Detail, Disturbance, Plain};
use faultline_kernel::{
    AnswerKind, ExchangeRole, Importance, MessageKind, MessageShape, Metric, MetricDefinition,
    NoteKind, PropertyKind, ProtocolInfo, RequestKind, RoleKind, RoleShape, TimerKind,
};

const TIMEOUTS: &str = "φ accrual: heartbeats and timeouts";
const PHI: &str = "φ accrual: calculating φ";
const NUMBERS: &str = "φ accrual: sequence numbers";

pub(super) const INFO: ProtocolInfo = ProtocolInfo {
    id: "detector",
    version: 2,
    sources: &["Naohiro Hayashibara, Xavier Défago, Rami Yared and Takuya Katayama, \"The φ \
                accrual failure detector\", 2004."],
    roles: role::ROWS,
    messages: message::ROWS,
    timers: timer::ROWS,
    notes: note::ROWS,
    requests: request::ROWS,
    answers: answer::ROWS,
    properties: property::ROWS,
};

table! { role: RoleKind {
    TRUSTING = role("trusting", RoleShape::Plain),
    SUSPICIOUS = role("suspicious", RoleShape::Dashed),
} }

table! { message: MessageKind {
    HEARTBEAT = routine(message("heartbeat", MessageShape::Round, 'H', ExchangeRole::Request)),
} }

table! { timer: TimerKind {
    SEND_HEARTBEAT = TimerKind { id: "beat", shown: false },
    SILENCE_TIMEOUT = TimerKind { id: "watch", shown: true },
} }

table! { note: NoteKind {
    SUSPECTS = note("suspects", &["about", "silence"], TIMEOUTS, Disturbance),
    SUSPECTS_BY_PHI = note("suspects-by-phi", &["about", "silence", "phi"], PHI, Disturbance),
    TRUSTS_AGAIN = note("was-wrong", &["about", "silence"], "φ accrual: accuracy", Decision),
    HAS_RESTARTED = note("is-back", &["about"], "φ accrual: sampling window", Plain),
    IGNORES_OLD = note("ignores-old", &["about", "number"], NUMBERS, Detail),
    ACCEPTS_OLD = note("accepts-old", &["about", "number"], NUMBERS, Disturbance),
} }

table! { request: RequestKind {
    ANY_SUSPECTED = request("ask", &[]),
} }

table! { answer: AnswerKind {
    NONE_SUSPECTED = AnswerKind { id: "none", done: true },
    SOME_SUSPECTED = AnswerKind { id: "some", done: true },
} }

table! { property: PropertyKind {
    CRASH_SUSPECTED = property("crash-suspected", "φ accrual: completeness"),
    FRESH_HEARTBEATS = property("fresh-heartbeats", NUMBERS),
} }

/// What is counted of a run, beside what is counted for every protocol.
pub(super) const METRICS: &[Metric] = &[
    metric(
        "first_detection",
        MetricDefinition::DetectionTime(&[note::SUSPECTS, note::SUSPECTS_BY_PHI], "heartbeat_ms"),
    ),
    metric("load", MetricDefinition::MessagesPerPeriod("heartbeat_ms")),
    metric(
        "false_suspicions",
        MetricDefinition::FalsePositives(&[note::SUSPECTS, note::SUSPECTS_BY_PHI]),
    ),
];
