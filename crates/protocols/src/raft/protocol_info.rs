//! The tables with which the protocol describes itself.

use faultline_kernel::tables::*;

const TERMS: &str = "Raft §5.1";
const ELECTION: &str = "Raft §5.2";
const PERSISTENT_STATE: &str = "Raft, Figure 2; Raft diss. §3.8";
const REPLICATION: &str = "Raft §5.3";
const CONFIGURATIONS: &str = "Raft §6; Raft diss. §4.1";
const SNAPSHOTS: &str = "Raft §7";
const SNAPSHOT_CHUNKS: &str = "Raft §7, Figure 13";
const CLIENTS: &str = "Raft §8";
const TRANSFER: &str = "Raft diss. §3.10";
const CATCH_UP: &str = "Raft diss. §4.2.1";
const SESSIONS: &str = "Raft diss. §6.3";
const LINEARIZABLE_READS: &str = "Raft §8; Raft diss. §6.4";
const LEASES: &str = "Raft diss. §6.4.1";
const PRE_VOTE: &str = "Raft diss. §9.6";

pub(super) const INFO: ProtocolInfo = ProtocolInfo {
    id: "raft",
    version: 3,
    sources: &[
        "Diego Ongaro and John Ousterhout, \"In search of an understandable consensus algorithm \
         (extended version)\", 2014.",
        "Diego Ongaro, \"Consensus: bridging theory and practice\", dissertation, 2014.",
    ],
    ..ProtocolInfo::tables_of::<super::Raft>(role::ROWS, note::ROWS, property::ROWS)
};

table! { role: RoleKind {
    FOLLOWER = role("follower", RoleShape::Plain),
    CANDIDATE = role("candidate", RoleShape::Dashed),
    LEADER = role("leader", RoleShape::Crowned),
    PRE_CANDIDATE = role("asking", RoleShape::Dashed),
    LEARNER = role("learner", RoleShape::Square),
    OUTSIDE = role("outside", RoleShape::Square),
} }

