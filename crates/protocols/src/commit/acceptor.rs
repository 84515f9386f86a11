//! The acceptors of Paxos Commit, which keep the votes (Gray and Lamport 2006 §4.2).
//!
//! Each participant's vote is decided by an instance of Paxos of its own. In ballot 0 only the
//! participant proposes, so it needs no phase 1. Higher ballots are for all votes together.

use super::config::COORDINATOR;
use super::disk::PaxosCommitState;
use super::node_state::Node;
use super::{Commit, Content, Message};
use crate::shared::consensus::ballot::Ballot;
use alloc::collections::BTreeSet;
use core::cmp::Ordering;
use faultline_kernel::{Cx, NodeId};

/// What the acceptor has for a transaction; `None` if there has been a later one. Then the earlier
/// one was aborted, or all have committed it.
fn ballots(node: &Node, transaction: u32) -> Option<PaxosCommitState> {
    match transaction.cmp(&node.transaction()) {
        Ordering::Less => None,
        Ordering::Equal => Some(node.record.ballots.clone()),
        Ordering::Greater => Some(PaxosCommitState::default()),
    }
}

/// A participant votes yes: phase 2a of ballot 0. When the acceptor has the votes of all, it tells
/// the coordinator in a single message.
pub(super) fn on_vote(node: &mut Node, from: NodeId, transaction: u32, cx: &mut impl Cx<Commit>) {
    let Some(mut ballots) = ballots(node, transaction) else { return };
    if ballots.promised > Ballot::NONE || !ballots.yes.insert(from) {
        return;
    }
    let has_all = ballots.yes.len() == cx.config().participants().count();
    node.set_ballots(transaction, ballots, cx);
    if has_all {
        node.send([COORDINATOR], &Content::Accepted { ballot: Ballot::NONE }, cx);
    }
}

/// Phase 1b: it promises to accept nothing in a lower ballot, and reports the votes that it has.
pub(super) fn on_new_ballot(
    node: &mut Node,
    from: NodeId,
    transaction: u32,
    ballot: Ballot,
    cx: &mut impl Cx<Commit>,
) {
    let answer = match ballots(node, transaction) {
        None => Content::Outcome { commit: false },
        Some(PaxosCommitState { promised, .. }) if promised >= ballot => {
            Content::Refuse { promised }
        }
        Some(ballots) => {
            let (accepted, yes) = (ballots.accepted, ballots.yes.clone());
            node.set_ballots(transaction, PaxosCommitState { promised: ballot, ..ballots }, cx);
            Content::Promise { ballot, accepted, yes }
        }
    };
    cx.send(from, Message { transaction, content: answer });
}

/// Phase 2b: it accepts the votes unless it has promised a higher ballot.
pub(super) fn on_accept(
    node: &mut Node,
    from: NodeId,
    transaction: u32,
    (ballot, yes): (Ballot, BTreeSet<NodeId>),
    cx: &mut impl Cx<Commit>,
) {
    let answer = match ballots(node, transaction) {
        None => Content::Outcome { commit: false },
        Some(PaxosCommitState { promised, .. }) if promised > ballot => {
            Content::Refuse { promised }
        }
        Some(_) => {
            let ballots = PaxosCommitState { promised: ballot, accepted: ballot, yes };
            node.set_ballots(transaction, ballots, cx);
            Content::Accepted { ballot }
        }
    };
    cx.send(from, Message { transaction, content: answer });
}
