//! The lines that the nodes of a recording have logged, and the operations of its clients. A
//! simulated protocol chooses the few notes that a diagram shows, but here each one is drawn.

use super::scenario_run::ScenarioRun;
use faultline_sim::{EventKind, Record};
use std::ops::Range;

impl ScenarioRun {
    /// Whether it plays a recording.
    pub fn is_recording(&self) -> bool {
        self.protocol.about.id == "recording"
    }

    /// The lines among some events. [`Self::brief`] has the words of each.
    pub fn recorded_lines(
        &self,
        events: Range<u32>,
    ) -> impl DoubleEndedIterator<Item = (u32, &Record)> {
        let events = if self.is_recording() { events } else { 0..0 };
        let records = events.filter_map(|event| Some((event, self.run.log().get(event)?)));
        records.filter(|(_, record)| record.kind() == EventKind::Note)
    }
}
