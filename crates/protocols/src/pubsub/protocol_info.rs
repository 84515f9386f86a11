//! The tables with which the protocol describes itself.

use crate::shared::declare::protocol_info_rows::{
    message, metric, note, property, request, role, table,
};
use Importance::{Detail, Disturbance, Plain};
use faultline_kernel::{
    AnswerKind, ExchangeRole, Importance, MessageKind, MessageShape, Metric, MetricDefinition,
    NoteKind, PropertyKind, ProtocolInfo, RequestKind, RoleKind, RoleShape, TimerKind,
};

const DECOUPLING: &str = "Eugster and others 2003, the basic interaction scheme";
const LEVELS: &str = "MQTT 5.0 §4.3";
const RETRY: &str = "MQTT 3.1 §4.2";
const TOPICS: &str = "MQTT 5.0 §4.7";
const SESSIONS: &str = "MQTT 5.0 §4.1";
const ORDER: &str = "MQTT 5.0 §4.6";
const HANDSHAKE: &str = "MQTT 5.0 §4.3.3";
const RETAINED: &str = "MQTT 5.0 §3.3.1";

pub(super) const INFO: ProtocolInfo = ProtocolInfo {
    id: "pubsub",
    version: 2,
    sources: &[
        "Patrick Th. Eugster, Pascal A. Felber, Rachid Guerraoui and Anne-Marie Kermarrec, \"The \
         many faces of publish/subscribe\", 2003.",
        "Andrew Banks, Ed Briggs, Ken Borgendale and Rahul Gupta (editors), \"MQTT version 5.0\", \
         2019.",
        "IBM and Eurotech, \"MQTT V3.1 protocol specification\", 2010.",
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
    PUBLISHER = role("publisher", RoleShape::Square),
    BROKER = role("broker", RoleShape::Diamond),
    UNKNOWN = role("not-subscribed", RoleShape::Dashed),
    IDLE = role("idle", RoleShape::Plain),
    BUSY = role("busy", RoleShape::Filled),
} }

table! { message: MessageKind {
    SUBSCRIBE = message("subscribe", MessageShape::Round, 'S', ExchangeRole::Request),
    SUBSCRIBED = message("subscribed", MessageShape::Round, 'S', ExchangeRole::Reply),
    PUBLISH = message("publish", MessageShape::Square, 'E', ExchangeRole::Request),
    STORED = message("stored", MessageShape::Square, 'A', ExchangeRole::Reply),
    DELIVER = message("deliver", MessageShape::Diamond, 'E', ExchangeRole::Request),
    ACKNOWLEDGE = message("acknowledge", MessageShape::Diamond, 'A', ExchangeRole::Reply),
    NO_SESSION = message("no-session", MessageShape::Round, 'S', ExchangeRole::Refusal),
    RELEASE = message("release", MessageShape::Triangle, 'R', ExchangeRole::Request),
    COMPLETE = message("complete", MessageShape::Triangle, 'C', ExchangeRole::Reply),
} }

table! { timer: TimerKind {
    RETRY = TimerKind { id: "retry", shown: false },
    WORK = TimerKind { id: "work", shown: true },
    SUBSCRIBE = TimerKind { id: "subscribe", shown: false },
} }

table! { note: NoteKind {
    PUBLISHES = note("publishes", &["event", "topic"], DECOUPLING, Plain),
    SENDS_AGAIN = note("sends-again", &["receiver", "event", "waited"], RETRY, Plain),
    ADDS_SUBSCRIBER = note("adds-subscriber", &["subscriber", "filter"], TOPICS, Plain),
    HAS_RETAINED = note("has-retained", &["subscriber", "topic", "event"], RETAINED, Plain),
    PASSES_ON = note("passes-on", &["event", "topic", "count"], DECOUPLING, Plain),
    PASSES_TO_ALL = note("passes-to-all", &["event", "topic", "count"], TOPICS, Disturbance),
    RECOGNISES = note("recognises", &["event"], LEVELS, Plain),
    PROCESSES = note("processes", &["event", "topic"], DECOUPLING, Plain),
    PROCESSES_AGAIN = note("processes-again", &["event", "topic"], LEVELS, Disturbance),
    ACKNOWLEDGES_EARLY = note("acknowledges-early", &["event"], SESSIONS, Disturbance),
    FORGETS_NUMBERS = note("forgets-numbers", &[], LEVELS, Detail),
    HOLDS_BACK = note("holds-back", &["event", "topic"], ORDER, Plain),
    STOPS_WAITING = note("stops-waiting", &["event"], ORDER, Plain),
    IS_OVERTAKEN = note("is-overtaken", &["event", "topic"], ORDER, Plain),
    SUBSCRIBES_AGAIN = note("subscribes-again", &["broker"], SESSIONS, Disturbance),
    RELEASES = note("releases", &["receiver", "event"], HANDSHAKE, Plain),
    RELEASES_AGAIN = note("releases-again", &["receiver", "event", "waited"], HANDSHAKE, Plain),
} }

table! { request: RequestKind {
    ORDER = request("order", &[]),
    PAY = request("pay", &[]),
    SET_PRICE = request("set-price", &[]),
} }

table! { answer: AnswerKind {
    ACCEPTED = AnswerKind { id: "accepted", done: true },
    SENT = AnswerKind { id: "sent", done: true },
    ASK_PUBLISHER = AnswerKind { id: "ask-publisher", done: false },
} }

table! { property: PropertyKind {
    NOTHING_LOST = property("nothing-lost", LEVELS),
    PROCESSED_ONCE = property("processed-once", LEVELS),
    ONLY_SUBSCRIBED = property("only-subscribed", TOPICS),
    ARRIVES_IN_TIME = property("arrives-in-time", LEVELS),
    ORDER_KEPT = property("order-kept", ORDER),
} }

/// What is measured in a run.
pub(super) const METRICS: &[Metric] = &[
    metric("mean_latency_ms", MetricDefinition::ClientLatency),
    metric("sent_again", MetricDefinition::NoteCount(&[note::SENDS_AGAIN])),
    metric("processed_twice", MetricDefinition::NoteCount(&[note::PROCESSES_AGAIN])),
];
