//! What the coordinator of a round has heard of the earlier ones.

use super::Moment;
use crate::fastpaxos::Message;
use crate::shared::consensus::ballot::Ballot;
use crate::shared::consensus::ballot_deeds::{Ballots, CastVote};
use alloc::vec::Vec;
use faultline_kernel::NodeId;

/// What a coordinator has heard from an acceptor.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Report {
    Unheard,
    /// Its last vote, if it has one.
    Heard(Option<CastVote>),
}

/// The reports that count for the coordinator of a round.
pub(super) struct Reports {
    pub(super) round: Ballot,
    /// One for each acceptor.
    pub(super) all: Vec<Report>,
    pub(super) has_decided: bool,
}

impl Report {
    pub(super) fn vote(self) -> Option<CastVote> {
        if let Self::Heard(vote) = self { vote } else { None }
    }
}

impl Reports {
    /// Until the coordinator decides, those that are on their way count too.
    pub(super) fn of(moment: &Moment<'_>, ballots: &Ballots, round: Ballot) -> Self {
        let mut phase_1 = ballots.phase_1(moment, round);
        for (from, _, message) in moment.in_flight.iter().filter(|_| !phase_1.has_succeeded) {
            if matches!(message, Message::Promise { round: promised, .. } if *promised == round) {
                phase_1.counted.push(*from);
            }
        }
        let report = |acceptor: &NodeId| match ballots.promise(round, *acceptor) {
            Some(promise) if phase_1.counted.contains(acceptor) => Report::Heard(promise.report()),
            _ => Report::Unheard,
        };
        let all = ballots.acceptors.iter().map(report).collect();
        Self { round, all, has_decided: phase_1.has_succeeded }
    }

    pub(super) fn votes(&self) -> impl Iterator<Item = CastVote> {
        self.all.iter().filter_map(|report| report.vote())
    }

    /// The most frequent vote of the latest round that is reported.
    pub(super) fn latest(&self) -> Option<CastVote> {
        self.votes().max_by_key(|vote| (vote.ballot, self.possible_voters(*vote).len()))
    }

    /// The rows of the acceptors that may have cast a vote: those that say so, and the unheard.
    pub(super) fn possible_voters(&self, vote: CastVote) -> Vec<usize> {
        let possible = [Report::Unheard, Report::Heard(Some(vote))];
        (0..self.all.len()).filter(|row| possible.contains(&self.all[*row])).collect()
    }
}
