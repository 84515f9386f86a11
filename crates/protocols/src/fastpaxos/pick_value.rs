//! Which value a coordinator may propose (§3.1).

use super::Config;
use crate::shared::consensus::ballot::{Ballot, Decree, Vote};
use alloc::collections::BTreeMap;
use alloc::vec::Vec;
use faultline_kernel::NodeId;

/// Which value a coordinator may propose after a classic quorum has reported its last votes.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) enum ValueConstraint {
    /// Any value: none can have been chosen in a lower round.
    Free {
        /// The value with most votes in the highest round in which an acceptor voted.
        most_voted: Option<Decree>,
    },
    /// Only this value: no other can have been chosen.
    Bound {
        /// The value.
        value: Decree,
        /// The highest round in which an acceptor voted.
        last: Ballot,
        /// How many values may have been chosen in that round. More than one only if fast quorums
        /// are too small.
        candidates: u32,
    },
}

/// The rule for picking a value (§3.1, Figure 2).
///
/// Let k be the highest round in which an acceptor of the quorum voted. If none voted, any value is
/// allowed.
///
/// If all votes in k are for one value, only that value is allowed. No other can have been chosen
/// in k, and none in a lower round, or these votes would not have been safe. This also holds if
/// there are too few votes for the value to be chosen in k: it may have been chosen in a lower
/// round.
///
/// Otherwise k is a fast round, and no value was chosen below it, because two values were safe
/// there. A value can have been chosen in k only if its voters and the acceptors that have not
/// answered are together a fast quorum (observation 4). That is so for at most one value, because
/// any classic quorum and two fast quorums have an acceptor in common. If it is so for none, any
/// value is allowed.
pub(super) fn pick_value(
    reports: &BTreeMap<NodeId, Option<Vote>>,
    config: &Config,
) -> ValueConstraint {
    let Some(last) = reports.values().flatten().map(|vote| vote.ballot).max() else {
        return ValueConstraint::Free { most_voted: None };
    };
    let votes: Vec<Decree> =
        reports.values().flatten().filter(|vote| vote.ballot == last).map(|v| v.value).collect();
    let count = |value: &Decree| {
        u32::try_from(votes.iter().filter(|vote| *vote == value).count()).unwrap_or(u32::MAX)
    };
    let known = u32::try_from(reports.len()).unwrap_or(u32::MAX);
    let unknown = config.classic_quorum.of.saturating_sub(known);
    let may_be_chosen = |value: &Decree| count(value) + unknown >= config.quorum(last).enough;
    let mut values = votes.clone();
    values.sort_unstable();
    values.dedup();
    let only = values.first().copied().filter(|_| values.len() == 1);
    let most_voted = values.iter().copied().max_by_key(|value| (count(value), *value));
    values.retain(may_be_chosen);
    let candidates = u32::try_from(values.len()).unwrap_or(u32::MAX);
    match only.or(values.first().copied()) {
        Some(value) => ValueConstraint::Bound { value, last, candidates },
        None => ValueConstraint::Free { most_voted },
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fastpaxos::test_helpers::{RecordingCx, decree, vote};

    fn picked(votes: &[Option<Vote>], bare: bool) -> ValueConstraint {
        let mut config = RecordingCx::new(0).config;
        if bare {
            config.fast_quorum.enough = 3;
        }
        let reports = (0..).map(NodeId).zip(votes.iter().copied()).collect();
        pick_value(&reports, &config)
    }

    fn bound(value: &str, last: u64, candidates: u32) -> ValueConstraint {
        ValueConstraint::Bound { value: decree(value), last: Ballot(last), candidates }
    }

    #[test]
    fn a_value_that_may_have_been_chosen_has_to_be_proposed() {
        let (red, blue) = (Some(vote(1, "red")), Some(vote(1, "blue")));
        assert_eq!(picked(&[None, None, None], false), ValueConstraint::Free { most_voted: None });
        assert_eq!(
            picked(&[red, red, blue], false),
            bound("red", 1, 1),
            "the two others may have accepted red"
        );
        let most_voted = Some(decree("red"));
        assert_eq!(
            picked(&[red, None, blue], false),
            ValueConstraint::Free { most_voted },
            "four acceptors cannot have accepted either"
        );
        assert_eq!(picked(&[red, blue, Some(vote(2, "blue"))], false), bound("blue", 2, 1));
        assert_eq!(
            picked(&[red, red, blue], true),
            bound("blue", 1, 2),
            "with small quorums both values may have been chosen"
        );
    }

    #[test]
    fn the_only_value_with_votes_has_to_be_proposed_even_if_it_has_only_one() {
        let (red, blue) = (Some(vote(5, "red")), Some(vote(4, "blue")));
        assert_eq!(picked(&[red, None, None], false), bound("red", 5, 0));
        assert_eq!(picked(&[red, Some(vote(4, "red")), None], false), bound("red", 5, 0));
        assert_eq!(picked(&[red, red, blue], false), bound("red", 5, 1));
        assert_eq!(
            picked(&[blue, None, None], false),
            bound("blue", 4, 1),
            "round 4 is a classic round"
        );
    }
}
