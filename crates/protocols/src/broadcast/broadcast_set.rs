//! A set of broadcasts whose size does not depend on how many there were.

use super::node_state::BroadcastId;
use alloc::collections::BTreeMap;

/// A set of broadcasts. An origin numbers them consecutively, so the set keeps ranges of numbers:
/// one for each origin, and one more for each gap.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct BroadcastSet {
    /// The first broadcast of each range, and the number of its last one.
    ranges: BTreeMap<BroadcastId, u32>,
}

impl BroadcastSet {
    /// Whether the broadcast is in the set.
    #[must_use]
    pub fn contains(&self, id: BroadcastId) -> bool {
        self.range_from_below(id).is_some_and(|(_, last)| id.sequence <= last)
    }

    /// Adds a broadcast. Returns whether it was new.
    pub(super) fn insert(&mut self, id: BroadcastId) -> bool {
        let first = match self.range_from_below(id) {
            Some((_, last)) if id.sequence <= last => return false,
            Some((first, last)) if last + 1 == id.sequence => first,
            Some(_) | None => id,
        };
        let next = id.sequence.checked_add(1).map(|sequence| BroadcastId { sequence, ..id });
        let last = next.and_then(|next| self.ranges.remove(&next)).unwrap_or(id.sequence);
        self.ranges.insert(first, last);
        true
    }

    /// The last range of the same origin and start that begins at or before this broadcast.
    fn range_from_below(&self, id: BroadcastId) -> Option<(BroadcastId, u32)> {
        let mut ranges = self.ranges.range(BroadcastId { sequence: 0, ..id }..=id);
        ranges.next_back().map(|(first, last)| (*first, *last))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use faultline_kernel::{NodeId, Time};

    fn id(origin: u32, started_at: u64, sequence: u32) -> BroadcastId {
        BroadcastId { origin: NodeId(origin), started_at: Time(started_at), sequence }
    }

    #[test]
    fn broadcasts_in_any_order_become_one_range() {
        let mut set = BroadcastSet::default();
        let order = [4, 1, 7, 2, 6, 3, 5];
        for (count, sequence) in (1..).zip(order) {
            assert!(set.insert(id(1, 0, sequence)) && !set.insert(id(1, 0, sequence)));
            for other in 0..9 {
                assert_eq!(set.contains(id(1, 0, other)), order[..count].contains(&other));
            }
        }
        assert_eq!(set.ranges.len(), 1);
    }

    #[test]
    fn the_same_number_of_another_origin_or_start_is_another_broadcast() {
        let mut set = BroadcastSet::default();
        set.insert(id(1, 5, 1));
        set.insert(id(1, 5, 2));
        assert!(![id(0, 5, 1), id(2, 5, 1), id(1, 6, 1)].iter().any(|id| set.contains(*id)));
    }
}
