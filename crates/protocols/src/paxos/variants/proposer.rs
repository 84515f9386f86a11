//! Other rules for proposers.

use crate::paxos::protocol_info::note;
use crate::paxos::{Ballot, Paxos, Proposer, Vote, accept};
use faultline_kernel::{Cx, NodeId, Note, Span};

/// How many rounds each proposer has if its id is the first digit of its ballots.
const ROUNDS: u64 = 1_000_000;

/// The last ballot that a proposer remembers when it starts.
pub(crate) fn restored_ballot(correct: Ballot, cx: &impl Cx<Paxos>) -> Ballot {
    if cx.config().changes.restart_ballots { Ballot::NONE } else { correct }
}

/// The ballot that a proposer starts next.
pub(crate) fn next_ballot(correct: Ballot, proposer: &Proposer, cx: &impl Cx<Paxos>) -> Ballot {
    let Proposer { tried, highest_seen, .. } = *proposer;
    if cx.config().changes.id_before_round {
        let round = (tried.0 % ROUNDS).max(highest_seen.0 % ROUNDS) + 1;
        Ballot(u64::from(cx.me().0 + 1) * ROUNDS + round)
    } else if cx.config().sabotage.share_ballots {
        tried.max(highest_seen).next(0, 1)
    } else {
        correct
    }
}

/// Whether a preempted proposer leaves its next ballot to the retry timer, which is still running.
/// If its id comes first, it may be unable to exceed the promise of its own acceptor. Without a
/// backoff or a slow disk, the two would then answer each other forever while no time passes.
pub(crate) fn waits_for_timeout(
    proposer: &Proposer,
    refused_by: NodeId,
    promised: Ballot,
    cx: &impl Cx<Paxos>,
) -> bool {
    let takes_no_time = refused_by == cx.me()
        && cx.config().backoff == Span::ZERO
        && cx.now() == proposer.waiting_since;
    takes_no_time
        && cx.config().changes.id_before_round
        && next_ballot(proposer.tried, proposer, cx) < promised
}

/// Whether a promise counts for the present ballot.
pub(crate) fn counts_promise(correct: bool, cx: &impl Cx<Paxos>) -> bool {
    correct || cx.config().changes.count_old_promises
}

/// Which of two reports a proposer keeps.
pub(crate) fn adopted_report(
    correct: Option<Vote>,
    earlier: Option<Vote>,
    new: Option<Vote>,
    cx: &impl Cx<Paxos>,
) -> Option<Vote> {
    if cx.config().changes.adopt_last {
        new.or(earlier)
    } else if cx.config().changes.adopt_any {
        earlier.or(new)
    } else {
        correct
    }
}

/// A proposer proposes its own value although one was reported.
pub(crate) fn ignores_report(
    proposer: &mut Proposer,
    reported: Option<Vote>,
    cx: &mut impl Cx<Paxos>,
) -> bool {
    if !cx.config().sabotage.ignore_accepted {
        return false;
    }
    let (Some(value), Some(told)) = (proposer.client_value, reported) else { return false };
    let ballot = proposer.tried;
    let args = [ballot.into(), value.into(), told.value.into(), told.ballot.into()];
    cx.note(|| Note::new(note::IGNORES, &args));
    accept::propose(proposer, Vote { ballot, value }, cx);
    true
}

/// Whether a refusal makes a proposer abandon its ballot.
pub(crate) fn is_preempted(correct: bool, cx: &impl Cx<Paxos>) -> bool {
    correct && !cx.config().changes.ignore_refusals
}
