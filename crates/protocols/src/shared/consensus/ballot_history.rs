//! What happened in the ballots of one instance of consensus, as the checkers of the Paxos
//! protocols record it. Nothing is ever forgotten: a node that has lost its disk may return to any
//! ballot.

use crate::shared::consensus::ballot::Ballot;
use crate::shared::consensus::quorum::{Acceptors, Quorum};
use alloc::vec::Vec;
use faultline_kernel::{CowVec, NodeId};

/// What happened in each ballot.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(crate) struct BallotHistory<V: Clone> {
    /// The proposals that were accepted, and the latest of the others.
    proposals: Vec<Proposal<V>>,
    /// The older proposals that nobody has accepted, and the highest of their ballots. Proposers
    /// may preempt one another forever, so snapshots share these, and few checks read them.
    archive: Option<(CowVec<Proposal<V>>, Ballot)>,
    /// The values that clients wanted.
    wanted: Vec<V>,
    /// More than one only if the protocol is not safe.
    chosen: Vec<ChosenValue<V>>,
    /// The first value that a node took to be chosen, and that node.
    pub(crate) learned: Option<(V, NodeId)>,
}

/// A value in a ballot. Only a fast round has several, unless the protocol is not safe.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
struct Proposal<V> {
    ballot: Ballot,
    value: V,
    /// `None` in a fast round, and for a vote with which the run begins.
    proposer: Option<NodeId>,
    acceptors: Acceptors,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
struct ChosenValue<V> {
    /// The lowest ballot in which a quorum accepted it.
    ballot: Ballot,
    value: V,
    acceptors: Acceptors,
}

/// What is to be checked when a value becomes chosen.
pub(crate) struct ChoiceCheck {
    /// The acceptors that chose another value before.
    pub(crate) other_choosers: Option<Acceptors>,
    /// Whether a client wanted the value.
    pub(crate) was_proposed: bool,
    /// Who proposed another value in a higher ballot.
    pub(crate) conflicting_proposers: Vec<NodeId>,
}

/// How many proposals without any acceptance stay outside the archive.
const UNACCEPTED_MAX: usize = 32;

impl<V: Clone> Default for BallotHistory<V> {
    fn default() -> Self {
        let (proposals, wanted, chosen) = (Vec::new(), Vec::new(), Vec::new());
        Self { proposals, archive: None, wanted, chosen, learned: None }
    }
}

impl<V: Copy + PartialEq> BallotHistory<V> {
    /// A client has asked for this value, or the run begins with it on a disk.
    pub(crate) fn mark_wanted(&mut self, value: V) {
        if !self.is_wanted(value) {
            self.wanted.push(value);
        }
    }

    pub(crate) fn is_wanted(&self, value: V) -> bool {
        self.wanted.contains(&value)
    }

    /// A proposer proposes a value. Returns the proposer of another value in the same ballot.
    pub(crate) fn propose(&mut self, ballot: Ballot, value: V, proposer: NodeId) -> Option<NodeId> {
        self.proposal_mut(ballot, value).proposer.get_or_insert(proposer);
        self.in_ballot(ballot).filter(|other| other.value != value).find_map(|other| other.proposer)
    }

    /// An acceptor has accepted this value, and has it on disk. `Some` if the value becomes chosen
    /// with this acceptance, or becomes chosen in a lower ballot than before.
    pub(crate) fn accept(
        &mut self,
        ballot: Ballot,
        value: V,
        acceptor: NodeId,
        quorum: Quorum,
    ) -> Option<ChoiceCheck> {
        let proposal = self.proposal_mut(ballot, value);
        proposal.acceptors.insert(acceptor);
        let acceptors = proposal.acceptors;
        if !quorum.is_reached_by(acceptors) {
            return None;
        }
        let other = self.chosen.iter().find(|chosen| chosen.value != value);
        let other_choosers = other.map(|chosen| chosen.acceptors);
        match self.chosen.iter_mut().find(|chosen| chosen.value == value) {
            Some(chosen) if chosen.ballot <= ballot => return None,
            Some(chosen) => chosen.ballot = ballot,
            None => self.chosen.push(ChosenValue { ballot, value, acceptors }),
        }
        let higher = self.all().filter(|other| other.ballot > ballot && other.value != value);
        Some(ChoiceCheck {
            other_choosers,
            was_proposed: self.is_wanted(value),
            conflicting_proposers: higher.filter_map(|other| other.proposer).collect(),
        })
    }

