//! The knobs.

use super::quorum::SERVERS_MAX;
use super::reads::ReadMode;
use crate::shared::declare::knob_values::KnobValues;
use alloc::vec::Vec;
use faultline_kernel::{Knob, NodeId, NodeSpec, ProtocolConfig, Span, SpanRange};

/// The knobs.
#[derive(Clone, Debug)]
pub struct Config {
    /// The number of servers.
    pub servers: u32,
    /// How long a follower waits for a message of a leader before it starts an election.
    pub election_timeout: SpanRange,
    /// The time between heartbeats. Candidates repeat unanswered requests at the same times.
    pub heartbeat: Span,
    /// How many entries one AppendEntries carries at most.
    pub batch: u32,
    /// How many AppendEntries may be unacknowledged by one follower.
    pub window: u32,
    /// How many servers are in the first configuration; the others may be added later.
    pub group: u32,
    /// Whether a server asks whether it would be elected before it starts an election.
    pub pre_vote: bool,
    /// Whether a leader steps down if it does not hear from a majority, and servers that hear from
    /// a leader ignore candidates. [`Config::checks_quorum`] also counts leases.
    pub check_quorum: bool,
    /// The number of entries after which a server takes a snapshot; 0: never.
    pub snapshot_every: u32,
    /// Whether a new server must have the log before it gets a vote.
    pub catch_up: bool,
    /// How many records of a snapshot one message carries; 0: all.
    pub chunk: u32,
    /// Whether the configuration changes through joint consensus, by any number of servers at once.
    pub joint: bool,
    /// How reads are answered.
    pub read_mode: ReadMode,
    /// How much faster than another a clock may run without harm to leases, in percent.
    pub clock_bound_percent: u32,
    /// Whether a leader sends entries and heartbeats while it writes to its own disk.
    pub parallel_writes: bool,
    /// The rules that are broken on purpose.
    pub sabotage: Sabotage,
}

/// Rules that can be broken on purpose, to show why they are needed.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Sabotage {
    /// A server that restarts does not read its vote from disk.
    pub forget_vote: bool,
    /// A leader commits entries of older terms by counting copies.
    pub commit_older_terms: bool,
    /// A voter does not compare its log with the candidate's.
    pub skip_up_to_date: bool,
    /// A follower does not check the entry before the new ones.
    pub skip_consistency: bool,
    /// A server replies before it writes to disk.
    pub answer_before_saving: bool,
    /// A follower deletes every entry after those that it is sent, even if nothing conflicts.
    pub truncate_always: bool,
    /// A command that a client repeats is applied again.
    pub apply_duplicates: bool,
    /// A leader answers reads without checking that it is still the leader.
    pub stale_reads: bool,
    /// A leader that is no longer in the configuration counts its own copy.
    pub count_removed: bool,
    /// A leader changes the configuration before it has committed an entry of its own term.
    pub early_change: bool,
}

