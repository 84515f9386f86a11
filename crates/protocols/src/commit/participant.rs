//! A participant votes, and then does what is decided (Gray and Lamport 2006 §3.1).

use super::config::COORDINATOR;
use super::disk::TransactionState;
use super::node_state::{Node, Waiting};
use super::protocol_info::note;
use super::{Commit, Content, Message, coordinator, termination};
use faultline_kernel::{Cx, NodeId, Note};

/// The coordinator asks for its vote. It votes yes if it has a place left.
pub(super) fn on_prepare(node: &mut Node, transaction: u32, cx: &mut impl Cx<Commit>) {
    if transaction <= node.transaction() {
        return;
    }
    if node.state().is_in_doubt() {
        // Otherwise the coordinator would have waited for its acknowledgement.
        let args = [node.transaction().into(), transaction.into()];
        cx.note(|| Note::new(note::INFERS_ABORT, &args));
    }
    node.stop_waiting(cx);
    if node.record.booked < cx.config().places {
        vote_yes(node, transaction, cx);
        return;
    }
    cx.note(|| Note::new(note::VOTES_NO, &[transaction.into()]));
    node.set_state(transaction, TransactionState::Aborted, cx);
    node.send([COORDINATOR], &Content::Vote { yes: false }, cx);
}

/// From now on the participant must be able to commit, even after a crash. So the vote is on its
/// disk before it sends it: to the coordinator, or to the acceptors of Paxos Commit.
fn vote_yes(node: &mut Node, transaction: u32, cx: &mut impl Cx<Commit>) {
    let vote = Message { transaction, content: Content::Vote { yes: true } };
    let acceptors = cx.config().acceptors();
    let coordinator = (cx.config().acceptors == 0).then_some(COORDINATOR);
    let receivers = acceptors.chain(coordinator);
    if cx.config().vote_unsaved {
        cx.note(|| Note::new(note::VOTES_TOO_EARLY, &[transaction.into()]));
        receivers.for_each(|to| cx.send(to, vote.clone()));
        node.set_state(transaction, TransactionState::Prepared, cx);
    } else {
        cx.note(|| Note::new(note::VOTES_YES, &[transaction.into()]));
        node.set_state(transaction, TransactionState::Prepared, cx);
        receivers.for_each(|to| cx.send(to, vote.clone()));
    }
    node.wait(Waiting::Outcome, termination::patience(cx), cx);
}

/// All have voted yes. A node that has crashed since its vote does not take part in this phase.
pub(super) fn on_pre_commit(node: &mut Node, from: NodeId, cx: &mut impl Cx<Commit>) {
    if !node.state().is_in_doubt() || node.recovered {
        return;
    }
    if node.state() == TransactionState::Prepared {
        node.set_state(node.transaction(), TransactionState::PreCommitted, cx);
        cx.note(|| Note::new(note::LEARNS_ALL_YES, &[node.transaction().into()]));
    }
    node.send([from], &Content::PreCommitted, cx);
    node.wait(Waiting::Outcome, termination::patience(cx), cx);
}

/// Another node tells the outcome of a transaction. If it is the coordinator, it has to know when
/// all have committed.
pub(super) fn on_outcome(
    node: &mut Node,
    from: NodeId,
    transaction: u32,
    commit: bool,
    cx: &mut impl Cx<Commit>,
) {
    let is_decided = transaction == node.transaction() && node.state().outcome().is_some();
    if transaction >= node.transaction() && !is_decided {
        match cx.me() == COORDINATOR {
            true if transaction == node.transaction() => coordinator::decide(node, commit, cx),
            true => coordinator::on_forgotten_outcome(node, transaction, commit, cx),
            false => node.conclude(transaction, commit, cx),
        }
    }
    let has_aborted =
        transaction == node.transaction() && node.state() == TransactionState::Aborted;
    if commit && !has_aborted && from == COORDINATOR {
        cx.send(from, Message { transaction, content: Content::Acknowledge });
    }
}
