//! Snapshots of a run, within a limit of memory.

use std::rc::Rc;

/// The state of a run after a number of events. Branches share it.
#[derive(Clone)]
pub(crate) struct Snapshot<W> {
    pub(crate) events: u32,
    pub(crate) world: Rc<W>,
    heap_bytes: usize,
}

/// Snapshots in the order of events. When they exceed the limit of memory, every other one is
/// dropped and the distance between new ones doubles.
#[derive(Clone)]
pub(crate) struct Snapshots<W> {
    list: Vec<Snapshot<W>>,
    stride: u32,
    heap_bytes: usize,
}

/// The number of events between snapshots at first.
const STRIDE: u32 = 2_000;

/// Large snapshots are so far apart that about this much is copied for each event: the cost of an
/// event must not grow with the data of the nodes.
const BYTES_PER_EVENT: usize = 32;

/// The limit for all snapshots of a run, in bytes.
const HEAP_BYTES_MAX: usize = 24 << 20;

impl<W> Snapshots<W> {
    pub(crate) fn new(world: W, heap_bytes: usize) -> Self {
        let first = Snapshot { events: 0, world: Rc::new(world), heap_bytes };
        Self { list: vec![first], stride: STRIDE, heap_bytes }
    }

    /// Whether it is time for a snapshot after `events` events.
    pub(crate) fn is_due(&self, events: u32) -> bool {
        self.list.last().is_none_or(|last| {
            let for_size = u32::try_from(last.heap_bytes / BYTES_PER_EVENT).unwrap_or(u32::MAX);
            events.saturating_sub(last.events) >= self.stride.max(for_size)
        })
    }

    /// Whether the last snapshot is at least [`STRIDE`] events before `events`.
    pub(crate) fn are_far_from(&self, events: u32) -> bool {
        self.list.last().is_none_or(|last| events.saturating_sub(last.events) >= STRIDE)
    }

    pub(crate) fn push(&mut self, events: u32, world: W, heap_bytes: usize) {
        self.list.push(Snapshot { events, world: Rc::new(world), heap_bytes });
        self.heap_bytes += heap_bytes;
        while self.heap_bytes > HEAP_BYTES_MAX && self.list.len() > 2 {
            self.thin();
        }
    }

    /// The last snapshot at or before `events`. The first one, before any event, is never dropped.
    pub(crate) fn before(&self, events: u32) -> &Snapshot<W> {
        let after = self.list.partition_point(|snapshot| snapshot.events <= events);
        &self.list[after.saturating_sub(1)]
    }

    /// Removes the snapshots after `events`.
    pub(crate) fn truncate(&mut self, events: u32) {
        self.list.retain(|snapshot| snapshot.events == 0 || snapshot.events <= events);
        self.heap_bytes = self.list.iter().map(|snapshot| snapshot.heap_bytes).sum();
    }

    pub(crate) fn heap_bytes(&self) -> usize {
        self.heap_bytes
    }

    fn thin(&mut self) {
        let mut keep = false;
        self.list.retain(|_| {
            keep = !keep;
            keep
        });
        self.stride = self.stride.saturating_mul(2);
        self.heap_bytes = self.list.iter().map(|snapshot| snapshot.heap_bytes).sum();
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn snapshots_stay_within_the_limit_and_the_first_is_kept() {
        let mut snapshots = Snapshots::new(0_u32, HEAP_BYTES_MAX / 10);
        assert!(!snapshots.is_due(STRIDE), "a large one is worth more events");
        for events in (2_000..4_000_000).step_by(2_000) {
            if snapshots.is_due(events) {
                snapshots.push(events, events, HEAP_BYTES_MAX / 10);
            }
        }
        assert!(snapshots.heap_bytes() <= HEAP_BYTES_MAX);
        assert_eq!(snapshots.before(1_999).events, 0);
        for events in [5_000, 50_000, 99_000] {
            assert!(snapshots.before(events).events <= events);
        }
    }
}
