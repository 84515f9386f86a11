//! What happened in the ballots of one instance of consensus, as the checkers of the Paxos
//! protocols record it.

use crate::shared::consensus::ballot::Ballot;
use crate::shared::consensus::quorum::{Acceptors, Quorum};
use alloc::vec::Vec;
use faultline_kernel::NodeId;

/// What happened in each ballot.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(crate) struct BallotHistory<V> {
    ballots: Vec<BallotRecord<V>>,
    /// The values that clients wanted in ballots whose records were dropped, each with the lowest
    /// such ballot. An Accept of that ballot may still arrive.
    wanted_earlier: Vec<(V, Ballot)>,
    /// More than one only if the protocol is not safe.
    chosen: Vec<ChosenValue<V>>,
    /// The first value that a node took to be chosen, and that node.
    pub(crate) learned: Option<(V, NodeId)>,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
struct BallotRecord<V> {
    ballot: Ballot,
    /// The value that was proposed first, and its proposer.
    proposal: Option<(V, NodeId)>,
    /// Whether a client wanted the values.
    wanted: bool,
    /// The acceptors of each value; more than one value only if the protocol is not safe.
    accepted: Vec<(V, Acceptors)>,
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
    /// Whether a client wanted the value, and it was proposed.
    pub(crate) was_proposed: bool,
    /// Who proposed another value in a higher ballot.
    pub(crate) conflicting_proposers: Vec<NodeId>,
}

/// How many ballots without any acceptance are recorded; proposers may start ballots forever.
const EMPTY_BALLOTS_MAX: usize = 32;

impl<V> Default for BallotHistory<V> {
    fn default() -> Self {
        Self { ballots: Vec::new(), wanted_earlier: Vec::new(), chosen: Vec::new(), learned: None }
    }
}

impl<V: Copy + PartialEq> BallotHistory<V> {
    /// The values of this ballot count as wanted by a client: the run begins with one of them on a
    /// disk, or a client has asked a proposer for it.
    pub(crate) fn mark_wanted(&mut self, ballot: Ballot) {
        self.record_mut(ballot).wanted = true;
    }

    /// A proposer starts this ballot. From now on any value may be chosen in it.
    pub(crate) fn start(&mut self, ballot: Ballot) {
        self.record_mut(ballot);
    }

    /// A proposer proposes a value that a client wants, or that was proposed in a lower ballot.
    /// Returns the proposer of another value in the same ballot.
    pub(crate) fn propose(
        &mut self,
        ballot: Ballot,
        value: V,
        proposer: NodeId,
        wanted: bool,
    ) -> Option<NodeId> {
        let wanted = wanted || self.was_wanted(value, |other| other < ballot);
        let record = self.record_mut(ballot);
        let (first, first_proposer) = *record.proposal.get_or_insert((value, proposer));
        record.wanted |= wanted;
        (first != value).then_some(first_proposer)
    }

