//! The log of a run: a list of events, each with the event that caused it.

use crate::client_history::ClientHistory;
use crate::measured_waits::MeasuredWaits;
use crate::ordered_channels::Wait;
use crate::position::{PositionIndex, partition_point};
pub use crate::record::{
    AnswerFate, EventKind, LossReason, MarkLevel, NO_EVENT, Record, RequestFate,
};
use faultline_kernel::{CowVec, Detail, Digest, Note, Time, Value};
use std::rc::Rc;

/// The events of a run, and the notes that they refer to.
#[derive(Clone, Debug, Default)]
pub struct Log {
    records: CowVec<Record, 1024>,
    notes: CowVec<Note, 256>,
    /// The checksum after every [`DIGEST_STRIDE`] events, so that later ones need not start at 0.
    digests: CowVec<Digest>,
    pub(crate) positions: PositionIndex,
    /// Whose requests these are, and what clients were told; no part of the bytes.
    pub(crate) client_history: ClientHistory,
    /// The details of the events that have one, in the order of these; no part of the bytes.
    pub(crate) details: CowVec<(u32, Rc<dyn Detail>)>,
    /// The deliveries whose messages had to wait, in their order; no part of the bytes.
    pub(crate) waits: Vec<Wait>,
    pub(crate) measured: MeasuredWaits,
}

/// The number of events between two stored checksums. A picture asks for several in each frame.
const DIGEST_STRIDE: u32 = 128;

impl Log {
    /// The number of events.
    #[must_use]
    pub fn len(&self) -> u32 {
        u32::try_from(self.records.len()).expect("the number of events is bounded")
    }

    /// Whether there are none.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.records.is_empty()
    }

    /// The event with this number.
    #[must_use]
    pub fn get(&self, event: u32) -> Option<&Record> {
        self.records.get(event as usize)
    }

    /// The events from number `start` on.
    pub fn iter_from(&self, start: u32) -> impl Iterator<Item = &Record> + '_ {
        self.records.iter_from(start as usize)
    }

    /// The note that an event refers to, if there is one.
    #[must_use]
    pub fn note(&self, record: &Record) -> Option<&Note> {
        match record.kind {
            EventKind::Note | EventKind::Request | EventKind::Broken | EventKind::ClientTimeout => {
                self.notes.get(record.other as usize)
            }
            _ => None,
        }
    }

    /// The detail of an event, if it has one. The delivery and the loss of a message have that of
    /// its sending.
    #[must_use]
    pub fn detail(&self, event: u32) -> Option<&Rc<dyn Detail>> {
        let record = self.get(event)?;
        let is_arrival = matches!(record.kind, EventKind::Deliver | EventKind::Lost);
        let event = if is_arrival { record.cause } else { event };
        let (found, detail) = self.details.get(self.details_before(event))?;
        (*found == event).then_some(detail)
    }

    fn details_before(&self, event: u32) -> usize {
        let count = u32::try_from(self.details.len()).expect("an event has at most one");
        let is_before = |place| self.details.get(place as usize).is_some_and(|it| it.0 < event);
        partition_point(count, is_before) as usize
    }

    /// The number of events up to and at `time`.
    #[must_use]
    pub fn count_until(&self, time: Time) -> u32 {
        partition_point(self.len(), |event| self.get(event).is_some_and(|it| it.time <= time))
    }

    /// The first event of the step that contains `event`.
    #[must_use]
    pub fn step_begin(&self, event: u32) -> u32 {
        let mut begin = event.min(self.len().saturating_sub(1));
        while begin > 0 && !self.get(begin).is_none_or(Record::begins_step) {
            begin -= 1;
        }
        begin
    }

    /// The number after the last event of the step that contains `event`.
    #[must_use]
    pub fn step_end(&self, event: u32) -> u32 {
        let mut end = event.saturating_add(1).min(self.len());
        while self.get(end).is_some_and(|record| !record.begins_step()) {
            end += 1;
        }
        end
    }

    pub(crate) fn push(&mut self, record: Record) {
        self.records.push(record);
        self.index_last_event();
        let length = self.len();
        if length.is_multiple_of(DIGEST_STRIDE) {
            let digest = self.digest_after(length);
            self.digests.push(digest);
        }
    }

    pub(crate) fn push_note(&mut self, note: Note) -> u32 {
        let index = u32::try_from(self.notes.len()).expect("there are fewer notes than events");
        self.notes.push(note);
        index
    }

    /// Removes the events from number `length` on, with their notes.
    pub(crate) fn truncate(&mut self, length: u32) {
        self.client_history.truncate(length);
        self.truncate_index(length);
        self.truncate_waits(length);
        self.measured.truncate(length);
        self.details.truncate(self.details_before(length));
        let first_note = self
            .iter_from(length)
            .find(|record| self.note(record).is_some())
            .map(|record| record.other as usize);
        if let Some(first_note) = first_note {
            self.notes.truncate(first_note);
        }
        self.records.truncate(length as usize);
        self.digests.truncate((length / DIGEST_STRIDE) as usize);
    }

    /// A checksum of the first `events` events and their notes, as if there were no late notes: see
    /// [`crate::Counting::Events`].
    #[must_use]
    pub fn digest(&self, events: u32) -> u64 {
        self.digest_after(events.min(self.len())).value()
    }

    /// Computes a checksum from the last stored one.
    fn digest_after(&self, events: u32) -> Digest {
        let kept = (events / DIGEST_STRIDE).min(u32::try_from(self.digests.len()).unwrap_or(0));
        let last = kept.checked_sub(1).and_then(|last| self.digests.get(last as usize));
        let mut digest = last.copied().unwrap_or_default();
        let start = kept * DIGEST_STRIDE;
        for (event, record) in (start..events).zip(self.iter_from(start)) {
            let Some(counted) = self.without_late_notes(event, record) else { continue };
            counted.digest(&mut digest);
            if let Some(note) = self.note(record) {
                self.measured.original(event).unwrap_or(note).digest(&mut digest);
            }
        }
        digest
    }

    /// The memory of the log in bytes.
    #[must_use]
    pub fn heap_bytes(&self) -> usize {
        let (records, shared_records) = self.records.heap_bytes();
        let (notes, shared_notes) = self.notes.heap_bytes();
        records + shared_records + notes + shared_notes
    }
}

