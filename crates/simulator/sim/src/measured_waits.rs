//! How long timers have really run. Scripts and readers stop them and fire them early, so the
//! length that a node has asked for does not tell.

use crate::log::{EventKind, Log};
use crate::position::partition_point;
use faultline_kernel::{CowVec, Note, Span, Value};

/// Both lists are in the order of their events.
#[derive(Clone, Debug, Default)]
pub(crate) struct MeasuredWaits {
    /// Each input that has fired a timer, with the cause that the timer had until then.
    fired: CowVec<(u32, u32)>,
    /// Notes as they were before a measurement changed them. Stored links have their checksums.
    originals: CowVec<(u32, Note)>,
}

impl MeasuredWaits {
    pub(crate) fn record_fired(&mut self, input: u32, set_by: u32) {
        self.fired.push((input, set_by));
    }

    pub(crate) fn original(&self, event: u32) -> Option<&Note> {
        entry_of(&self.originals, event)
    }

    pub(crate) fn truncate(&mut self, events: u32) {
        self.fired.truncate(count_before(&self.fired, events));
        self.originals.truncate(count_before(&self.originals, events));
    }
}

impl Log {
    /// For the event in which a timer ran out, the time since its node set it.
    #[must_use]
    pub fn waited(&self, event: u32) -> Option<Span> {
        let timeout = self.get(event).filter(|record| record.kind() == EventKind::Timer)?;
        let mut set_by = timeout.cause;
        while let Some(earlier) = entry_of(&self.measured.fired, set_by) {
            set_by = *earlier;
        }
        Some(timeout.time.since(self.get(set_by)?.time))
    }

    /// The note for the next event, with the wait before `timeout` as its first duration.
    pub(crate) fn measure(&mut self, original: Note, timeout: u32) -> Note {
        let mut note = original;
        let duration = note.args.iter_mut().find(|value| matches!(value, Value::Span(_)));
        if let Some((duration, waited)) = duration.zip(self.waited(timeout)) {
            *duration = waited.into();
        }
        if note != original {
            let event = self.len();
            self.measured.originals.push((event, original));
        }
        note
    }
}

fn entry_of<T: Clone>(list: &CowVec<(u32, T)>, event: u32) -> Option<&T> {
    let (found, entry) = list.get(count_before(list, event))?;
    (*found == event).then_some(entry)
}

fn count_before<T: Clone>(list: &CowVec<(u32, T)>, event: u32) -> usize {
    let is_before = |index| list.get(index as usize).is_some_and(|(other, _)| *other < event);
    partition_point(u32::try_from(list.len()).expect("events are bounded"), is_before) as usize
}
