//! What becomes of a message at the end of its way: its receiver handles it, or it is lost.

use crate::erased_cx::Recorder;
use crate::log::{EventKind, LossReason, Record};
use crate::messages_in_flight::{Flight, FlightStatus};
use crate::node_hardware::Condition;
use crate::queue::QueueEntry;
use crate::world::World;

impl World {
    /// The time has come at which a message arrives, or is lost on its way.
    pub(crate) fn arrive(&mut self, entry: QueueEntry, recorder: &mut Recorder<'_>) {
        let Some(flight) = self.state.flights.get_mut(entry.slot) else { return };
        if let FlightStatus::WillDrop(loss_reason) = flight.transit {
            return self.drop_message(entry.slot, loss_reason, true, recorder);
        }
        if self.state.network.holding {
            flight.transit = FlightStatus::Held;
            return;
        }
        let cut = flight.is_cut(&self.state.network);
        let runtime = &mut self.state.runtimes[flight.to.index()];
        match runtime.condition {
            _ if cut => self.drop_message(entry.slot, LossReason::LinkCutInFlight, true, recorder),
            Condition::Down => self.drop_message(entry.slot, LossReason::Down, true, recorder),
            Condition::Paused => runtime.backlog.push(entry),
            Condition::Up => self.deliver(entry.slot, true, recorder),
        }
    }

    /// Hands a message to its receiver. It begins a step unless it follows from another event.
    pub(crate) fn deliver(&mut self, slot: u32, begins_step: bool, recorder: &mut Recorder<'_>) {
        if let Some((Flight { from, to, .. }, event)) =
            self.record_delivery(slot, begins_step, recorder)
        {
            self.handle(to, event, recorder, |protocol, effects| {
                protocol.deliver(slot, from, effects)
            });
        }
    }

    /// Takes a message out of the network, and tells the event of its delivery.
    pub(crate) fn record_delivery(
        &mut self,
        slot: u32,
        begins_step: bool,
        recorder: &mut Recorder<'_>,
    ) -> Option<(Flight, u32)> {
        let flight = self.state.flights.remove(slot)?;
        let Flight { from, to, kind, sent_by, .. } = flight;
        let record = Record::new(EventKind::Deliver, self.state.now, sent_by, to, from.0);
        let record = record.with_subkind(kind);
        let record = if begins_step { record.as_step_start() } else { record };
        Some((flight, recorder.record(&mut self.state, record)))
    }

    /// Loses a message. That begins a step unless it follows from another event.
    pub(crate) fn drop_message(
        &mut self,
        slot: u32,
        loss_reason: LossReason,
        begins_step: bool,
        recorder: &mut Recorder<'_>,
    ) {
        self.state.leave_link(slot);
        let Some(flight) = self.state.flights.remove(slot) else { return };
        self.protocol.forget_message(slot);
        let now = self.state.now;
        // Step by step, messages spend no time on their way.
        let progress = if self.state.is_step_by_step { u8::MAX / 2 } else { flight.progress(now) };
        let record = Record::new(EventKind::Lost, now, flight.sent_by, flight.from, flight.to.0)
            .with_subkind(flight.kind)
            .lost(loss_reason, progress);
        let record = if begins_step { record.as_step_start() } else { record };
        recorder.record(&mut self.state, record);
        self.state.touched = None;
    }
}
