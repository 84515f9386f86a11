//! The tables with which the protocol describes itself.

use faultline_kernel::tables::*;

const TWO_PHASES: &str = "Gray and Lamport 2006 §3.1; Gray 1978 §5.8.3.3";
const WRITE_AHEAD: &str = "Gray 1978, write ahead log protocol";
const BLOCKING: &str = "Gray and Lamport 2006 §3.3";
const THREE_PHASES: &str = "Skeen 1981, the buffer state";
const ASSUMPTIONS: &str = "Skeen 1981, the assumptions on the network";
const TERMINATION: &str = "Skeen 1981, termination protocol; Bernstein and others 1987 §7.5";
const PAXOS_COMMIT: &str = "Gray and Lamport 2006 §4.2";
const INQUIRY: &str = "Bernstein and others 1987 §7.4; Gray and Lamport 2006 §4.2";

pub(super) const INFO: ProtocolInfo = ProtocolInfo {
    id: "commit",
    version: 2,
    sources: &[
        "Jim Gray, \"Notes on data base operating systems\", 1978.",
        "Dale Skeen, \"Nonblocking commit protocols\", 1981.",
        "Philip Bernstein, Vassos Hadzilacos and Nathan Goodman, \"Concurrency control and \
         recovery in database systems\", 1987, chapter 7.",
        "Jim Gray and Leslie Lamport, \"Consensus on transaction commit\", 2006.",
    ],
    ..ProtocolInfo::tables_of::<super::Commit>(role::ROWS, note::ROWS, property::ROWS)
};

table! { role: RoleKind {
    COORDINATOR = role("coordinator", RoleShape::Square),
    PARTICIPANT = role("participant", RoleShape::Plain),
    PREPARED = role("prepared", RoleShape::Dashed),
    PRE_COMMITTED = role("precommitted", RoleShape::Dashed),
    BLOCKED = role("blocked", RoleShape::Dashed),
    COMMITTED = role("committed", RoleShape::Filled),
    ABORTED = role("aborted", RoleShape::Plain),
    ACCEPTOR = role("acceptor", RoleShape::Hexagon),
} }

table! { note: NoteKind {
    BEGINS = note("begins", &["transaction"], TWO_PHASES, Plain),
    VOTES_YES = note("votes-yes", &["transaction"], TWO_PHASES, Plain),
    VOTES_NO = note("votes-no", &["transaction"], TWO_PHASES, Plain),
    VOTES_TOO_EARLY = note("votes-too-early", &["transaction"], WRITE_AHEAD, Plain),
    HEARS_ALL_YES = note("hears-all-yes", &["transaction"], TWO_PHASES, Plain),
    HEARS_NO = note("hears-no", &["participant", "transaction"], TWO_PHASES, Plain),
    LACKS_VOTE = note("lacks-vote", &["waited", "participant"], TWO_PHASES, Disturbance),
    COMMITS = note("commits", &["transaction"], TWO_PHASES, Decision),
    ABORTS = note("aborts", &["transaction"], TWO_PHASES, Decision),
    PRE_COMMITS = note("precommits", &["transaction"], THREE_PHASES, Plain),
    LEARNS_ALL_YES = note("learns-all-yes", &["transaction"], THREE_PHASES, Plain),
    TAKES_FOR_CRASHED = note("takes-for-crashed", &["silent"], ASSUMPTIONS, Disturbance),
    MISSES_OUTCOME = note("misses-outcome", &["transaction"], INQUIRY, Disturbance),
    HAS_NOT_VOTED = note("has-not-voted", &["transaction"], INQUIRY, Plain),
    IS_BLOCKED = note("is-blocked", &["transaction"], BLOCKING, Disturbance),
    TAKES_OVER_TO_COMMIT = note("takes-over-to-commit", &["transaction"], TERMINATION, Plain),
    TAKES_OVER_TO_ABORT = note("takes-over-to-abort", &["transaction"], TERMINATION, Plain),
    INFERS_ABORT = note("infers-abort", &["old", "transaction"], TWO_PHASES, Detail),
    RECOVERS = note("recovers", &["transaction"], INQUIRY, Plain),
    FINDS_NO_DECISION = note("finds-no-decision", &["transaction"], TWO_PHASES, Plain),
    LACKS_ACCEPTANCES = note("lacks-acceptances", &["waited"], PAXOS_COMMIT, Disturbance),
    STARTS_BALLOT = note("starts-ballot", &["ballot", "transaction"], PAXOS_COMMIT, Plain),
    FINDS_ALL_VOTES = note("finds-all-votes", &["transaction", "ballot"], PAXOS_COMMIT, Plain),
    LACKS_VOTES = note("lacks-votes", &["transaction", "ballot"], PAXOS_COMMIT, Plain),
    YES_IS_CHOSEN = note("yes-is-chosen", &["acceptors", "transaction"], PAXOS_COMMIT, Plain),
    NO_IS_CHOSEN = note("no-is-chosen", &["acceptors", "transaction"], PAXOS_COMMIT, Plain),
    LACKS_MAJORITY = note("lacks-majority", &["transaction"], PAXOS_COMMIT, Disturbance),
    GIVES_UP = note("gives-up", &["transaction"], BLOCKING, Disturbance),
} }

table! { property: PropertyKind {
    ONE_OUTCOME = property("one-outcome", "Gray and Lamport 2006 §2"),
    ALL_VOTED_YES = property("all-voted-yes", "Gray and Lamport 2006 §2"),
    OUTCOME_IS_FINAL = property("outcome-is-final", "Gray and Lamport 2006 §2"),
    DECIDED_IN_TIME = property("decided-in-time", "Gray and Lamport 2006 §2; Skeen 1981"),
} }

const OUTCOMES: &[u8] = &[note::COMMITS, note::ABORTS, note::INFERS_ABORT];

pub(super) const METRICS: &[Metric] = &[
    metric("latency_ms", MetricDefinition::ClientLatency),
    metric("in_doubt_ms", MetricDefinition::TimeBetween(&[note::VOTES_YES], OUTCOMES)),
    metric(
        "blocked_ms",
        MetricDefinition::TimeBetween(&[note::IS_BLOCKED, note::LACKS_MAJORITY], OUTCOMES),
    ),
    metric("transactions", MetricDefinition::NoteCount(&[note::BEGINS])),
];