impl ProtocolConfig for Config {
    const CHOICES: &'static [(&'static str, &'static [&'static str])] =
        &[("read_mode", &["log", "read-index", "lease"])];

    const KNOBS: &'static [Knob] = &[
        Knob::count("servers", 1, 5, SERVERS_MAX as u64),
        Knob::millis("election_min_ms", 1, 150, 60_000),
        Knob::millis("election_max_ms", 1, 300, 60_000),
        Knob::millis("heartbeat_ms", 1, 50, 60_000),
        Knob::count("batch", 1, 8, 64),
        Knob::count("window", 1, 1, 16),
        Knob::sabotage("forget_vote", "election-safety"),
        Knob::sabotage("commit_older_terms", "leader-completeness"),
        Knob::sabotage("skip_up_to_date", "leader-completeness"),
        Knob::sabotage("skip_consistency", "log-matching"),
        Knob::sabotage("answer_before_saving", "committed-durable"),
        Knob::sabotage("truncate_always", "committed-durable"),
        Knob::sabotage("apply_duplicates", "applied-once"),
        Knob::sabotage("stale_reads", "reads-fresh"),
        Knob::count("read_mode", 0, 0, 2),
        Knob::count("clock_bound_percent", 0, 10, 100),
        Knob::sabotage("count_removed", "committed-durable"),
        Knob::sabotage("early_change", "leader-completeness"),
        Knob::count("group", 0, 0, SERVERS_MAX as u64),
        Knob::switch("pre_vote"),
        Knob::switch("check_quorum"),
        Knob::count("snapshot_every", 0, 0, 10_000),
        Knob::switch("joint"),
        Knob::count("chunk", 0, 0, 64),
        Knob::switch("catch_up"),
        Knob::switch("parallel_writes"),
    ];

    const RANDOMIZED: &'static [(&'static str, &'static [u64])] = &[
        ("batch", &[8, 1, 1]),
        ("window", &[1, 4]),
        ("group", &[0, 3, 4, 4, 4, 4, 4, 4]),
        ("pre_vote", &[0, 0, 0, 1]),
        ("check_quorum", &[0, 0, 1]),
        ("read_mode", &[0, 1, 2]),
        ("snapshot_every", &[0, 6]),
        ("joint", &[0, 0, 0, 1]),
        ("chunk", &[0, 1, 2]),
        ("catch_up", &[0, 0, 1]),
        ("parallel_writes", &[0, 0, 1]),
    ];

    const EXTREMES: &'static [(&'static str, &'static [u64])] = &[
        ("servers", &[1, 2, 3, 3, 7]),
        ("batch", &[2, 64]),
        ("window", &[16]),
        ("pre_vote", &[1]),
        ("snapshot_every", &[1, 2]),
        ("clock_bound_percent", &[0, 100]),
        ("heartbeat_ms", &[20, 100]),
    ];

    fn from_values(values: &[u64]) -> Result<Self, &'static str> {
        let knobs = KnobValues::of::<Self>(values);
        let (min, max) = (knobs.millis("election_min_ms"), knobs.millis("election_max_ms"));
        if min > max {
            return Err("election_max_ms is below election_min_ms");
        }
        let servers = knobs.count("servers");
        let group = match knobs.count("group") {
            0 => servers,
            group if group > servers => return Err("group is above servers"),
            group => group,
        };
        Ok(Self {
            servers,
            election_timeout: SpanRange::new(min, max),
            heartbeat: knobs.millis("heartbeat_ms"),
            batch: knobs.count("batch"),
            window: knobs.count("window"),
            group,
            pre_vote: knobs.is_on("pre_vote"),
            check_quorum: knobs.is_on("check_quorum"),
            snapshot_every: knobs.count("snapshot_every"),
            catch_up: knobs.is_on("catch_up"),
            chunk: knobs.count("chunk"),
            joint: knobs.is_on("joint"),
            read_mode: match knobs.number("read_mode") {
                0 => ReadMode::Log,
                1 => ReadMode::Index,
                _ => ReadMode::Lease,
            },
            clock_bound_percent: knobs.count("clock_bound_percent"),
            parallel_writes: knobs.is_on("parallel_writes"),
            sabotage: Sabotage {
                forget_vote: knobs.is_on("forget_vote"),
                commit_older_terms: knobs.is_on("commit_older_terms"),
                skip_up_to_date: knobs.is_on("skip_up_to_date"),
                skip_consistency: knobs.is_on("skip_consistency"),
                answer_before_saving: knobs.is_on("answer_before_saving"),
                truncate_always: knobs.is_on("truncate_always"),
                apply_duplicates: knobs.is_on("apply_duplicates"),
                stale_reads: knobs.is_on("stale_reads"),
                count_removed: knobs.is_on("count_removed"),
                early_change: knobs.is_on("early_change"),
            },
        })
    }

    /// Term, vote and log are on stable storage (Figure 2). A server that has lost them has to join
    /// as a new one (diss. §3.8).
    fn needs_disk(&self, _node: NodeId) -> &'static [&'static str] {
        &[
            "election-safety",
            "log-matching",
            "leader-completeness",
            "state-machine-safety",
            "term-monotone",
            "vote-once",
            "committed-durable",
            "applied-once",
            "reads-fresh",
            "one-change",
            "linearizable",
        ]
    }

    fn is_linearizable(&self) -> bool {
        self.sabotage == Sabotage::default()
    }

    fn members(&self) -> Vec<NodeSpec> {
        NodeSpec::peers(self.servers, "server")
    }

    /// Leases need clocks whose rates differ by no more than the bound; everything else works with
    /// any.
    fn clock_rates(&self) -> (u32, u32) {
        match self.read_mode {
            ReadMode::Lease => (1_000_000, 10_000 * (100 + self.clock_bound_percent)),
            ReadMode::Log | ReadMode::Index => (500_000, 2_000_000),
        }
    }
}

impl Config {
    /// Whether servers that hear from a leader ignore candidates, and a leader that does not hear
    /// from a majority steps down (diss. §6.2).
    ///
    /// One without the other can stop a cluster for good: followers that ignore candidates would
    /// protect a leader that can commit nothing. Leases need the first half (diss. §6.4.1), so they
    /// bring the second one with them.
    pub(super) fn checks_quorum(&self) -> bool {
        self.check_quorum || self.read_mode == ReadMode::Lease
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_shortest_election_timeout_above_the_longest_one_is_refused() {
        let mut values = Config::defaults();
        values[1] = 301;
        assert_eq!(
            Config::from_values(&values).err(),
            Some("election_max_ms is below election_min_ms")
        );
    }
}
