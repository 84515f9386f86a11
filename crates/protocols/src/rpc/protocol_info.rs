//! The tables with which the protocol describes itself.

use faultline_kernel::tables::*;

const EXCHANGE: &str = "Birrell and Nelson 1984, the packet-level transport protocol";
const RETRIES: &str = "Brooker 2015";
const KEYS: &str = "Featonby 2021";
const OVERLOAD: &str = "Bronson and others 2021, retries";

pub(super) const INFO: ProtocolInfo = ProtocolInfo {
    id: "rpc",
    version: 2,
    sources: &[
        "Andrew D. Birrell and Bruce Jay Nelson, \"Implementing remote procedure calls\", 1984.",
        "Marc Brooker, \"Exponential backoff and jitter\", 2015.",
        "Malcolm Featonby, \"Making retries safe with idempotent APIs\", 2021.",
        "Nathan Bronson, Abutalib Aghayev, Aleksey Charapko and Timothy Zhu, \"Metastable failures \
         in distributed systems\", 2021.",
    ],
    ..ProtocolInfo::tables_of::<super::RemoteCalls>(role::ROWS, note::ROWS, property::ROWS)
};

table! { role: RoleKind {
    IDLE = role("idle", RoleShape::Plain),
    WAITING = role("waiting", RoleShape::Dashed),
    SERVER = role("server", RoleShape::Hexagon),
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
