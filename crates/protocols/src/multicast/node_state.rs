//! What a server keeps in memory and on disk, and its timer.

use super::message::{GroupMessage, MessageId};
use super::{Multicast, delivery};
use crate::shared::causality::incarnation;
use crate::shared::causality::lamport_clock::Timestamp;
use crate::shared::causality::version_vector::VersionVector;
use alloc::collections::{BTreeMap, BTreeSet};
use alloc::vec::Vec;
use core::ops::Bound::{Excluded, Unbounded};
use faultline_kernel::{Cx, NodeId, ProtocolAnswer, RequestId, Time, TimerName};
use serde::{Deserialize, Serialize};

/// Memory.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Node {
    /// What is on its disk, or on the way there.
    pub durable: Disk,
    /// The clients that wait until this server delivers their message.
    pub clients: BTreeMap<MessageId, RequestId>,
    /// Agreed timestamps: what has been proposed for the messages of this server.
    pub proposals: BTreeMap<MessageId, BTreeMap<NodeId, Timestamp>>,
    /// How often it has asked another server what it has missed.
    pub comparisons: u32,
    /// When it was started.
    pub started_at: Time,
    /// The name under which it numbers its messages: see [`MessageId::sender`].
    pub name: NodeId,
}

/// Disk: survives a crash. A scenario cannot set it, because the checker has to know the causes of
/// every message.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Disk {
    /// All messages that it has sent or received.
    #[serde(skip)]
    pub messages: BTreeMap<MessageId, GroupMessage>,
    /// How many messages of each server it has received without a gap, its own included.
    #[serde(skip)]
    pub received: VersionVector,
    /// The hold-back queue: the messages that it has not delivered yet.
    #[serde(skip)]
    pub held_back: BTreeSet<MessageId>,
    /// The last message of each server that it has delivered.
    #[serde(skip)]
    pub delivered: VersionVector,
    /// What it has sent and delivered, in this order.
    #[serde(skip)]
    pub history: Vec<HistoryEvent>,
    /// How many messages it has delivered.
    #[serde(skip)]
    pub deliveries: u32,
    /// How many of them it has delivered before one of their causes.
    #[serde(skip)]
    pub early: u32,
    /// In a total order: the places of messages.
    #[serde(skip)]
    pub places: BTreeMap<MessageId, Place>,
    /// The last number that it has given as a sequencer, or its clock for agreed timestamps.
    #[serde(skip)]
    pub clock: u64,
    /// Its copy of the account, if that was ever used.
    #[serde(skip)]
    pub balance: Option<u64>,
}

/// Something that a server has done, as the checker has to know it.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum HistoryEvent {
    /// It has sent this message.
    Sent(MessageId),
    /// It has delivered this message.
    Delivered(MessageId),
}

/// The place of a message in a total order.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Place {
    /// The lowest goes first. A number of the sequencer is a timestamp of that server.
    pub timestamp: Timestamp,
    /// Whether it is decided. Until then this is what the server has proposed.
    pub is_final: bool,
}

/// A change to the disk.
#[derive(Clone, Debug)]
pub enum DiskWrite {
    /// The server sends a message.
    Send(GroupMessage),
    /// It has received a message.
    Receive(GroupMessage),
    /// It knows the place of a message, or proposes one.
    Place(MessageId, Place),
    /// It delivers a message.
    Deliver(MessageId),
}

/// Starts a server with what is on its disk. If none of its own messages is there, it may have lost
/// them with a disk, so it sends the next ones under a new name.
pub(super) fn boot(disk: &Disk, cx: &mut impl Cx<Multicast>) -> Node {
    cx.set_timer(Timer::Compare, cx.config().compare);
    let name = disk.history.iter().find_map(|event| match event {
        HistoryEvent::Sent(id) => Some(id.sender),
        HistoryEvent::Delivered(_) => None,
    });
    let mut node = Node {
        durable: disk.clone(),
        clients: BTreeMap::new(),
        proposals: BTreeMap::new(),
        comparisons: 0,
        started_at: cx.now(),
        name: name.unwrap_or_else(|| incarnation::new_name(cx.me(), cx.now())),
    };
    // A message may be on disk, and its place or its delivery not yet.
    delivery::on_new_message(&mut node, cx);
    node
}