    pub(crate) fn is_chosen(&self, value: V) -> bool {
        self.chosen.iter().any(|chosen| chosen.value == value)
    }

    /// The value that was chosen first.
    pub(crate) fn first_chosen(&self) -> Option<V> {
        self.chosen.first().map(|chosen| chosen.value)
    }

    /// One of the acceptors that chose a value in a lower ballot, if it was not this value. `None`
    /// stands for a proposer that lets acceptors accept any value.
    pub(crate) fn earlier_chooser(&self, ballot: Ballot, value: Option<V>) -> Option<NodeId> {
        let mut chosen = self.chosen.iter();
        let chosen = chosen.find(|chosen| chosen.ballot < ballot && Some(chosen.value) != value);
        chosen.and_then(|chosen| chosen.acceptors.iter().next())
    }

    /// Whether another value has been chosen in a lower ballot or can still be chosen there, so
    /// that `acceptor` must not accept `value` in `ballot`. If so, the inner option is another
    /// acceptor that has accepted, or can still accept, a conflicting value.
    ///
    /// `quorum` is the quorum of each ballot, and `promises` has the highest promise of each
    /// acceptor. An acceptor can still accept a value in a ballot if it has not accepted any there
    /// and has not promised a higher one. In a ballot without a proposal that can be any value.
    pub(crate) fn possible_conflict(
        &self,
        (ballot, value): (Ballot, V),
        acceptor: NodeId,
        quorum: impl Fn(Ballot) -> Quorum,
        promises: impl Iterator<Item = (NodeId, Ballot)> + Clone,
    ) -> Option<Option<NodeId>> {
        let unbound = |lower: Ballot| {
            promises.clone().filter(move |(_, promised)| *promised <= lower).map(|(node, _)| node)
        };
        let conflict_in = |lower: Ballot, rivals: Acceptors| {
            let has_accepted = |node| self.in_ballot(lower).any(|it| it.acceptors.contains(node));
            let mut possible = rivals.iter().chain(unbound(lower).filter(|it| !has_accepted(*it)));
            let all = rivals.iter().chain(unbound(lower).filter(|it| !has_accepted(*it))).collect();
            quorum(lower).is_reached_by(all).then(|| possible.find(|other| *other != acceptor))
        };
        let conflict_with = |other: &Proposal<V>| {
            if other.ballot >= ballot {
                None
            } else if other.value != value {
                conflict_in(other.ballot, other.acceptors)
            } else if self.in_ballot(other.ballot).all(|it| it.proposer.is_none()) {
                conflict_in(other.ballot, Acceptors::default())
            } else {
                None
            }
        };
        if let Some(conflict) = self.proposals.iter().find_map(conflict_with) {
            return Some(conflict);
        }
        // Ballots without any acceptance. The lower one is, the more promises rule it out; but fast
        // and classic rounds take turns, and their quorums differ.
        let is_open =
            |lower: u64| quorum(Ballot(lower)).is_reached_by(unbound(Ballot(lower)).collect());
        let lower = (1..ballot.0).rev().take_while(|lower| is_open(*lower) || is_open(lower - 1));
        lower.map(Ballot).find_map(|lower| {
            let is_harmless = self.in_ballot(lower).next().is_some()
                && self.in_ballot(lower).all(|other| other.value == value);
            if is_harmless { None } else { conflict_in(lower, Acceptors::default()) }
        })
    }

    fn all(&self) -> impl Iterator<Item = &Proposal<V>> {
        self.archive.iter().flat_map(|(archived, _)| archived.iter()).chain(&self.proposals)
    }

    fn in_ballot(&self, ballot: Ballot) -> impl Iterator<Item = &Proposal<V>> {
        let archive = self.archive.iter().filter(move |(_, highest)| ballot <= *highest);
        let all = archive.flat_map(|(archived, _)| archived.iter()).chain(&self.proposals);
        all.filter(move |proposal| proposal.ballot == ballot)
    }

