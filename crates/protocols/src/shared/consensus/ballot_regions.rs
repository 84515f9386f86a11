//! Quorums as areas. Paxos is safe because the acceptors that chose a value and those that promised
//! a later ballot have one in common.

use crate::shared::consensus::ballot::Ballot;
use crate::shared::consensus::ballot_deeds::{Ballots, Choice, Deed, distinct, last_of};
use crate::shared::consensus::quorum::Quorum;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Illustrated, Phrase, Region, Tint};
use faultline_kernel::{NodeId, Protocol};

/// The quorums of the two phases.
pub(crate) struct QuorumRegions<'a> {
    pub(crate) ballots: &'a Ballots,
    pub(crate) phase_1: Quorum,
    pub(crate) phase_2: Quorum,
    /// The colour of those who promised, which no value should have.
    pub(crate) promised_tint: Tint,
}

impl QuorumRegions<'_> {
    /// How large they are.
    pub(crate) fn sizes(&self) -> Phrase {
        Phrase::new("quorum-sizes")
            .with("promises", self.phase_1.enough)
            .with("votes", self.phase_2.enough)
            .with("acceptors", self.phase_1.of)
    }

    /// The acceptors that chose each value.
    pub(crate) fn choices(&self) -> Vec<Region> {
        let chose = |choice: &&Choice| {
            let name = Phrase::new("chose").with("value", choice.value);
            let tint = (self.ballots.tint)(choice.value);
            Region::new(name.with("ballot", choice.ballot), choice.acceptors.clone(), tint).tight()
        };
        self.ballots.first_choices().iter().map(chose).collect()
    }

    /// The same, and the promises that they are to be compared with.
    pub(crate) fn regions<P: Protocol>(&self, moment: &Illustrated<'_, P>) -> Vec<Region> {
        let (choices, mut regions) = (self.ballots.first_choices(), self.choices());
        let mut promised = self.ballots.numbers();
        promised.retain(|ballot| self.ballots.in_ballot(*ballot).any(Deed::is_promise));
        // Quorums that need not overlap may be those of the last two ballots.
        let may_miss = !self.phase_1.intersects(self.phase_2);
        let sizes_differ = self.phase_1.enough != self.phase_2.enough;
        for &ballot in last_of(&promised, if may_miss { 2 } else { 1 }) {
            let is_later = choices.iter().all(|choice| choice.ballot < ballot);
            if sizes_differ || is_later && (may_miss || !choices.is_empty()) {
                regions.extend(self.promisers(moment, ballot));
            }
        }
        regions
    }

    /// The quorum of phase 1. While it lacks one promise, the acceptors that have no part in a
    /// choice show why so many are needed.
    fn promisers<P: Protocol>(
        &self,
        moment: &Illustrated<'_, P>,
        ballot: Ballot,
    ) -> Option<Region> {
        let phase_1 = self.ballots.phase_1(moment, ballot);
        let enough = self.phase_1.enough as usize;
        let promises = self.ballots.in_ballot(ballot).filter(|deed| deed.is_promise());
        let promisers = match phase_1.counted.len() >= enough {
            true => phase_1.counted,
            false => distinct(promises.map(|deed| deed.node)),
        };
        if promisers.len() >= enough {
            let name = Phrase::new("promisers").with("ballot", ballot);
            return Some(Region::new(name, promisers, self.promised_tint).tight());
        }
        let choice = self.ballots.choices.first().filter(|_| promisers.len() + 1 == enough)?;
        let mut unaware: Vec<NodeId> = self.ballots.acceptors.clone();
        unaware.retain(|acceptor| !choice.acceptors.contains(acceptor));
        let name = Phrase::new("unaware").with("value", choice.value);
        let name = name.with("count", unaware.len() as u64);
        (unaware.len() > 1).then(|| Region::new(name, unaware, Tint::Warning).tight())
    }
}
