//! The tables with which the protocol describes itself.

use faultline_kernel::tables::*;

const CHOICE: &str = "Mitzenmacher 2001, the supermarket model";
const OLD_LOADS: &str = "Mitzenmacher 2000, the bulletin board model";
const HEALTH: &str = "Beyer and others 2016, chapter 20";
const TIMEOUT: &str = "Cachin, Guerraoui and Rodrigues §2.4";

pub(super) const INFO: ProtocolInfo = ProtocolInfo {
    id: "balancer",
    version: 1,
    sources: &[
        "Michael Mitzenmacher, \"The power of two choices in randomized load balancing\", 2001.",
        "Michael Mitzenmacher, \"How useful is old information?\", 2000.",
        "Gene M. Amdahl, \"Validity of the single processor approach to achieving large scale \
         computing capabilities\", 1967.",
        "Betsy Beyer, Chris Jones, Jennifer Petoff and Niall Richard Murphy (editors), \"Site \
         reliability engineering\", 2016, chapter 20: load balancing in the datacenter.",
        "Christian Cachin, Rachid Guerraoui and Luís Rodrigues, \"Introduction to reliable and \
         secure distributed programming\", 2nd edition, 2011.",
    ],
    ..ProtocolInfo::tables_of::<super::LoadBalancing>(role::ROWS, note::ROWS, property::ROWS)
};

table! { role: RoleKind {
    BALANCER = role("balancer", RoleShape::Diamond),
    IDLE = role("idle", RoleShape::Plain),
    BUSY = role("busy", RoleShape::Filled),
    DATABASE = role("database", RoleShape::Hexagon),
} }

table! { note: NoteKind {
    DRAWS = note("draws", &["one", "load", "other", "other-load"], CHOICE, Detail),
    PASSES = note("passes", &["request", "server", "load"], CHOICE, Detail),
    PASSES_BY_REPORT = note("passes-by-report", &["request", "server", "load"], OLD_LOADS, Detail),
    QUEUES = note("queues", &["request", "ahead"], CHOICE, Detail),
    PASSES_AGAIN = note("passes-again", &["request", "server", "waited", "next"], TIMEOUT, Plain),
    IGNORES_RESPONSE = note("ignores-response", &["request", "server"], TIMEOUT, Detail),
    STOPS_USING = note("stops-using", &["server", "silent"], HEALTH, Disturbance),
    IGNORES_SILENCE = note("ignores-silence", &["server", "silent"], HEALTH, Disturbance),
    USES_AGAIN = note("uses-again", &["server"], HEALTH, Plain),
} }

table! { property: PropertyKind {
    ANSWERED_IN_TIME = property("answered-in-time", TIMEOUT),
    SILENT_NOT_USED = property("silent-not-used", HEALTH),
    ALIVE_IS_USED = property("alive-is-used", HEALTH),
} }

/// What is measured in a run.
pub(super) const METRICS: &[Metric] = &[
    metric("mean_latency_ms", MetricDefinition::ClientLatency),
    metric("passed_again", MetricDefinition::NoteCount(&[note::PASSES_AGAIN])),
];
