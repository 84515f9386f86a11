//! Part (b) of the quorum requirement (§3.1), checked on the disks of the acceptors: a coordinator
//! that starts phase 2 must not find two values of which either may have been chosen.

use super::super::{Config, coordinator};
use crate::shared::consensus::ballot::{Ballot, Vote};
use alloc::vec::Vec;
use faultline_kernel::NodeId;

/// What an acceptor has promised, and its last vote.
pub(super) struct AcceptorState {
    pub(super) id: NodeId,
    pub(super) promised: Ballot,
    pub(super) accepted: Option<Vote>,
}

/// Whether some classic quorum of the acceptors that may have answered the coordinator of `round`
/// leaves it two values of which either may have been chosen. Returns an acceptor that voted for
/// one of them.
pub(super) fn find_ambiguity(
    round: Ballot,
    acceptors: impl Iterator<Item = AcceptorState>,
    config: &Config,
) -> Option<NodeId> {
    // They answered phase 1 of this round or, in coordinated recovery, voted in the round before.
    let has_answered = |acceptor: &AcceptorState| {
        let voted = acceptor.accepted.map(|vote| vote.ballot.0);
        acceptor.promised >= round || voted.is_some_and(|voted| voted + 1 == round.0)
    };
    let reports: Vec<(NodeId, Option<Vote>)> = acceptors
        .filter(has_answered)
        .map(|acceptor| (acceptor.id, acceptor.accepted.filter(|vote| vote.ballot < round)))
        .collect();
    let rounds = reports.iter().filter_map(|(_, vote)| Some(vote.as_ref()?.ballot));
    let mut fast_rounds: Vec<Ballot> =
        rounds.filter(|round| coordinator::is_fast(*round)).collect();
    fast_rounds.sort_unstable();
    fast_rounds.dedup();
    fast_rounds.into_iter().find_map(|last| ambiguity_in_round(last, &reports, config))
}

/// The same for quorums in which no acceptor voted in a higher round than `last`.
fn ambiguity_in_round(
    last: Ballot,
    reports: &[(NodeId, Option<Vote>)],
    config: &Config,
) -> Option<NodeId> {
    let (classic_quorum, of) =
        (config.classic_quorum.enough as usize, config.classic_quorum.of as usize);
    // So many of a classic quorum have voted for a value if a fast quorum may have.
    let needed = (config.fast_quorum.enough as usize).saturating_sub(of - classic_quorum).max(1);
    let is_up_to_last = |vote: &Option<Vote>| vote.is_none_or(|vote| vote.ballot <= last);
    let members = reports.iter().filter(|(_, vote)| is_up_to_last(vote)).count();
    if members < classic_quorum || 2 * needed > classic_quorum {
        return None;
    }
    let votes = reports.iter().filter_map(|(id, vote)| Some((*id, (*vote)?)));
    let votes: Vec<(NodeId, Vote)> = votes.filter(|(_, vote)| vote.ballot == last).collect();
    let count = |vote: &Vote| votes.iter().filter(|(_, other)| other == vote).count();
    let possible: Vec<(NodeId, Vote)> =
        votes.iter().copied().filter(|(_, vote)| count(vote) >= needed).collect();
    let (_, first) = possible.first()?;
    possible.iter().find(|(_, vote)| vote != first).map(|(id, _)| *id)
}
