//! The knobs.

use super::protocol_info::property;
use crate::shared::consensus::quorum::Quorum;
use alloc::vec::Vec;
use faultline_kernel::{
    KnobSet, LINEARIZABLE, NodeId, NodeSpec, ProtocolConfig, Span, SpanRange, derived_knobs,
    require,
};

/// The knobs.
#[derive(Clone, Debug, KnobSet)]
#[knobs(check, extreme(servers, phase1_quorum, phase2_quorum, window, collect_after))]
pub struct Config {
    /// The number of servers.
    #[knob(count, 1..=SERVERS_MAX, default = 5, random = [3, 4, 5], extreme = [1, 2, 3, 7])]
    pub servers: u32,
    /// How many promises a candidate needs to become the leader.
    #[knob(count, 0..=SERVERS_MAX, default = 0, random = [0, 2, 3], extreme = [1, 3])]
    #[computed(Quorum::of_knob(phase1_quorum, servers).ok_or("phase1_quorum is above servers")?)]
    pub phase1_quorum: Quorum,
    /// How many servers choose a command by accepting it.
    #[knob(count, 0..=SERVERS_MAX, default = 0, random = [0, 0, 2], extreme = [1, 3])]
    #[computed(Quorum::of_knob(phase2_quorum, servers).ok_or("phase2_quorum is above servers")?)]
    pub phase2_quorum: Quorum,
    /// How long a server waits for a message of a leader before it starts a ballot of its own.
    #[knob(millis, id = "election_min_ms", 1..=60_000, default = 150)]
    #[knob(millis, id = "election_max_ms", 1..=60_000, default = 300)]
    #[computed(election_timeout(election_min_ms, election_max_ms)?)]
    pub election_timeout: SpanRange,
    /// The time between heartbeats. Messages without an answer are repeated at the same times.
    #[knob(millis, 1..=60_000, default = 50, extreme = [20, 100])]
    pub heartbeat: Span,
    /// How many slots a leader may propose ahead of the chosen ones.
    #[knob(count, 1..=super::log::OPEN_SLOTS_MAX, default = 8, random = [8, 2, 64], extreme = [1])]
    pub window: u64,
    /// How many chosen slots stay in the log before a snapshot replaces them; 0 keeps them all.
    #[knob(count, 0..=10_000, default = 0, random = [0, 7], extreme = [1, 2])]
    pub collect_after: u64,
    /// Whether a preempted server starts another ballot, instead of waiting for a leader.
    #[knob(switch, random = [false, false, true])]
    pub insist: bool,
    /// The longest random time that it waits before.
    #[knob(millis, 0..=60_000, default = 100)]
    pub backoff: Span,
    /// The length of the lease that a server grants the leader at each heartbeat. Without leases
    /// every read takes a slot.
    #[knob(millis, 0..=60_000, default = 0, random = [0, 200, 1_000, 2_000])]
    pub lease: Option<Span>,
    /// How many times faster than another a clock may run without harm to leases.
    #[knob(count, 1..=100, default = 4, random = [4, 1, 2])]
    pub clock_ratio: u64,
    /// The rules that are broken on purpose.
    #[knob(flatten)]
    pub sabotage: Sabotage,
    /// Whether a leader sends its messages while it writes to its own disk.
    #[knob(switch, random = [false, false, true])]
    pub parallel_writes: bool,
}

