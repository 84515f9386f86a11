//! Tells whether the moment of a session has grown out of the one that was drawn before.

use super::Session;

/// The last moment that was drawn: its number of events, and their checksum.
#[derive(Default, Debug)]
pub struct Continuity(Option<(u32, u64)>);

impl Continuity {
    /// Notes the present moment. Returns whether it is an earlier one, or one of another run.
    pub fn is_broken_by(&mut self, session: &Session) -> bool {
        let (log, now) =
            (session.timeline().branch_run().play.run.log(), session.timeline().moment().events);
        let last = self.0.replace((now, log.digest(now)));
        last.is_some_and(|(events, digest)| events > now || log.digest(events) != digest)
    }
}
