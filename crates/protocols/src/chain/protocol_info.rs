//! The tables with which the protocol describes itself.

use faultline_kernel::tables::*;

const UPDATES: &str = "van Renesse and Schneider 2004, processing of updates";
const HEAD: &str = "van Renesse and Schneider 2004, failure of the head";
const TAIL: &str = "van Renesse and Schneider 2004, failure of the tail";
const OTHERS: &str = "van Renesse and Schneider 2004, failure of other servers";
const EXTENDING: &str = "van Renesse and Schneider 2004, extending a chain";
const MASTER: &str = "van Renesse and Schneider 2004, the master";
const CRAQ: &str = "Terrace and Freedman 2009, clean and dirty objects";
const ONCE: &str = "Birrell and Nelson 1984, identifiers of calls";

pub(super) const INFO: ProtocolInfo = ProtocolInfo {
    id: "chain",
    version: 2,
    sources: &[
        "Robbert van Renesse and Fred B. Schneider, \"Chain replication for supporting high \
         throughput and availability\", 2004.",
        "Jeff Terrace and Michael J. Freedman, \"Object storage on CRAQ: high-throughput chain \
         replication for read-mostly workloads\", 2009.",
        "Maurice P. Herlihy and Jeannette M. Wing, \"Linearizability: a correctness condition for \
         concurrent objects\", 1990.",
        "Andrew D. Birrell and Bruce Jay Nelson, \"Implementing remote procedure calls\", 1984.",
    ],
    ..ProtocolInfo::tables_of::<super::Chain>(role::ROWS, note::ROWS, property::ROWS)
};

table! { role: RoleKind {
    HEAD = role("head", RoleShape::Hexagon),
    MIDDLE = role("middle", RoleShape::Plain),
    TAIL = role("tail", RoleShape::Filled),
    ALONE = role("alone", RoleShape::Filled),
    JOINING = role("joining", RoleShape::Dashed),
    OUTSIDE = role("outside", RoleShape::Dashed),
    VIEW_SERVICE = role("view-service", RoleShape::Square),
} }

table! { note: NoteKind {
    ASKS_FOR_VIEW = note("asks-for-view", &["service"], MASTER, Plain),
    IS_SILENT = note("is-silent", &["server", "waited"], MASTER, Disturbance),
    HAS_RESTARTED = note("has-restarted", &["server"], MASTER, Disturbance),
    LETS_JOIN = note("lets-join", &["server"], EXTENDING, Plain),
    BEGINS_VIEW = note("begins-view", &["view", "first", "others", "all"], MASTER, Decision),
    LACKS_DATA = note("lacks-data", &["view"], MASTER, Disturbance),
    KNOWS_REQUEST = note("knows-request", &["update", "client"], ONCE, Plain),
    IS_HEAD = note("is-head", &["view", "next"], HEAD, Plain),
    IS_MIDDLE = note("is-middle", &["view", "before", "next"], OTHERS, Plain),
    IS_TAIL = note("is-tail", &["view", "before"], TAIL, Plain),
    IS_ALONE = note("is-alone", &["view"], MASTER, Plain),
    JOINS = note("joins", &["view", "before"], EXTENDING, Plain),
    IS_LEFT_OUT = note("is-left-out", &["view"], MASTER, Disturbance),
    GETS_DATA = note("gets-data", &["sender", "count"], EXTENDING, Plain),
    PASSES_ON = note("passes-on", &["update", "number", "next"], UPDATES, Plain),
    IS_CONFIRMED = note("is-confirmed", &["update", "number"], UPDATES, Decision),
    ANSWERS_EARLY = note("answers-early", &["update", "number"], UPDATES, Disturbance),
    SENDS_REST = note("sends-rest", &["next", "count"], OTHERS, Plain),
    KEEPS_BACK = note("keeps-back", &["next", "count"], OTHERS, Disturbance),
    SENDS_AGAIN = note("sends-again", &["next"], UPDATES, Detail),
    IS_CLEAN = note("is-clean", &["key"], CRAQ, Plain),
    ASKS_TAIL = note("asks-tail", &["key", "tail"], CRAQ, Plain),
    READS_DIRTY = note("reads-dirty", &["key"], CRAQ, Disturbance),
    STARTS_EMPTY = note("starts-empty", &["service"], MASTER, Disturbance),
    IS_EMPTY = note("is-empty", &["server"], MASTER, Disturbance),
    LOSES_DATA = note("loses-data", &["first"], MASTER, Disturbance),
    FORGETS_VIEW = note("forgets-view", &[], MASTER, Disturbance),
    LEARNS_VIEW = note("learns-view", &["view", "first"], MASTER, Plain),
} }

table! { property: PropertyKind {
    PREFIX = property("prefix", "van Renesse and Schneider 2004, update propagation invariant"),
    WRITES_SURVIVE = property("writes-survive", UPDATES),
    FRESH_READS = property("fresh-reads", "Herlihy and Wing 1990, linearizability"),
    ALL_AGREE = property("all-agree", UPDATES),
} }

/// What is measured in a run.
pub(super) const METRICS: &[Metric] = &[
    metric("latency_ms", MetricDefinition::ClientLatency),
    metric("views", MetricDefinition::NoteCount(&[note::BEGINS_VIEW])),
];