/// Rules that can be broken on purpose, to show why they are needed.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, KnobSet)]
pub struct Sabotage {
    /// A server that restarts does not read its promise from disk.
    #[knob(breaks = property::id::PROMISE_KEPT)]
    pub forget_promise: bool,
    /// A new leader treats slots as free even if a command was reported for them.
    #[knob(breaks = property::id::LATER_BALLOTS_AGREE)]
    pub ignore_accepted: bool,
    /// Quorums of phase 1 and phase 2 may be so small that they do not intersect.
    #[knob(breaks = property::id::ONE_VALUE_CHOSEN)]
    pub quorums_may_miss: bool,
    /// All servers use the same ballot numbers.
    #[knob(breaks = property::id::ONE_VALUE_PER_BALLOT)]
    pub share_ballots: bool,
    /// A server promises a ballot although the lease that it granted to another server still runs.
    #[knob(breaks = property::id::READS_ARE_FRESH)]
    pub break_lease: bool,
    /// A leader answers reads from memory even without a lease.
    #[knob(breaks = property::id::READS_ARE_FRESH)]
    pub stale_reads: bool,
    /// A request that a client repeats is applied again.
    #[knob(breaks = property::id::APPLIED_ONCE)]
    pub apply_twice: bool,
}

const SERVERS_MAX: u64 = 25;

impl ProtocolConfig for Config {
    derived_knobs!();

    /// Promises and accepted commands are on stable storage (Paxos made simple §2.5).
    fn needs_disk(&self, _node: NodeId) -> &'static [&'static str] {
        &[
            property::id::ONE_VALUE_CHOSEN,
            property::id::PROMISE_ONLY_RISES,
            property::id::PROMISE_KEPT,
            property::id::ONE_VALUE_PER_BALLOT,
            property::id::VOTES_ARE_SAFE,
            property::id::LATER_BALLOTS_AGREE,
            property::id::PREFIXES_AGREE,
            property::id::APPLIED_ONCE,
            property::id::READS_ARE_FRESH,
            LINEARIZABLE,
        ]
    }

    fn is_linearizable(&self) -> bool {
        self.sabotage == Sabotage::default()
    }

    fn members(&self) -> Vec<NodeSpec> {
        NodeSpec::peers(self.servers, "server")
    }

    /// The slowest and the fastest clock, in millionths of true time, with which leases are safe.
    fn clock_rates(&self) -> (u32, u32) {
        const TRUE: u32 = 1_000_000;
        let ratio = u32::try_from(self.clock_ratio).unwrap_or(u32::MAX);
        match self.lease {
            Some(_) if ratio < 4 => (TRUE, TRUE * ratio),
            Some(_) | None => (TRUE / 2, TRUE * 2),
        }
    }
}

fn check(config: &Config) -> Result<(), &'static str> {
    let meet = config.phase1_quorum.intersects(config.phase2_quorum);
    require(
        meet || config.sabotage.quorums_may_miss,
        "phase1_quorum and phase2_quorum together are not above servers",
    )
}

fn election_timeout(min: Span, max: Span) -> Result<SpanRange, &'static str> {
    require(min <= max, "election_max_ms is below election_min_ms")?;
    Ok(SpanRange::new(min, max))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::shared::test_helpers::config_with;

    fn quorums(knobs: &[(&str, u64)]) -> Option<(u32, u32)> {
        let config: Config = config_with(knobs).ok()?;
        Some((config.phase1_quorum.enough, config.phase2_quorum.enough))
    }

    #[test]
    fn quorums_are_majorities_unless_a_scenario_sets_them_and_must_intersect() {
        assert_eq!(quorums(&[("servers", 5)]), Some((3, 3)));
        let sizes = [("servers", 6), ("phase1_quorum", 5), ("phase2_quorum", 2)];
        assert_eq!(quorums(&sizes), Some((5, 2)));
        let small = [("servers", 4), ("phase1_quorum", 2), ("phase2_quorum", 2)];
        let allowed = ("quorums_may_miss", 1);
        assert_eq!(quorums(&small), None);
        assert_eq!(quorums(&[&small[..], &[allowed]].concat()), Some((2, 2)));
        let too_many = [("servers", 3), ("phase1_quorum", 4), allowed];
        assert_eq!(quorums(&too_many), None, "there are only three servers");
    }

    #[test]
    fn an_election_timeout_whose_longest_is_below_its_shortest_is_refused() {
        let config: Result<Config, _> = config_with(&[("election_min_ms", 301)]);
        assert_eq!(config.err(), Some("election_max_ms is below election_min_ms"));
    }
}
