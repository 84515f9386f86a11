//! `faultline run --explain`: prints the sentences of the playground whenever they change.

use crate::out::{CliError, Out};
use faultline_lab::playground::{NO_PLAYGROUND, Tone};
use faultline_lab::{HeadlessRun, Scenario, protocols};
use std::collections::BTreeSet;
use std::ops::Range;

/// What has been printed of a run.
pub(crate) struct Explainer {
    /// Whether the events are not printed anyway.
    prints_faults: bool,
    said: Vec<String>,
    /// The sentences since the last fault that report an event. One that is pushed aside for a
    /// while is no news when it returns.
    reported: BTreeSet<(u32, String)>,
    /// The sentence in the last line, unless that line is a fault.
    last: Option<String>,
}

impl Explainer {
    pub(crate) fn new(prints_faults: bool) -> Self {
        Self { prints_faults, said: Vec::new(), reported: BTreeSet::new(), last: None }
    }

    /// Refuses a run that cannot be explained.
    pub(crate) fn check(scenario: &Scenario, prints_json: bool) -> Result<(), CliError> {
        let reason = if prints_json {
            "its text cannot be mixed with JSON on the standard output"
        } else if scenario.is_swarm() {
            "a swarm has counts and no events"
        } else if protocols().all(|(about, _)| about.id != scenario.protocol) {
            NO_PLAYGROUND
        } else {
            return Ok(());
        };
        Err(CliError::bad_input(format!("--explain: {reason}")))
    }

    /// Prints the sentences that are new after these events.
    pub(crate) fn print_step(
        &mut self,
        run: &HeadlessRun,
        step: Range<u32>,
        out: &mut Out,
    ) -> Result<(), CliError> {
        let (Some(narration), Some(first)) = (run.narration(), run.log().get(step.start)) else {
            return Ok(());
        };
        let faults = narration.faults.iter().filter(|fault| step.contains(&fault.event));
        for fault in faults {
            self.reported.clear();
            self.last = None;
            if self.prints_faults {
                out.write(&run.line(fault.event).unwrap_or_default())?;
            }
        }
        for sentence in narration.sentences.iter().filter(|it| !self.said.contains(&it.text)) {
            if sentence.event.is_none_or(|it| self.reported.insert((it, sentence.text.clone()))) {
                out.line(&format!("     » {} {}", first.time, sentence.text))?;
                self.last = Some(sentence.text.clone());
            }
        }
        self.said = narration.sentences.into_iter().map(|it| it.text).collect();
        Ok(())
    }

    /// Ends with the violation, if there is one, so that no later news reads as the result.
    pub(crate) fn finish(self, run: &HeadlessRun, out: &mut Out) -> Result<(), CliError> {
        let first = run.narration().and_then(|narration| narration.sentences.into_iter().next());
        match first {
            Some(first)
                if first.tone == Tone::Broken && self.last.as_ref() != Some(&first.text) =>
            {
                out.line(&format!("     » {} {}", run.run().head().now(), first.text))
            }
            _ => Ok(()),
        }
    }
}
