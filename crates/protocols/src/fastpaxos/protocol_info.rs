//! The tables with which the protocol describes itself.

use faultline_kernel::tables::*;

const PHASE_1A: &str = "Fast Paxos §2.2.1, phase 1 (a)";
const PHASE_1B: &str = "Fast Paxos §2.2.1, phase 1 (b)";
const PHASE_2B: &str = "Fast Paxos §2.2.1, phase 2 (b)";
const ANY_MESSAGE: &str = "Fast Paxos §3.1, phase 2a “any” message";
const REFUSAL: &str = "Fast Paxos §2.3.2, CA1";
const RETRY: &str = "Fast Paxos §2.3.2, CA3";
const VALUE_RULE: &str = "Fast Paxos §3.1, Figure 2";
const RECOVERY: &str = "Fast Paxos §3.2, coordinated recovery";
const LEARNING: &str = "Fast Paxos §2.2.1, §3";
const CATCHING_UP: &str = "Fast Paxos §2.4.1";
const STABLE_STORAGE: &str = "Fast Paxos §2.1";

pub(super) const INFO: ProtocolInfo = ProtocolInfo {
    id: "fastpaxos",
    version: 1,
    sources: &["Leslie Lamport, \"Fast Paxos\", 2005."],
    ..ProtocolInfo::tables_of::<super::FastPaxos>(role::ROWS, note::ROWS, property::ROWS)
};

table! { role: RoleKind {
    COORDINATOR = role("coordinator", RoleShape::Plain),
    PREPARING = role("preparing", RoleShape::Dashed),
    FAST = role("fast", RoleShape::Filled),
    CLASSIC = role("classic", RoleShape::Filled),
    PREEMPTED = role("outbid", RoleShape::Dashed),
    PROPOSER = role("proposer", RoleShape::Square),
    ACCEPTOR = role("acceptor", RoleShape::Plain),
    LEARNER = role("learner", RoleShape::Square),
} }

table! { note: NoteKind {
    PREPARES_FAST = note("prepares-fast", &["round"], PHASE_1A, Disturbance),
    PREPARES = note("prepares", &["round"], PHASE_1A, Disturbance),
    PROMISES = note("promises", &["coordinator", "round"], PHASE_1B, Plain),
    PROMISES_AND_REPORTS = note(
        "promises-and-reports",
        &["coordinator", "round", "value", "accepted"],
        PHASE_1B,
        Plain,
    ),
    REFUSES = note("refuses", &["sender", "round", "promised"], REFUSAL, Plain),
    IS_PREEMPTED = note("is-outbid", &["round", "by", "promised"], REFUSAL, Plain),
    LACKS_A_QUORUM = note("lacks-a-quorum", &["waited", "round"], RETRY, Plain),
    OPENS = note("opens", &["round"], ANY_MESSAGE, Leadership),
    PROPOSES = note("proposes", &["round", "value"], VALUE_RULE, Leadership),
    ADOPTS = note("adopts", &["round", "value", "last", "count"], VALUE_RULE, Leadership),
    MUST_GUESS = note("must-guess", &["round", "value", "last", "count"], VALUE_RULE, Leadership),
    RECOVERS = note("recovers", &["round", "next", "value"], RECOVERY, Leadership),
    SENDS_TO_ALL = note("sends-to-all", &["value", "coordinators"], "Fast Paxos §3", Plain),
    ACCEPTS_FAST = note("accepts-fast", &["value", "round"], "Fast Paxos §3.1", Plain),
    ACCEPTS = note("accepts", &["value", "round"], PHASE_2B, Plain),
    LEARNS_FAST =
        note("learns-fast", &["value", "round", "count", "acceptors"], LEARNING, Decision),
    LEARNS = note("learns", &["value", "round", "count", "acceptors"], LEARNING, Decision),
    IS_TOLD = note("is-told", &["learner", "value"], CATCHING_UP, Plain),
    REFERS = note("refers", &["proposer"], "Fast Paxos §2.1", Plain),
    ADOPTS_THE_ONLY = note("adopts-the-only", &["round", "value", "last"], VALUE_RULE, Leadership),
    IGNORES = note("ignores", &["round", "value", "told", "last"], VALUE_RULE, Leadership),
    FORGETS_PROMISE = note("forgets", &["promised"], STABLE_STORAGE, Plain),
    DECLINES = note("declines", &["value", "accepted", "round"], "Fast Paxos §3.1", Plain),
    ASKS = note("asks", &[], CATCHING_UP, Detail),
} }

table! { property: PropertyKind {
    ONE_VALUE_CHOSEN = property("one-value-chosen", "Fast Paxos §2.1, consistency"),
    CHOSEN_WAS_PROPOSED = property("chosen-was-proposed", "Fast Paxos §2.1, nontriviality"),
    PROMISE_ONLY_RISES = property("promise-only-rises", "Fast Paxos §2.2.1, phase 1 (b)"),
    PROMISE_KEPT = property("promise-kept", PHASE_2B),
    ONE_VALUE_PER_ROUND = property("one-value-per-round", "Fast Paxos §2.2.1, phase 2 (a)"),
    VOTES_ARE_SAFE = property("votes-are-safe", "Fast Paxos §2.2.2, CP"),
    LEARNED_IS_CHOSEN = property("learned-is-chosen", "Fast Paxos §2.1"),
    FAST_QUORUMS_MEET =
        property("fast-quorums-meet", "Fast Paxos §3.1, Quorum Requirement (b)"),
    LATER_ROUNDS_AGREE = property("later-rounds-agree", "Fast Paxos §2.2.2, CP(v, i)"),
    SETTLED_IN_TIME = property("settled-in-time", "Fast Paxos §3.3, progress"),
} }

/// The notes with which a node learns the chosen value.
const DECISIONS: &[u8] = &[note::LEARNS_FAST, note::LEARNS];

pub(super) const METRICS: &[Metric] = &[
    metric(
        "time_to_leader_ms",
        MetricDefinition::TimeToFirst(&[
            note::OPENS,
            note::PROPOSES,
            note::ADOPTS,
            note::MUST_GUESS,
            note::ADOPTS_THE_ONLY,
        ]),
    ),
    metric(
        "time_without_leader_ms",
        MetricDefinition::TimeWithoutLeader(&[role::FAST, role::CLASSIC], DECISIONS),
    ),
    metric("time_to_commit_ms", MetricDefinition::TimeToFirst(DECISIONS)),
    metric("collisions", MetricDefinition::NoteCount(&[note::RECOVERS])),
    metric("ballots", MetricDefinition::NoteCount(&[note::PREPARES_FAST, note::PREPARES])),
];
