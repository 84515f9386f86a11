//! Learning the chosen value.

use super::coordinator::is_fast;
use super::node_state::{ClientAnswer, Node, Phase, Role, Timer};
use super::protocol_info::note;
use super::{FastPaxos, Message};
use crate::shared::consensus::ballot::Vote;
use crate::shared::declare::role_groups::nodes;
use faultline_kernel::{Cx, NodeId, Note, Value};

/// A learner hears what an acceptor has accepted. A value is chosen when a quorum has accepted it
/// in the same round: a fast quorum if it is a fast round.
pub(super) fn on_accepted(node: &mut Node, from: NodeId, vote: Vote, cx: &mut impl Cx<FastPaxos>) {
    let enough = cx.config().quorum(vote.ballot).enough as usize;
    let Role::Learner(learner) = &mut node.role else { return };
    let heard = learner.heard.entry(from).or_insert(vote);
    if heard.ballot > vote.ballot {
        return;
    }
    *heard = vote;
    let count = learner.heard.values().filter(|heard| **heard == vote).count();
    if count >= enough {
        learn_chosen(node, vote, count, cx);
    } else if node.chosen.is_none() {
        cx.set_timer(Timer::Retry, cx.config().retry);
    }
}

/// A learner that has just started, or has waited for a quorum, asks what the acceptors accepted.
pub(super) fn request_catch_up(node: &Node, cx: &mut impl Cx<FastPaxos>) {
    if node.chosen.is_some() {
        return;
    }
    cx.note(|| Note::new(note::ASKS, &[]));
    for acceptor in nodes(cx.config().roles.acceptors()) {
        cx.send(acceptor, Message::CatchUp);
    }
}

/// The last votes of the acceptors may be from different rounds. Then only a new round helps, which
/// a coordinator starts if it does not know the chosen value (§2.4.2, end).
///
/// The learner asks one coordinator, drawn at random: several would preempt one another.
pub(super) fn retry_catch_up(node: &Node, cx: &mut impl Cx<FastPaxos>) {
    request_catch_up(node, cx);
    let coordinators = cx.config().roles.coordinators();
    let one = coordinators.start + cx.choose(coordinators.end - coordinators.start);
    cx.send(NodeId(one), Message::CatchUp);
    cx.set_timer(Timer::Retry, cx.config().retry);
}

/// The node has heard of a quorum, of `count` acceptors. A learner tells coordinators and
/// proposers.
pub(super) fn learn_chosen(node: &mut Node, vote: Vote, count: usize, cx: &mut impl Cx<FastPaxos>) {
    if node.chosen.is_some() {
        return;
    }
    let count = u32::try_from(count).unwrap_or(u32::MAX);
    let of = cx.config().classic_quorum.of;
    let args: [Value; 4] = [vote.value.into(), vote.ballot.into(), count.into(), of.into()];
    let kind = if is_fast(vote.ballot) { note::LEARNS_FAST } else { note::LEARNS };
    cx.note(|| Note::new(kind, &args));
    set_chosen(node, vote, cx);
    if matches!(node.role, Role::Learner(_)) {
        let roles = cx.config().roles;
        for other in nodes(roles.coordinators()).chain(nodes(roles.proposers())) {
            cx.send(other, Message::Chosen(vote));
        }
    }
}

/// A learner or coordinator tells the node the chosen value.
pub(super) fn on_chosen(node: &mut Node, from: NodeId, vote: Vote, cx: &mut impl Cx<FastPaxos>) {
    if node.chosen.is_none() {
        cx.note(|| Note::new(note::IS_TOLD, &[from.into(), vote.value.into()]));
        set_chosen(node, vote, cx);
    }
}

/// A coordinator stops, and a proposer answers its clients.
fn set_chosen(node: &mut Node, vote: Vote, cx: &mut impl Cx<FastPaxos>) {
    node.chosen = Some(vote);
    cx.cancel_timer(Timer::Retry);
    match &mut node.role {
        Role::Coordinator(coordinator) => coordinator.phase = Phase::Idle,
        Role::Proposer(proposer) => {
            for (client, value) in core::mem::take(&mut proposer.pending_requests) {
                cx.answer(client, ClientAnswer::after_choice(value, vote.value));
            }
        }
        Role::Acceptor(_) | Role::Learner(_) => {}
    }
}
