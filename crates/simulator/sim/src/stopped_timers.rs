//! Stopped timers: messages travel and time passes, but no timer of a node comes nearer to its end.
//! Scripts run like this, so that only their lines decide who times out.

use crate::queue::{EntryKind, QueueEntry};
use crate::world::{Environment, World};
use faultline_kernel::{NodeId, Span, Time};

impl World {
    /// Whether timers run out only when an intervention fires them.
    #[must_use]
    pub fn has_stopped_timers(&self) -> bool {
        self.state.has_stopped_timers
    }
}

impl Environment {
    pub(crate) fn stop_timers(&mut self) {
        self.has_stopped_timers = true;
        // From now on, a timer that is due at once is one that an intervention has fired.
        self.postpone_timers(Span(1));
    }

    /// Queues the timers again, with the time that they had left.
    #[cold]
    pub(crate) fn run_timers(&mut self) {
        self.has_stopped_timers = false;
        for (node, runtime) in (0..).map(NodeId).zip(&mut self.runtimes) {
            runtime.rearm(&mut self.queue, node, self.now);
        }
        self.settled_at = self.settled_at.max(self.now + self.network.max_delay());
        self.update_stable_periods();
    }

    /// Lets time pass up to this moment, unless it is already later.
    #[inline]
    pub(crate) fn pass_time_until(&mut self, time: Time) {
        // Step by step, all deadlines are postponed anyway.
        if self.has_stopped_timers && time > self.now && !self.is_step_by_step {
            self.postpone_timers(time.since(self.now));
        }
        if time > self.now {
            (self.now, self.earlier_steps) = (time, self.steps);
        }
    }

    #[cold]
    fn postpone_timers(&mut self, by: Span) {
        for runtime in &mut self.runtimes {
            runtime.postpone_timers(self.now, by);
        }
    }

    /// Whether this entry is that of a timer which has to wait.
    pub(crate) fn is_stopped_timer(&self, entry: QueueEntry) -> bool {
        self.has_stopped_timers
            && matches!(entry.kind(), EntryKind::Timer)
            && !(entry.time == self.now && self.runtimes[entry.node().index()].is_due(entry))
    }
}