    /// An acceptor has accepted this value, and has it on disk. `Some` if the value becomes chosen
    /// with this acceptance.
    pub(crate) fn accept(
        &mut self,
        ballot: Ballot,
        value: V,
        acceptor: NodeId,
        quorum: Quorum,
    ) -> Option<ChoiceCheck> {
        let acceptors = self.record_mut(ballot).accept(value, acceptor);
        if !quorum.is_reached_by(acceptors) {
            return None;
        }
        if let Some(chosen) = self.chosen.iter_mut().find(|chosen| chosen.value == value) {
            chosen.ballot = chosen.ballot.min(ballot);
            return None;
        }
        let other_choosers = self.chosen.first().map(|chosen| chosen.acceptors);
        self.chosen.push(ChosenValue { ballot, value, acceptors });
        Some(ChoiceCheck {
            other_choosers,
            was_proposed: self.was_wanted(value, |other| other <= ballot),
            conflicting_proposers: self.conflicting_proposers(ballot, value),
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
    /// and has not promised a higher one.
    pub(crate) fn possible_conflict(
        &self,
        (ballot, value): (Ballot, V),
        acceptor: NodeId,
        quorum: impl Fn(Ballot) -> Quorum,
        promises: impl Iterator<Item = (NodeId, Ballot)> + Clone,
    ) -> Option<Option<NodeId>> {
        let mut lower = self.ballots.iter().filter(|record| record.ballot < ballot);
        lower.find_map(|record| {
            let is_free = |(acceptor, promised): &(NodeId, Ballot)| {
                *promised <= record.ballot && !record.has_accepted(*acceptor)
            };
            let free = || promises.clone().filter(is_free).map(|(acceptor, _)| acceptor);
            let rivals = record.rival_acceptors(value)?;
            let possible: Acceptors = rivals.iter().chain(free()).collect();
            let witness = || rivals.iter().chain(free()).find(|other| *other != acceptor);
            quorum(record.ballot).is_reached_by(possible).then(witness)
        })
    }

    /// Whether a client wanted the value in one of these ballots.
    fn was_wanted(&self, value: V, is_among: impl Fn(Ballot) -> bool) -> bool {
        let mut records = self.ballots.iter().filter(|record| is_among(record.ballot));
        records.any(|record| record.wanted && record.mentions(value))
            || self
                .wanted_earlier
                .iter()
                .any(|(other, ballot)| *other == value && is_among(*ballot))
    }

    /// Drops a record, except for the value that a client wanted in it.
    fn drop_record(&mut self, index: usize) {
        let BallotRecord { ballot, proposal, wanted, .. } = self.ballots.remove(index);
        let Some((value, _)) = proposal.filter(|_| wanted) else { return };
        match self.wanted_earlier.iter_mut().find(|(other, _)| *other == value) {
            Some((_, lowest)) => *lowest = ballot.min(*lowest),
            None => self.wanted_earlier.push((value, ballot)),
        }
    }

    fn conflicting_proposers(&self, ballot: Ballot, value: V) -> Vec<NodeId> {
        let higher = self.ballots.iter().filter(|record| record.ballot > ballot);
        let proposals = higher.filter_map(|record| record.proposal);
        proposals.filter(|(other, _)| *other != value).map(|(_, proposer)| proposer).collect()
    }

    /// The record of a ballot; the oldest record of an empty ballot is dropped if there are too
    /// many.
    fn record_mut(&mut self, ballot: Ballot) -> &mut BallotRecord<V> {
        if let Some(index) = self.ballots.iter().position(|record| record.ballot == ballot) {
            return &mut self.ballots[index];
        }
        let is_empty = |record: &BallotRecord<V>| record.accepted.is_empty();
        if self.ballots.iter().filter(|record| is_empty(record)).count() >= EMPTY_BALLOTS_MAX
            && let Some(oldest) = self.ballots.iter().position(is_empty)
        {
            self.drop_record(oldest);
        }
        let record = BallotRecord { ballot, proposal: None, wanted: false, accepted: Vec::new() };
        self.ballots.push(record);
        let last = self.ballots.len() - 1;
        &mut self.ballots[last]
    }
}

impl<V: Copy + PartialEq> BallotRecord<V> {
    /// Returns all acceptors of this value so far.
    fn accept(&mut self, value: V, acceptor: NodeId) -> Acceptors {
        let index = self.accepted.iter().position(|(known, _)| *known == value);
        let index = index.unwrap_or_else(|| {
            self.accepted.push((value, Acceptors::default()));
            self.accepted.len() - 1
        });
        let (_, acceptors) = &mut self.accepted[index];
        acceptors.insert(acceptor);
        *acceptors
    }

    /// Whether this value was proposed or accepted here.
    fn mentions(&self, value: V) -> bool {
        self.proposal.is_some_and(|(proposed, _)| proposed == value)
            || self.accepted.iter().any(|(accepted, _)| *accepted == value)
    }

    fn has_accepted(&self, acceptor: NodeId) -> bool {
        self.accepted.iter().any(|(_, acceptors)| acceptors.contains(acceptor))
    }

    /// The acceptors of the other value that most have accepted here. `None` if no other value than
    /// this one can be accepted here.
    fn rival_acceptors(&self, value: V) -> Option<Acceptors> {
        let others = self.accepted.iter().filter(|(other, _)| *other != value);
        let most = others.map(|(_, acceptors)| *acceptors).max_by_key(|all| all.count());
        let is_open = self.proposal.is_none_or(|(proposed, _)| proposed != value);
        most.or(is_open.then(Acceptors::default))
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
        assert_eq!(conflict(&history, [0, 0, 2]), None, "no lower ballot was started");
        history.start(Ballot(1));
        assert_eq!(conflict(&history, [0, 0, 2]), Some(Some(NodeId(0))), "any value is possible");
        history.propose(Ballot(1), 'a', NodeId(0), true);
        assert_eq!(conflict(&history, [0, 0, 2]), Some(Some(NodeId(0))));
        assert_eq!(conflict(&history, [0, 2, 2]), None, "one acceptor is no quorum");
        history.accept(Ballot(1), 'a', NodeId(1), QUORUM);
        assert_eq!(conflict(&history, [0, 2, 2]), Some(Some(NodeId(1))), "one more is enough");
        assert_eq!(conflict(&history, [2, 2, 2]), None);
    }

    #[test]
    fn a_value_is_chosen_once_and_counts_from_its_lowest_ballot() {
        let mut history = BallotHistory::default();
        history.propose(Ballot(3), 'a', NodeId(0), true);
        history.propose(Ballot(2), 'b', NodeId(1), true);
        assert!(history.accept(Ballot(3), 'a', NodeId(0), QUORUM).is_none());
        let chosen = history.accept(Ballot(3), 'a', NodeId(1), QUORUM).expect("a quorum has it");
        assert!(chosen.was_proposed && chosen.other_choosers.is_none());
        assert!(history.earlier_chooser(Ballot(2), Some('b')).is_none());
        for acceptor in [0, 1] {
            assert!(history.accept(Ballot(1), 'a', NodeId(acceptor), QUORUM).is_none());
        }
        assert!(history.earlier_chooser(Ballot(2), Some('b')).is_some());
        assert!(history.earlier_chooser(Ballot(2), Some('a')).is_none());
    }
}
