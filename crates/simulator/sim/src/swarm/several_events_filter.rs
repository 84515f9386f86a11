//! Which nodes have more than one event at an instant.

use faultline_kernel::NodeId;

/// A counting filter over nodes: it tells whether a node may have several events at this instant.
/// It can say so of a node that has one, never the other way round.
#[derive(Clone, Default)]
pub(super) struct SeveralEventsFilter {
    /// Two bits for each slot: whether it has an event, and whether it has more.
    seen: Vec<u64>,
    mask: u32,
}

/// How many slots there are for each event. With more of them, fewer nodes share a slot.
const SLOTS_PER_EVENT: usize = 32;
/// With so many slots the filter still fits in the processor's cache, and each of a million nodes
/// has one of its own.
const SLOTS_MAX: usize = 1 << 20;
const SLOTS_PER_WORD: usize = 32;

impl SeveralEventsFilter {
    /// Empties the filter, and makes it large enough for so many events.
    pub(super) fn clear(&mut self, events: usize) {
        let slots = (events * SLOTS_PER_EVENT).next_power_of_two().clamp(SLOTS_PER_WORD, SLOTS_MAX);
        self.mask = u32::try_from(slots - 1).expect("there are at most 2²⁰");
        self.seen.clear();
        self.seen.resize(slots / SLOTS_PER_WORD, 0);
    }

    #[inline]
    pub(super) fn add(&mut self, node: NodeId) {
        let (word, shift) = self.slot(node);
        let (seen, bit) = (&mut self.seen[word], 1 << shift);
        *seen |= (*seen & bit) << 1 | bit;
    }

    /// Whether a node may have more than one event.
    #[inline]
    pub(super) fn has_several_events(&self, node: NodeId) -> bool {
        let (word, shift) = self.slot(node);
        self.seen[word] >> shift & 0b10 != 0
    }

    #[inline]
    fn slot(&self, node: NodeId) -> (usize, usize) {
        let slot = (node.0 & self.mask) as usize;
        (slot / SLOTS_PER_WORD, slot % SLOTS_PER_WORD * 2)
    }

    pub(super) fn heap_bytes(&self) -> usize {
        self.seen.capacity() * size_of::<u64>()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_node_with_two_events_is_found() {
        let mut filter = SeveralEventsFilter::default();
        for events in [4, SLOTS_MAX] {
            filter.clear(events);
            for node in [2, 3, 4, 3, 4, 4].map(NodeId) {
                filter.add(node);
            }
            let has_several = [1, 2, 3, 4, 5].map(|node| filter.has_several_events(NodeId(node)));
            assert_eq!(has_several, [false, false, true, true, false]);
        }
    }
}
