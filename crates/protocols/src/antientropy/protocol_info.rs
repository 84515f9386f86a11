//! The tables of the protocol: every id names a text in `en.ftl`.

use faultline_kernel::tables::*;

pub(super) const INFO: ProtocolInfo = ProtocolInfo {
    id: "antientropy",
    version: 2,
    sources: &[
        "Alan Demers, Dan Greene, Carl Hauser, Wes Irish, John Larson, Scott Shenker, Howard \
         Sturgis, Dan Swinehart and Doug Terry, \"Epidemic algorithms for replicated database \
         maintenance\", 1987.",
        "Ralph Merkle, \"A digital signature based on a conventional encryption function\", 1987.",
        "Giuseppe DeCandia and others, \"Dynamo: Amazon's highly available key-value store\", \
         2007.",
    ],
    ..ProtocolInfo::tables_of::<super::AntiEntropy>(role::ROWS, note::ROWS, property::ROWS)
};

// The role of a site is the kind of its latest version.
table! { role: RoleKind {
    EMPTY = role("empty", RoleShape::Plain),
    HOLDS_VALUE = role("holds", RoleShape::Square),
    DELETED = role("buried", RoleShape::Dashed),
} }

table! { note: NoteKind {
    WRITES = note("writes", &["key", "value", "ahead"], "Demers §1.1", Leadership),
    DELETES = note("deletes", &["key"], "Demers §2", Leadership),
    DELETES_WITHOUT_CERTIFICATE = note("deletes-barely", &["key"], "Demers §2", Leadership),
    COMPARES = note("compares", &["partner"], "Demers §1.3", Detail),
    AGREES = note("agrees", &["partner"], "Demers §1.3", Detail),
    DIFFERS = note("differs", &["partner", "sent", "wanted"], "Demers §1.3", Plain),
    TAKES = note("takes", &["key", "value", "from"], "Demers §1.3", Decision),
    TAKES_CERTIFICATE = note("takes-certificate", &["key", "from"], "Demers §2", Decision),
    TAKES_EARLIER = note("falls-back", &["key", "from"], "Demers §1.1", Disturbance),
    DISCARDS_CERTIFICATE = note("discards", &["key"], "Demers §2, §2.1", Disturbance),
    KEEPS_DORMANT = note("sleeps", &["key"], "Demers §2.1", Disturbance),
    AWAKENS_CERTIFICATE = note("awakens", &["key"], "Demers §2.1, §2.2", Disturbance),
    KEEPS = note("keeps", &["key", "from"], "Demers §1.1", Detail),
} }

table! { property: PropertyKind {
    LATEST_TIMESTAMP_WINS = property("newest-wins", "Demers §1.1"),
    DELETED_STAY_DELETED = property("dead-stay-dead", "Demers §2"),
    ONE_VERSION_PER_TIMESTAMP = property("one-version-per-stamp", "Demers §1.1"),
} }

/// The knob that is the unit of times in the metrics.
const ROUND: &str = knob_id::<super::Config>("round_ms");

/// What is counted of a run, beside what is counted for every protocol.
pub(super) const METRICS: &[Metric] = &[
    // The two kinds of `items`.
    metric("traffic", MetricDefinition::MessagesPerNode(&[4, 5])),
    metric("t_last", MetricDefinition::TimeToLast(note::WRITES, note::TAKES, ROUND, Audience::All)),
    metric("t_ave", MetricDefinition::MeanTime(note::WRITES, note::TAKES, ROUND, Audience::All)),
];
