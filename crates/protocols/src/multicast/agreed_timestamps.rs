//! Total order without a sequencer: all servers agree on a timestamp for each message (Skeen's
//! algorithm, in Birman and Joseph 1987).
//!
//! Every server that receives a message proposes a timestamp, higher than all that it has seen. The
//! sender takes the highest proposal, and tells it to all. A server delivers a message when its
//! timestamp is agreed on, and lower than what it has proposed for any other that waits: those can
//! only get a higher one.
//!
//! A server proposes in the order in which the sender has sent its messages, so this order is FIFO
//! and causal as well. If one server is down, the proposals are not complete, and all wait.

use super::Multicast;
use super::config::Order;
use super::delivery::deliver_all_ready;
use super::exchange::send_place;
use super::message::{Message, MessageId};
use super::node_state::{Disk, DiskWrite, Node, Place, save};
use super::protocol_info::note;
use crate::shared::causality::lamport_clock::Timestamp;
use faultline_kernel::{Cx, NodeId, Note, Value};

/// Proposes a timestamp for each message that has none.
pub(super) fn propose(node: &mut Node, cx: &mut impl Cx<Multicast>) {
    while let Some(id) = node.durable.next_without_place() {
        let timestamp = Timestamp { clock: node.durable.clock + 1, node: cx.me() };
        cx.note(|| Note::new(note::PROPOSES, &[label(node, id), timestamp.clock.into()]));
        save(node, DiskWrite::Place(id, Place { timestamp, is_final: false }), cx);
        send_proposal(node, id, timestamp, cx);
    }
}

/// A proposal, or the timestamp that followed from it, may have been lost.
pub(super) fn propose_again(node: &mut Node, cx: &mut impl Cx<Multicast>) {
    let undecided = |id: &MessageId| {
        let place = node.durable.places.get(id).filter(|place| !place.is_final)?;
        Some((*id, place.timestamp))
    };
    let undecided: alloc::vec::Vec<_> =
        node.durable.held_back.iter().filter_map(undecided).collect();
    for (id, timestamp) in undecided {
        send_proposal(node, id, timestamp, cx);
    }
}

fn send_proposal(
    node: &mut Node,
    id: MessageId,
    timestamp: Timestamp,
    cx: &mut impl Cx<Multicast>,
) {
    match id.server() == cx.me() {
        true => on_proposal(node, cx.me(), id, timestamp, cx),
        false => cx.send(id.server(), Message::Proposal { id, timestamp }),
    }
}

/// A proposal for a message of this server. When all have come, the highest one is the timestamp.
pub(super) fn on_proposal(
    node: &mut Node,
    from: NodeId,
    id: MessageId,
    timestamp: Timestamp,
    cx: &mut impl Cx<Multicast>,
) {
    if node.durable.places.get(&id).is_some_and(|place| place.is_final) {
        return send_place(node, id, from, cx);
    }
    let proposals = node.proposals.entry(id).or_default();
    proposals.insert(from, timestamp);
    let all = proposals.len() == cx.config().servers as usize;
    let ignores_others = cx.config().sabotage.ignore_proposals;
    let Some(highest) = proposals.values().max().copied().filter(|_| all || ignores_others) else {
        return;
    };
    node.proposals.remove(&id);
    let kind = if ignores_others { note::IGNORES_PROPOSALS } else { note::AGREES };
    let args = [label(node, id), highest.clock.into(), highest.node.into()];
    cx.note(|| Note::new(kind, &args));
    save(node, DiskWrite::Place(id, Place { timestamp: highest, is_final: true }), cx);
    for other in cx.config().others(cx.me()) {
        send_place(node, id, other, cx);
    }
    deliver_all_ready(node, cx);
}

/// The timestamp on which all have agreed.
pub(super) fn on_timestamp(
    node: &mut Node,
    id: MessageId,
    timestamp: Timestamp,
    cx: &mut impl Cx<Multicast>,
) {
    let is_known = node.durable.places.get(&id).is_some_and(|place| place.is_final);
    if !is_known && cx.config().order == Order::AgreedTimestamps {
        save(node, DiskWrite::Place(id, Place { timestamp, is_final: true }), cx);
        deliver_all_ready(node, cx);
    }
}

/// The message with the lowest timestamp, if that is agreed on.
pub(super) fn next(disk: &Disk) -> Option<MessageId> {
    let place = |id: &MessageId| disk.places.get(id).copied();
    let waiting = disk.held_back.iter().filter_map(|id| Some((place(id)?, *id)));
    let (first, id) = waiting.min_by_key(|(place, _)| place.timestamp)?;
    first.is_final.then_some(id)
}

fn label(node: &Node, id: MessageId) -> Value {
    node.durable.messages.get(&id).map(|message| message.content.label()).into()
}

#[cfg(test)]
mod tests {
    use super::super::test_helpers::{AGREED_TIMESTAMPS, TestServer};
    use super::*;

    #[test]
    fn the_highest_proposal_is_the_timestamp() {
        let mut servers =
            [0, 1].map(|me| TestServer::new(me, &[("order", AGREED_TIMESTAMPS), ("servers", 2)]));
        let first = servers[0].post("7 pm")[0].clone();
        let second = servers[1].post("8 pm")[0].clone();
        let proposal = |message: &Message| {
            let Message::Proposal { timestamp, .. } = message else {
                panic!("{message:?} is no proposal")
            };
            (timestamp.clock, timestamp.node.0)
        };
        // Each has proposed 1 for its own message, and so proposes 2 for the other one.
        let for_second = servers[0].receive(1, second)[0].clone();
        let for_first = servers[1].receive(0, first)[0].clone();
        assert_eq!([proposal(&for_first), proposal(&for_second)], [(2, 1), (2, 0)]);
        let agreed_first = servers[0].receive(1, for_first)[0].clone();
        assert!(servers[0].texts().is_empty(), "the other message may still go first");
        let agreed_second = servers[1].receive(0, for_second)[0].clone();
        servers[0].receive(1, agreed_second);
        servers[1].receive(0, agreed_first);
        for server in servers {
            assert_eq!(server.texts(), ["8 pm", "7 pm"], "n1 is before n2");
        }
    }
}
