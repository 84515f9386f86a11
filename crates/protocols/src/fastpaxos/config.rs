//! The knobs.

use super::coordinator::is_fast;
use super::protocol_info::property;
use super::role_assignment::RoleAssignment;
use crate::shared::consensus::ballot::Ballot;
use crate::shared::consensus::quorum::{Quorum, majority};
use alloc::vec::Vec;
use faultline_kernel::{KnobSet, NodeId, NodeSpec, ProtocolConfig, Span, derived_knobs};

/// The knobs.
#[derive(Clone, Debug, KnobSet)]
pub struct Config {
    /// Which node plays which role.
    #[knob(count, id = "coordinators", 1..=5, default = 1, random = [1, 2, 3, 3])]
    #[knob(count, id = "proposers", 1..=9, default = 2, random = [2, 3], extreme = [1, 4])]
    #[knob(count, id = "acceptors", 1..=25, default = 5, random = [5, 4, 7], extreme = [1, 2, 3])]
    #[knob(count, id = "learners", 1..=9, default = 1, extreme = [2])]
    #[computed(RoleAssignment { coordinators, proposers, acceptors, learners })]
    pub roles: RoleAssignment,
    /// The quorum of a classic round, and of phase 1 of every round.
    #[computed(Quorum { enough: majority(acceptors), of: acceptors })]
    pub classic_quorum: Quorum,
    /// How long a proposer, coordinator or learner waits before it tries again.
    #[knob(millis, 1..=60_000, default = 200, random = [200, 60, 20])]
    pub retry: Span,
    /// The longest random time that a coordinator adds to [`Config::retry`], and its longest random
    /// wait after a refusal.
    #[knob(millis, 0..=60_000, default = 100, random = [100, 200, 20], extreme = [0, 400])]
    pub backoff: Span,
    /// How many acceptors choose a value in a fast round by accepting it.
    #[knob(breaks = property::id::FAST_QUORUMS_MEET, id = "bare_fast_quorum")]
    #[computed(Quorum {
        enough: if bare_fast_quorum { majority(acceptors) } else { fast_quorum(acceptors) },
        of: acceptors,
    })]
    pub fast_quorum: Quorum,
    /// The rules that are broken on purpose.
    #[knob(flatten)]
    pub sabotage: Sabotage,
}

/// Rules that can be broken on purpose, to show why they are needed. Another one is the size of
/// [`Config::fast_quorum`].
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, KnobSet)]
pub struct Sabotage {
    /// An acceptor that restarts does not read its promise from disk.
    #[knob(breaks = property::id::PROMISE_KEPT)]
    pub forget_promise: bool,
    /// A coordinator proposes its own value even if acceptors reported another one.
    #[knob(breaks = property::id::LATER_ROUNDS_AGREE)]
    pub ignore_accepted: bool,
    /// All coordinators use the same round numbers.
    #[knob(breaks = property::id::ONE_VALUE_PER_ROUND)]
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
    derived_knobs!();

    /// An acceptor must remember its promise and its vote, and a coordinator its last round (§2.1).
    fn needs_disk(&self, node: NodeId) -> &'static [&'static str] {
        if self.roles.acceptors().contains(&node.0) {
            &[
                property::id::PROMISE_ONLY_RISES,
                property::id::PROMISE_KEPT,
                property::id::ONE_VALUE_CHOSEN,
                property::id::VOTES_ARE_SAFE,
                property::id::LATER_ROUNDS_AGREE,
            ]
        } else if self.roles.coordinators().contains(&node.0) {
            &[
                property::id::ONE_VALUE_PER_ROUND,
                property::id::ONE_VALUE_CHOSEN,
                property::id::VOTES_ARE_SAFE,
                property::id::LATER_ROUNDS_AGREE,
            ]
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
