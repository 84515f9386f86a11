//! The timers that are set in an event-driven swarm: four bytes for each node, and a map for the
//! few that do not fit there.

use super::timing_wheel::TimingWheel;
use crate::queue::{EntryKind, Queue, QueueEntry};
use faultline_kernel::{NodeId, Time};
use std::collections::BTreeMap;

/// The node's first timer is not set.
const NOT_SET: u32 = u32::MAX;
/// The deadline of the node's first timer is in the map.
const IN_MAP: u32 = u32::MAX - 1;
/// How far ahead a deadline may be, in microseconds, to be kept as its low 32 bits. Deadlines in
/// the wheel are then so close together that these bits identify them.
const SLOT_RANGE: u64 = 1 << 31;

/// The deadlines of all timers that are set. An event is queued each time that a timer is set, and
/// none is removed: an event at another time than the deadline kept here is stale, and is skipped.
///
/// The *first timer* of a node is the one with the key 0. Most protocols for swarms have no other.
pub(super) struct Timers {
    /// By node: the low 32 bits of the deadline of its first timer, or one of the two values above.
    first_timers: Vec<u32>,
    /// All other timers that are set, by node and key, and first timers that are far ahead or
    /// overdue.
    other_timers: BTreeMap<(NodeId, u32), Time>,
}

impl Timers {
    pub(super) fn new(nodes: u32) -> Self {
        Self { first_timers: vec![NOT_SET; nodes as usize], other_timers: BTreeMap::new() }
    }

    /// Sets a timer and queues its event, in the wheel if it is a first timer that is not far
    /// ahead.
    #[inline(always)]
    pub(super) fn set<M>(
        &mut self,
        wheel: &mut TimingWheel<M>,
        queue: &mut Queue,
        (node, key): (NodeId, u32),
        now: Time,
        deadline: Time,
    ) {
        let low_half = low_half(deadline);
        if key == 0 {
            let slot = &mut self.first_timers[node.index()];
            // With an empty map the slot is not read: that would wait for memory.
            if !self.other_timers.is_empty() && *slot == IN_MAP {
                self.other_timers.remove(&(node, 0));
            }
            if low_half < IN_MAP && deadline.since(now).0 < SLOT_RANGE {
                *slot = low_half;
                return wheel.push_timer(deadline, node);
            }
            *slot = IN_MAP;
        }
        self.other_timers.insert((node, key), deadline);
        queue.push(QueueEntry::new(EntryKind::Timer, deadline, node, key, 0));
    }

    pub(super) fn cancel(&mut self, node: NodeId, key: u32) {
        if key == 0 {
            let slot = std::mem::replace(&mut self.first_timers[node.index()], NOT_SET);
            if slot != IN_MAP {
                return;
            }
        }
        self.other_timers.remove(&(node, key));
    }

    /// Whether the first timer of a node is set.
    #[inline]
    pub(super) fn is_set(&self, node: NodeId) -> bool {
        self.first_timers[node.index()] != NOT_SET
    }

    /// Whether the first timer of a node, which the wheel has for `now`, is still set for that
    /// time. It no longer is afterwards.
    #[inline]
    pub(super) fn take_if_due(&mut self, node: NodeId, now: Time) -> bool {
        let slot = &mut self.first_timers[node.index()];
        let is_due = *slot == low_half(now) && *slot < IN_MAP;
        if is_due {
            *slot = NOT_SET;
        }
        is_due
    }

    /// The same for a timer in the map.
    pub(super) fn take_other_if_due(&mut self, node: NodeId, key: u32, now: Time) -> bool {
        let is_due = self.other_timers.get(&(node, key)) == Some(&now);
        if is_due {
            self.cancel(node, key);
        }
        is_due
    }

    /// Keeps the first timer of a paused node, which ends now, until the node is resumed.
    pub(super) fn keep_overdue(&mut self, node: NodeId, now: Time) {
        if self.take_if_due(node, now) {
            self.first_timers[node.index()] = IN_MAP;
            self.other_timers.insert((node, 0), now);
        }
    }

