//! A server sends a message to the group, and the servers find out what they have missed.

use super::config::{Order, SEQUENCER};
use super::content::Content;
use super::message::{GroupMessage, Message, MessageId};
use super::node_state::{DiskWrite, Node, Timer, save};
use super::protocol_info::note;
use super::{Multicast, agreed_timestamps, delivery};
use crate::shared::causality::version_vector::VersionVector;
use faultline_kernel::{Cx, NodeId, Note, RequestId};

/// A client wants to tell the group something.
pub(super) fn on_request(
    node: &mut Node,
    client: RequestId,
    content: Content,
    cx: &mut impl Cx<Multicast>,
) {
    let sender = node.name;
    let id = MessageId { sender, number: node.durable.received.of(sender) + 1 };
    let message = GroupMessage { id, after: node.durable.delivered.clone(), content };
    node.clients.insert(id, client);
    save(node, DiskWrite::Send(message.clone()), cx);
    for other in cx.config().others(cx.me()) {
        cx.send(other, Message::Multicast(message.clone()));
    }
    delivery::on_new_message(node, cx);
}

/// A message of another server arrives.
pub(super) fn on_multicast(node: &mut Node, message: GroupMessage, cx: &mut impl Cx<Multicast>) {
    let id = message.id;
    if node.durable.messages.contains_key(&id) {
        if cx.config().sabotage.deliver_copies && !node.durable.held_back.contains(&id) {
            cx.note(|| Note::new(note::DELIVERS_COPY, &[message.content.label().into()]));
            save(node, DiskWrite::Deliver(id), cx);
        }
        return;
    }
    save(node, DiskWrite::Receive(message), cx);
    delivery::on_new_message(node, cx);
    delivery::explain_wait(node, id, cx);
}

/// A message may have been lost. So the servers ask one another in turn what they have missed.
pub(super) fn on_compare_timeout(node: &mut Node, cx: &mut impl Cx<Multicast>) {
    cx.set_timer(Timer::Compare, cx.config().compare);
    let turn = node.comparisons % (cx.config().servers - 1);
    node.comparisons = node.comparisons.wrapping_add(1);
    if let Some(other) = cx.config().others(cx.me()).nth(turn as usize) {
        let disk = &node.durable;
        let (received, delivered) = (disk.received.clone(), disk.deliveries);
        cx.send(other, Message::Seen { received, delivered });
    }
    if cx.config().order == Order::AgreedTimestamps {
        agreed_timestamps::propose_again(node, cx);
    }
}

/// Another server has these messages, and has delivered so many. It gets what it lacks.
pub(super) fn on_seen(
    node: &Node,
    from: NodeId,
    received: &VersionVector,
    delivered: u32,
    cx: &mut impl Cx<Multicast>,
) {
    let disk = &node.durable;
    if !received.covers(&disk.received) {
        for message in disk.messages_beyond(received) {
            cx.send(from, Message::Multicast(message.clone()));
        }
    }
    if cx.config().is_total() {
        for message in disk.last_deliveries(disk.deliveries.saturating_sub(delivered) as usize) {
            send_place(node, message.id, from, cx);
        }
    }
}

/// Tells another server the place of a message, if it is decided.
pub(super) fn send_place(node: &Node, id: MessageId, to: NodeId, cx: &mut impl Cx<Multicast>) {
    let Some(place) = node.durable.places.get(&id).filter(|place| place.is_final) else { return };
    let timestamp = place.timestamp;
    let message = match u32::try_from(timestamp.clock) {
        Ok(number) if timestamp.node == SEQUENCER && cx.config().order == Order::Sequencer => {
            Message::Number { id, number }
        }
        _ => Message::Timestamp { id, timestamp },
    };
    cx.send(to, message);
}
