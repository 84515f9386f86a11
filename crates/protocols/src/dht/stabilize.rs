//! Keeping the ring together while nodes join and crash (Stoica and others 2001, §5).
//!
//! Now and then a node asks its successor for its neighbours. If the successor has a predecessor
//! that is between them, that is a new node, and becomes the successor. If the successor does not
//! answer, the next one in the list takes its place.

use super::Dht;
use super::join::lose;
use super::lookup::{self, Purpose};
use super::message::Message;
use super::node_state::{Node, Stage, Timer};
use super::protocol_info::note;
use crate::shared::ring_position::BITS;
use alloc::vec::Vec;
use faultline_kernel::{Cx, NodeId, Note, Span};

/// After so many periods without a word, a node forgets its predecessor.
const SILENT_PERIODS: u64 = 3;

/// It is time to look after the ring.
pub(super) fn on_stabilize_timeout(node: &mut Node, cx: &mut impl Cx<Dht>) {
    cx.set_timer(Timer::Stabilize, cx.config().stabilize);
    match node.stage {
        Stage::Outside => return,
        Stage::Joining(_) => {
            // The successor has crashed before it could answer.
            if node.asked_successor.take().is_some() {
                super::join::try_next_contact(node, cx);
            }
            return;
        }
        Stage::Member => check_predecessor(node, cx),
    }
    if let Some(silent) = node.asked_successor.take() {
        lose(node, silent, cx);
        if let Some(next) = node.successors.first() {
            cx.note(|| Note::new(note::LOSES_SUCCESSOR, &[silent.into(), (*next).into()]));
        }
    }
    if let Some(successor) = node.successors.first().copied().filter(|_| node.is_member()) {
        node.asked_successor = Some(successor);
        cx.send(successor, Message::AskNeighbours);
        update_finger(node, cx);
    } else if node.is_member() {
        super::join::look_for_others(node, cx);
    }
}

/// A predecessor that has crashed must be forgotten. Otherwise the node would tell others of it
/// for ever, and would not accept the node before it.
fn check_predecessor(node: &mut Node, cx: &mut impl Cx<Dht>) {
    let Some(predecessor) = node.predecessor else { return };
    let patience = Span(SILENT_PERIODS * cx.config().stabilize.0);
    if cx.now().since(node.predecessor_heard) <= patience {
        return;
    }
    if cx.config().sabotage.trust_predecessor {
        cx.note(|| Note::new(note::TRUSTS_PREDECESSOR, &[predecessor.into()]));
        return;
    }
    cx.note(|| Note::new(note::LOSES_PREDECESSOR, &[predecessor.into()]));
    node.predecessor = None;
}

/// The successor wants to know the neighbours of this node.
pub(super) fn on_ask_neighbours(node: &Node, from: NodeId, cx: &mut impl Cx<Dht>) {
    if node.is_member() {
        let (before, after) = (node.predecessor, node.successors.clone());
        cx.send(from, Message::Neighbours { before, after });
    }
}

/// The successor has answered.
pub(super) fn on_neighbours(
    node: &mut Node,
    from: NodeId,
    before: Option<NodeId>,
    after: &[NodeId],
    cx: &mut impl Cx<Dht>,
) {
    if node.asked_successor != Some(from) {
        return;
    }
    node.asked_successor = None;
    let me = cx.me();
    let next = after.iter().copied().take_while(|other| *other != me);
    node.successors = [from].into_iter().chain(next).collect();
    if !node.is_member() {
        cx.note(|| Note::new(note::JOINED, &[from.into()]));
        node.stage = Stage::Member;
    }
    let config = cx.config();
    let (here, there) = (config.position(me), config.position(from));
    let is_between = |other: &NodeId| config.position(*other).is_between(here, there);
    if let Some(newcomer) = before.filter(is_between) {
        if cx.config().sabotage.ignore_newcomers {
            cx.note(|| Note::new(note::IGNORES_NEWCOMER, &[newcomer.into(), from.into()]));
        } else {
            cx.note(|| Note::new(note::NEW_SUCCESSOR, &[newcomer.into(), from.into()]));
            node.successors.insert(0, newcomer);
        }
    }
    node.successors.truncate(cx.config().successors);
    cx.send(node.successors[0], Message::Notify);
}

/// Another node believes that it is just before this one.
pub(super) fn on_notify(node: &mut Node, from: NodeId, cx: &mut impl Cx<Dht>) {
    if !node.is_member() {
        return;
    }
    let config = cx.config();
    let (here, there) = (config.position(cx.me()), config.position(from));
    let is_nearer = |known: NodeId| there.is_between(config.position(known), here);
    if node.predecessor.is_none_or(is_nearer) {
        cx.note(|| Note::new(note::NEW_PREDECESSOR, &[from.into()]));
        node.predecessor = Some(from);
    }
    if node.predecessor == Some(from) {
        node.predecessor_heard = cx.now();
    }
    if node.successors.is_empty() {
        // It was alone: the other one is on both sides.
        node.successors = Vec::from([from]);
    }
}

/// Looks up one finger. Those that are not beyond the successor need no question.
fn update_finger(node: &mut Node, cx: &mut impl Cx<Dht>) {
    if cx.config().no_fingers {
        return;
    }
    let here = cx.config().position(cx.me());
    for _ in 0..BITS {
        let bit = node.next_finger;
        node.next_finger = (bit + 1) % BITS;
        let start = here.plus_power(bit);
        let Some(&successor) = node.successors.first() else { return };
        if !start.is_in(here, cx.config().position(successor)) {
            lookup::begin(node, start, Purpose::Finger(bit), None, cx);
            return;
        }
        node.fingers[usize::from(bit)] = Some(successor);
    }
}