    /// The record of a proposal. If it is in the archive too, that copy knows of no acceptance.
    fn proposal_mut(&mut self, ballot: Ballot, value: V) -> &mut Proposal<V> {
        let is_it = |proposal: &Proposal<V>| proposal.ballot == ballot && proposal.value == value;
        if let Some(index) = self.proposals.iter().position(is_it) {
            return &mut self.proposals[index];
        }
        let is_unaccepted = |proposal: &Proposal<V>| proposal.acceptors.count() == 0;
        if self.proposals.iter().filter(|it| is_unaccepted(it)).count() >= UNACCEPTED_MAX
            && let Some(oldest) = self.proposals.iter().position(is_unaccepted)
        {
            let oldest = self.proposals.remove(oldest);
            let (archived, highest) = self.archive.get_or_insert_default();
            archived.push(oldest);
            *highest = oldest.ballot.max(*highest);
        }
        let last = self.proposals.len();
        self.proposals.push(Proposal {
            ballot,
            value,
            proposer: None,
            acceptors: Acceptors::default(),
        });
        &mut self.proposals[last]
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const QUORUM: Quorum = Quorum { enough: 2, of: 3 };

    /// Whether acceptor 2 may accept "b" in ballot 2 after these promises.
    fn conflict(history: &BallotHistory<char>, promises: [u64; 3]) -> Option<Option<NodeId>> {
        let promises = (0..).map(NodeId).zip(promises.map(Ballot));
        history.possible_conflict((Ballot(2), 'b'), NodeId(2), |_| QUORUM, promises)
    }

    #[test]
    fn a_lower_ballot_conflicts_as_long_as_a_quorum_can_still_choose_another_value_there() {
        let mut history = BallotHistory::default();
        assert_eq!(conflict(&history, [0, 0, 2]), Some(Some(NodeId(0))), "any value is possible");
        assert_eq!(conflict(&history, [0, 2, 2]), None);
        history.propose(Ballot(1), 'a', NodeId(0));
        assert_eq!(conflict(&history, [0, 0, 2]), Some(Some(NodeId(0))));
        assert_eq!(conflict(&history, [0, 2, 2]), None, "one acceptor is no quorum");
        history.accept(Ballot(1), 'a', NodeId(1), QUORUM);
        assert_eq!(conflict(&history, [0, 2, 2]), Some(Some(NodeId(1))), "one more is enough");
        assert_eq!(conflict(&history, [2, 2, 2]), None);
    }

    #[test]
    fn a_value_is_chosen_once_and_counts_from_its_lowest_ballot() {
        let mut history = BallotHistory::default();
        history.mark_wanted('a');
        history.propose(Ballot(3), 'a', NodeId(0));
        history.propose(Ballot(2), 'b', NodeId(1));
        assert!(history.accept(Ballot(3), 'a', NodeId(0), QUORUM).is_none());
        let chosen = history.accept(Ballot(3), 'a', NodeId(1), QUORUM).expect("a quorum has it");
        assert!(chosen.was_proposed && chosen.other_choosers.is_none());
        assert!(history.earlier_chooser(Ballot(2), Some('b')).is_none());
        assert!(history.accept(Ballot(1), 'a', NodeId(0), QUORUM).is_none());
        let chosen = history.accept(Ballot(1), 'a', NodeId(1), QUORUM).expect("in a lower ballot");
        assert_eq!(
            (chosen.other_choosers, chosen.conflicting_proposers),
            (None, [NodeId(1)].into())
        );
        assert!(history.earlier_chooser(Ballot(2), Some('b')).is_some());
        assert!(history.earlier_chooser(Ballot(2), Some('a')).is_none());
    }

    #[test]
    fn a_proposal_is_remembered_after_any_number_of_later_ballots() {
        let mut history = BallotHistory::default();
        history.propose(Ballot(1), 'a', NodeId(0));
        (3..200)
            .for_each(|ballot| assert_eq!(history.propose(Ballot(ballot), 'b', NodeId(1)), None));
        assert_eq!(conflict(&history, [0, 0, 2]), Some(Some(NodeId(0))));
        assert_eq!(history.propose(Ballot(1), 'c', NodeId(2)), Some(NodeId(0)));
    }
}