    /// Cancels all timers of a node, and returns their keys and deadlines.
    pub(super) fn take(&mut self, node: NodeId, now: Time) -> Vec<(u32, Time)> {
        let mut taken = Vec::new();
        let slot = std::mem::replace(&mut self.first_timers[node.index()], NOT_SET);
        if slot < IN_MAP {
            // It is at most `SLOT_RANGE` ahead, and never overdue: those are in the map.
            let ahead = slot.wrapping_sub(low_half(now));
            taken.push((0, Time(now.0 + u64::from(ahead))));
        }
        let range = (node, 0)..=(node, u32::MAX);
        taken.extend(self.other_timers.range(range).map(|((_, key), deadline)| (*key, *deadline)));
        for (key, _) in &taken {
            self.other_timers.remove(&(node, *key));
        }
        taken
    }

    pub(super) fn heap_bytes(&self) -> usize {
        let other = size_of::<((NodeId, u32), Time)>();
        self.first_timers.capacity() * size_of::<u32>() + self.other_timers.len() * other
    }
}

#[inline]
#[expect(clippy::cast_possible_truncation, reason = "only the low half is kept")]
fn low_half(time: Time) -> u32 {
    time.0 as u32
}

#[cfg(test)]
mod tests {
    use super::*;

    const NODE: NodeId = NodeId(1);

    /// The keys and times of all timers that fire, from the wheel and then from the queue.
    fn fire_all(
        timers: &mut Timers,
        wheel: &mut TimingWheel<u8>,
        queue: &mut Queue,
    ) -> Vec<(u32, u64)> {
        let mut fired = Vec::new();
        while let Some(now) = wheel.next(Time(u64::MAX)) {
            let (mut bucket, mut due) = (wheel.take(now), Vec::new());
            while wheel.timers.take_chunk(&mut bucket.timers, &mut due) {}
            let count = due.into_iter().filter(|due| timers.take_if_due(due.node(), now)).count();
            fired.extend((0..count).map(|_| (0, now.0)));
        }
        while let Some(entry) = queue.pop() {
            if timers.take_other_if_due(entry.node(), entry.about(), entry.time) {
                fired.push((entry.about(), entry.time.0));
            }
        }
        fired
    }

    #[test]
    fn a_timer_that_is_set_again_fires_once_however_far_ahead() {
        let ends = [10, 5, 1 << 31, (1 << 32) + 10, u64::from(NOT_SET), u64::from(IN_MAP), 70];
        for (index, last) in ends.iter().enumerate() {
            let (mut timers, mut wheel) = (Timers::new(2), TimingWheel::new());
            let mut queue = Queue::default();
            for end in ends[..index].iter().chain([last]) {
                let at = Time(*end);
                timers.set(&mut wheel, &mut queue, (NODE, 0), Time::ZERO, at);
                timers.set(&mut wheel, &mut queue, (NODE, 3), Time::ZERO, at);
            }
            let fired = fire_all(&mut timers, &mut wheel, &mut queue);
            assert!(fired.contains(&(0, *last)) && fired.contains(&(3, *last)), "{fired:?}");
            assert_eq!(fired.len(), 2, "{fired:?}");
        }
    }

    #[test]
    fn a_timer_that_is_taken_or_cancelled_does_not_fire() {
        let (mut timers, mut wheel, mut queue) =
            (Timers::new(2), TimingWheel::new(), Queue::default());
        for (key, end) in [(0, 7), (2, 9)] {
            timers.set(&mut wheel, &mut queue, (NODE, key), Time(3), Time(end));
        }
        assert_eq!(timers.take(NODE, Time(4)), [(0, Time(7)), (2, Time(9))]);
        timers.set(&mut wheel, &mut queue, (NODE, 0), Time(4), Time(1 << 40));
        timers.cancel(NODE, 0);
        assert_eq!(fire_all(&mut timers, &mut wheel, &mut queue), []);
        assert_eq!(timers.take(NODE, Time(4)), []);
    }
}
