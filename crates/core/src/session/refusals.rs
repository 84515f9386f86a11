//! Answers in which a node turns a request down. The log does not mark them, but a reader who has
//! made the request needs to see them.

use super::Session;
use faultline_sim::EventKind;

impl Session {
    /// Whether a node tells a client in this event that its request was not carried out.
    #[must_use]
    pub fn is_refusal(&self, event: u32) -> bool {
        self.branch_run().play.run.log().get(event).is_some_and(|record| {
            record.kind() == EventKind::Answer
                && !self.about().answers[usize::from(record.subkind())].done
        })
    }

    /// The refusal, if this event is a request that is refused at once; otherwise the event itself.
    pub(super) fn refusal_or(&self, event: u32) -> u32 {
        let log = self.branch_run().play.run.log();
        let is_request = log.get(event).is_some_and(|record| record.kind() == EventKind::Request);
        (event..log.step_end(event)).find(|it| is_request && self.is_refusal(*it)).unwrap_or(event)
    }
}
