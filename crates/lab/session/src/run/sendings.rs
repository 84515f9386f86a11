//! Finds the event that sent a message, from the name that inputs have for it.

use super::scenario_run::ScenarioRun;
use faultline_kernel::Time;
use faultline_sim::{EventKind, Input, MessageId, Record};

impl ScenarioRun {
    /// The event that sent a message, or that made this copy of it.
    pub fn sending_named(&self, name: &MessageId) -> Option<u32> {
        let run = &self.run;
        let log = run.log();
        let first =
            name.sent_us.0.checked_sub(1).map_or(0, |earlier| log.count_until(Time(earlier)));
        let events = || (first..).zip(log.iter_from(first));
        let is_send = |record: &Record| {
            (record.kind(), record.node, record.other) == (EventKind::Send, name.from.0, name.to.0)
        };
        let at_that_time = events().take_while(|(_, record)| record.time == name.sent_us);
        let (send, _) =
            at_that_time.filter(|(_, record)| is_send(record)).nth(name.ordinal.into())?;
        if !name.copy {
            return Some(send);
        }
        let original = MessageId { copy: false, ..*name };
        let duplicates_it = |cause: &Record| {
            let input = run.inputs().get(cause.other as usize).map(|scheduled| &scheduled.input);
            cause.kind() == EventKind::Input
                && matches!(input, Some(Input::Duplicate { message }) if *message == original)
        };
        let (copy, _) = events().find(|(_, record)| {
            record.kind() == EventKind::Duplicate
                && (record.cause == send || log.get(record.cause).is_some_and(duplicates_it))
        })?;
        Some(copy)
    }
}
