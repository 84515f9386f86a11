//! The tables with which the protocol describes itself.

use crate::shared::declare::protocol_info_rows::{
    message, metric, note, property, request, role, table,
};
use Importance::{Decision, Detail, Disturbance, Plain};
use faultline_kernel::{
    AnswerKind, ExchangeRole, Importance, MessageKind, MessageShape, Metric, MetricDefinition,
    NoteKind, PropertyKind, ProtocolInfo, RequestKind, RoleKind, RoleShape, TimerKind,
};

const RESOLVING: &str = "RFC 1034 §5.3.3, the algorithm of a resolver";
const ANSWERING: &str = "RFC 1034 §4.3.2, the algorithm of a name server";
const TTL: &str = "RFC 1034 §3.6, time to live";
const NEGATIVE: &str = "RFC 2308, caching negative answers";
const FORGERY: &str = "RFC 5452 §9.1, query matching rules";

pub(super) const INFO: ProtocolInfo = ProtocolInfo {
    id: "dns",
    version: 2,
    sources: &[
        "Paul Mockapetris, \"Domain names: concepts and facilities\", RFC 1034, 1987.",
        "Paul Mockapetris, \"Domain names: implementation and specification\", RFC 1035, 1987.",
        "Mark Andrews, \"Negative caching of DNS queries (DNS NCACHE)\", RFC 2308, 1998.",
        "Bert Hubert and Remco van Mook, \"Measures for making DNS more resilient against forged \
         answers\", RFC 5452, 2009.",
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
    RESOLVER = role("resolver", RoleShape::Plain),
    ASKING = role("asking", RoleShape::Dashed),
    ROOT = role("root", RoleShape::Hexagon),
    ORG = role("org", RoleShape::Hexagon),
    EXAMPLE = role("example", RoleShape::Hexagon),
    STRANGER = role("stranger", RoleShape::Diamond),
} }

table! { message: MessageKind {
    QUESTION = message("question", MessageShape::Diamond, 'Q', ExchangeRole::Request),
    REFERRAL = message("referral", MessageShape::Diamond, 'R', ExchangeRole::Reply),
    ADDRESS = message("address", MessageShape::Square, 'A', ExchangeRole::Reply),
    NO_SUCH_NAME = message("no-such-name", MessageShape::Square, 'N', ExchangeRole::Refusal),
} }

table! { timer: TimerKind {
    EXPIRE = TimerKind { id: "expire", shown: true },
    RETRY = TimerKind { id: "retry", shown: false },
    FORGE = TimerKind { id: "forge", shown: false },
} }

table! { note: NoteKind {
    ASKS = note("asks", &["server", "zone", "name"], RESOLVING, Plain),
    ASKS_AGAIN = note("asks-again", &["server", "name"], RESOLVING, Detail),
    IS_REFERRED = note("is-referred", &["server", "zone"], ANSWERING, Plain),
    LEARNS = note("learns", &["name", "ttl", "address", "took"], TTL, Decision),
    LEARNS_NONE = note("learns-none", &["name", "ttl", "address", "took"], NEGATIVE, Decision),
    REMEMBERS = note("remembers", &["name", "address"], TTL, Plain),
    REMEMBERS_NONE = note("remembers-none", &["name"], NEGATIVE, Plain),
    JOINS = note("joins", &["name"], RESOLVING, Detail),
    FORGETS = note("forgets", &["name"], TTL, Plain),
    SETS = note("sets", &["name", "address"], ANSWERING, Decision),
    IGNORES = note("ignores", &[], FORGERY, Detail),
    FORGES = note("forges", &["count", "name"], FORGERY, Disturbance),
} }

table! { request: RequestKind {
    FIND = request("find", &["name"]),
    SET = request("set", &["name", "address"]),
} }

table! { answer: AnswerKind {
    FOUND = AnswerKind { id: "found", done: true },
    NO_SUCH_NAME = AnswerKind { id: "no-such-name", done: true },
    SET = AnswerKind { id: "set", done: true },
    ASK_RESOLVER = AnswerKind { id: "ask-resolver", done: false },
    ASK_OWNER = AnswerKind { id: "ask-owner", done: false },
} }

table! { property: PropertyKind {
    NEVER_TOO_OLD = property("never-too-old", TTL),
    FROM_THE_OWNER = property("from-the-owner", FORGERY),
    ANSWERED_IN_TIME = property("answered-in-time", RESOLVING),
} }

/// What is measured in a run.
pub(super) const METRICS: &[Metric] = &[
    metric("mean_latency_ms", MetricDefinition::ClientLatency),
    metric("questions", MetricDefinition::NoteCount(&[note::ASKS, note::ASKS_AGAIN])),
];
