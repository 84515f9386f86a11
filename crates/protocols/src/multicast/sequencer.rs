//! Total order by a sequencer: one server gives every message a number, and all deliver in the
//! order of the numbers (Défago, Schiper and Urbán 2004, a fixed sequencer).
//!
//! The sequencer numbers the messages of each sender in the order in which that has sent them, so
//! this order is FIFO and causal as well. It has a number on disk before any other server hears of
//! it. While it is down, no message gets a number.

use super::Multicast;
use super::config::{Config, Order, SEQUENCER};
use super::delivery::deliver_all_ready;
use super::exchange::send_place;
use super::message::MessageId;
use super::node_state::{Disk, DiskWrite, Node, Place, save};
use super::protocol_info::note;
use crate::shared::causality::lamport_clock::Timestamp;
use faultline_kernel::{Cx, Note};

/// The sequencer numbers the messages that it has received.
pub(super) fn number_messages(node: &mut Node, cx: &mut impl Cx<Multicast>) {
    if cx.me() != SEQUENCER {
        return;
    }
    while let Some(id) = node.durable.next_without_place() {
        let number = node.durable.clock + 1;
        let text = node.durable.messages[&id].content.label().into();
        cx.note(|| Note::new(note::NUMBERS, &[text, id.server().into(), number.into()]));
        let timestamp = Timestamp { clock: number, node: SEQUENCER };
        save(node, DiskWrite::Place(id, Place { timestamp, is_final: true }), cx);
        for other in cx.config().others(SEQUENCER) {
            send_place(node, id, other, cx);
        }
    }
}

/// The number of a message arrives, perhaps before the message.
pub(super) fn on_number(node: &mut Node, id: MessageId, number: u32, cx: &mut impl Cx<Multicast>) {
    let timestamp = Timestamp { clock: number.into(), node: SEQUENCER };
    if !node.durable.places.contains_key(&id) {
        save(node, DiskWrite::Place(id, Place { timestamp, is_final: true }), cx);
        deliver_all_ready(node, cx);
    }
}

/// The message with the next number, if it has arrived.
pub(super) fn next(disk: &Disk, config: &Config) -> Option<MessageId> {
    let number = |id: &MessageId| disk.places.get(id).map(|place| place.timestamp.clock);
    let first = disk.held_back.iter().filter(|id| number(id).is_some()).min_by_key(|id| number(id));
    let is_next = |id: &&MessageId| number(id) == Some(u64::from(disk.deliveries) + 1);
    first.filter(|id| is_next(id) || config.sabotage.skip_numbers).copied()
}

/// The number of a message that is delivered before one with a lower number.
pub(super) fn skipped_to(disk: &Disk, id: MessageId, config: &Config) -> Option<u64> {
    let number = disk.places.get(&id)?.timestamp.clock;
    let skips = config.sabotage.skip_numbers && config.order == Order::Sequencer;
    (skips && number > u64::from(disk.deliveries) + 1).then_some(number)
}

impl Disk {
    /// A message that has no place yet, and of whose sender no earlier message is missing.
    pub(super) fn next_without_place(&self) -> Option<MessageId> {
        let is_next = |id: &&MessageId| {
            id.number <= self.received.of(id.sender) && !self.places.contains_key(id)
        };
        self.held_back.iter().find(is_next).copied()
    }
}

#[cfg(test)]
mod tests {
    use super::super::message::Message;
    use super::super::test_helpers::{SEQUENCER, TestServer};

    #[test]
    fn all_deliver_in_the_order_of_the_numbers() {
        let mut servers = [0, 1, 2].map(|me| TestServer::new(me, &[("order", SEQUENCER)]));
        let from_second = servers[1].post("7 pm")[0].clone();
        let from_third = servers[2].post("8 pm")[0].clone();
        assert!(servers[1].texts().is_empty(), "without a number it delivers nothing");
        let first = servers[0].receive(2, from_third.clone())[0].clone();
        let second = servers[0].receive(1, from_second)[0].clone();
        assert!(matches!(second, Message::Number { number: 2, .. }));
        for message in [second, first, from_third] {
            servers[1].receive(0, message);
        }
        assert_eq!(servers[0].texts(), ["8 pm", "7 pm"]);
        assert_eq!(servers[1].texts(), ["8 pm", "7 pm"]);
    }
}
