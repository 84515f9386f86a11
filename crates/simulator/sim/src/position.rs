//! Stored positions in a run, and how they are found among its events.
//!
//! Notes are events, so the number of an event changes when a protocol gains a note. What is stored
//! counts in one of two ways that such a note does not change.

use crate::log::{EventKind, Log, Record};
use faultline_kernel::{CowVec, Digest};
use std::cell::Cell;

/// The number of events between two stored counts of steps.
const STRIDE: u32 = 256;

/// What a stored position counts.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, serde::Serialize, serde::Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Counting {
    /// Events, without *late notes*: those of kinds that the protocol gained after positions were
    /// first stored in this way.
    #[default]
    Events,
    /// Steps. No note begins one, so no note matters.
    Steps,
}

/// What a log keeps to convert between the numbers of its events and positions.
#[derive(Clone, Debug, Default)]
pub(crate) struct PositionIndex {
    /// The numbers of the events that are late notes.
    late_notes: CowVec<u32>,
    /// How many steps have begun after every [`STRIDE`] events.
    steps: CowVec<u32>,
    /// The last checksum without notes, and of how many events: the next one is often close after.
    last_check: Cell<(u32, Digest)>,
}

/// How many of the first `numbers` come before the first for which `is_before` is false.
pub(crate) fn partition_point(numbers: u32, is_before: impl Fn(u32) -> bool) -> u32 {
    let (mut low, mut high) = (0, numbers);
    while low < high {
        let middle = low + (high - low) / 2;
        if is_before(middle) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    low
}

fn count(length: usize) -> u32 {
    u32::try_from(length).expect("the number of events is bounded")
}

impl Log {
    /// The position after so many events.
    #[must_use]
    pub fn position(&self, counting: Counting, events: u32) -> u32 {
        let events = events.min(self.len());
        match counting {
            Counting::Events => events - self.late_notes_before(events),
            Counting::Steps => {
                let stored = (events / STRIDE).min(count(self.positions.steps.len()));
                let last = stored.checked_sub(1);
                let before = last.and_then(|last| self.positions.steps.get(last as usize));
                let start = stored * STRIDE;
                let rest = self.iter_from(start).take((events - start) as usize);
                before.copied().unwrap_or(0) + count(rest.filter(|it| it.begins_step()).count())
            }
        }
    }

    /// The number of events at the first end of a step that has reached this position; `None` if
    /// the log ends before it.
    #[must_use]
    pub fn events_at(&self, counting: Counting, position: u32) -> Option<u32> {
        let is_before = |events| self.position(counting, events) < position;
        match partition_point(self.len() + 1, is_before) {
            0 => Some(0),
            events => (events <= self.len()).then(|| self.step_end(events - 1)),
        }
    }

    /// A checksum of the first `events` events that depends on nothing which positions of this
    /// counting leave out.
    #[must_use]
    pub fn check_value(&self, counting: Counting, events: u32) -> u64 {
        if counting == Counting::Events {
            return self.digest(events);
        }
        let events = events.min(self.len());
        let last = Some(self.positions.last_check.get()).filter(|(start, _)| *start <= events);
        let (start, mut digest) = last.unwrap_or_default();
        let records = self.iter_from(start).take((events - start) as usize);
        for record in records.filter(|record| record.kind() != EventKind::Note) {
            let other = if self.note(record).is_some() { 0 } else { record.other };
            record.renumbered(0, other).digest(&mut digest);
        }
        self.positions.last_check.set((events, digest));
        digest.value()
    }

    /// The record of this event as it would be without late notes; `None` if it is one.
    pub(crate) fn without_late_notes(&self, event: u32, record: &Record) -> Option<Record> {
        if self.positions.late_notes.is_empty() {
            return Some(*record);
        }
        let before = self.late_notes_before(event);
        if self.positions.late_notes.get(before as usize) == Some(&event) {
            return None;
        }
        let cause = record.caused_by().map(|cause| cause - self.late_notes_before(cause));
        let other = if self.note(record).is_some() { record.other - before } else { record.other };
        Some(record.renumbered(cause.unwrap_or(record.cause), other))
    }

    fn late_notes_before(&self, event: u32) -> u32 {
        let late = &self.positions.late_notes;
        let is_before = |place: u32| late.get(place as usize).is_some_and(|note| *note < event);
        partition_point(count(late.len()), is_before)
    }

    /// Says that the next event is a late note.
    pub(crate) fn announce_late_note(&mut self) {
        self.positions.late_notes.push(self.len());
    }

    /// Updates the index after an event was added.
    pub(crate) fn index_last_event(&mut self) {
        if self.len().is_multiple_of(STRIDE) {
            let steps = self.position(Counting::Steps, self.len());
            self.positions.steps.push(steps);
        }
    }

    /// Removes from the index the events from number `length` on.
    pub(crate) fn truncate_index(&mut self, length: u32) {
        self.positions.late_notes.truncate(self.late_notes_before(length) as usize);
        self.positions.last_check.take();
        self.positions.steps.truncate((length / STRIDE) as usize);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::log::{NO_EVENT, detail_note};
    use faultline_kernel::{NodeId, Time};

    /// Steps of a timer, a note and a message. Every third may have a late note before these.
    fn log(steps: u32, has_late_notes: bool) -> Log {
        let mut log = Log::default();
        let mut cause = NO_EVENT;
        for step in 0..steps {
            let event = |kind, cause, other| {
                Record::new(kind, Time(u64::from(step)), cause, NodeId(0), other)
            };
            let timer = log.len();
            log.push(event(EventKind::Timer, cause, NO_EVENT).as_step_start());
            if has_late_notes && step % 3 == 0 {
                let index = log.push_note(detail_note(&[]));
                log.announce_late_note();
                log.push(event(EventKind::Note, timer, index));
            }
            let index = log.push_note(detail_note(&[step.into()]));
            log.push(event(EventKind::Note, timer, index));
            cause = log.len();
            log.push(event(EventKind::Send, timer, 1));
        }
        log
    }

    #[test]
    fn late_notes_change_no_position_and_no_checksum() {
        let (plain, mut noted) = (log(2_000, false), log(3_000, true));
        noted.truncate(noted.count_until(Time(1_999)));
        for step in [0, 1, 2, 85, 86, 1_366, 2_000] {
            for (counting, position) in [(Counting::Events, step * 3), (Counting::Steps, step)] {
                let [one, other] = [&plain, &noted].map(|log| {
                    let events = log.events_at(counting, position).expect("it was played");
                    assert_eq!(log.position(counting, events), position);
                    (events, log.check_value(counting, events))
                });
                assert_eq!((one.0, other.0), (step * 3, step * 3 + step.div_ceil(3)));
                assert_eq!(one.1, other.1, "{counting:?} {position}");
            }
        }
        assert_eq!(noted.events_at(Counting::Steps, 2_001), None);
        let afresh = log(2_000, false).check_value(Counting::Steps, 6_000);
        assert_eq!(plain.check_value(Counting::Steps, 6_000), afresh);
        assert_ne!(plain.check_value(Counting::Steps, 3), plain.check_value(Counting::Steps, 6));
    }
}
