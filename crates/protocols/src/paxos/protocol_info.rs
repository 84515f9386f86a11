//! The tables with which the protocol describes itself.

use faultline_kernel::tables::*;

const PHASE_1A: &str = "Paxos made simple §2.2, phase 1 (a)";
const PHASE_1B: &str = "Paxos made simple §2.2, phase 1 (b)";
const PHASE_2A: &str = "Paxos made simple §2.2, phase 2 (a)";
const PHASE_2B: &str = "Paxos made simple §2.2, phase 2 (b)";
const LEARNING: &str = "Paxos made simple §2.3";
const PROGRESS: &str = "Paxos made simple §2.4";
const STABLE_STORAGE: &str = "Paxos made simple §2.2, §2.5";

pub(super) const INFO: ProtocolInfo = ProtocolInfo {
    id: "paxos",
    version: 2,
    sources: &[
        "Leslie Lamport, \"The part-time parliament\", 1998.",
        "Leslie Lamport, \"Paxos made simple\", 2001.",
        "Heidi Howard, Dahlia Malkhi and Alexander Spiegelman, \"Flexible Paxos: quorum \
         intersection revisited\", 2016.",
    ],
    ..ProtocolInfo::tables_of::<super::Paxos>(role::ROWS, note::ROWS, property::ROWS)
};

table! { role: RoleKind {
    PROPOSER = role("proposer", RoleShape::Dashed),
    PREPARING = role("preparing", RoleShape::Dashed),
    PROPOSING = role("proposing", RoleShape::Filled),
    PREEMPTED = role("beaten", RoleShape::Dashed),
    ACCEPTOR = role("acceptor", RoleShape::Plain),
    LEARNER = role("learner", RoleShape::Square),
    NODE = role("node", RoleShape::Plain),
    DEFERRING = role("deferring", RoleShape::Plain),
} }

table! { note: NoteKind {
    PREPARES = note("prepares", &["ballot"], PHASE_1A, Disturbance),
    LACKS_PROMISES = note("lacks-promises", &["waited", "ballot"], PROGRESS, Plain),
    LACKS_ACCEPTANCES = note("lacks-acceptances", &["waited", "ballot"], PROGRESS, Plain),
    PROMISES = note("promises", &["proposer", "ballot"], PHASE_1B, Plain),
    PROMISES_AND_REPORTS =
        note("promises-and-reports", &["proposer", "ballot", "value", "accepted"], PHASE_1B, Plain),
    REFUSES_PREPARE =
        note("refuses-prepare", &["proposer", "ballot", "promised"], PHASE_1B, Plain),
    PROPOSES = note("proposes", &["ballot", "value", "promises"], PHASE_2A, Leadership),
    ADOPTS = note(
        "adopts",
        &["ballot", "value", "accepted", "wish"],
        "Paxos made simple §2.2, P2c and phase 2 (a)",
        Leadership,
    ),
    IGNORES = note(
        "ignores",
        &["ballot", "value", "told", "accepted"],
        "Paxos made simple §2.2, P2c",
        Leadership,
    ),
    ACCEPTS = note("accepts", &["ballot", "value", "proposer"], PHASE_2B, Plain),
    REFUSES_ACCEPT =
        note("refuses-accept", &["value", "proposer", "ballot", "promised"], PHASE_2B, Plain),
    IS_PREEMPTED =
        note("is-beaten", &["ballot", "acceptor", "promised"], "Paxos made simple §2.2", Plain),
    BACKS_OFF = note("backs-off", &["wait"], PROGRESS, Plain),
    LEARNS = note(
        "learns",
        &["value", "ballot", "count", "acceptors"],
        "Paxos made simple §2.2, §2.3",
        Decision,
    ),
    IS_TOLD = note("is-told", &["learner", "value"], LEARNING, Plain),
    HAS_TRIED = note("has-tried", &["ballot"], "Paxos made simple §2.5", Plain),
    HAS_PROMISED = note("has-promised", &["promised"], STABLE_STORAGE, Plain),
    HAS_ACCEPTED = note("has-accepted", &["promised", "value", "accepted"], STABLE_STORAGE, Plain),
    FORGETS_PROMISE = note("forgets", &["promised"], STABLE_STORAGE, Plain),
    HAS_A_VALUE = note("has-a-wish", &["wish", "value"], "Paxos made simple §2.2", Detail),
    KNOWS_ALREADY = note("knows-already", &["value"], LEARNING, Plain),
    REFERS = note("refers", &["proposer"], "Paxos made simple §2.1", Plain),
    ASKS = note("asks", &[], LEARNING, Detail),
    DEFERS = note("defers", &["leader", "value"], PROGRESS, Plain),
    TAKES_OVER = note("takes-over", &["leader"], PROGRESS, Disturbance),
    OMITS_REPORT = note("omits-report", &["proposer", "ballot", "value"], "", Plain),
} }

table! { property: PropertyKind {
    ONE_VALUE_CHOSEN = property("one-value-chosen", "Paxos made simple §2.1"),
    CHOSEN_WAS_PROPOSED = property("chosen-was-proposed", "Paxos made simple §2.1"),
    PROMISE_ONLY_RISES = property("promise-only-rises", PHASE_1B),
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
    SETTLED_IN_TIME = property("settled-in-time", PROGRESS),
} }

pub(super) const METRICS: &[Metric] = &[
    metric(
        "time_to_leader_ms",
        MetricDefinition::TimeToFirst(&[note::PROPOSES, note::ADOPTS, note::IGNORES]),
    ),
    metric(
        "time_without_leader_ms",
        MetricDefinition::TimeWithoutLeader(&[role::PROPOSING], &[note::LEARNS]),
    ),
    metric("time_to_commit_ms", MetricDefinition::TimeToFirst(&[note::LEARNS])),
    metric("ballots", MetricDefinition::NoteCount(&[note::PREPARES])),
];
