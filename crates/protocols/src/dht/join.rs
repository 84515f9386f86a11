//! Joining the ring, at the beginning, after a crash, and after all successors were lost.
//!
//! A new node asks any node of the ring to whom its own position belongs. That is its successor,
//! from which it gets the list of the next ones (Zave 2017: it needs the whole list before it
//! belongs to the ring). Its predecessor notices it when it stabilises.
//!
//! If no ring answers, one node has to start a new one: the lowest of those that run.

use super::Dht;
use super::lookup::{self, Purpose};
use super::message::Message;
use super::node_state::{ClientAnswer, Node, Stage, Timer};
use super::protocol_info::note;
use alloc::vec::Vec;
use faultline_kernel::{Cx, NodeId, Note, RequestId};

/// The node that need not wait for any other before it starts a new ring.
const FIRST: NodeId = NodeId(0);

/// Any other node asks all the others so many times. A lower one that asks it meanwhile sets it
/// back to the first round, and has a ring before the last.
const ROUNDS: u32 = 3;

/// A client wants the node to be in the ring.
pub(super) fn on_join_request(node: &mut Node, client: RequestId, cx: &mut impl Cx<Dht>) {
    if node.stage == Stage::Outside {
        join(node, cx);
    }
    cx.answer(client, ClientAnswer::Joined);
}

/// Looks for the place of this node.
pub(super) fn join(node: &mut Node, cx: &mut impl Cx<Dht>) {
    // The first node begins in its second and last round, so that it can be set back too.
    let tries = if cx.me() == FIRST { cx.config().nodes - 1 } else { 0 };
    node.stage = Stage::Joining(tries);
    node.predecessor = None;
    node.asked_successor = None;
    for lookup in core::mem::take(&mut node.lookups).into_values() {
        if let Purpose::Client(client, _) = lookup.purpose {
            cx.answer(client, ClientAnswer::NotInRing);
        }
    }
    ask_contact(node, tries, cx);
}

/// Asks one of the nodes whose addresses it has. If it is in the ring, it answers.
fn ask_contact(node: &mut Node, tries: u32, cx: &mut impl Cx<Dht>) {
    let others = cx.config().nodes - 1;
    let contact = cx.config().others(cx.me()).nth((tries % others) as usize);
    let here = cx.config().position(cx.me());
    if let Some(contact) = contact {
        cx.note(|| Note::new(note::JOINS, &[contact.into()]));
        lookup::begin(node, here, Purpose::Join, Some(contact), cx);
    }
}

/// The contact has not answered, or those to which it has sent this node.
pub(super) fn try_next_contact(node: &mut Node, cx: &mut impl Cx<Dht>) {
    let Stage::Joining(tries) = node.stage else { return };
    let tries = tries + 1;
    node.stage = Stage::Joining(tries);
    let nodes = cx.config().nodes;
    if tries >= if cx.me() == FIRST { 2 * nodes - 1 } else { ROUNDS * nodes } {
        cx.note(|| Note::new(note::STARTS_RING, &[]));
        node.stage = Stage::Member;
        node.successors.clear();
        return;
    }
    ask_contact(node, tries, cx);
}

/// There is a ring, or a lower node that will start one. So a node that joins starts none for now.
pub(super) fn defer_own_ring(node: &mut Node, cx: &impl Cx<Dht>) {
    if let Stage::Joining(tries) = &mut node.stage {
        *tries %= cx.config().nodes - 1;
    }
}

/// A node that is alone in its ring may only be cut off. So it goes on asking others.
pub(super) fn look_for_others(node: &mut Node, cx: &mut impl Cx<Dht>) {
    if cx.me() == FIRST || node.lookups.values().any(|lookup| lookup.purpose == Purpose::Join) {
        return;
    }
    let turn = cx.choose(cx.config().nodes - 1);
    let contact = cx.config().others(cx.me()).nth(turn as usize);
    lookup::begin(node, cx.config().position(cx.me()), Purpose::Join, contact, cx);
}

/// The node knows its successor, and asks it for the next ones.
pub(super) fn on_place_found(node: &mut Node, owners: &[NodeId], cx: &mut impl Cx<Dht>) {
    if node.is_member() && !node.successors.is_empty() {
        // It was alone, and another node has found it meanwhile.
        return;
    }
    // The others may not have noticed yet that this node was away.
    let me = cx.me();
    match owners.iter().find(|owner| **owner != me) {
        Some(&successor) => {
            node.successors = Vec::from([successor]);
            node.asked_successor = Some(successor);
            cx.send(successor, Message::AskNeighbours);
            // If it does not answer until then, the node begins again.
            cx.set_timer(Timer::Stabilize, cx.config().stabilize);
        }
        None => try_next_contact(node, cx),
    }
}

/// A node does not answer, so it is taken to be down.
pub(super) fn lose(node: &mut Node, other: NodeId, cx: &mut impl Cx<Dht>) {
    let had_successors = !node.successors.is_empty();
    node.forget(other);
    if node.is_member() && had_successors && node.successors.is_empty() {
        cx.note(|| Note::new(note::LOSES_RING, &[]));
        join(node, cx);
    }
}
