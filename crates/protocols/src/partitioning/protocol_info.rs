//! The tables with which the protocol describes itself.

use faultline_kernel::tables::*;

const ROUTING: &str = "Kleppmann 2017, chapter 6, request routing";
const HASHING: &str = "Karger and others 1997, consistent hashing";
const MOVING: &str = "DeCandia and others 2007 §4.9, adding and removing nodes";
const MONOTONE: &str = "Karger and others 1997, monotonicity";

pub(super) const INFO: ProtocolInfo = ProtocolInfo {
    id: "partitioning",
    version: 2,
    sources: &[
        "David Karger, Eric Lehman, Tom Leighton, Rina Panigrahy, Matthew Levine and Daniel Lewin, \
         \"Consistent hashing and random trees\", 1997.",
        "David G. Thaler and Chinya V. Ravishankar, \"Using name-based mappings to increase hit \
         rates\", 1998.",
        "Giuseppe DeCandia and others, \"Dynamo: Amazon's highly available key-value store\", \
         2007.",
        "Martin Kleppmann, \"Designing data-intensive applications\", 2017.",
    ],
    ..ProtocolInfo::tables_of::<super::Partitioning>(role::ROWS, note::ROWS, property::ROWS)
};

table! { role: RoleKind {
    ROUTER = role("router", RoleShape::Diamond),
    SERVER = role("server", RoleShape::Plain),
    BUSY = role("busy", RoleShape::Filled),
    OUTSIDE = role("outside", RoleShape::Dashed),
} }

table! { note: NoteKind {
    PASSES = note("passes", &["key", "server"], ROUTING, Detail),
    HOLDS = note("holds", &["key", "server"], MOVING, Plain),
    HAS_MOVED = note("has-moved", &["server", "key"], MOVING, Detail),
    MISSES = note("misses", &["server", "key"], MOVING, Disturbance),
    ADDS = note("adds", &["server", "count"], MOVING, Plain),
    REMOVES = note("removes", &["server", "count"], MOVING, Plain),
    GIVES = note("gives", &["count", "server"], MOVING, Plain),
    DELETES_EARLY = note("deletes-early", &[], MOVING, Disturbance),
    KEEPS_COPIES = note("keeps-copies", &["server"], MOVING, Disturbance),
    CHANGED = note("changed", &["moved", "keys", "count"], MOVING, Decision),
    ASKS_FOR_LISTS = note("asks-for-lists", &[], ROUTING, Disturbance),
    LEARNS_LIST = note("learns-list", &["count"], ROUTING, Plain),
    HOLDS_ALL = note("holds-all", &["key"], ROUTING, Plain),
} }

table! { property: PropertyKind {
    ONE_OWNER = property("one-owner", HASHING),
    ONLY_WHAT_MUST = property("only-what-must", MONOTONE),
    NEVER_LOST = property("never-lost", MOVING),
    FOUND = property("found", MOVING),
    ENDS_IN_TIME = property("ends-in-time", MOVING),
} }

/// What is measured in a run.
pub(super) const METRICS: &[Metric] = &[
    metric("moved_keys", MetricDefinition::MeanArgument(note::CHANGED, 0)),
    metric("mean_latency_ms", MetricDefinition::ClientLatency),
];
