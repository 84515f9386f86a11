//! The situation in numbers.

use crate::state::{Ballots, Presence};
use crate::texts::{list, text};

/// Some of the acceptors, with a bit for each.
pub(super) type Set = u16;

/// The acceptors of a set, in order.
pub(super) fn members(set: Set) -> impl Iterator<Item = usize> {
    (0..Set::BITS as usize).filter(move |acceptor| set >> acceptor & 1 == 1)
}

/// A value in a ballot.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Vote {
    pub(super) ballot: u32,
    /// An index into [`Disks::values`].
    pub(super) value: usize,
}

pub(super) struct Disks {
    pub(super) table: Ballots,
    pub(super) values: Vec<String>,
    /// By proposer. `None` is unknown.
    pub(super) tried: Vec<Option<u32>>,
    /// By acceptor. `None` is unknown.
    pub(super) promised: Vec<Option<u32>>,
    /// By acceptor.
    pub(super) votes: Vec<Option<Vote>>,
    /// Every set of acceptors whose promises are just enough.
    pub(super) quorums: Vec<Set>,
}

impl Disks {
    pub(super) fn new(table: &Ballots) -> Self {
        let (values, number) = (table.values(), |ballot| table.number(ballot));
        let votes = table.acceptors.iter().map(|acceptor| {
            let (ballot, value) = acceptor.accepted.as_ref()?;
            Some(Vote { ballot: number(*ballot), value: values.iter().position(|it| it == value)? })
        });
        let is_quorum = |set: &Set| set.count_ones() as usize == table.quorum_sizes()[0];
        Self {
            table: table.clone(),
            tried: table.proposers.iter().map(|it| it.tried.map(number)).collect(),
            promised: table.acceptors.iter().map(|it| it.promised.map(number)).collect(),
            votes: votes.collect(),
            quorums: (0..1 << table.acceptors.len()).filter(is_quorum).collect(),
            values,
        }
    }

    pub(super) fn acceptors(&self, is_meant: impl Fn(usize) -> bool) -> Set {
        (0..self.votes.len()).filter(|it| is_meant(*it)).fold(0, |set, it| set | 1 << it)
    }

    /// The acceptors whose last vote is such a one.
    pub(super) fn voters(&self, is_meant: impl Fn(Vote) -> bool) -> Set {
        self.acceptors(|acceptor| self.votes[acceptor].is_some_and(&is_meant))
    }

    /// The acceptors that may have promised this ballot.
    pub(super) fn reached_by(&self, ballot: u32) -> Set {
        self.acceptors(|acceptor| self.promised[acceptor].is_none_or(|it| it >= ballot))
    }

    /// Whether its proposer may have started this ballot.
    pub(super) fn may_be_started(&self, ballot: u32) -> bool {
        self.tried[self.table.owner(ballot)].is_none_or(|tried| tried >= ballot)
    }

    /// The ballots on all disks, in rising order.
    pub(super) fn known_ballots(&self) -> Vec<u32> {
        let numbers = self.table.written().map(|ballot| self.table.number(ballot));
        let mut known: Vec<u32> = numbers.filter(|ballot| *ballot > 0).collect();
        known.sort_unstable();
        known.dedup();
        known
    }

    /// The vote that a proposer must adopt after promises from these acceptors.
    pub(super) fn highest_vote(&self, set: Set) -> Option<Vote> {
        members(set).filter_map(|acceptor| self.votes[acceptor]).max()
    }

    /// The acceptors that are up and can reach each other.
    pub(super) fn present(&self) -> Set {
        self.acceptors(|acceptor| self.table.acceptors[acceptor].presence == Presence::Up)
    }

    pub(super) fn can_propose(&self, proposer: usize) -> bool {
        self.table.proposers[proposer].presence == Presence::Up
    }

    /// The quorums with whose promises a new ballot can succeed.
    pub(super) fn usable_quorums(&self) -> Vec<Set> {
        let present = self.present();
        let can_succeed = members(present).count() >= self.table.quorum_sizes()[1]
            && (0..self.tried.len()).any(|proposer| self.can_propose(proposer));
        self.quorums.iter().copied().filter(|it| can_succeed && it & !present == 0).collect()
    }

    /// Whether some quorum has not voted, and so leaves a proposer free to propose any value.
    pub(super) fn has_free_quorum(&self) -> bool {
        self.usable_quorums().iter().any(|quorum| self.highest_vote(*quorum).is_none())
    }

    /// The lowest vote that a quorum still has on its disks, and who has it.
    pub(super) fn chosen(&self) -> Option<(Vote, Set)> {
        let votes = self.votes.iter().flatten().map(|vote| (*vote, self.voters(|it| it == *vote)));
        votes.filter(|(_, set)| members(*set).count() >= self.table.quorum_sizes()[1]).min()
    }

    pub(super) fn names(&self, set: Set) -> String {
        list(members(set).map(|acceptor| self.table.acceptor_name(acceptor)))
    }

    /// Tells a reader who writes dotted ballots how a run numbers them.
    pub(super) fn note_on_numbers(&self) -> Option<String> {
        let number = self.table.last_named_proposer().and(self.known_ballots().pop())?;
        let (dotted, number) = (self.table.label(number), number.to_string());
        Some(text!("ask-paxos-whole-numbers", dotted = dotted, number = number))
    }
}
