//! The knobs.

use super::role_assignment::RoleAssignment;
use crate::shared::consensus::quorum::Quorum;
use crate::shared::declare::knob_values::KnobValues;
use alloc::vec::Vec;
use faultline_kernel::{Knob, NodeId, NodeSpec, ProtocolConfig, Span};

/// The knobs.
#[derive(Clone, Debug)]
pub struct Config {
    /// Which node plays which role.
    pub roles: RoleAssignment,
    /// How many promises a proposer needs for phase 2.
    pub phase1_quorum: Quorum,
    /// How many acceptors choose a value by accepting it.
    pub phase2_quorum: Quorum,
    /// How long a proposer waits for a quorum before it starts another ballot.
    pub retry: Span,
    /// The longest random time that is added to [`Config::retry`], and the longest random wait
    /// after a refusal.
    pub backoff: Span,
    /// How long a proposer waits for a heartbeat before it takes the sender to have crashed.
    /// Without it there is no leader, and every proposer with a client starts ballots.
    pub leader_timeout: Option<Span>,
    /// The rules that are broken on purpose.
    pub sabotage: Sabotage,
}

/// Rules that can be broken on purpose, to show why they are needed.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Sabotage {
    /// An acceptor that restarts does not read its promise from disk.
    pub forget_promise: bool,
    /// A proposer proposes its own value even if acceptors reported another one.
    pub ignore_accepted: bool,
    /// Quorums of phase 1 and phase 2 may be so small that they do not intersect.
    pub quorums_may_miss: bool,
    /// All proposers use the same ballot numbers.
    pub share_ballots: bool,
}

/// The most nodes in each role. All of them together fit into
/// [`crate::shared::consensus::quorum::NODES_MAX`].
const PROPOSERS_MAX: u64 = 9;
const ACCEPTORS_MAX: u64 = 25;
const LEARNERS_MAX: u64 = 9;

impl ProtocolConfig for Config {
    const KNOBS: &'static [Knob] = &[
        Knob::count("proposers", 1, 2, PROPOSERS_MAX),
        Knob::count("acceptors", 1, 3, ACCEPTORS_MAX),
        Knob::count("learners", 0, 1, LEARNERS_MAX),
        Knob::switch("shared"),
        Knob::count("phase1_quorum", 0, 0, ACCEPTORS_MAX),
        Knob::count("phase2_quorum", 0, 0, ACCEPTORS_MAX),
        Knob::millis("retry_ms", 1, 200, 60_000),
        Knob::millis("backoff_ms", 0, 100, 60_000),
        Knob::millis("leader_ms", 0, 0, 60_000),
        Knob::sabotage("forget_promise", "promise-kept"),
        Knob::sabotage("ignore_accepted", "later-ballots-agree"),
        Knob::sabotage("quorums_may_miss", "one-value-chosen"),
        Knob::sabotage("share_ballots", "one-value-per-ballot"),
    ];

    const RANDOMIZED: &'static [(&'static str, &'static [u64])] = &[
        ("proposers", &[2, 2, 3]),
        ("acceptors", &[3, 4, 5]),
        ("phase1_quorum", &[0, 2, 3]),
        ("phase2_quorum", &[0, 2]),
        ("backoff_ms", &[100, 200, 20]),
        ("leader_ms", &[0, 0, 100]),
    ];

    const EXTREMES: &'static [(&'static str, &'static [u64])] = &[
        ("proposers", &[1, 4]),
        ("acceptors", &[1, 2]),
        ("learners", &[0, 2]),
        ("shared", &[1]),
        ("phase1_quorum", &[1]),
        ("retry_ms", &[20, 60]),
        ("backoff_ms", &[0, 400]),
    ];

    fn from_values(values: &[u64]) -> Result<Self, &'static str> {
        let knobs = KnobValues::of::<Self>(values);
        let acceptors = knobs.count("acceptors");
        let quorum = |id| knobs.quorum(id, acceptors);
        let config = Self {
            roles: RoleAssignment {
                proposers: knobs.count("proposers"),
                acceptors,
                learners: knobs.count("learners"),
                shared: knobs.is_on("shared"),
                elects_leader: knobs.is_on("leader_ms"),
            },
            phase1_quorum: quorum("phase1_quorum").ok_or("phase1_quorum is above acceptors")?,
            phase2_quorum: quorum("phase2_quorum").ok_or("phase2_quorum is above acceptors")?,
            retry: knobs.millis("retry_ms"),
            backoff: knobs.millis("backoff_ms"),
            leader_timeout: knobs.optional_millis("leader_ms"),
            sabotage: Sabotage {
                forget_promise: knobs.is_on("forget_promise"),
                ignore_accepted: knobs.is_on("ignore_accepted"),
                quorums_may_miss: knobs.is_on("quorums_may_miss"),
                share_ballots: knobs.is_on("share_ballots"),
            },
        };
        match config.phase1_quorum.intersects(config.phase2_quorum)
            || config.sabotage.quorums_may_miss
        {
            true => Ok(config),
            false => Err("phase1_quorum and phase2_quorum together are not above acceptors"),
        }
    }

    /// An acceptor must remember its promise and its vote, and a proposer its last ballot (Paxos
    /// made simple §2.5).
    fn needs_disk(&self, node: NodeId) -> &'static [&'static str] {
        /// The first two depend on acceptors alone, the last one on proposers alone.
        const ALL: &[&str] = &[
            "promise-only-rises",
            "promise-kept",
            "one-value-chosen",
            "votes-are-safe",
            "later-ballots-agree",
            "one-value-per-ballot",
        ];
        match (self.roles.accepts(node), self.roles.proposes(node)) {
            (true, true) => ALL,
            (true, false) => &ALL[..ALL.len() - 1],
            (false, true) => &ALL[2..],
            (false, false) => &[],
        }
    }

    fn members(&self) -> Vec<NodeSpec> {
        self.roles.members()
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
    fn quorums_are_majorities_unless_a_scenario_sets_them() {
        assert_eq!(quorums(&[("acceptors", 3)]), Some((2, 2)));
        assert_eq!(quorums(&[("acceptors", 4), ("phase2_quorum", 2)]), Some((3, 2)));
        let sizes = [("acceptors", 5), ("phase1_quorum", 5), ("phase2_quorum", 1)];
        assert_eq!(quorums(&sizes), Some((5, 1)));
    }

    #[test]
    fn quorums_that_may_miss_each_other_are_refused_unless_the_rule_is_broken() {
        let sizes = [("acceptors", 4), ("phase1_quorum", 2), ("phase2_quorum", 2)];
        let allowed = ("quorums_may_miss", 1);
        assert_eq!(quorums(&sizes), None);
        assert_eq!(quorums(&[("acceptors", 5), ("phase1_quorum", 2)]), None);
        assert_eq!(quorums(&[&sizes[..], &[allowed]].concat()), Some((2, 2)));
        let too_many = [("acceptors", 3), ("phase1_quorum", 4), allowed];
        assert_eq!(quorums(&too_many), None, "there are only three acceptors");
    }

    #[test]
    fn the_largest_cluster_fits_into_a_set_of_nodes() {
        let most = PROPOSERS_MAX + ACCEPTORS_MAX + LEARNERS_MAX;
        assert!(most <= u64::from(crate::shared::consensus::quorum::NODES_MAX));
    }
}
