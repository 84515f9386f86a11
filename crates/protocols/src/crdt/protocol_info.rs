//! The tables with which the protocol describes itself.

use faultline_kernel::tables::*;

const STATE_BASED: &str = "Shapiro and others 2011, state-based replication";
const OPERATION_BASED: &str = "Shapiro and others 2011, operation-based replication";
const SET: &str = "Shapiro and others 2011, the set with observed removals";

pub(super) const INFO: ProtocolInfo = ProtocolInfo {
    id: "crdt",
    version: 2,
    sources: &[
        "Marc Shapiro, Nuno Preguiça, Carlos Baquero and Marek Zawirski, \"Conflict-free \
         replicated data types\", 2011.",
        "Marc Shapiro, Nuno Preguiça, Carlos Baquero and Marek Zawirski, \"A comprehensive study \
         of convergent and commutative replicated data types\", 2011.",
        "Hyun-Gul Roh, Myeongjae Jeon, Jin-Soo Kim and Joonwon Lee, \"Replicated abstract data \
         types: building blocks for collaborative applications\", 2011.",
    ],
    ..ProtocolInfo::tables_of::<super::Crdt>(role::ROWS, note::ROWS, property::ROWS)
};

table! { role: RoleKind {
    REPLICA = role("replica", RoleShape::Plain),
    WAITING = role("waiting", RoleShape::Dashed),
} }

table! { note: NoteKind {
    MERGES = note("merges", &["from", "news"], STATE_BASED, Plain),
    FORGETS_REMOVAL = note("forgets-removal", &["from", "news"], SET, Disturbance),
    REPLACES = note("replaces", &["from", "news"], STATE_BASED, Disturbance),
    KEEPS_OWN = note("keeps-own", &["from", "news"], STATE_BASED, Disturbance),
    APPLIES = note("applies", &["change", "by"], OPERATION_BASED, Plain),
    COMES_EARLY = note("comes-early", &["change", "by"], OPERATION_BASED, Disturbance),
    APPLIES_AGAIN = note("applies-again", &["change"], OPERATION_BASED, Disturbance),
    APPLIES_EARLY = note("applies-early", &["change"], OPERATION_BASED, Disturbance),
    TAKES_NEW_NAME = note("takes-new-name", &[], "", Plain),
} }

table! { property: PropertyKind {
    SAME_UPDATES_SAME_DATA =
        property("same-updates-same-data", "Shapiro and others 2011, strong convergence"),
    UPDATES_ARRIVE = property("updates-arrive", "Shapiro and others 2011, eventual delivery"),
} }

pub(super) const METRICS: &[Metric] = &[
    metric("time_to_done_ms", MetricDefinition::ClientLatency),
    metric("merges", MetricDefinition::NoteCount(&[note::MERGES])),
    metric("early_updates", MetricDefinition::NoteCount(&[note::COMES_EARLY])),
];
