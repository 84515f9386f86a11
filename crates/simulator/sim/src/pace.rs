//! Worlds whose handlers take long, because they call a user's program.

use crate::messages_in_flight::FlightStatus;
use crate::node_hardware::Condition;
use crate::queue::EntryKind;
use crate::world::World;
use faultline_kernel::{NodeId, Time};

/// Lets a run count the work of handlers, so that a call with a budget still ends soon. It never
/// changes what happens.
pub trait Pace {
    /// The work so far, as the number of events that would take as long. It may wrap around.
    fn effort(&self) -> u32;
    /// The next step runs a handler of this node, at this time of its clock. Does a part of the
    /// work that has to come before, and returns whether there was any.
    fn prepare(&self, world: &World, node: NodeId, local: Time) -> bool;
    /// Why the handlers can no longer run on this machine. The run then ends as if it were full.
    fn failure(&self) -> Option<&str> {
        None
    }
}

impl World {
    /// See [`Pace::failure`].
    #[must_use]
    pub fn engine_failure(&self) -> Option<&str> {
        self.pace.as_ref()?.failure()
    }

    /// The events so far and the effort of the handlers. Only differences mean anything, and they
    /// are taken with `wrapping_sub`.
    #[must_use]
    pub fn spent(&self) -> u32 {
        self.state.events.wrapping_add(self.pace.as_ref().map_or(0, |pace| pace.effort()))
    }

    /// See [`Pace::prepare`].
    pub(crate) fn prepare(&self, pace: &dyn Pace, until: Time) -> bool {
        let Some(entry) = self.state.queue.peek().filter(|entry| entry.time <= until) else {
            return false;
        };
        let (runtime, network) = (&self.state.runtimes[entry.node().index()], &self.state.network);
        let is_handled = match entry.kind() {
            EntryKind::Timer => runtime.is_due(*entry),
            EntryKind::Message => self.state.flights.get(entry.slot).is_some_and(|flight| {
                flight.transit == FlightStatus::OnTime
                    && !network.holding
                    && !flight.is_cut(network)
            }),
            _ => false,
        };
        let local = runtime.clock.local(entry.time.max(self.state.now));
        is_handled && runtime.condition == Condition::Up && pace.prepare(self, entry.node(), local)
    }
}
