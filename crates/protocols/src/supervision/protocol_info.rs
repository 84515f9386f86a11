//! The tables with which the protocol describes itself.

use faultline_kernel::tables::*;

const ACTORS: &str = "Hewitt, Bishop and Steiger 1973";
const STRATEGY: &str = "OTP design principles, restart strategy";
const INTENSITY: &str = "OTP design principles, maximum restart intensity";
const SHUTDOWN: &str = "OTP design principles, child specification";
const CRASH: &str = "Armstrong 2003";
const FAIL_STOP: &str = "Schlichting and Schneider 1983";

pub(super) const INFO: ProtocolInfo = ProtocolInfo {
    id: "supervision",
    version: 2,
    sources: &[
        "Carl Hewitt, Peter Bishop and Richard Steiger, \"A universal modular ACTOR formalism for \
         artificial intelligence\", 1973.",
        "Gul Agha, \"Actors: a model of concurrent computation in distributed systems\", 1986.",
        "Joe Armstrong, \"Making reliable distributed systems in the presence of software \
         errors\", 2003.",
        "Ericsson, \"Erlang/OTP design principles\", the chapter on supervisors.",
        "Richard D. Schlichting and Fred B. Schneider, \"Fail-stop processors: an approach to \
         designing fault-tolerant computing systems\", 1983.",
    ],
    ..ProtocolInfo::tables_of::<super::Supervision>(role::ROWS, note::ROWS, property::ROWS)
};

table! { role: RoleKind {
    SUPERVISOR = role("supervisor", RoleShape::Hexagon),
    IDLE = role("idle", RoleShape::Plain),
    BUSY = role("busy", RoleShape::Filled),
    FAILED = role("failed", RoleShape::Dashed),
    STOPPED = role("stopped", RoleShape::Dashed),
} }

table! { note: NoteKind {
    STARTS = note("starts", &["actor"], STRATEGY, Plain),
    BEGINS = note("begins", &[], CRASH, Detail),
    WAITS_AFTER_CRASH = note("waits-after-crash", &["supervisor"], FAIL_STOP, Plain),
    ONE_FOR_ONE = note("one-for-one", &["actor"], STRATEGY, Disturbance),
    ONE_FOR_ALL = note("one-for-all", &["actor"], STRATEGY, Disturbance),
    REST_FOR_ONE = note("rest-for-one", &["actor"], STRATEGY, Disturbance),
    RESTARTS_ONE = note("restarts-one", &["actor"], STRATEGY, Disturbance),
    GIVES_UP = note("gives-up", &["actor", "failures", "period"], INTENSITY, Disturbance),
    ALL_STOPS = note("all-stops", &[], INTENSITY, Disturbance),
    IS_NOT_RUNNING = note("is-not-running", &["order"], CRASH, Detail),
    ADDRESS_IS_GONE = note("address-is-gone", &["sender", "order"], CRASH, Disturbance),
    FAILS = note("fails", &["order", "lost"], CRASH, Disturbance),
    PASSES_ON = note("passes-on", &["order", "next"], ACTORS, Plain),
    COMPLETES = note("completes", &["order"], ACTORS, Plain),
    CLEANS_UP = note("cleans-up", &["cleanup"], SHUTDOWN, Plain),
    KILLS = note("kills", &["actor", "waited"], SHUTDOWN, Disturbance),
    IS_KILLED = note("is-killed", &[], SHUTDOWN, Disturbance),
} }

table! { property: PropertyKind {
    STRATEGY_KEPT = property("strategy-kept", STRATEGY),
    GIVES_UP = property("gives-up", INTENSITY),
    RESTARTED_IN_TIME = property("restarted-in-time", CRASH),
} }

/// What is measured in a run.
pub(super) const METRICS: &[Metric] = &[
    metric("mean_latency_ms", MetricDefinition::ClientLatency),
    metric("failures", MetricDefinition::NoteCount(&[note::FAILS])),
    metric("starts", MetricDefinition::NoteCount(&[note::STARTS])),
    metric("supervisors_given_up", MetricDefinition::NoteCount(&[note::GIVES_UP])),
];
