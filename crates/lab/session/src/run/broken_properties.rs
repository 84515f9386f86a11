//! Finds the properties that broke in a recording.

use crate::run::event_text::EventFormatter;
use crate::run::headless_run::HeadlessRun;
use crate::run::scenario_run::ScenarioRun;
use faultline_kernel::Time;
use faultline_scenario::Error;
use faultline_sim::{EventKind, Progress};
use std::ops::Range;

/// How many steps are played between two looks for broken properties.
const STEPS_PER_CALL: u32 = 100_000;
/// How many of the latest requests are searched for one that followed a wrong answer.
const REQUESTS_MAX: usize = 64;

/// A property that broke in a run.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct BrokenProperty {
    /// Its id.
    pub property: &'static str,
    /// When it broke.
    pub at: Time,
    /// In which event.
    pub event: u32,
    /// In a sentence.
    pub text: String,
}

impl HeadlessRun {
    /// Plays until a property breaks or the time is reached, and returns the property.
    ///
    /// # Errors
    /// That the run has reached its maximum length.
    pub fn first_broken(&mut self, until: Time) -> Result<Option<BrokenProperty>, Error> {
        let mut seen = 0;
        loop {
            let progress = self.play.run.advance(until, STEPS_PER_CALL);
            let events = self.log().len();
            if let Some(found) = self.broken(seen..events).next() {
                return Ok(Some(found));
            }
            seen = events;
            match progress {
                Progress::More => {}
                Progress::Done => return Ok(None),
                Progress::Full => return Err(self.play.why_full()),
            }
        }
    }

    /// The properties that broke in these events.
    pub fn broken(&self, events: Range<u32>) -> impl Iterator<Item = BrokenProperty> {
        let records = events.clone().zip(self.log().iter_from(events.start));
        let broken = records.filter(|(_, record)| record.kind() == EventKind::Broken);
        broken.filter_map(|(event, record)| {
            let event_formatter = EventFormatter { about: self.about, play: &self.play };
            let text = event_formatter.row(event)?.text;
            let property = self.about.properties[usize::from(record.subkind())].id;
            Some(BrokenProperty { property, at: record.time, event, text })
        })
    }
}

impl ScenarioRun {
    /// Whether a node gave an answer in the step of this event, and was asked again before `end`.
    /// A mark at that node would then seem to be about the later request.
    pub fn is_about_earlier_request(&self, event: u32, end: u32) -> bool {
        let log = self.run.log();
        let mut step = (log.step_begin(event)..log.step_end(event)).filter_map(|it| log.get(it));
        let Some(answer) = step.find(|record| record.kind() == EventKind::Answer) else {
            return false;
        };
        let index = self.log_index();
        let requests = index.events(EventKind::Request, 0, end).iter().rev().take(REQUESTS_MAX);
        let mut later = requests.take_while(|request| **request > event);
        later.any(|request| log.get(*request).is_some_and(|it| it.node == answer.node))
    }
}
