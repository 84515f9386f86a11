//! The knobs.

use super::coordinator::is_fast;
use super::role_assignment::RoleAssignment;
use crate::shared::consensus::ballot::Ballot;
use crate::shared::consensus::quorum::{Quorum, majority};
use crate::shared::declare::knob_values::KnobValues;
use alloc::vec::Vec;
use faultline_kernel::{Knob, NodeId, NodeSpec, ProtocolConfig, Span};

/// The knobs.
#[derive(Clone, Debug)]
pub struct Config {
    /// Which node plays which role.
    pub roles: RoleAssignment,
    /// The quorum of a classic round, and of phase 1 of every round.
    pub classic_quorum: Quorum,
    /// How many acceptors choose a value in a fast round by accepting it.
    pub fast_quorum: Quorum,
    /// How long a proposer, coordinator or learner waits before it tries again.
    pub retry: Span,
    /// The longest random time that a coordinator adds to [`Config::retry`], and its longest random
    /// wait after a refusal.
    pub backoff: Span,
    /// The rules that are broken on purpose.
    pub sabotage: Sabotage,
}

/// Rules that can be broken on purpose, to show why they are needed. Another one is the size of
/// [`Config::fast_quorum`].
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Sabotage {
    /// An acceptor that restarts does not read its promise from disk.
    pub forget_promise: bool,
    /// A coordinator proposes its own value even if acceptors reported another one.
    pub ignore_accepted: bool,
    /// All coordinators use the same round numbers.
    pub share_ballots: bool,
}

impl Config {
    /// How many acceptors choose a value in this round by accepting it.
    pub(super) fn quorum(&self, round: Ballot) -> Quorum {
        if is_fast(round) { self.fast_quorum } else { self.classic_quorum }
    }
}

/// The size of the smallest fast quorums: any two of them and any majority must have an acceptor in
/// common (the quorum requirement of Fast Paxos §3.1).
///
/// In terms of §3.4.1 this is N − E for the largest E with N > 2E + F, where F = N − majority.
pub(super) fn fast_quorum(acceptors: u32) -> u32 {
    (2 * acceptors - majority(acceptors)) / 2 + 1
}

impl ProtocolConfig for Config {
    const KNOBS: &'static [Knob] = &[
        Knob::count("coordinators", 1, 1, 5),
        Knob::count("proposers", 1, 2, 9),
        Knob::count("acceptors", 1, 5, 25),
        Knob::count("learners", 1, 1, 9),
        Knob::millis("retry_ms", 1, 200, 60_000),
        Knob::millis("backoff_ms", 0, 100, 60_000),
        Knob::sabotage("bare_fast_quorum", "fast-quorums-meet"),
        Knob::sabotage("forget_promise", "promise-kept"),
        Knob::sabotage("ignore_accepted", "later-rounds-agree"),
        Knob::sabotage("share_ballots", "one-value-per-round"),
    ];

    const RANDOMIZED: &'static [(&'static str, &'static [u64])] = &[
        ("coordinators", &[1, 2, 3, 3]),
        ("proposers", &[2, 3]),
        ("acceptors", &[5, 4, 7]),
        ("retry_ms", &[200, 60, 20]),
        ("backoff_ms", &[100, 200, 20]),
    ];

    const EXTREMES: &'static [(&'static str, &'static [u64])] = &[
        ("proposers", &[1, 4]),
        ("acceptors", &[1, 2, 3]),
        ("learners", &[2]),
        ("backoff_ms", &[0, 400]),
    ];

    fn from_values(values: &[u64]) -> Result<Self, &'static str> {
        let knobs = KnobValues::of::<Self>(values);
        let of = knobs.count("acceptors");
        let classic_quorum = Quorum { enough: majority(of), of };
        let fast_quorum = match knobs.is_on("bare_fast_quorum") {
            true => classic_quorum,
            false => Quorum { enough: fast_quorum(of), of },
        };
        Ok(Self {
            roles: RoleAssignment {
                coordinators: knobs.count("coordinators"),
                proposers: knobs.count("proposers"),
                acceptors: of,
                learners: knobs.count("learners"),
            },
            classic_quorum,
            fast_quorum,
            retry: knobs.millis("retry_ms"),
            backoff: knobs.millis("backoff_ms"),
            sabotage: Sabotage {
                forget_promise: knobs.is_on("forget_promise"),
                ignore_accepted: knobs.is_on("ignore_accepted"),
                share_ballots: knobs.is_on("share_ballots"),
            },
        })
    }

    /// An acceptor must remember its promise and its vote, and a coordinator its last round (§2.1).
    fn needs_disk(&self, node: NodeId) -> &'static [&'static str] {
        if self.roles.acceptors().contains(&node.0) {
            &[
                "promise-only-rises",
                "promise-kept",
                "one-value-chosen",
                "votes-are-safe",
                "later-rounds-agree",
            ]
        } else if self.roles.coordinators().contains(&node.0) {
            &["one-value-per-round", "one-value-chosen", "votes-are-safe", "later-rounds-agree"]
        } else {
            &[]
        }
    }

    fn members(&self) -> Vec<NodeSpec> {
        self.roles.members()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn fast_quorums_are_the_smallest_of_which_two_intersect_with_any_majority() {
        let intersect = |fast: u32, of: u32| majority(of) + 2 * fast > 2 * of;
        for of in 1..=25 {
            let fast = fast_quorum(of);
            assert!(fast <= of && intersect(fast, of) && !intersect(fast - 1, of), "{of}");
        }
        assert_eq!([3, 4, 5, 7].map(fast_quorum), [3, 3, 4, 6]);
    }

    #[test]
    fn the_largest_cluster_fits_into_a_set_of_nodes() {
        let roles = ["coordinators", "proposers", "acceptors", "learners"];
        let knobs = Config::KNOBS.iter().filter(|knob| roles.contains(&knob.id));
        let most: u64 = knobs.map(|knob| knob.max).sum();
        assert!(most <= u64::from(crate::shared::consensus::quorum::NODES_MAX));
    }
}
