//! The event queue.

use faultline_kernel::{NodeId, Time};
use std::cmp::{Ordering, Reverse};
use std::collections::BinaryHeap;

/// The kind of an entry. Entries for one node at one time are handled in the order of these
/// numbers, which never changes.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
#[repr(u8)]
pub(crate) enum EntryKind {
    /// A node starts.
    Boot = 0,
    /// A write to disk is complete.
    Disk = 1,
    /// A message arrives, or is lost.
    Message = 2,
    /// A timer runs out.
    Timer = 3,
    /// A client asks.
    Request = 4,
    /// A client has waited long enough for an answer.
    ClientTimeout = 5,
}

/// An entry of the queue. Entries are ordered by time, receiver, kind, sender, time of sending and
/// ordinal. A global counter would be simpler, but then an intervention in one place could change
/// the order of events elsewhere.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct QueueEntry {
    pub(crate) time: Time,
    /// Receiver (24 bits), kind (8), sender (24) or timer (32).
    who: u64,
    /// Time of sending (48 bits), ordinal (15), copy (1); or the epoch of a disk.
    tiebreak: u64,
    /// The slot of the message.
    pub(crate) slot: u32,
}

impl Ord for QueueEntry {
    fn cmp(&self, other: &Self) -> Ordering {
        let key = |entry: &Self| (entry.time, entry.who, entry.tiebreak, entry.slot);
        key(self).cmp(&key(other))
    }
}

impl PartialOrd for QueueEntry {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }

    /// The heap calls this at every level. Times nearly always differ, and then one comparison is
    /// enough.
    fn le(&self, other: &Self) -> bool {
        if self.time != other.time {
            return self.time < other.time;
        }
        if self.who != other.who {
            return self.who < other.who;
        }
        (self.tiebreak, self.slot) <= (other.tiebreak, other.slot)
    }

    fn ge(&self, other: &Self) -> bool {
        other <= self
    }
}

impl QueueEntry {
    pub(crate) fn new(
        kind: EntryKind,
        time: Time,
        node: NodeId,
        about: u32,
        tiebreak: u64,
    ) -> Self {
        let who = u64::from(node.0) << 40 | (kind as u64) << 32 | u64::from(about);
        Self { time, who, tiebreak, slot: 0 }
    }

    pub(crate) fn message(time: Time, to: NodeId, from: NodeId, tiebreak: u64, slot: u32) -> Self {
        Self { slot, ..Self::new(EntryKind::Message, time, to, from.0, tiebreak) }
    }

    pub(crate) fn at(self, time: Time) -> Self {
        Self { time, ..self }
    }

    pub(crate) fn kind(self) -> EntryKind {
        match (self.who >> 32) & 0xff {
            0 => EntryKind::Boot,
            1 => EntryKind::Disk,
            2 => EntryKind::Message,
            3 => EntryKind::Timer,
            4 => EntryKind::Request,
            _ => EntryKind::ClientTimeout,
        }
    }

    pub(crate) fn node(self) -> NodeId {
        NodeId(u32::try_from(self.who >> 40).expect("24 bits"))
    }

    pub(crate) fn is_message(self, slot: u32) -> bool {
        self.kind() == EntryKind::Message && self.slot == slot
    }

    /// The timer's key or the request's number.
    pub(crate) fn about(self) -> u32 {
        u32::try_from(self.who & 0xffff_ffff).expect("32 bits")
    }

    pub(crate) fn tiebreak(self) -> u64 {
        self.tiebreak
    }
}

/// A heap of small entries. The messages themselves are elsewhere.
#[derive(Clone, Debug, Default)]
pub(crate) struct Queue {
    heap: BinaryHeap<Reverse<QueueEntry>>,
}

impl Queue {
    pub(crate) fn push(&mut self, entry: QueueEntry) {
        self.heap.push(Reverse(entry));
    }

    pub(crate) fn len(&self) -> usize {
        self.heap.len()
    }

    pub(crate) fn pop(&mut self) -> Option<QueueEntry> {
        self.heap.pop().map(|Reverse(entry)| entry)
    }

    pub(crate) fn peek(&self) -> Option<&QueueEntry> {
        self.heap.peek().map(|Reverse(entry)| entry)
    }

    /// Removes the entries of the messages whose slots pass a test.
    pub(crate) fn remove_messages(&mut self, test: &dyn Fn(u32) -> bool) {
        self.heap.retain(|Reverse(entry)| entry.kind() != EntryKind::Message || !test(entry.slot));
    }

    /// Removes the entries of requests that have this tiebreak.
    pub(crate) fn remove_requests(&mut self, tiebreak: u64) {
        self.heap
            .retain(|Reverse(it)| it.kind() != EntryKind::Request || it.tiebreak() != tiebreak);
    }

    pub(crate) fn heap_bytes(&self) -> usize {
        self.heap.capacity() * size_of::<QueueEntry>()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn entries_at_one_time_are_ordered_by_receiver_kind_sender_and_time_of_sending() {
        let time = Time(9);
        let ordered = [
            QueueEntry::new(EntryKind::Boot, Time(8), NodeId(5), 0, 0),
            QueueEntry::new(EntryKind::Disk, time, NodeId(0), 0, 0),
            QueueEntry::message(time, NodeId(0), NodeId(1), 4 << 16, 7),
            QueueEntry::message(time, NodeId(0), NodeId(1), 5 << 16, 3),
            QueueEntry::message(time, NodeId(0), NodeId(2), 0, 1),
            QueueEntry::new(EntryKind::Timer, time, NodeId(0), 0, 0),
            QueueEntry::new(EntryKind::Disk, time, NodeId(1), 0, 0),
        ];
        let mut queue = Queue::default();
        for index in [3, 6, 0, 5, 1, 4, 2] {
            queue.push(ordered[index]);
        }
        let popped: Vec<_> = std::iter::from_fn(|| queue.pop()).collect();
        assert_eq!(popped, ordered);
        assert_eq!((popped[2].node(), popped[2].kind()), (NodeId(0), EntryKind::Message));
    }
}