table! { note: NoteKind {
    READS_DISK = note("starts", &["term", "last"], PERSISTENT_STATE, Plain),
    STARTS_ELECTION = note("stands", &["waited", "term"], ELECTION, Disturbance),
    STARTS_ANOTHER_ELECTION = note("stands-again", &["waited", "term"], ELECTION, Disturbance),
    GRANTS_VOTE = note("votes", &["candidate", "term", "newer", "own"], "Raft §5.2, §5.4.1", Plain),
    HAS_VOTED = note("refuses-vote-given", &["candidate", "term", "other"], ELECTION, Plain),
    CANDIDATE_IS_BEHIND = note("refuses-vote-log", &["candidate", "term"], "Raft §5.4.1", Plain),
    BECOMES_LEADER = note("leads", &["term", "votes", "servers", "old"], ELECTION, Leadership),
    FOLLOWS_WINNER = note("yields", &["leader", "term"], ELECTION, Plain),
    LEARNS_TERM = note("hears-of-term", &["term", "from"], TERMS, Detail),
    ENDS_CANDIDACY = note("gives-up", &["term", "from"], TERMS, Disturbance),
    STEPS_DOWN = note("steps-down", &["term", "from"], TERMS, Disturbance),
    REJECTS_OLD_TERM = note("rejects-old-term", &["from", "old", "term"], TERMS, Plain),
    APPENDS_ENTRY = note("writes", &["index", "term", "command"], REPLICATION, Plain),
    APPENDS_NO_OP = note("writes-no-op", &["index", "term", "command"], CLIENTS, Plain),
    STORES_ENTRIES = note("stores", &["leader", "count", "last"], REPLICATION, Plain),
    REPLACES_ENTRIES = note("overwrites", &["leader", "count", "first"], REPLICATION, Disturbance),
    LACKS_PREVIOUS_ENTRY = note("refuses-gap", &["leader", "index"], REPLICATION, Plain),
    PREVIOUS_ENTRY_DIFFERS =
        note("refuses-conflict", &["leader", "index", "term", "other"], REPLICATION, Plain),
    BACKS_UP = note("backs-up", &["follower", "next"], REPLICATION, Plain),
    COMMITS = note("commits", &["index", "count", "majorities"], "Raft §5.3, §5.4.2", Decision),
    CANNOT_COMMIT_OLD_TERM = note("holds-back", &["index", "old", "term"], "Raft §5.4.2", Plain),
    LEARNS_COMMIT_INDEX = note("learns-commit", &["index"], REPLICATION, Detail),
    NAMES_LEADER = note("refers", &["leader"], CLIENTS, Plain),
    KNOWS_NO_LEADER = note("knows-no-leader", &[], CLIENTS, Plain),
    IS_BUSY = note("turns-away", &["most"], "", Plain),
    SKIPS_DUPLICATE = note("skips-duplicate", &["index", "sequence", "client"], SESSIONS, Plain),
    APPLIES_DUPLICATE = note("repeats", &["index", "sequence", "client"], SESSIONS, Plain),
    CONFIRMS_LEADERSHIP = note("asks-to-read", &["variable", "index"], LINEARIZABLE_READS, Plain),
    READS_UNDER_LEASE = note("trusts-lease", &["variable", "left"], LEASES, Plain),
    READS = note("reads", &["found", "index"], CLIENTS, Plain),
    STARTS_PRE_VOTE = note("asks-first", &["waited", "term"], PRE_VOTE, Disturbance),
    WINS_PRE_VOTE = note("stands-encouraged", &["term"], PRE_VOTE, Disturbance),
    OBEYS_TIMEOUT_NOW = note("stands-told", &["term"], TRANSFER, Disturbance),
    WOULD_VOTE = note("would-vote", &["candidate"], PRE_VOTE, Plain),
    WOULD_KEEP_LEADER = note("would-not-leader", &["candidate"], PRE_VOTE, Plain),
    WOULD_REFUSE_LOG = note("would-not-log", &["candidate"], PRE_VOTE, Plain),
    IGNORES_CANDIDATE = note("pays-no-heed", &["candidate", "term"], "Raft diss. §4.2.3", Plain),
    LOSES_QUORUM = note("loses-touch", &["term", "longest"], "Raft diss. §6.2", Disturbance),
    TAKES_SNAPSHOT = note("takes-snapshot", &["index", "count"], SNAPSHOTS, Plain),
    SENDS_SNAPSHOT = note("sends-snapshot", &["follower", "index"], SNAPSHOTS, Plain),
    INSTALLS_SNAPSHOT = note("installs-snapshot", &["leader", "index"], SNAPSHOTS, Decision),
    CHANGES_CONFIGURATION =
        note("changes", &["index", "term", "group", "learners"], CONFIGURATIONS, Disturbance),
    CHANGE_IS_OPEN = note("has-open-change", &["change"], "Raft diss. §4.1", Plain),
    CHANGE_IS_TOO_EARLY = note("is-too-early", &["change"], "Raft-dev, July 2015", Plain),
    CHANGE_IS_IMPOSSIBLE = note("refuses-change", &["change"], "Raft diss. §4.1", Plain),
    LEAVES = note("leaves", &["index"], "Raft §6", Disturbance),
    STARTS_TRANSFER = note("hands-over", &["to"], TRANSFER, Disturbance),
    SENDS_TIMEOUT_NOW = note("tells-to-stand", &["to"], TRANSFER, Plain),
    ABORTS_TRANSFER = note("gives-up-transfer", &["to"], TRANSFER, Plain),
    REFUSES_TRANSFER = note("refuses-transfer", &["to"], TRANSFER, Plain),
    IS_TRANSFERRING = note("is-handing-over", &["to"], TRANSFER, Plain),
    WAITS_FOR_LEASE = note("leaves-lease", &["left"], LEASES, Plain),
    SENDS_CHUNK =
        note("sends-chunk", &["follower", "index", "end", "size"], SNAPSHOT_CHUNKS, Plain),
    KEEPS_CHUNK = note("keeps-chunk", &["leader", "stored", "index"], SNAPSHOT_CHUNKS, Plain),
    REFUSES_CHUNK =
        note("refuses-chunk", &["leader", "stored", "index", "offset"], SNAPSHOTS, Disturbance),
    RESUMES_SNAPSHOT = note("goes-back", &["follower", "stored", "index"], SNAPSHOTS, Disturbance),
    DISCARDS_CHUNKS = note("discards-chunks", &["stored", "index"], SNAPSHOT_CHUNKS, Plain),
    STARTS_CATCH_UP = note("catches-up", &["change", "index"], CATCH_UP, Disturbance),
    STARTS_ROUND = note("begins-round", &["round", "took", "index"], CATCH_UP, Plain),
    HAS_CAUGHT_UP = note("has-caught-up", &["round", "took"], CATCH_UP, Plain),
    CATCH_UP_IS_SLOW = note("is-too-slow", &["change", "round", "took"], CATCH_UP, Disturbance),
    NEW_SERVER_IS_SILENT =
        note("is-silent", &["change", "server", "longest"], CATCH_UP, Disturbance),
    IS_CATCHING_UP = note("waits-for-newcomers", &["change"], CATCH_UP, Plain),
    CHANGES_JOINTLY =
        note("changes-jointly", &["index", "term", "old", "new"], "Raft §6", Disturbance),
    WAITS_FOR_NO_OP = note("waits-for-no-op", &["variable", "index"], LINEARIZABLE_READS, Plain),
    SENDS_LATER = note("sends-later", &[], "", Plain),
    COMMITS_OLD_TERM =
        note("commits-old-term", &["index", "old", "term"], "Raft §5.4.2", Decision),
    LOG_IS_TOO_SHORT = note("refuses-vote-length", &["candidate", "term"], "", Plain),
    COMMITS_ALONE = note("commits-alone", &["index"], "", Decision),
    LEAVES_AT_ONCE = note("leaves-at-once", &["index"], "", Disturbance),
    STARTS_WITH_LOG = note("starts-with-log", &["term", "terms"], PERSISTENT_STATE, Detail),
    CLEARS_VOTE = note("clears-vote", &["candidate"], "", Disturbance),
} }

