//! The tables with which the protocol describes itself.

use faultline_kernel::tables::*;

const REPLACEMENT: &str = "Belady 1966, replacement algorithms";
const EXPIRY: &str = "RFC 9111, freshness";
const EDGES: &str = "Nygren, Sitaraman and Sun 2010";
const LEASES: &str = "Nishtala and others 2013, leases";
const WRITES: &str = "Hennessy and Patterson, write strategies of caches";

pub(super) const INFO: ProtocolInfo = ProtocolInfo {
    id: "cache",
    version: 2,
    sources: &[
        "László A. Belady, \"A study of replacement algorithms for a virtual-storage computer\", \
         1966.",
        "László A. Belady, Robert A. Nelson and Gerald S. Shedler, \"An anomaly in space-time \
         characteristics of certain programs running in a paging machine\", 1969.",
        "Erik Nygren, Ramesh K. Sitaraman and Jennifer Sun, \"The Akamai network: a platform for \
         high-performance internet applications\", 2010.",
        "Rajesh Nishtala and others, \"Scaling Memcache at Facebook\", 2013.",
        "Roy T. Fielding, Mark Nottingham and Julian Reschke (editors), \"HTTP caching\", \
         RFC 9111, 2022.",
        "John L. Hennessy and David A. Patterson, \"Computer architecture: a quantitative \
         approach\".",
    ],
    ..ProtocolInfo::tables_of::<super::Caching>(role::ROWS, note::ROWS, property::ROWS)
};

table! { role: RoleKind {
    ORIGIN = role("origin", RoleShape::Hexagon),
    EDGE = role("edge", RoleShape::Plain),
    ASKING = role("asking", RoleShape::Dashed),
} }

table! { note: NoteKind {
    HITS = note("hits", &["page", "version"], EDGES, Plain),
    MISSES = note("misses", &["page"], EDGES, Plain),
    JOINS = note("joins", &["page"], LEASES, Plain),
    ASKS_AGAIN = note("asks-again", &["page"], EDGES, Detail),
    REMOVES_OLDEST = note("removes-oldest", &["page", "for"], REPLACEMENT, Plain),
    REMOVES_UNUSED = note("removes-unused", &["page", "for"], REPLACEMENT, Plain),
    EXPIRES = note("expires", &["page"], EXPIRY, Plain),
    RENEWS = note("renews", &["page"], EXPIRY, Disturbance),
    PURGES = note("purges", &["page"], EDGES, Plain),
    CHANGES = note("changes", &["page", "version"], WRITES, Decision),
    WRITES_THROUGH = note("writes-through", &["page"], WRITES, Detail),
    WRITES_BACK = note("writes-back", &["page"], WRITES, Disturbance),
    OWN_CHANGE = note("own-change", &["page"], WRITES, Detail),
    LACKS_LEASE = note("lacks-lease", &["page"], LEASES, Plain),
} }

table! { property: PropertyKind {
    NEVER_TOO_OLD = property("never-too-old", EXPIRY),
    CHANGES_SURVIVE = property("changes-survive", WRITES),
    ANSWERED_IN_TIME = property("answered-in-time", EDGES),
} }

/// What is measured in a run.
pub(super) const METRICS: &[Metric] = &[
    metric("mean_latency_ms", MetricDefinition::ClientLatency),
    metric("hits", MetricDefinition::NoteCount(&[note::HITS])),
    metric("misses", MetricDefinition::NoteCount(&[note::MISSES])),
];
