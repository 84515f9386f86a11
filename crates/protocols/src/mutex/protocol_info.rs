//! The tables with which the protocol describes itself.

use faultline_kernel::tables::*;

const PROBLEM: &str = "Dijkstra 1965, the problem";
const COORDINATOR: &str = "van Steen and Tanenbaum §6.3";
const ARBITER: &str = "van Steen and Tanenbaum §6.3; Maekawa 1985, the algorithm";
const RELIABLE_LINKS: &str = "Cachin, Guerraoui and Rodrigues §2.4";
const RING: &str = "Le Lann 1977, the control token";
const CLOCKS: &str = "Lamport 1978, implementation rule IR2";
const QUEUE: &str = "Lamport 1978, “Ordering the events totally”, rule 1";
const ENTRY: &str = "Lamport 1978, “Ordering the events totally”, rule 5";
const REPLIES: &str = "Ricart and Agrawala 1981, the algorithm";
const QUORUMS: &str = "Maekawa 1985, the algorithm";

pub(super) const INFO: ProtocolInfo = ProtocolInfo {
    id: "mutex",
    version: 2,
    sources: &[
        "Edsger W. Dijkstra, \"Solution of a problem in concurrent programming control\", 1965.",
        "Maarten van Steen and Andrew S. Tanenbaum, \"Distributed systems\", 3rd edition, 2017.",
        "Gérard Le Lann, \"Distributed systems: towards a formal approach\", 1977.",
        "Leslie Lamport, \"Time, clocks, and the ordering of events in a distributed system\", \
         1978.",
        "Glenn Ricart and Ashok K. Agrawala, \"An optimal algorithm for mutual exclusion in \
         computer networks\", 1981.",
        "Mamoru Maekawa, \"A √N algorithm for mutual exclusion in decentralized systems\", 1985.",
        "Beverly A. Sanders, \"The information structure of distributed mutual exclusion \
         algorithms\", 1987.",
        "Christian Cachin, Rachid Guerraoui and Luís Rodrigues, \"Introduction to reliable and \
         secure distributed programming\", 2nd edition, 2011.",
    ],
    ..ProtocolInfo::tables_of::<super::Mutex>(role::ROWS, note::ROWS, property::ROWS)
};

table! { role: RoleKind {
    IDLE = role("idle", RoleShape::Plain),
    WAITING = role("waiting", RoleShape::Dashed),
    INSIDE = role("inside", RoleShape::Filled),
} }

table! { note: NoteKind {
    ENTERS = note("enters", &["waited"], PROBLEM, Decision),
    LEAVES = note("leaves", &[], PROBLEM, Plain),
    ASKS = note("asks", &["coordinator"], COORDINATOR, Plain),
    WAITS_FOR_TOKEN = note("waits-for-token", &[], RING, Plain),
    REQUESTS = note("requests", &["clock"], QUEUE, Plain),
    ASKS_AGAIN = note("asks-again", &["waited"], RELIABLE_LINKS, Disturbance),
    GRANTS = note("grants", &["to"], ARBITER, Plain),
    QUEUES = note("queues", &["of", "holder"], ARBITER, Plain),
    TAKES_BACK = note("takes-back", &["holder"], COORDINATOR, Disturbance),
    INQUIRES = note("inquires", &["holder", "earlier"], QUORUMS, Plain),
    RELINQUISHES = note("relinquishes", &["arbiter"], QUORUMS, Plain),
    DELAYS_REPLY = note("delays-reply", &["to", "clock"], REPLIES, Plain),
    SKIPS_ACKNOWLEDGEMENTS = note("skips-acknowledgements", &[], ENTRY, Disturbance),
    FORGETS_CLOCK = note("forgets-clock", &["clock"], CLOCKS, Disturbance),
    PASSES_AGAIN = note("passes-again", &["next", "waited"], RELIABLE_LINKS, Disturbance),
    IGNORES_OLD_TOKEN = note("ignores-old-token", &["number"], RELIABLE_LINKS, Detail),
    ACCEPTS_OLD_TOKEN = note("accepts-old-token", &["number"], RELIABLE_LINKS, Disturbance),
} }

table! { property: PropertyKind {
    ONE_AT_A_TIME = property("one-at-a-time", "Lamport 1978, condition I"),
    IN_ORDER = property("in-order", "Lamport 1978, condition II"),
    ENTERS_IN_TIME = property("enters-in-time", "Lamport 1978, condition III"),
} }

/// What is measured in a run.
pub(super) const METRICS: &[Metric] = &[
    metric("entries", MetricDefinition::NoteCount(&[note::ENTERS])),
    metric("messages_per_entry", MetricDefinition::MessagesPerNote(&[note::ENTERS])),
    metric("time_to_done_ms", MetricDefinition::ClientLatency),
];
