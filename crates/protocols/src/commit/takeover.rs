//! Paxos Commit without the coordinator: any node that does not learn the outcome can find it out
//! from a majority of the acceptors, or decide it with them (Gray and Lamport 2006 §4.2).
//!
//! The coordinator does the same if votes are missing. It may not abort on its own: another node
//! may have found all votes.

use super::disk::PaxosCommitState;
use super::node_state::{Node, Waiting};
use super::protocol_info::note;
use super::{Commit, Content, coordinator, termination};
use crate::shared::consensus::ballot::Ballot;
use alloc::collections::{BTreeMap, BTreeSet};
use faultline_kernel::{Cx, NodeId, Note};

/// Phase 1a: it asks the acceptors for the votes, in a ballot of its own.
pub(super) fn start_ballot(node: &mut Node, cx: &mut impl Cx<Commit>) {
    let ballot = node.record.ballots.promised.next(cx.me().0, 1 + cx.config().participants);
    let ballots = PaxosCommitState { promised: ballot, ..PaxosCommitState::default() };
    node.set_ballots(node.transaction(), ballots, cx);
    cx.note(|| Note::new(note::STARTS_BALLOT, &[ballot.into(), node.transaction().into()]));
    node.send(cx.config().acceptors(), &Content::NewBallot { ballot }, cx);
    node.wait(Waiting::Promises(BTreeMap::new()), cx.config().timeout, cx);
}

/// Phase 2a: with the promises of a majority it proposes the votes that were accepted in the
/// highest ballot. A vote that no acceptor has becomes a no: it cannot have been chosen.
pub(super) fn on_promise(
    node: &mut Node,
    from: NodeId,
    ballot: Ballot,
    accepted: (Ballot, BTreeSet<NodeId>),
    cx: &mut impl Cx<Commit>,
) {
    let Waiting::Promises(promises) = &mut node.waiting else { return };
    if ballot != node.record.ballots.promised {
        return;
    }
    promises.insert(from, accepted);
    if !cx.config().is_majority(promises.len()) {
        return;
    }
    let highest = promises.values().map(|(accepted, _)| *accepted).max();
    let latest = promises.values().filter(|(accepted, _)| Some(*accepted) == highest);
    let yes: BTreeSet<NodeId> = latest.flat_map(|(_, yes)| yes).copied().collect();
    let commit = yes.len() == cx.config().participants().count();
    let kind = if commit { note::FINDS_ALL_VOTES } else { note::LACKS_VOTES };
    cx.note(|| Note::new(kind, &[node.transaction().into(), ballot.into()]));
    node.send(cx.config().acceptors(), &Content::Accept { ballot, yes }, cx);
    let waiting = Waiting::Acceptances { commit, by: BTreeSet::new() };
    node.wait(waiting, cx.config().timeout, cx);
}

/// With a majority of the acceptors the votes are chosen, and with them the outcome.
pub(super) fn on_accepted(node: &mut Node, from: NodeId, ballot: Ballot, cx: &mut impl Cx<Commit>) {
    let Waiting::Acceptances { commit, by } = &mut node.waiting else { return };
    if ballot != node.record.ballots.promised {
        return;
    }
    by.insert(from);
    if cx.config().is_majority(by.len()) {
        let commit = *commit;
        let args = [cx.config().acceptors.into(), node.transaction().into()];
        let kind = if commit { note::YES_IS_CHOSEN } else { note::NO_IS_CHOSEN };
        cx.note(|| Note::new(kind, &args));
        coordinator::decide(node, commit, cx);
    }
}

/// An acceptor has promised a higher ballot. The next one will be above it.
pub(super) fn on_refuse(node: &mut Node, promised: Ballot, cx: &mut impl Cx<Commit>) {
    let is_active = matches!(node.waiting, Waiting::Promises(_) | Waiting::Acceptances { .. });
    if !is_active || promised <= node.record.ballots.promised {
        return;
    }
    let ballots = PaxosCommitState { promised, ..PaxosCommitState::default() };
    node.set_ballots(node.transaction(), ballots, cx);
    node.wait(Waiting::Outcome, termination::patience(cx), cx);
}

/// The majority has not answered in time. In ballot 0 a participant may have crashed before it
/// voted: then the coordinator starts a ballot.
pub(super) fn on_missing_majority(node: &mut Node, cx: &mut impl Cx<Commit>) {
    if node.record.ballots.promised == Ballot::NONE {
        let waited = cx.now().since(node.waits_since);
        cx.note(|| Note::new(note::LACKS_ACCEPTANCES, &[waited.into()]));
        start_ballot(node, cx);
        return;
    }
    if !node.blocked {
        cx.note(|| Note::new(note::LACKS_MAJORITY, &[node.transaction().into()]));
    }
    node.blocked = true;
    node.wait(Waiting::Outcome, termination::patience(cx), cx);
}
