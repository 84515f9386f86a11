//! The tables with which the protocol describes itself.

use faultline_kernel::tables::*;

const VOTING: &str = "Gifford 1979, read and write quorums";
const WRITE_BACK: &str = "Attiya, Bar-Noy and Dolev 1995, the reader writes back";
const WRITERS: &str = "Lynch and Shvartsman 1997, the query phase of a write";
const VERSIONS: &str = "DeCandia and others 2007 §4.4";
const REQUESTS: &str = "DeCandia and others 2007 §4.5";
const READ_REPAIR: &str = "DeCandia and others 2007 §5";
const HINTS: &str = "DeCandia and others 2007 §4.6";

pub(super) const INFO: ProtocolInfo = ProtocolInfo {
    id: "leaderless",
    version: 2,
    sources: &[
        "David K. Gifford, \"Weighted voting for replicated data\", 1979.",
        "Leslie Lamport, \"On interprocess communication\", 1986.",
        "Hagit Attiya, Amotz Bar-Noy and Danny Dolev, \"Sharing memory robustly in \
         message-passing systems\", 1995.",
        "Nancy Lynch and Alexander Shvartsman, \"Robust emulation of shared memory using dynamic \
         quorum-acknowledged broadcasts\", 1997.",
        "Giuseppe DeCandia and others, \"Dynamo: Amazon's highly available key-value store\", \
         2007.",
        "Nuno Preguiça and others, \"Dotted version vectors: logical clocks for optimistic \
         replication\", 2010.",
        "Peter Bailis and others, \"Probabilistically bounded staleness for practical partial \
         quorums\", 2012.",
    ],
    ..ProtocolInfo::tables_of::<super::Leaderless>(role::ROWS, note::ROWS, property::ROWS)
};

table! { role: RoleKind {
    REPLICA = role("replica", RoleShape::Plain),
    COORDINATOR = role("coordinator", RoleShape::Dashed),
    STAND_IN = role("stand-in", RoleShape::Hexagon),
} }

table! { note: NoteKind {
    ASKS_TO_READ = note("asks-to-read", &["key", "enough"], VOTING, Plain),
    ASKS_FOR_VERSIONS = note("asks-for-versions", &["key", "enough"], WRITERS, Plain),
    FINDS = note("finds", &["count", "copy"], VOTING, Plain),
    WRITES = note("writes", &["copy", "version", "enough"], VOTING, Plain),
    WRITES_BY_CLOCK = note("writes-by-clock", &["copy", "time", "enough"], REQUESTS, Plain),
    WRITES_BACK = note("writes-back", &["copy", "count"], WRITE_BACK, Plain),
    IS_STORED = note("is-stored", &["count", "copy"], VOTING, Decision),
    LACKS_QUORUM =
        note("lacks-quorum", &["waited", "count", "enough", "other"], REQUESTS, Disturbance),
    IGNORES_OLDER = note("ignores-older", &["older", "copy"], VERSIONS, Plain),
    KEEPS_SIBLINGS = note("keeps-siblings", &["copy", "count"], VERSIONS, Disturbance),
    REPAIRS = note("repairs", &["replica", "copy"], READ_REPAIR, Plain),
    HANDS_OFF = note("hands-off", &["replica", "copy"], HINTS, Detail),
    ASKS_STAND_IN = note("asks-stand-in", &["replica", "other"], HINTS, Disturbance),
    STANDS_IN = note("stands-in", &["replica", "copy"], HINTS, Plain),
} }

table! { property: PropertyKind {
    FRESH_READS = property("fresh-reads", "Gifford 1979; Lamport 1986, regular registers"),
    READS_GO_FORWARD = property("reads-go-forward", "Lamport 1986, atomic registers"),
    ALL_AGREE = property("all-agree", "DeCandia and others 2007, eventual consistency"),
    ALL_ANSWERED = property("all-answered", "Attiya, Bar-Noy and Dolev 1995"),
} }

/// What is measured in a run.
pub(super) const METRICS: &[Metric] = &[
    metric("latency_ms", MetricDefinition::ClientLatency),
    metric("no_quorum", MetricDefinition::NoteCount(&[note::LACKS_QUORUM])),
    metric("read_repairs", MetricDefinition::NoteCount(&[note::REPAIRS])),
];
