//! The tables with which the protocol describes itself.

use faultline_kernel::tables::*;

const LEASES: &str = "Gray and Cheriton 1989, leases";
const RECOVERY: &str = "Gray and Cheriton 1989, recovery of the server";
const SEQUENCERS: &str = "Burrows 2006 §2.4, sequencers; Kleppmann 2016, fencing tokens";
const PAUSES: &str = "Kleppmann 2016, pauses between the check and the write";
const WORK: &str = "Gray and others 1976, lost updates";
const COMPARE_AND_SET: &str = "Herlihy 1991, compare-and-swap";

pub(super) const INFO: ProtocolInfo = ProtocolInfo {
    id: "locks",
    version: 2,
    sources: &[
        "Jim Gray, Raymond Lorie, Gianfranco Putzolu and Irving Traiger, \"Granularity of locks \
         and degrees of consistency in a shared data base\", 1976.",
        "Cary G. Gray and David R. Cheriton, \"Leases: an efficient fault-tolerant mechanism for \
         distributed file cache consistency\", 1989.",
        "Maurice Herlihy, \"Wait-free synchronization\", 1991.",
        "Mike Burrows, \"The Chubby lock service for loosely-coupled distributed systems\", 2006.",
        "Martin Kleppmann, \"How to do distributed locking\", 2016.",
    ],
    ..ProtocolInfo::tables_of::<super::Locks>(role::ROWS, note::ROWS, property::ROWS)
};

table! { role: RoleKind {
    LOCK_IS_FREE = role("lock-is-free", RoleShape::Square),
    LOCK_IS_LENT = role("lock-is-lent", RoleShape::Square),
    STORE = role("store", RoleShape::Hexagon),
    IDLE = role("idle", RoleShape::Plain),
    WAITING = role("waiting", RoleShape::Dashed),
    HOLDER = role("holder", RoleShape::Filled),
    WORKING = role("working", RoleShape::Dashed),
} }

table! { note: NoteKind {
    ASKS_FOR_LOCK = note("asks-for-lock", &[], LEASES, Detail),
    GRANTS = note("grants", &["to", "token", "lease"], LEASES, Plain),
    IS_TAKEN = note("is-taken", &["holder", "of"], LEASES, Detail),
    HAS_LOCK = note("has-lock", &["token", "left"], LEASES, Plain),
    IS_RELEASED = note("is-released", &["holder"], LEASES, Plain),
    LEASE_ENDS = note("lease-ends", &["holder"], LEASES, Disturbance),
    WAITS_AFTER_RESTART = note("waits-after-restart", &["holder", "lease"], RECOVERY, Plain),
    FORGETS_LEASE = note("forgets-lease", &["holder"], RECOVERY, Disturbance),
    WORKS = note("works", &["value"], WORK, Plain),
    FINDS_LEASE_VALID = note("finds-lease-valid", &["left"], PAUSES, Plain),
    LEASE_IS_OVER = note("lease-is-over", &[], LEASES, Disturbance),
    STORES = note("stores", &["value", "of"], WORK, Decision),
    REFUSES_TOKEN = note("refuses-token", &["of", "token", "highest"], SEQUENCERS, Disturbance),
    ACCEPTS_OLD_TOKEN =
        note("accepts-old-token", &["of", "token", "highest"], SEQUENCERS, Disturbance),
    REFUSES_VALUE = note("refuses-value", &["of", "old", "value"], COMPARE_AND_SET, Disturbance),
    BEGINS_AGAIN = note("begins-again", &[], WORK, Plain),
    IGNORES_CHANGE = note("ignores-change", &["of", "old", "value"], WORK, Disturbance),
    GRANT_IS_LATE = note("grant-is-late", &["token", "waited"], LEASES, Disturbance),
} }

table! { property: PropertyKind {
    ONE_HOLDER = property("one-holder", "Gray and Cheriton 1989"),
    TOKENS_RISE = property("tokens-rise", "Kleppmann 2016, fencing tokens"),
    NO_LOST_UPDATE = property("no-lost-update", "Gray and others 1976, lost updates"),
    WORK_GOES_ON = property("work-goes-on", "Gray and Cheriton 1989"),
} }

/// What is measured in a run.
pub(super) const METRICS: &[Metric] = &[
    metric("latency_ms", MetricDefinition::ClientLatency),
    metric("additions", MetricDefinition::NoteCount(&[note::STORES])),
    metric("refused", MetricDefinition::NoteCount(&[note::REFUSES_TOKEN, note::REFUSES_VALUE])),
];
