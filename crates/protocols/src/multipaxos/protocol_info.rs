//! The tables with which the protocol describes itself.

use faultline_kernel::tables::*;

const PHASE_1A: &str = "Paxos made simple §2.2 phase 1 (a), §3";
const PHASE_1B: &str = "Paxos made simple §2.2 phase 1 (b), §3";
const PHASE_2A: &str = "Paxos made simple §2.2 phase 2 (a), §3";
const PHASE_2B: &str = "Paxos made simple §2.2 phase 2 (b)";
const PREEMPTION: &str = "Paxos made simple §2.2";
const PROGRESS: &str = "Paxos made simple §2.4";
const STABLE_STORAGE: &str = "Paxos made simple §2.5";
const REPLICATED_LOG: &str = "Paxos made simple §3";
const SESSIONS: &str = "Paxos made moderately complex §2.1";
const SNAPSHOTS: &str = "Paxos made moderately complex §4.2";
const LEASES: &str = "Paxos made live §5.2; Paxos made moderately complex §4.5";

pub(super) const INFO: ProtocolInfo = ProtocolInfo {
    id: "multipaxos",
    version: 3,
    sources: &[
        "Leslie Lamport, \"The part-time parliament\", 1998.",
        "Leslie Lamport, \"Paxos made simple\", 2001.",
        "Robbert van Renesse and Deniz Altinbuken, \"Paxos made moderately complex\", 2015.",
        "Heidi Howard, Dahlia Malkhi and Alexander Spiegelman, \"Flexible Paxos: quorum \
         intersection revisited\", 2016.",
        "Cary Gray and David Cheriton, \"Leases: an efficient fault-tolerant mechanism for \
         distributed file cache consistency\", 1989.",
        "Tushar Chandra, Robert Griesemer and Joshua Redstone, \"Paxos made live\", 2007.",
    ],
    ..ProtocolInfo::tables_of::<super::MultiPaxos>(role::ROWS, note::ROWS, property::ROWS)
};

table! { role: RoleKind {
    FOLLOWER = role("follower", RoleShape::Plain),
    PREEMPTED = role("outbid", RoleShape::Dashed),
    CANDIDATE = role("candidate", RoleShape::Dashed),
    LEADER = role("leader", RoleShape::Crowned),
} }

