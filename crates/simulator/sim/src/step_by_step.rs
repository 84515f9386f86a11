//! Step by step: messages and timers wait for interventions, and only disks work by themselves.
//!
//! After each step, all that waits is taken out of the queue, and the rest is due at once. Time
//! passes only between interventions, and no deadline comes nearer in it.

use crate::messages_in_flight::FlightStatus;
use crate::queue::{EntryKind, QueueEntry};
use crate::world::{Environment, World};
use faultline_kernel::{NodeId, Span};

impl World {
    /// Whether messages and timers wait for interventions: see [`crate::Input::StepByStep`].
    #[must_use]
    pub fn is_step_by_step(&self) -> bool {
        self.state.is_step_by_step
    }
}

impl Environment {
    pub(crate) fn begin_step_by_step(&mut self) {
        self.network.holding = true;
        self.is_step_by_step = true;
        // From now on, a timer that is due at once is one that an intervention has fired.
        self.postpone_deadlines(Span(1));
    }

    /// Queues the timers and the clients again, with the time that they had left.
    pub(crate) fn end_step_by_step(&mut self) {
        if !std::mem::take(&mut self.is_step_by_step) {
            return;
        }
        for (node, runtime) in (0..).map(NodeId).zip(&mut self.runtimes) {
            runtime.rearm(&mut self.queue, node, self.now);
        }
        if let Some(request) = self.waiting_load.take() {
            self.queue.push(request);
        }
        self.schedule_timeout(self.next_deadline());
    }

    /// Keeps every deadline as far away as it is now, while this much time passes.
    pub(crate) fn postpone_deadlines(&mut self, by: Span) {
        for runtime in &mut self.runtimes {
            runtime.postpone_timers(self.now, by);
        }
        self.waiting_load = self.waiting_load.map(|request| request.at(request.time + by));
        self.postpone_client_timeouts(by);
        self.postpone_transmissions(by);
    }

    /// Leaves in the queue only what happens by itself.
    #[cold]
    pub(crate) fn set_waiting_entries_aside(&mut self) {
        let mut entries = std::mem::take(&mut self.queue);
        while let Some(entry) = entries.pop() {
            if !self.set_aside(entry) {
                self.queue.push(entry.at(self.now));
            }
        }
    }

    /// Returns whether the entry waits.
    fn set_aside(&mut self, entry: QueueEntry) -> bool {
        match entry.kind() {
            EntryKind::Message => match self.flights.get_mut(entry.slot) {
                Some(flight) if flight.transit == FlightStatus::OnTime => {
                    flight.transit = FlightStatus::Held;
                }
                _ => return false,
            },
            EntryKind::Timer => {
                let runtime = &mut self.runtimes[entry.node().index()];
                if entry.time == self.now && runtime.is_due(entry) {
                    return false;
                }
                runtime.unqueue(entry);
            }
            EntryKind::ClientTimeout => self.clients.next_timeout = None,
            EntryKind::Request if entry.tiebreak() == crate::requests::LOAD => {
                self.waiting_load = Some(entry);
            }
            EntryKind::Boot | EntryKind::Disk | EntryKind::Request => return false,
        }
        true
    }
}
