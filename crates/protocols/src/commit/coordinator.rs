//! The coordinator asks for the votes and decides (Gray 1978 §5.8.3.3; Gray and Lamport 2006 §3.1).

use super::config::COORDINATOR;
use super::disk::TransactionState;
use super::node_state::{ClientAnswer, Node, Waiting};
use super::protocol_info::note;
use super::{Commit, Content, termination};
use alloc::collections::BTreeSet;
use faultline_kernel::{Cx, NodeId, Note, RequestId};

/// A client wants a transaction. The coordinator asks every participant to prepare.
pub(super) fn on_request(node: &mut Node, id: RequestId, cx: &mut impl Cx<Commit>) {
    if cx.me() != COORDINATOR {
        cx.answer(id, ClientAnswer::NotCoordinator);
        return;
    }
    if node.waiting != Waiting::Idle {
        cx.answer(id, ClientAnswer::Busy);
        return;
    }
    node.client = Some(id);
    node.set_state(node.transaction() + 1, TransactionState::Prepared, cx);
    cx.note(|| Note::new(note::BEGINS, &[node.transaction().into()]));
    let participants: BTreeSet<NodeId> = cx.config().participants().collect();
    node.send(participants.iter().copied(), &Content::Prepare, cx);
    let waiting = match cx.config().acceptors {
        0 => Waiting::Votes(participants),
        _ => Waiting::Acceptances { commit: true, by: BTreeSet::new() },
    };
    node.wait(waiting, cx.config().timeout, cx);
}

/// It commits only if all vote yes. A single no is enough to abort.
pub(super) fn on_vote(node: &mut Node, from: NodeId, yes: bool, cx: &mut impl Cx<Commit>) {
    if !yes && node.state().is_in_doubt() {
        cx.note(|| Note::new(note::HEARS_NO, &[from.into(), node.transaction().into()]));
        decide(node, false, cx);
    }
    let Waiting::Votes(missing) = &mut node.waiting else { return };
    missing.remove(&from);
    if !missing.is_empty() {
        return;
    }
    cx.note(|| Note::new(note::HEARS_ALL_YES, &[node.transaction().into()]));
    match cx.config().three_phases {
        true => pre_commit(node, cx.config().participants().collect(), cx),
        false => decide(node, true, cx),
    }
}

/// A vote may be lost, or its sender may have crashed. No node has committed, so all can abort.
pub(super) fn on_missing_votes(
    node: &mut Node,
    missing: &BTreeSet<NodeId>,
    cx: &mut impl Cx<Commit>,
) {
    let args = [cx.now().since(node.waits_since).into(), missing.first().copied().into()];
    cx.note(|| Note::new(note::LACKS_VOTE, &args));
    decide(node, false, cx);
}

/// The third phase, between the other two: Skeen's buffer state. Before anyone commits, everyone
/// knows that all have voted yes.
pub(super) fn pre_commit(node: &mut Node, told: BTreeSet<NodeId>, cx: &mut impl Cx<Commit>) {
    if node.state() != TransactionState::PreCommitted {
        node.set_state(node.transaction(), TransactionState::PreCommitted, cx);
    }
    cx.note(|| Note::new(note::PRE_COMMITS, &[node.transaction().into()]));
    node.send(told.iter().copied(), &Content::PreCommit, cx);
    node.wait(Waiting::PreCommits(told), cx.config().timeout, cx);
}

/// A node knows that all have voted yes.
pub(super) fn on_pre_committed(node: &mut Node, from: NodeId, cx: &mut impl Cx<Commit>) {
    let Waiting::PreCommits(missing) = &mut node.waiting else { return };
    missing.remove(&from);
    if missing.is_empty() {
        decide(node, true, cx);
    }
}

/// Skeen assumes that the network never fails. So a node that does not answer has crashed. If that
/// is wrong, the silent nodes may abort.
pub(super) fn on_missing_pre_commits(
    node: &mut Node,
    missing: &BTreeSet<NodeId>,
    cx: &mut impl Cx<Commit>,
) {
    for silent in missing {
        cx.note(|| Note::new(note::TAKES_FOR_CRASHED, &[(*silent).into()]));
    }
    decide(node, true, cx);
}

/// Decides for all nodes. The outcome is on disk before any other node or the client hears of it.
pub(super) fn decide(node: &mut Node, commit: bool, cx: &mut impl Cx<Commit>) {
    node.conclude(node.transaction(), commit, cx);
    node.send(cx.config().others(cx.me()), &Content::Outcome { commit }, cx);
    if let Some(client) = node.client.take() {
        cx.answer(client, if commit { ClientAnswer::Committed } else { ClientAnswer::Aborted });
    }
    if commit && cx.me() == COORDINATOR {
        let participants = cx.config().participants().collect();
        node.wait(Waiting::Acknowledgements(participants), cx.config().timeout, cx);
    }
}

/// The coordinator has lost its disk, and hears how a transaction ended that it does not know. That
/// says nothing about one that it has begun since.
pub(super) fn on_forgotten_outcome(
    node: &mut Node,
    transaction: u32,
    commit: bool,
    cx: &mut impl Cx<Commit>,
) {
    node.client = None;
    node.conclude(transaction, commit, cx);
    if commit {
        repeat_commit(node, cx.config().participants().collect(), cx);
    }
}

/// A participant has committed. When all have, the next transaction can begin.
pub(super) fn on_acknowledge(node: &mut Node, from: NodeId, cx: &mut impl Cx<Commit>) {
    let Waiting::Acknowledgements(missing) = &mut node.waiting else { return };
    missing.remove(&from);
    if missing.is_empty() {
        node.stop_waiting(cx);
    }
}

/// Tells these participants again that the transaction is committed, until all have acknowledged.
pub(super) fn repeat_commit(node: &mut Node, missing: BTreeSet<NodeId>, cx: &mut impl Cx<Commit>) {
    node.send(missing.iter().copied(), &Content::Outcome { commit: true }, cx);
    node.wait(Waiting::Acknowledgements(missing), cx.config().timeout, cx);
}

/// After a crash the disk says what has to be done.
pub(super) fn restart(node: &mut Node, cx: &mut impl Cx<Commit>) {
    match node.state() {
        TransactionState::Working | TransactionState::Aborted => {}
        // It has told no participant to commit, so none has.
        TransactionState::Prepared if cx.config().acceptors == 0 => {
            cx.note(|| Note::new(note::FINDS_NO_DECISION, &[node.transaction().into()]));
            decide(node, false, cx);
        }
        // Others may have decided without it.
        TransactionState::Prepared | TransactionState::PreCommitted => {
            termination::recover(node, cx)
        }
        TransactionState::Committed => {
            repeat_commit(node, cx.config().participants().collect(), cx)
        }
    }
}