/// Changes the memory, and in the same way the disk.
pub(super) fn save(node: &mut Node, write: DiskWrite, cx: &mut impl Cx<Multicast>) {
    node.durable.write(write.clone());
    cx.save(write);
}

impl Disk {
    /// Makes a change.
    pub(super) fn write(&mut self, write: DiskWrite) {
        match write {
            DiskWrite::Send(message) => {
                self.history.push(HistoryEvent::Sent(message.id));
                self.add(message);
            }
            DiskWrite::Receive(message) => self.add(message),
            DiskWrite::Place(id, place) => {
                self.clock = self.clock.max(place.timestamp.clock);
                self.places.insert(id, place);
            }
            DiskWrite::Deliver(id) => self.deliver(id),
        }
    }

    fn add(&mut self, message: GroupMessage) {
        let MessageId { sender, .. } = message.id;
        self.held_back.insert(message.id);
        self.messages.insert(message.id, message);
        let next = |received: &VersionVector| MessageId { sender, number: received.of(sender) + 1 };
        while self.messages.contains_key(&next(&self.received)) {
            self.received.add(sender, next(&self.received).number);
        }
    }

    fn deliver(&mut self, id: MessageId) {
        let Some(message) = self.messages.get(&id) else { return };
        self.early += u32::from(self.missing_cause(message).is_some());
        self.balance = message.content.apply(self.balance);
        self.held_back.remove(&id);
        self.delivered.add(id.sender, id.number);
        self.deliveries += 1;
        self.history.push(HistoryEvent::Delivered(id));
    }

    /// The sender of a message that this server has not delivered, although the sender of `message`
    /// had delivered it before.
    pub(super) fn missing_cause(&self, message: &GroupMessage) -> Option<NodeId> {
        let is_missing = |(sender, number): &(NodeId, u32)| {
            let cause = MessageId { sender: *sender, number: *number };
            !self.messages.contains_key(&cause) || self.held_back.contains(&cause)
        };
        message.after.iter().find(is_missing).map(|(sender, _)| sender)
    }

    /// The messages that it has beyond those of this vector, by sender and number.
    pub(super) fn messages_beyond(&self, received: &VersionVector) -> Vec<&GroupMessage> {
        let after = |id| self.messages.range((Excluded(id), Unbounded)).map(|(_, message)| message);
        let mut beyond = Vec::new();
        let mut first_of_sender = self.messages.values().next();
        while let Some(sender) = first_of_sender.map(|message| message.id.sender) {
            let newer = after(MessageId { sender, number: received.of(sender) });
            beyond.extend(newer.take_while(|message| message.id.sender == sender));
            first_of_sender = after(MessageId { sender, number: u32::MAX }).next();
        }
        beyond
    }

    /// The last messages that it has delivered, up to so many, in this order.
    pub(super) fn last_deliveries(&self, count: usize) -> Vec<&GroupMessage> {
        let mut last: Vec<&GroupMessage> = self.deliveries().rev().take(count).collect();
        last.reverse();
        last
    }

    /// The messages that it has delivered, in this order.
    pub(super) fn deliveries(&self) -> impl DoubleEndedIterator<Item = &GroupMessage> {
        let delivered = |event: &HistoryEvent| match event {
            HistoryEvent::Sent(_) => None,
            HistoryEvent::Delivered(id) => Some(*id),
        };
        self.history.iter().filter_map(delivered).filter_map(|id| self.messages.get(&id))
    }
}

/// The only timer.
#[derive(Clone, Copy, PartialEq, Eq, Debug, TimerName)]
pub enum Timer {
    /// It is time to ask another server what this one has missed.
    Compare,
}

/// The answer to a client.
#[derive(Clone, Copy, PartialEq, Eq, Debug, ProtocolAnswer)]
pub enum ClientAnswer {
    /// The server that it has asked has delivered its message.
    #[answer(done)]
    Delivered,
}
