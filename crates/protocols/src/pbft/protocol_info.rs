//! The tables with which the protocol describes itself.

use faultline_kernel::tables::*;

const CLIENT: &str = "Castro and Liskov 1999 §4.1";
const PHASES: &str = "Castro and Liskov 1999 §4.2";
const CHECKPOINTS: &str = "Castro and Liskov 1999 §4.3";
const VIEW_CHANGE: &str = "Castro and Liskov 1999 §4.4";
const LIVENESS: &str = "Castro and Liskov 1999 §4.5.2";
const TRAITORS: &str = "Castro and Liskov 1999 §2";

pub(super) const INFO: ProtocolInfo = ProtocolInfo {
    id: "pbft",
    version: 2,
    sources: &["Miguel Castro and Barbara Liskov, \"Practical Byzantine fault tolerance\", 1999."],
    ..ProtocolInfo::tables_of::<super::Pbft>(role::ROWS, note::ROWS, property::ROWS)
};

table! { role: RoleKind {
    BACKUP = role("backup", RoleShape::Plain),
    // The page crowns a leader only.
    PRIMARY = role("leader", RoleShape::Crowned),
    CHANGING = role("changing", RoleShape::Dashed),
    TRAITOR = role("traitor", RoleShape::Diamond),
    CLIENT = role("client", RoleShape::Square),
} }

table! { note: NoteKind {
    ASKS = note("asks", &["command", "primary"], CLIENT, Plain),
    ASKS_ALL = note("asks-all", &["waited", "command"], CLIENT, Plain),
    BELIEVES = note("believes", &["count", "command"], CLIENT, Decision),
    BELIEVES_FIRST = note("believes-first", &["command", "replica"], CLIENT, Disturbance),
    PASSES_ON = note("passes-on", &["command", "primary"], CLIENT, Plain),
    REPEATS_REPLY = note("repeats-reply", &["command", "whom"], CLIENT, Detail),
    PROPOSES = note("proposes", &["command", "number"], PHASES, Plain),
    ACCEPTS = note("accepts", &["primary", "command", "number"], PHASES, Plain),
    FINDS_CONTRADICTION =
        note("finds-contradiction", &["primary", "number", "command", "known"], PHASES, Plain),
    PREPARES = note("prepares", &["count", "command", "number"], PHASES, Plain),
    COMMITS = note("commits", &["count", "command", "number"], PHASES, Plain),
    EXECUTES = note("executes", &["command", "number", "whom", "repeated"], PHASES, Plain),
    EXECUTES_EARLY = note("executes-early", &["command", "number"], PHASES, Disturbance),
    TAKES_CHECKPOINT = note("takes-checkpoint", &["number"], CHECKPOINTS, Detail),
    HAS_STABLE_CHECKPOINT = note("has-stable", &["count", "number"], CHECKPOINTS, Detail),
    TAKES_STATE = note("takes-state", &["number"], CHECKPOINTS, Plain),
    SUSPECTS_PRIMARY = note("suspects", &["waited", "old", "view"], VIEW_CHANGE, Disturbance),
    WAITS_FOR_VIEW = note("waits-for-view", &["waited", "old", "view"], LIVENESS, Disturbance),
    JOINS_VIEW_CHANGE = note("joins", &["count", "view"], LIVENESS, Plain),
    BEGINS_VIEW = note("begins-view", &["count", "view"], VIEW_CHANGE, Leadership),
    ENTERS_VIEW = note("enters-view", &["view", "primary"], VIEW_CHANGE, Plain),
    CARRIES_OVER = note("carries-over", &["number", "command", "view"], VIEW_CHANGE, Plain),
    FILLS = note("fills", &["number"], VIEW_CHANGE, Plain),
    LIES_ABOUT_NUMBER = note("lies-about-number", &["whom", "command", "number"], TRAITORS, Plain),
    CONFIRMS = note("confirms", &["whom", "command", "number"], TRAITORS, Detail),
    LIES_TO_CLIENT = note("lies-to-client", &["whom", "value"], TRAITORS, Plain),
} }

table! { property: PropertyKind {
    SAME_ORDER = property("same-order", "Castro and Liskov 1999 §4.5.1"),
    RIGHT_ANSWERS = property("right-answers", CLIENT),
    ANSWERED_IN_TIME = property("answered-in-time", LIVENESS),
} }

pub(super) const METRICS: &[Metric] = &[
    metric("mean_latency_ms", MetricDefinition::ClientLatency),
    metric("messages_per_request", MetricDefinition::MessagesPerNote(&[note::BELIEVES])),
    metric("view_changes", MetricDefinition::NoteCount(&[note::BEGINS_VIEW])),
];
