//! The knobs.

use super::extensions::reads::ReadMode;
use super::protocol_info::property;
use super::quorum::SERVERS_MAX;
use super::{RuleChanges, Sabotage};
use alloc::vec::Vec;
use faultline_kernel::{
    KnobSet, LINEARIZABLE, NodeId, NodeSpec, ProtocolConfig, Span, SpanRange, derived_knobs,
    require,
};

/// The knobs.
#[derive(Clone, Debug, KnobSet)]
// The order of the knobs is released, and that of the random ones decides which run a seed gives.
#[knobs(
    check,
    order(
        servers,
        election_min_ms,
        election_max_ms,
        heartbeat_ms,
        batch,
        window,
        forget_vote,
        commit_older_terms,
        skip_up_to_date,
        skip_consistency,
        answer_before_saving,
        truncate_always,
        apply_duplicates,
        stale_reads,
        read_mode,
        clock_bound_percent,
    ),
    random(batch, window, group, pre_vote, check_quorum),
    extreme(servers, batch, window, pre_vote, snapshot_every, clock_bound_percent)
)]
pub struct Config {
    /// The number of servers, with the spares.
    #[knob(count, 1..=SERVERS_MAX, default = 5, extreme = [1, 2, 3, 3, 7])]
    #[computed(servers + spares)]
    pub servers: u32,
    /// How long a follower waits for a message of a leader before it starts an election.
    #[knob(millis, id = "election_min_ms", 1..=60_000, default = 150)]
    #[knob(millis, id = "election_max_ms", 1..=60_000, default = 300)]
    #[computed(election_timeout(election_min_ms, election_max_ms)?)]
    pub election_timeout: SpanRange,
    /// The time between heartbeats. Candidates repeat unanswered requests at the same times.
    #[knob(millis, 1..=60_000, default = 50, extreme = [20, 100])]
    pub heartbeat: Span,
    /// How many entries one AppendEntries carries at most.
    #[knob(count, 1..=BATCH_MAX, default = 8, random = [8, 1, 1], extreme = [2, 64])]
    pub batch: u32,
    /// How many AppendEntries may be unacknowledged by one follower.
    #[knob(count, 1..=16, default = 1, random = [1, 4], extreme = [16])]
    pub window: u32,
    /// The rules that are broken on purpose.
    #[knob(flatten)]
    pub sabotage: Sabotage,
    /// How reads are answered.
    #[knob(choice, default = Log, random = [Log, Index, Lease])]
    pub read_mode: ReadMode,
    /// How much faster than another a clock may run without harm to leases, in percent.
    #[knob(count, 0..=100, default = 10, extreme = [0, 100])]
    pub clock_bound_percent: u32,
    /// How many servers are in the first configuration; the others may be added later.
    #[knob(count, 0..=SERVERS_MAX, default = 0, random = [0, 3, 4, 4, 4, 4, 4, 4])]
    #[computed(if group == 0 { servers } else { group })]
    pub group: u32,
    /// Whether a server asks whether it would be elected before it starts an election.
    #[knob(switch, random = [false, false, false, true], extreme = [true])]
    pub pre_vote: bool,
    /// Whether a leader steps down if it does not hear from a majority, and servers that hear from
    /// a leader ignore candidates. `Config::checks_quorum` also counts leases.
    #[knob(switch, random = [false, false, true])]
    pub check_quorum: bool,
    /// The number of entries after which a server takes a snapshot; 0: never.
    #[knob(count, 0..=10_000, default = 0, random = [0, 6], extreme = [1, 2])]
    pub snapshot_every: u32,
    /// Whether the configuration changes through joint consensus, by any number of servers at once.
    #[knob(switch, random = [false, false, false, true])]
    pub joint: bool,
    /// How many records of a snapshot one message carries; 0: all.
    #[knob(count, 0..=64, default = 0, random = [0, 1, 2])]
    pub chunk: u32,
    /// Whether a new server must have the log before it gets a vote.
    #[knob(switch, random = [false, false, true])]
    pub catch_up: bool,
    /// Whether a leader sends entries and heartbeats while it writes to its own disk.
    #[knob(switch, random = [false, false, true])]
    pub parallel_writes: bool,
    /// How many of the servers are spares, which are hidden until they join the configuration.
    #[knob(count, 0..=8, default = 0)]
    pub spares: u32,
    /// Whether a new leader appends no no-op, as in Figure 2. Older entries, reads outside the log
    /// and membership changes then wait for the first command of its term.
    #[knob(switch)]
    pub skip_no_op: bool,
    /// The rules that have another wording.
    #[knob(flatten)]
    pub changes: RuleChanges,
}

/// How many entries one AppendEntries can carry.
pub(super) const BATCH_MAX: u64 = 64;

impl ProtocolConfig for Config {
    derived_knobs!(rule_changes = RuleChanges);

    /// Term, vote and log are on stable storage (Figure 2). A server that has lost them has to join
    /// as a new one (diss. §3.8).
    fn needs_disk(&self, _node: NodeId) -> &'static [&'static str] {
        &[
            property::id::ELECTION_SAFETY,
            property::id::LOG_MATCHING,
            property::id::LEADER_COMPLETENESS,
            property::id::STATE_MACHINE_SAFETY,
            property::id::TERM_MONOTONE,
            property::id::VOTE_ONCE,
            property::id::COMMITTED_DURABLE,
            property::id::APPLIED_ONCE,
            property::id::READS_FRESH,
            property::id::ONE_CHANGE,
            LINEARIZABLE,
        ]
    }

    fn is_linearizable(&self) -> bool {
        self.sabotage == Sabotage::default() && self.changes == RuleChanges::default()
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

fn check(config: &Config) -> Result<(), &'static str> {
    require(config.servers <= SERVERS_MAX, "servers and spares are more than 101")?;
    require(config.group + config.spares <= config.servers, "group is above servers")
}

fn election_timeout(min: Span, max: Span) -> Result<SpanRange, &'static str> {
    require(min <= max, "election_max_ms is below election_min_ms")?;
    Ok(SpanRange::new(min, max))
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

    /// The length of a lease. A follower starts no election and ignores candidates for the shortest
    /// election timeout, by its own clock, which may be faster than the leader's.
    pub(super) fn lease(&self) -> Span {
        Span(self.election_timeout.min.0 * 100 / (100 + u64::from(self.clock_bound_percent)))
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
