//! A server votes for one candidate in each term. A vote counts once it is saved or sent.

use super::held_back::Output;
use super::{CheckerState, NodeCheck};
use crate::raft::protocol_info::property;
use core::fmt;
use core::hash::{Hash, Hasher};
use faultline_kernel::{CowVec, NodeId};

/// Every vote: the voter, the term and the candidate.
///
/// The votes of past terms matter only after a term has decreased, which is a violation itself. So
/// the exhaustive search need not tell states apart by them, and all lists count as equal.
#[derive(Clone, Default)]
pub(super) struct PastVotes(CowVec<(NodeId, u32, NodeId)>);

impl PartialEq for PastVotes {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

impl Eq for PastVotes {}

impl Hash for PastVotes {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}

impl fmt::Debug for PastVotes {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("PastVotes").finish_non_exhaustive()
    }
}

impl NodeCheck<'_> {
    pub(super) fn check_saved_vote(&mut self, checker_state: &mut CheckerState) {
        let (before, after) = (self.before, self.after);
        if (before.disk_term, before.disk_vote) == (after.disk_term, after.disk_vote) {
            return;
        }
        checker_state.servers[self.server.index()]
            .vote
            .take_if(|(term, _)| *term < after.disk_term);
        if let Some(candidate) = after.disk_vote {
            self.check_vote(after.disk_term, candidate, checker_state);
        }
    }

    /// A server that replies before it writes may send a vote that never reaches its disk.
    pub(super) fn note_unsaved_vote(&self, checker_state: &mut CheckerState) {
        let (before, after) = (self.before, self.after);
        if self.cluster.config.sabotage.answer_before_saving
            && before.up
            && (before.term, before.vote) != (after.term, after.vote)
            && let Some(candidate) = after.vote.filter(|candidate| *candidate != self.server)
        {
            self.hold_back(Output::Vote(candidate), after.log_end, checker_state);
        }
    }

    pub(super) fn check_vote(
        &mut self,
        term: u32,
        candidate: NodeId,
        checker_state: &mut CheckerState,
    ) {
        let last = checker_state.servers[self.server.index()].vote.replace((term, candidate));
        if last == Some((term, candidate)) {
            return;
        }
        let is_rival = |vote: &(NodeId, u32, NodeId)| {
            (vote.0, vote.1) == (self.server, term) && vote.2 != candidate
        };
        let has_voted = last.is_some_and(|(last, _)| last == term)
            || self.is_broken(property::TERM_MONOTONE)
                && checker_state.votes.0.iter().any(is_rival);
        if has_voted {
            // The second server is the one that has the vote now.
            self.broken_with(property::VOTE_ONCE, term.into(), Some(candidate));
        }
        checker_state.votes.0.push((self.server, term, candidate));
    }
}
