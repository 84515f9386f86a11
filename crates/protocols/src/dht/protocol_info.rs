//! The tables with which the protocol describes itself.

use faultline_kernel::tables::*;

const LOOKUP: &str = "Stoica and others 2001, finding the successor of a key";
const STABILIZE: &str = "Stoica and others 2001, stabilization";
const FAILURES: &str = "Stoica and others 2001, successor lists";
const PREDECESSOR: &str = "Stoica and others 2003, checking the predecessor";
const JOIN: &str = "Zave 2017, joining";

pub(super) const INFO: ProtocolInfo = ProtocolInfo {
    id: "dht",
    version: 2,
    sources: &[
        "Ion Stoica, Robert Morris, David Karger, M. Frans Kaashoek and Hari Balakrishnan, \
         \"Chord: a scalable peer-to-peer lookup service for Internet applications\", 2001.",
        "Ion Stoica, Robert Morris, David Liben-Nowell, David R. Karger, M. Frans Kaashoek, Frank \
         Dabek and Hari Balakrishnan, \"Chord: a scalable peer-to-peer lookup protocol for \
         Internet applications\", 2003.",
        "Pamela Zave, \"Using lightweight modeling to understand Chord\", 2012.",
        "Pamela Zave, \"Reasoning about identifier spaces: how to make Chord correct\", 2017.",
    ],
    ..ProtocolInfo::tables_of::<super::Dht>(role::ROWS, note::ROWS, property::ROWS)
};

table! { role: RoleKind {
    MEMBER = role("member", RoleShape::Plain),
    SEARCHING = role("searching", RoleShape::Filled),
    JOINING = role("joining", RoleShape::Dashed),
    OUTSIDE = role("outside", RoleShape::Diamond),
} }

table! { note: NoteKind {
    ASKS = note("asks", &["next", "text"], LOOKUP, Plain),
    FINDS = note("finds", &["text", "owner", "hops", "repeated"], LOOKUP, Decision),
    NO_ANSWER = note("no-answer", &["of"], FAILURES, Disturbance),
    JOINS = note("joins", &["contact"], JOIN, Plain),
    JOINED = note("joined", &["successor"], JOIN, Decision),
    STARTS_RING = note("starts-ring", &[], JOIN, Decision),
    LOSES_RING = note("loses-ring", &[], FAILURES, Disturbance),
    NEW_SUCCESSOR = note("new-successor", &["new", "by"], STABILIZE, Plain),
    NEW_PREDECESSOR = note("new-predecessor", &["new"], STABILIZE, Detail),
    LOSES_SUCCESSOR = note("loses-successor", &["of", "next"], FAILURES, Disturbance),
    LOSES_PREDECESSOR = note("loses-predecessor", &["of"], PREDECESSOR, Detail),
    IGNORES_NEWCOMER = note("ignores-newcomer", &["new", "by"], STABILIZE, Disturbance),
    TRUSTS_PREDECESSOR = note("trusts-predecessor", &["of"], PREDECESSOR, Disturbance),
    WAITS_ON = note("waits-on", &["of"], FAILURES, Disturbance),
} }

table! { property: PropertyKind {
    ONE_RING = property("one-ring", "Zave 2012, eventual reachability"),
    RIGHT_OWNER = property("right-owner", "Stoica and others 2001, consistent hashing"),
    LOOKUPS_END = property("lookups-end", "Stoica and others 2001, lookups succeed"),
} }

pub(super) const METRICS: &[Metric] = &[
    metric("hops", MetricDefinition::MeanArgument(note::FINDS, 2)),
    metric("time_to_done_ms", MetricDefinition::ClientLatency),
    metric("no_answer", MetricDefinition::NoteCount(&[note::NO_ANSWER])),
];
