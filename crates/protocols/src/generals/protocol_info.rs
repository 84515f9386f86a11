//! The tables with which the protocol describes itself.

use crate::shared::declare::protocol_info_rows::{
    message, metric, note, property, request, role, table,
};
use Importance::{Decision, Disturbance, Plain};
use faultline_kernel::{
    AnswerKind, ExchangeRole, Importance, MessageKind, MessageShape, Metric, MetricDefinition,
    NoteKind, PropertyKind, ProtocolInfo, RequestKind, RoleKind, RoleShape, TimerKind,
};

const PARADOX: &str = "Gray 1978, the generals paradox";

pub(super) const INFO: ProtocolInfo = ProtocolInfo {
    id: "generals",
    version: 1,
    sources: &[
        "Eralp A. Akkoyunlu, Kattamuri Ekanadham and Richard V. Huber, \"Some constraints and \
         tradeoffs in the design of network communications\", 1975.",
        "Jim Gray, \"Notes on data base operating systems\", 1978.",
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
    UNSURE = role("unsure", RoleShape::Dashed),
    READY = role("ready", RoleShape::Plain),
    ATTACKS = role("attacks", RoleShape::Filled),
    STAYS = role("stays", RoleShape::Plain),
} }

table! { message: MessageKind {
    PLAN = message("plan", MessageShape::Diamond, 'A', ExchangeRole::Request),
    CONFIRMATION = message("confirmation", MessageShape::Diamond, 'C', ExchangeRole::Reply),
} }

table! { timer: TimerKind {
    ATTACK = TimerKind { id: "attack", shown: true },
} }

table! { note: NoteKind {
    PLANS = note("plans", &["after"], PARADOX, Plain),
    LEARNS_PLAN = note("learns-plan", &["left"], PARADOX, Plain),
    IS_CONFIRMED = note("is-confirmed", &["confirmations", "wanted"], PARADOX, Plain),
    COMES_TOO_LATE = note("comes-too-late", &[], PARADOX, Disturbance),
    ATTACKS = note("attacks", &[], PARADOX, Decision),
    STAYS = note("stays", &["confirmations", "wanted"], PARADOX, Decision),
} }

table! { request: RequestKind {
    TAKE_CITY = request("take-city", &[]),
} }

table! { answer: AnswerKind {
    ATTACKS = AnswerKind { id: "attacks", done: true },
    STAYS = AnswerKind { id: "stays", done: false },
    BUSY = AnswerKind { id: "busy", done: false },
    NOT_FIRST = AnswerKind { id: "not-first", done: false },
} }

table! { property: PropertyKind {
    BOTH_OR_NEITHER = property("both-or-neither", PARADOX),
    ATTACK_IF_ALL_ARRIVE = property("attack-if-all-arrive", PARADOX),
} }

pub(super) const METRICS: &[Metric] = &[
    metric("plans", MetricDefinition::NoteCount(&[note::PLANS])),
    metric("attacks", MetricDefinition::NoteCount(&[note::ATTACKS])),
];