table! { note: NoteKind {
    HEARS_NOTHING = note("hears-nothing", &["waited"], PROGRESS, Plain),
    TRIES_AGAIN = note("insists", &[], "Paxos made moderately complex, Figure 7", Plain),
    LACKS_PROMISES = note("lacks-promises", &["waited", "ballot"], PROGRESS, Plain),
    LACKS_SLOTS = note("lacks-slots", &["waited", "ballot"], REPLICATED_LOG, Plain),
    PREPARES = note("prepares", &["ballot", "slot"], PHASE_1A, Disturbance),
    PROMISES = note("promises", &["candidate", "ballot", "chosen"], PHASE_1B, Plain),
    PROMISES_AND_REPORTS =
        note("promises-and-reports", &["candidate", "ballot", "count", "slot"], PHASE_1B, Plain),
    REFUSES = note("refuses", &["sender", "ballot", "promised"], PREEMPTION, Plain),
    IS_PREEMPTED = note("is-outbid", &["ballot", "by", "promised"], PREEMPTION, Plain),
    BACKS_OFF = note("backs-off", &["wait"], "Paxos made moderately complex §3", Plain),
    LEADS = note("leads", &["ballot", "promises", "slot"], REPLICATED_LOG, Leadership),
    ADOPTS = note("adopts", &["slot", "command", "accepted"], PHASE_2A, Plain),
    FILLS = note("fills", &["slot"], REPLICATED_LOG, Plain),
    IGNORES =
        note("ignores", &["slot", "command", "accepted"], "Paxos made simple §2.2, P2c", Plain),
    FOLLOWS = note("follows", &["leader", "ballot"], REPLICATED_LOG, Detail),
    PROPOSES = note("proposes", &["command", "slot", "ballot", "accepts"], PHASE_2A, Plain),
    ACCEPTS = note("accepts", &["command", "slot", "ballot", "leader"], PHASE_2B, Plain),
    IS_CHOSEN = note(
        "is-chosen",
        &["count", "servers", "command", "slot"],
        "Paxos made simple §2.2",
        Decision,
    ),
    WAITS_FOR_A_HOLE = note("waits-for-a-hole", &["slot", "hole"], REPLICATED_LOG, Plain),
    IS_TOLD = note("is-told", &["sender", "count", "slot"], "Paxos made simple §2.3", Plain),
    ASKS = note("asks", &["whom", "slot"], REPLICATED_LOG, Plain),
    COLLECTS = note("collects", &["count", "slot"], SNAPSHOTS, Plain),
    SENDS_SNAPSHOT = note("sends-snapshot", &["whom", "slot", "last"], SNAPSHOTS, Plain),
    INSTALLS = note("installs", &["sender", "slot"], SNAPSHOTS, Plain),
    SKIPS_DUPLICATE = note("knows-the-request", &["command", "slot", "client"], SESSIONS, Plain),
    APPLIES_TWICE = note("applies-twice", &["command", "slot", "client"], SESSIONS, Plain),
    READS_BY_LEASE = note("reads-by-lease", &["command", "value", "left"], LEASES, Plain),
    READS_WITHOUT_LEASE = note("reads-without-lease", &["command", "value"], LEASES, Plain),
    KEEPS_LEASE = note("keeps-lease", &["candidate", "left", "leader"], LEASES, Plain),
    BREAKS_LEASE = note("breaks-lease", &["candidate", "left", "leader"], LEASES, Plain),
    HAS_PROMISED = note("has-promised", &["promised", "slot"], STABLE_STORAGE, Plain),
    FORGETS_PROMISE = note("forgets", &["promised", "slot"], STABLE_STORAGE, Plain),
    REFERS = note("refers", &["leader"], REPLICATED_LOG, Plain),
    KNOWS_NO_LEADER = note("knows-no-leader", &[], REPLICATED_LOG, Plain),
    READS = note("reads", &["command", "slot", "value"], REPLICATED_LOG, Plain),
    WAITS_FOR_LEASE = note("waits-for-lease", &["left", "leader"], LEASES, Plain),
    LOSES_LEASE = note("loses-lease", &["ballot", "waited"], LEASES, Disturbance),
    IGNORES_CHOSEN = note("ignores-chosen", &["slot", "hole", "count"], REPLICATED_LOG, Plain),
} }

table! { property: PropertyKind {
    ONE_VALUE_CHOSEN = property("one-value-chosen", "Paxos made simple §2.1, for each slot"),
    CHOSEN_WAS_PROPOSED = property("chosen-was-proposed", "Paxos made simple §2.1, for each slot"),
    PROMISE_ONLY_RISES = property("promise-only-rises", "Paxos made simple §2.2, phase 1 (b)"),
    PROMISE_KEPT = property("promise-kept", "Paxos made simple §2.2, P1a"),
    ONE_VALUE_PER_BALLOT = property(
        "one-value-per-ballot",
        "Paxos made simple §2.5; The part-time parliament, B1",
    ),
    VOTES_ARE_SAFE = property(
        "votes-are-safe",
        "Paxos made simple §2.2, P2c; The part-time parliament, B3",
    ),
    LATER_BALLOTS_AGREE = property("later-ballots-agree", "Paxos made simple §2.2, P2b"),
    LEARNED_IS_CHOSEN = property("learned-is-chosen", "Paxos made simple §2.1"),
    PREFIXES_AGREE = property("prefixes-agree", "Paxos made moderately complex §2.1, R1"),
    APPLIED_ONCE = property("applied-once", "Paxos made moderately complex §2.1, R3"),
    READS_ARE_FRESH = property("reads-are-fresh", LEASES),
    LED_IN_TIME = property("led-in-time", "Paxos made simple §2.4, §3"),
    GOES_ON_IN_TIME = property("goes-on-in-time", "Paxos made moderately complex §3"),
} }

pub(super) const METRICS: &[Metric] = &[
    metric("time_to_leader_ms", MetricDefinition::TimeToFirst(&[note::LEADS])),
    metric("time_without_leader_ms", MetricDefinition::TimeWithoutLeader(&[role::LEADER], &[])),
    metric("time_to_commit_ms", MetricDefinition::ClientLatency),
    metric("ballots", MetricDefinition::NoteCount(&[note::PREPARES])),
];
