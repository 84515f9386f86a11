//! The tables with which the protocol describes itself.

use crate::shared::declare::protocol_info_rows::{
    message, metric, note, property, request, role, routine, table,
};
use Importance::{Decision, Detail, Disturbance, Plain};
use faultline_kernel::{
    AnswerKind, ExchangeRole, Importance, MessageKind, MessageShape, Metric, MetricDefinition,
    NoteKind, PropertyKind, ProtocolInfo, RequestKind, RoleKind, RoleShape, TimerKind,
};

const LOOKUP: &str = "Stoica and others 2001, finding the successor of a key";
const STABILIZE: &str = "Stoica and others 2001, stabilization";
const FAILURES: &str = "Stoica and others 2001, successor lists";
const PREDECESSOR: &str = "Stoica and others 2003, checking the predecessor";
const JOIN: &str = "Zave 2017, joining";

pub(super) const INFO: ProtocolInfo = ProtocolInfo {
    id: "dht",
    version: 2,
    sources: &[
        "Ion Stoica, Robert Morris, David Karger, M. Frans Kaashoek and Hari Balakrishnan, \
         \"Chord: a scalable peer-to-peer lookup service for Internet applications\", 2001.",
        "Ion Stoica, Robert Morris, David Liben-Nowell, David R. Karger, M. Frans Kaashoek, Frank \
         Dabek and Hari Balakrishnan, \"Chord: a scalable peer-to-peer lookup protocol for \
         Internet applications\", 2003.",
        "Pamela Zave, \"Using lightweight modeling to understand Chord\", 2012.",
        "Pamela Zave, \"Reasoning about identifier spaces: how to make Chord correct\", 2017.",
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
    MEMBER = role("member", RoleShape::Plain),
    SEARCHING = role("searching", RoleShape::Filled),
    JOINING = role("joining", RoleShape::Dashed),
    OUTSIDE = role("outside", RoleShape::Diamond),
} }

table! { message: MessageKind {
    FIND = message("find", MessageShape::Square, 'F', ExchangeRole::Request),
    CLOSER = message("closer", MessageShape::Square, 'C', ExchangeRole::Reply),
    OWNER = message("owner", MessageShape::Square, 'O', ExchangeRole::Reply),
    ASK_NEIGHBOURS = upkeep("ask-neighbours", 'A', ExchangeRole::Request),
    NEIGHBOURS = upkeep("neighbours", 'A', ExchangeRole::Reply),
    NOTIFY = upkeep("notify", 'N', ExchangeRole::Request),
} }

/// What nodes send while they look after the ring.
const fn upkeep(id: &'static str, letter: char, exchange_role: ExchangeRole) -> MessageKind {
    routine(message(id, MessageShape::Round, letter, exchange_role))
}

table! { timer: TimerKind {
    STABILIZE = TimerKind { id: "stabilize", shown: false },
    ANSWER = TimerKind { id: "answer", shown: false },
} }

table! { note: NoteKind {
    ASKS = note("asks", &["next", "text"], LOOKUP, Plain),
    FINDS = note("finds", &["text", "owner", "hops", "repeated"], LOOKUP, Decision),
    NO_ANSWER = note("no-answer", &["of"], FAILURES, Disturbance),
    JOINS = note("joins", &["contact"], JOIN, Plain),
    JOINED = note("joined", &["successor"], JOIN, Decision),
    STARTS_RING = note("starts-ring", &[], JOIN, Decision),
    LOSES_RING = note("loses-ring", &[], FAILURES, Disturbance),
    NEW_SUCCESSOR = note("new-successor", &["new", "by"], STABILIZE, Plain),
    NEW_PREDECESSOR = note("new-predecessor", &["new"], STABILIZE, Detail),
    LOSES_SUCCESSOR = note("loses-successor", &["of", "next"], FAILURES, Disturbance),
    LOSES_PREDECESSOR = note("loses-predecessor", &["of"], PREDECESSOR, Detail),
    IGNORES_NEWCOMER = note("ignores-newcomer", &["new", "by"], STABILIZE, Disturbance),
    TRUSTS_PREDECESSOR = note("trusts-predecessor", &["of"], PREDECESSOR, Disturbance),
    WAITS_ON = note("waits-on", &["of"], FAILURES, Disturbance),
} }

table! { request: RequestKind {
    FIND = request("find", &["text", "position"]),
    JOIN = request("join", &[]),
} }

table! { answer: AnswerKind {
    FOUND = AnswerKind { id: "found", done: true },
    JOINED = AnswerKind { id: "joined", done: true },
    NOT_IN_RING = AnswerKind { id: "not-in-ring", done: false },
} }

table! { property: PropertyKind {
    ONE_RING = property("one-ring", "Zave 2012, eventual reachability"),
    RIGHT_OWNER = property("right-owner", "Stoica and others 2001, consistent hashing"),
    LOOKUPS_END = property("lookups-end", "Stoica and others 2001, lookups succeed"),
} }

pub(super) const METRICS: &[Metric] = &[
    metric("hops", MetricDefinition::MeanArgument(note::FINDS, 2)),
    metric("time_to_done_ms", MetricDefinition::ClientLatency),
    metric("no_answer", MetricDefinition::NoteCount(&[note::NO_ANSWER])),
];