/// A note for data of an event that does not fit into its record.
pub(crate) fn detail_note(args: &[Value]) -> Note {
    Note::new(u8::MAX, args)
}

#[cfg(test)]
mod tests {
    use super::*;
    use faultline_kernel::NodeId;

    #[test]
    fn a_checksum_does_not_depend_on_the_stored_ones() {
        let event = |log: &mut Log, number: u32| {
            let index = log.push_note(detail_note(&[number.into()]));
            log.push(Record::new(EventKind::Note, Time(u64::from(number)), 0, NodeId(0), index));
        };
        let mut log = Log::default();
        (0..3 * DIGEST_STRIDE + 7).for_each(|number| event(&mut log, number));
        let plain = Log { digests: CowVec::default(), ..log.clone() };
        let some = [0, 1, DIGEST_STRIDE - 1, DIGEST_STRIDE, DIGEST_STRIDE + 1, log.len(), u32::MAX];
        for events in some {
            assert_eq!(log.digest(events), plain.digest(events), "{events}");
        }
        let whole = log.digest(log.len());
        log.truncate(2 * DIGEST_STRIDE);
        (2 * DIGEST_STRIDE..3 * DIGEST_STRIDE + 7).for_each(|number| event(&mut log, number));
        assert_eq!(log.digest(log.len()), whole);
    }

    #[test]
    fn truncating_removes_the_notes_too() {
        let mut log = Log::default();
        for number in 0..5_u32 {
            let index = log.push_note(detail_note(&[number.into()]));
            log.push(Record::new(EventKind::Note, Time(1), 0, NodeId(0), index));
            log.push(Record::new(EventKind::Send, Time(1), 0, NodeId(0), 1));
        }
        let before = log.digest(4);
        log.truncate(4);
        assert_eq!((log.len(), log.notes.len()), (4, 2));
        assert_eq!(log.digest(4), before);
    }
}
