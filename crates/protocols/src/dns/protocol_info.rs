//! The tables with which the protocol describes itself.

use faultline_kernel::tables::*;

const RESOLVING: &str = "RFC 1034 §5.3.3, the algorithm of a resolver";
const ANSWERING: &str = "RFC 1034 §4.3.2, the algorithm of a name server";
const TTL: &str = "RFC 1034 §3.6, time to live";
const NEGATIVE: &str = "RFC 2308, caching negative answers";
const FORGERY: &str = "RFC 5452 §9.1, query matching rules";

pub(super) const INFO: ProtocolInfo = ProtocolInfo {
    id: "dns",
    version: 2,
    sources: &[
        "Paul Mockapetris, \"Domain names: concepts and facilities\", RFC 1034, 1987.",
        "Paul Mockapetris, \"Domain names: implementation and specification\", RFC 1035, 1987.",
        "Mark Andrews, \"Negative caching of DNS queries (DNS NCACHE)\", RFC 2308, 1998.",
        "Bert Hubert and Remco van Mook, \"Measures for making DNS more resilient against forged \
         answers\", RFC 5452, 2009.",
    ],
    ..ProtocolInfo::tables_of::<super::NameService>(role::ROWS, note::ROWS, property::ROWS)
};

table! { role: RoleKind {
    RESOLVER = role("resolver", RoleShape::Plain),
    ASKING = role("asking", RoleShape::Dashed),
    ROOT = role("root", RoleShape::Hexagon),
    ORG = role("org", RoleShape::Hexagon),
    EXAMPLE = role("example", RoleShape::Hexagon),
    STRANGER = role("stranger", RoleShape::Diamond),
} }

table! { note: NoteKind {
    ASKS = note("asks", &["server", "zone", "name"], RESOLVING, Plain),
    ASKS_AGAIN = note("asks-again", &["server", "name"], RESOLVING, Detail),
    IS_REFERRED = note("is-referred", &["server", "zone"], ANSWERING, Plain),
    LEARNS = note("learns", &["name", "ttl", "address", "took"], TTL, Decision),
    LEARNS_NONE = note("learns-none", &["name", "ttl", "address", "took"], NEGATIVE, Decision),
    REMEMBERS = note("remembers", &["name", "address"], TTL, Plain),
    REMEMBERS_NONE = note("remembers-none", &["name"], NEGATIVE, Plain),
    JOINS = note("joins", &["name"], RESOLVING, Detail),
    FORGETS = note("forgets", &["name"], TTL, Plain),
    SETS = note("sets", &["name", "address"], ANSWERING, Decision),
    IGNORES = note("ignores", &[], FORGERY, Detail),
    FORGES = note("forges", &["count", "name"], FORGERY, Disturbance),
} }

table! { property: PropertyKind {
    NEVER_TOO_OLD = property("never-too-old", TTL),
    FROM_THE_OWNER = property("from-the-owner", FORGERY),
    ANSWERED_IN_TIME = property("answered-in-time", RESOLVING),
} }

/// What is measured in a run.
pub(super) const METRICS: &[Metric] = &[
    metric("mean_latency_ms", MetricDefinition::ClientLatency),
    metric("questions", MetricDefinition::NoteCount(&[note::ASKS, note::ASKS_AGAIN])),
];
