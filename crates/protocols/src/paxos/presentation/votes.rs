//! The votes that have been on the disks of acceptors, which decide whether a value is chosen.

use crate::paxos::protocol_info::note;
use crate::paxos::{Decree, Paxos, Vote};
use crate::shared::consensus::ballot_deeds::ballot_in;
use alloc::collections::{BTreeMap, BTreeSet};
use alloc::vec::Vec;
use faultline_kernel::illustration::{Illustrated, Noted};
use faultline_kernel::{NodeId, Time, Value};

/// The acceptors that have cast each vote.
pub(super) struct History {
    voters: BTreeMap<Vote, BTreeSet<NodeId>>,
    /// The votes that a quorum has cast.
    chosen: BTreeSet<Vote>,
    enough: usize,
}

/// The vote for the `value` of a note, in the ballot that its argument with this name has.
pub(super) fn vote_in(noted: &Noted, ballot: &str) -> Option<Vote> {
    let Value::Label(value) = noted.value("value") else { return None };
    Some(Vote { ballot: ballot_in(noted, ballot), value: Decree::new(value.as_str())? })
}

impl History {
    /// The votes that the scenario has put on the disks. Only those of acceptors count.
    pub(super) fn at_start(moment: &Illustrated<'_, Paxos>) -> Self {
        let enough = moment.config.phase2_quorum.enough as usize;
        let mut history = Self { voters: BTreeMap::new(), chosen: BTreeSet::new(), enough };
        let found = moment.notes(&[note::HAS_ACCEPTED]);
        let at_start = found.iter().take_while(|noted| noted.time == Time::ZERO);
        for noted in at_start.filter(|noted| moment.config.roles.accepts(noted.node)) {
            history.add_noted(noted, "accepted");
        }
        history
    }

    /// All votes so far. Damage puts one on a disk without a note.
    pub(super) fn until_now(moment: &Illustrated<'_, Paxos>) -> Self {
        let mut history = Self::at_start(moment);
        for noted in moment.notes_made_known(&[note::ACCEPTS]) {
            history.add_noted(&noted, "ballot");
        }
        for (member, _, disk) in moment.nodes() {
            if let Some(vote) = disk.accepted
                && moment.config.roles.accepts(member.id)
            {
                history.add(member.id, vote);
            }
        }
        history
    }

    fn add_noted(&mut self, noted: &Noted, ballot: &str) {
        if let Some(vote) = vote_in(noted, ballot) {
            self.add(noted.node, vote);
        }
    }

    pub(super) fn add(&mut self, acceptor: NodeId, vote: Vote) {
        let voters = self.voters.entry(vote).or_default();
        voters.insert(acceptor);
        if voters.len() >= self.enough {
            self.chosen.insert(vote);
        }
    }

    pub(super) fn voters(&self, vote: Vote) -> Vec<NodeId> {
        self.voters.get(&vote).into_iter().flatten().copied().collect()
    }

    pub(super) fn is_chosen(&self, value: Decree) -> bool {
        self.chosen.iter().any(|vote| vote.value == value)
    }

    /// The vote that a note reports, if a quorum has cast it.
    pub(super) fn chosen_as(&self, noted: &Noted) -> Option<Vote> {
        vote_in(noted, "ballot").filter(|vote| self.chosen.contains(vote))
    }

    pub(super) fn last_chosen(&self) -> Option<Vote> {
        self.chosen.last().copied()
    }

    /// The vote with the highest ballot.
    pub(super) fn latest(&self) -> Option<Vote> {
        self.voters.keys().next_back().copied()
    }
}
