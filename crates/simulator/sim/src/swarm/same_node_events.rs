//! The events of nodes that have more than one at an instant. They are handled in the order of a
//! world, which a node can observe. Events of different nodes can be handled in any order.

use super::packed_events::PackedMessage;
use super::several_events_filter::SeveralEventsFilter;
use crate::queue::{EntryKind, QueueEntry};
use faultline_kernel::NodeId;
use std::ops::Range;

/// The index of a timer that was in the wheel and not in the queue.
pub(super) const IN_WHEEL: u32 = u32::MAX;

/// An event as a sort key: the order of these keys is that of a world.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct EventKey {
    /// Receiver (24 bits), [`EntryKind`] (8), then the sender or the key of the timer (32).
    sort_key: u64,
    /// The index of a message in [`SameNodeEvents::messages`], or of another event among those
    /// taken from the queue. Of two messages of one sender, the earlier has the lower index.
    pub(super) index: u32,
}

pub(super) const MESSAGE: u8 = EntryKind::Message as u8;
pub(super) const TIMER: u8 = EntryKind::Timer as u8;

impl EventKey {
    fn new(node: NodeId, kind: EntryKind, about: u32, index: u32) -> Self {
        Self { sort_key: u64::from(node.0) << 40 | (kind as u64) << 32 | u64::from(about), index }
    }

    #[inline]
    pub(super) fn node(self) -> NodeId {
        NodeId((self.sort_key >> 40) as u32)
    }

    #[inline]
    pub(super) fn kind(self) -> u8 {
        self.sort_key.to_le_bytes()[4]
    }
}

/// How many events a group has, on average.
const GROUP_SIZE: usize = 8;
/// With so many groups, their ends fit in the processor's cache.
const GROUPS_MAX: usize = 1 << 12;

/// The events of all nodes that have several at this instant.
pub(super) struct SameNodeEvents<M> {
    pub(super) filter: SeveralEventsFilter,
    event_keys: Vec<EventKey>,
    /// The same keys in groups of neighbouring nodes.
    pub(super) grouped: Vec<EventKey>,
    /// Where each group ends in `grouped`.
    ends: Vec<u32>,
    groups_done: usize,
    /// A message is taken out when it is delivered.
    pub(super) messages: Vec<Option<PackedMessage<M>>>,
}

impl<M> Default for SameNodeEvents<M> {
    fn default() -> Self {
        Self {
            filter: SeveralEventsFilter::default(),
            event_keys: Vec::new(),
            grouped: Vec::new(),
            ends: Vec::new(),
            groups_done: 0,
            messages: Vec::new(),
        }
    }
}

impl<M> SameNodeEvents<M> {
    /// Prepares for an instant with so many events.
    pub(super) fn begin_instant(&mut self, events: usize) {
        self.filter.clear(events);
    }

    pub(super) fn is_empty(&self) -> bool {
        self.event_keys.is_empty()
    }

    pub(super) fn add_message(&mut self, packed: PackedMessage<M>) {
        let index = to_u32(self.messages.len());
        let key = EventKey::new(packed.to(), EntryKind::Message, packed.from().0, index);
        self.event_keys.push(key);
        self.messages.push(Some(packed));
    }

    /// Adds the first timer of a node, from the wheel.
    pub(super) fn add_timer(&mut self, node: NodeId) {
        self.event_keys.push(EventKey::new(node, EntryKind::Timer, 0, IN_WHEEL));
    }

    /// Adds the event with this index among those taken from the queue.
    pub(super) fn add_entry(&mut self, entry: &QueueEntry, index: u32) {
        self.event_keys.push(EventKey::new(entry.node(), entry.kind(), entry.about(), index));
    }

    /// Groups the events by neighbouring nodes, once all of them are added. Groups are so small
    /// that sorting each is cheaper than sorting all events.
    pub(super) fn group_by_node(&mut self) {
        let groups = (self.event_keys.len() / GROUP_SIZE).clamp(1, GROUPS_MAX);
        self.groups_done = 0;
        self.ends.clear();
        if groups == 1 {
            self.ends.push(to_u32(self.event_keys.len()));
            return std::mem::swap(&mut self.event_keys, &mut self.grouped);
        }
        let last = self.event_keys.iter().map(|event| event.node().0).max().unwrap_or(0);
        let shift = (last / to_u32(groups)).checked_ilog2().map_or(0, |bits| bits + 1);
        let group = |event: &EventKey| (event.node().0 >> shift) as usize;
        self.ends.resize(groups + 1, 0);
        for event in &self.event_keys {
            self.ends[group(event) + 1] += 1;
        }
        for group in 1..=groups {
            self.ends[group] += self.ends[group - 1];
        }
        self.grouped.clone_from(&self.event_keys);
        for event in self.event_keys.drain(..) {
            let end = &mut self.ends[group(&event)];
            self.grouped[*end as usize] = event;
            *end += 1;
        }
    }

    /// Sorts the next group: its range in `grouped`. After the last group, everything is empty
    /// again.
    pub(super) fn next_group(&mut self) -> Option<Range<usize>> {
        let Some(end) = self.ends.get(self.groups_done) else {
            self.grouped.clear();
            self.messages.clear();
            return None;
        };
        let before = self.groups_done.checked_sub(1);
        let group = before.map_or(0, |group| self.ends[group] as usize)..*end as usize;
        self.groups_done += 1;
        self.grouped[group.clone()].sort_unstable();
        Some(group)
    }

    pub(super) fn heap_bytes(&self) -> usize {
        self.messages.capacity() * size_of::<Option<PackedMessage<M>>>()
            + (self.event_keys.capacity() + self.grouped.capacity()) * size_of::<EventKey>()
            + self.ends.capacity() * size_of::<u32>()
            + self.filter.heap_bytes()
    }
}

/// A count of events at one instant.
pub(super) fn to_u32(count: usize) -> u32 {
    u32::try_from(count).expect("memory holds fewer than 2³² events")
}

#[cfg(test)]
mod tests {
    use super::*;
    use faultline_kernel::{KeyedRng, RngPurpose};

    #[test]
    fn few_and_many_events_are_sorted_as_in_a_world() {
        let mut rng = KeyedRng::new(1, RngPurpose::Choose, &[]);
        let mut simultaneous = SameNodeEvents::<u8>::default();
        for (count, nodes) in [(1, 1), (5, 3), (100, 1), (100, 7), (3_000, 400), (90_000, 1 << 20)]
        {
            for _ in 0..count {
                simultaneous.add_timer(NodeId(rng.below_u32(nodes)));
            }
            let mut expected = simultaneous.event_keys.clone();
            expected.sort_unstable();
            simultaneous.group_by_node();
            let mut event_keys = Vec::new();
            while let Some(group) = simultaneous.next_group() {
                event_keys.extend_from_slice(&simultaneous.grouped[group]);
            }
            assert!(event_keys == expected, "{count} events of {nodes} nodes");
            assert!(simultaneous.is_empty() && simultaneous.grouped.is_empty());
        }
    }
}
