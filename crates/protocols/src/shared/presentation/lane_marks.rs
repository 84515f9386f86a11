//! Dots that can be added to lanes in any order.

use faultline_kernel::illustration::{Cell, LaneEvent, Lanes, Phrase, Tint};
use faultline_kernel::{NodeId, Time};

/// The layout expects the earliest event first, so each is put at its place in time.
pub(crate) trait LaneMarks {
    /// A dot, with words or without.
    fn add_dot(
        &mut self,
        node: NodeId,
        time: Time,
        words: impl Into<Option<Phrase>>,
        tint: Tint,
    ) -> &mut LaneEvent;

    /// A dot with a cross, for what is refused, ignored or lost.
    fn add_refusal(&mut self, node: NodeId, time: Time, words: Phrase, tint: Tint) {
        self.add_dot(node, time, words, tint).is_refusal = true;
    }

    /// A dot with a cell in place of words.
    fn add_stamp(&mut self, node: NodeId, time: Time, cell: Cell) {
        self.add_dot(node, time, None, cell.tint).stamp.push(cell);
    }
}

impl LaneMarks for Lanes {
    fn add_dot(
        &mut self,
        node: NodeId,
        time: Time,
        words: impl Into<Option<Phrase>>,
        tint: Tint,
    ) -> &mut LaneEvent {
        let place = self.events.partition_point(|event| event.time <= time);
        self.events.insert(place, LaneEvent::new(node, time, words.into(), tint));
        &mut self.events[place]
    }
}
