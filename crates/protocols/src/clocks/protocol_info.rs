//! The tables with which the protocol describes itself.

use faultline_kernel::tables::*;

const TIMESTAMPS: &str = "Lamport 1978; Fidge 1988 and Mattern 1989; Kulkarni and others 2014";
const HAPPENED_BEFORE: &str = "Lamport 1978, “The partial ordering”";
const LAMPORT_CLOCKS: &str = "Lamport 1978, the clock condition";
const VECTOR_CLOCKS: &str = "Fidge 1988; Mattern 1989, vector time";
const HYBRID_CLOCKS: &str = "Kulkarni and others 2014, the HLC algorithm";
const HYBRID_BOUND: &str = "Kulkarni and others 2014, resilience of HLC";
const READING: &str = "Cristian 1989, reading remote clocks";

pub(super) const INFO: ProtocolInfo = ProtocolInfo {
    id: "clocks",
    version: 2,
    sources: &[
        "Leslie Lamport, \"Time, clocks, and the ordering of events in a distributed system\", \
         1978.",
        "Colin J. Fidge, \"Timestamps in message-passing systems that preserve the partial \
         ordering\", 1988.",
        "Friedemann Mattern, \"Virtual time and global states of distributed systems\", 1989.",
        "Flaviu Cristian, \"Probabilistic clock synchronization\", 1989.",
        "Sandeep S. Kulkarni, Murat Demirbas, Deepak Madappa, Bharadwaj Avva and Marcelo Leone, \
         \"Logical physical clocks\", 2014.",
    ],
    ..ProtocolInfo::tables_of::<super::Clocks>(role::ROWS, note::ROWS, property::ROWS)
};

table! { role: RoleKind {
    EMPTY = role("empty", RoleShape::Plain),
    IN_ORDER = role("in-order", RoleShape::Plain),
    WRONG_ORDER = role("wrong-order", RoleShape::Dashed),
    CONFLICT = role("conflict", RoleShape::Diamond),
} }

table! { note: NoteKind {
    STAMPS = note("stamps", &["wall", "lamport", "vector", "hybrid"], TIMESTAMPS, Detail),
    MISPLACES = note("misplaces", &["late", "early"], HAPPENED_BEFORE, Disturbance),
    FINDS_CONFLICT = note("finds-conflict", &["one", "other"], VECTOR_CLOCKS, Decision),
    SETS_CLOCK =
        note("sets-clock", &["before", "estimate", "round-trip", "error"], READING, Plain),
    IGNORES_TIME = note("ignores-time", &["round-trip"], READING, Disturbance),
    REFUSES_POST =
        note("refuses-post", &["text", "author", "ahead", "limit"], HYBRID_BOUND, Disturbance),
} }

table! { property: PropertyKind {
    CAUSES_FIRST = property("causes-first", HAPPENED_BEFORE),
    LAMPORT_ORDER = property("lamport-order", LAMPORT_CLOCKS),
    VECTOR_EXACT = property("vector-exact", VECTOR_CLOCKS),
    HYBRID_ORDER = property("hybrid-order", HYBRID_CLOCKS),
    HYBRID_TIME = property("hybrid-time", HYBRID_CLOCKS),
    HYBRID_OFFSET = property("hybrid-offset", HYBRID_BOUND),
} }

pub(super) const METRICS: &[Metric] = &[
    metric("wrong_orders", MetricDefinition::NoteCount(&[note::MISPLACES])),
    metric("conflicts", MetricDefinition::NoteCount(&[note::FINDS_CONFLICT])),
    metric("refused_posts", MetricDefinition::NoteCount(&[note::REFUSES_POST])),
];
