//! The knobs.

use crate::shared::consensus::quorum::Quorum;
use crate::shared::declare::knob_values::KnobValues;
use alloc::vec::Vec;
use faultline_kernel::{Knob, NodeId, NodeSpec, ProtocolConfig, Span, SpanRange};

/// The knobs.
#[derive(Clone, Debug)]
pub struct Config {
    /// The number of servers.
    pub servers: u32,
    /// How many promises a candidate needs to become the leader.
    pub phase1_quorum: Quorum,
    /// How many servers choose a command by accepting it.
    pub phase2_quorum: Quorum,
    /// How long a server waits for a message of a leader before it starts a ballot of its own.
    pub election_timeout: SpanRange,
    /// The time between heartbeats. Messages without an answer are repeated at the same times.
    pub heartbeat: Span,
    /// How many slots a leader may propose ahead of the chosen ones.
    pub window: u64,
    /// How many chosen slots stay in the log before a snapshot replaces them; 0 keeps them all.
    pub collect_after: u64,
    /// Whether a preempted server starts another ballot, instead of waiting for a leader.
    pub insist: bool,
    /// The longest random time that it waits before.
    pub backoff: Span,
    /// The length of the lease that a server grants the leader at each heartbeat. Without leases
    /// every read takes a slot.
    pub lease: Option<Span>,
    /// How many times faster than another a clock may run without harm to leases.
    pub clock_ratio: u64,
    /// Whether a leader sends its messages while it writes to its own disk.
    pub parallel_writes: bool,
    /// The rules that are broken on purpose.
    pub sabotage: Sabotage,
}

/// Rules that can be broken on purpose, to show why they are needed.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Sabotage {
    /// A server that restarts does not read its promise from disk.
    pub forget_promise: bool,
    /// A new leader treats slots as free even if a command was reported for them.
    pub ignore_accepted: bool,
    /// Quorums of phase 1 and phase 2 may be so small that they do not intersect.
    pub quorums_may_miss: bool,
    /// All servers use the same ballot numbers.
    pub share_ballots: bool,
    /// A server promises a ballot although the lease that it granted to another server still runs.
    pub break_lease: bool,
    /// A leader answers reads from memory even without a lease.
    pub stale_reads: bool,
    /// A request that a client repeats is applied again.
    pub apply_twice: bool,
}

const SERVERS_MAX: u64 = 25;

impl ProtocolConfig for Config {
    const KNOBS: &'static [Knob] = &[
        Knob::count("servers", 1, 5, SERVERS_MAX),
        Knob::count("phase1_quorum", 0, 0, SERVERS_MAX),
        Knob::count("phase2_quorum", 0, 0, SERVERS_MAX),
        Knob::millis("election_min_ms", 1, 150, 60_000),
        Knob::millis("election_max_ms", 1, 300, 60_000),
        Knob::millis("heartbeat_ms", 1, 50, 60_000),
        Knob::count("window", 1, 8, super::log::OPEN_SLOTS_MAX),
        Knob::count("collect_after", 0, 0, 10_000),
        Knob::switch("insist"),
        Knob::millis("backoff_ms", 0, 100, 60_000),
        Knob::millis("lease_ms", 0, 0, 60_000),
        Knob::count("clock_ratio", 1, 4, 100),
        Knob::sabotage("forget_promise", "promise-kept"),
        Knob::sabotage("ignore_accepted", "later-ballots-agree"),
        Knob::sabotage("quorums_may_miss", "one-value-chosen"),
        Knob::sabotage("share_ballots", "one-value-per-ballot"),
        Knob::sabotage("break_lease", "reads-are-fresh"),
        Knob::sabotage("stale_reads", "reads-are-fresh"),
        Knob::sabotage("apply_twice", "applied-once"),
        Knob::switch("parallel_writes"),
    ];

    const RANDOMIZED: &'static [(&'static str, &'static [u64])] = &[
        ("servers", &[3, 4, 5]),
        ("phase1_quorum", &[0, 2, 3]),
        ("phase2_quorum", &[0, 0, 2]),
        ("window", &[8, 2, 64]),
        ("collect_after", &[0, 7]),
        ("insist", &[0, 0, 1]),
        ("lease_ms", &[0, 200, 1_000, 2_000]),
        ("clock_ratio", &[4, 1, 2]),
        ("parallel_writes", &[0, 0, 1]),
    ];

    const EXTREMES: &'static [(&'static str, &'static [u64])] = &[
        ("servers", &[1, 2, 3, 7]),
        ("phase1_quorum", &[1, 3]),
        ("phase2_quorum", &[1, 3]),
        ("window", &[1]),
        ("collect_after", &[1, 2]),
        ("heartbeat_ms", &[20, 100]),
    ];

    fn from_values(values: &[u64]) -> Result<Self, &'static str> {
        let knobs = KnobValues::of::<Self>(values);
        let servers = knobs.count("servers");
        let quorum = |id| knobs.quorum(id, servers);
        let (min, max) = (knobs.millis("election_min_ms"), knobs.millis("election_max_ms"));
        if min > max {
            return Err("election_max_ms is below election_min_ms");
        }
        let config = Self {
            servers,
            phase1_quorum: quorum("phase1_quorum").ok_or("phase1_quorum is above servers")?,
            phase2_quorum: quorum("phase2_quorum").ok_or("phase2_quorum is above servers")?,
            election_timeout: SpanRange::new(min, max),
            heartbeat: knobs.millis("heartbeat_ms"),
            window: knobs.number("window"),
            collect_after: knobs.number("collect_after"),
            insist: knobs.is_on("insist"),
            backoff: knobs.millis("backoff_ms"),
            lease: knobs.optional_millis("lease_ms"),
            clock_ratio: knobs.number("clock_ratio"),
            parallel_writes: knobs.is_on("parallel_writes"),
            sabotage: Sabotage {
                forget_promise: knobs.is_on("forget_promise"),
                ignore_accepted: knobs.is_on("ignore_accepted"),
                quorums_may_miss: knobs.is_on("quorums_may_miss"),
                share_ballots: knobs.is_on("share_ballots"),
                break_lease: knobs.is_on("break_lease"),
                stale_reads: knobs.is_on("stale_reads"),
                apply_twice: knobs.is_on("apply_twice"),
            },
        };
        match config.phase1_quorum.intersects(config.phase2_quorum)
            || config.sabotage.quorums_may_miss
        {
            true => Ok(config),
            false => Err("phase1_quorum and phase2_quorum together are not above servers"),
        }
    }

    /// Promises and accepted commands are on stable storage (Paxos made simple §2.5).
    fn needs_disk(&self, _node: NodeId) -> &'static [&'static str] {
        &[
            "one-value-chosen",
            "promise-only-rises",
            "promise-kept",
            "one-value-per-ballot",
            "votes-are-safe",
            "later-ballots-agree",
            "prefixes-agree",
            "applied-once",
            "reads-are-fresh",
            "linearizable",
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
