//! The ring (Chang and Roberts 1979): candidates go round, and only the highest one comes back.
//!
//! A server that wants an election sends its number to the next one. If a server receives a higher
//! number than its own, it passes it on. If it receives a lower one, it sends its own instead, or
//! nothing if it has done that before. A number that comes back to its server is the highest.
//!
//! The paper assumes that no server fails. Here the next one confirms each message. If it does not,
//! it is skipped.

use super::Election;
use super::config::Algorithm;
use super::message::{Message, RingMessage};
use super::node_state::{Node, Timer};
use super::protocol_info::note;
use super::{elected, start_election};
use faultline_kernel::{Cx, NodeId, Note};

/// Sends something round the ring, after all that is still waiting.
pub(super) fn send(node: &mut Node, content: RingMessage, steps: u32, cx: &mut impl Cx<Election>) {
    node.outgoing.push_back((content, steps));
    if node.outgoing.len() == 1 {
        send_first(node, cx);
    }
}

fn send_first(node: &mut Node, cx: &mut impl Cx<Election>) {
    let Some(&(content, steps)) = node.outgoing.front() else { return };
    let next = cx.config().after(cx.me(), 1 + node.skipped);
    if next == cx.me() {
        // No other server answers.
        node.outgoing.pop_front();
        node.skipped = still_skipped(node, cx);
        on_message(node, content, steps, cx);
        return send_first(node, cx);
    }
    cx.send(next, Message::Ring { content, steps });
    cx.set_timer(Timer::Ring, cx.config().answer);
}

/// The next server has received the message.
pub(super) fn on_received(node: &mut Node, content: RingMessage, cx: &mut impl Cx<Election>) {
    if node.outgoing.front().is_some_and(|(sent, _)| *sent == content) {
        node.outgoing.pop_front();
        node.skipped = still_skipped(node, cx);
        cx.cancel_timer(Timer::Ring);
        send_first(node, cx);
    }
}

/// The messages that have waited skip the same servers. If each waited for all of them again, the
/// election could take longer than its timeout, and new ones would add messages for ever. But the
/// server that a message names may be back, and has to get it.
fn still_skipped(node: &Node, cx: &impl Cx<Election>) -> u32 {
    let Some(named) = first_named(node) else { return 0 };
    let is_named = |skipped: &u32| cx.config().after(cx.me(), 1 + skipped) == named;
    (0..node.skipped).find(is_named).unwrap_or(node.skipped)
}

/// The server that the first waiting message names.
fn first_named(node: &Node) -> Option<NodeId> {
    let (RingMessage::Candidate(named) | RingMessage::Elected(named), _) = node.outgoing.front()?;
    Some(*named)
}

/// The next server has not answered. If the message names that one, it ends here: it would go round
/// again, and make a server that is down the leader.
pub(super) fn on_ring_timeout(node: &mut Node, cx: &mut impl Cx<Election>) {
    let silent = cx.config().after(cx.me(), 1 + node.skipped);
    cx.note(|| Note::new(note::SKIPS, &[silent.into()]));
    node.skipped += 1;
    if first_named(node) == Some(silent) {
        node.outgoing.pop_front();
        node.skipped = still_skipped(node, cx);
    }
    send_first(node, cx);
}

/// A message has come along the ring.
pub(super) fn on_message(
    node: &mut Node,
    content: RingMessage,
    steps: u32,
    cx: &mut impl Cx<Election>,
) {
    if steps > cx.config().servers || cx.config().algorithm != Algorithm::Ring {
        // The server that should have stopped it has crashed.
        return;
    }
    match content {
        RingMessage::Candidate(candidate) => on_candidate(node, candidate, steps, cx),
        RingMessage::Elected(leader) if leader == cx.me() => {}
        RingMessage::Elected(leader) => {
            if cx.config().number(leader) < cx.config().number(cx.me()) && !passes_all(cx) {
                return start_election(node, cx);
            }
            elected(node, leader, cx);
            send(node, content, steps + 1, cx);
        }
    }
}

fn on_candidate(node: &mut Node, candidate: NodeId, steps: u32, cx: &mut impl Cx<Election>) {
    let me = cx.me();
    let (theirs, own) = (cx.config().number(candidate), cx.config().number(me));
    if candidate == me {
        if node.takes_part {
            cx.note(|| Note::new(note::COMES_BACK, &[own.into()]));
            elected(node, me, cx);
            send(node, RingMessage::Elected(me), 1, cx);
        }
    } else if theirs > own || passes_all(cx) {
        let kind = if theirs > own { note::PASSES_ON } else { note::PASSES_ALL };
        cx.note(|| Note::new(kind, &[theirs.into(), own.into()]));
        node.takes_part = true;
        send(node, RingMessage::Candidate(candidate), steps + 1, cx);
        cx.set_timer(Timer::Election, super::election_time(cx.config()));
    } else if node.takes_part {
        cx.note(|| Note::new(note::STOPS, &[theirs.into(), own.into()]));
    } else {
        cx.note(|| Note::new(note::REPLACES, &[theirs.into(), own.into()]));
        start_election(node, cx);
    }
}

fn passes_all(cx: &impl Cx<Election>) -> bool {
    cx.config().sabotage.pass_all
}