table! { property: PropertyKind {
    ELECTION_SAFETY = property("election-safety", "Raft, Figure 3"),
    LEADER_APPEND_ONLY = property("leader-append-only", "Raft, Figure 3"),
    LOG_MATCHING = property("log-matching", "Raft, Figure 3"),
    LEADER_COMPLETENESS = property("leader-completeness", "Raft, Figure 3"),
    STATE_MACHINE_SAFETY = property("state-machine-safety", "Raft, Figure 3"),
    TERM_MONOTONE = property("term-monotone", TERMS),
    VOTE_ONCE = property("vote-once", ELECTION),
    COMMITTED_DURABLE = property("committed-durable", "Raft, Figure 2 and §5.4.2"),
    COMMIT_MONOTONE = property("commit-monotone", "Raft, Figure 2"),
    APPLIED_ONCE = property("applied-once", SESSIONS),
    READS_FRESH = property("reads-fresh", CLIENTS),
    ONE_CHANGE = property("one-change", "Raft diss. §4.1"),
    PROGRESS = property("progress", "Raft §2, §5.6"),
} }

/// What is measured in a run.
pub(super) const METRICS: &[Metric] = &[
    metric("time_to_leader_ms", MetricDefinition::TimeToFirst(&[note::BECOMES_LEADER])),
    metric("time_without_leader_ms", MetricDefinition::TimeWithoutLeader(&[role::LEADER], &[])),
    metric("time_to_commit_ms", MetricDefinition::ClientLatency),
    metric(
        "ballots",
        MetricDefinition::NoteCount(&[
            note::STARTS_ELECTION,
            note::STARTS_ANOTHER_ELECTION,
            note::WINS_PRE_VOTE,
            note::OBEYS_TIMEOUT_NOW,
        ]),
    ),
];
