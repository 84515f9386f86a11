//! The effects of a handler on the world, as far as they do not depend on the protocol.
//!
//! Each is applied at once: a list of effects would cost an allocation for every step. Whether a
//! log is written is a flag and not a second type, so that each protocol is compiled once.

use crate::client_history::ClientEvent;
use crate::client_state::ClientId;
use crate::disk_queue::DiskQueueItem;
use crate::log::{EventKind, Log, LossReason, MarkLevel, NO_EVENT, Record};
use crate::messages_in_flight::{Flight, FlightStatus};
use crate::recipe::SimConfig;
use crate::world::Environment;
use faultline_kernel::{
    Detail, GivenFate, Importance, KeyedRng, NodeId, NodeSpec, Note, RequestId, RngKeyPrefix,
    RngPurpose, Span, Time, Value,
};
use std::rc::Rc;

/// The destination of events: a log, or only a counter when a part of a run is simulated again.
pub(crate) struct Recorder<'l> {
    pub(crate) log: Option<&'l mut Log>,
}

impl Recorder<'_> {
    /// Counts an event, adds it to the log if there is one, and returns its number.
    pub(crate) fn record(&mut self, world: &mut Environment, mut record: Record) -> u32 {
        if world.owes_step_start {
            (record, world.owes_step_start) = (record.as_step_start(), false);
        }
        if let Some(log) = &mut self.log {
            log.push(record);
        }
        world.steps += u32::from(record.begins_step());
        world.events += 1;
        world.events - 1
    }

    /// Keeps the detail of the last event that has one, if there is a log.
    pub(crate) fn attach(&mut self, event: u32, detail: Option<Rc<dyn Detail>>) {
        if let (Some(log), Some(detail)) = (&mut self.log, detail) {
            log.details.push((event, detail));
        }
    }

    /// Writes down whose request this is.
    pub(crate) fn record_caller(&mut self, request: RequestId, client: ClientId) {
        if let Some(log) = &mut self.log {
            log.record_caller(request, client);
        }
    }

    /// Keeps the value that the answer in the last event returns.
    pub(crate) fn record_returned(&mut self, value: Value) {
        if let Some(log) = &mut self.log {
            log.record_returned(value);
        }
    }

    /// Keeps what a client asked or was told in the last event, if that is recorded.
    pub(crate) fn record_client_event(
        &mut self,
        request: RequestId,
        client_event: impl FnOnce() -> Option<ClientEvent>,
    ) {
        if let Some(log) = &mut self.log {
            log.record_client_event(request, client_event);
        }
    }

    /// The same for a node that is a client of its own protocol.
    pub(crate) fn record_member_event(&mut self, node: NodeId, client_event: ClientEvent) {
        if let Some(log) = &mut self.log {
            log.record_member_event(node, client_event);
        }
    }

    /// Adds a note to the log, and returns its index for the record of an event.
    pub(crate) fn note(&mut self, note: impl FnOnce() -> Note) -> u32 {
        self.log.as_mut().map_or(NO_EVENT, |log| log.push_note(note()))
    }
}

/// The world, as the handler of one node may change it because of one event.
pub(crate) struct ErasedCx<'w, 'l> {
    pub(crate) me: NodeId,
    /// The event that is being handled.
    pub(crate) cause: u32,
    pub(crate) world: &'w mut Environment,
    pub(crate) recorder: &'w mut Recorder<'l>,
}

impl ErasedCx<'_, '_> {
    /// The time on the node's own clock.
    pub(crate) fn now(&self) -> Time {
        self.world.runtimes[self.me.index()].clock.local(self.world.now)
    }

    pub(crate) fn member(&self) -> NodeSpec {
        self.world.members[self.me.index()].clone()
    }

    /// Sends a message. Returns the slot for its contents, and one for its copy if it is
    /// duplicated.
    pub(crate) fn post(
        &mut self,
        cause: u32,
        to: NodeId,
        kind: u8,
        bytes: u32,
    ) -> (u32, Option<u32>) {
        let from = self.me;
        if to == from {
            return (self.post_to_itself(cause, kind), None);
        }
        let Environment { now, runtimes, network, setup, .. } = &mut *self.world;
        let now = *now;
        let ordinal = runtimes[from.index()].ordinal(now, to);
        let fate = network.fate((setup.seed, setup.rng_version), from, to, now, ordinal);
        let transit = match (network.is_cut(from, to), fate.lost) {
            (true, _) => FlightStatus::WillDrop(LossReason::LinkCut),
            (false, true) => FlightStatus::WillDrop(LossReason::Random),
            (false, false) => FlightStatus::OnTime,
        };
        let record = Record::new(EventKind::Send, now, cause, from, to.0).with_subkind(kind);
        let sent_by = self.recorder.record(self.world, record);
        let flight = Flight { transit, ..Flight::new(&record, sent_by, ordinal, fate.latency) };
        let copy = fate.copy.map(|after| {
            let record = Record::new(EventKind::Duplicate, now, sent_by, from, to.0);
            let sent_by = self.recorder.record(self.world, record.with_subkind(kind));
            let copy = Flight { arrives: now + after, copy: true, sent_by, ..flight };
            self.world.transmit(copy, bytes)
        });
        (self.world.transmit(flight, bytes), copy)
    }

    /// Sends a message whose fate is given, and returns the slot for its contents.
    pub(crate) fn post_given(&mut self, cause: u32, to: NodeId, kind: u8, fate: GivenFate) -> u32 {
        let (from, sent) = (self.me, self.world.now);
        let ordinal = self.world.runtimes[from.index()].ordinal(sent, to);
        let record = Record::new(EventKind::Send, sent, cause, from, to.0).with_subkind(kind);
        let sent_by = self.recorder.record(self.world, record);
        let transit = match fate.is_lost {
            true => FlightStatus::WillDrop(LossReason::Random),
            false => FlightStatus::OnTime,
        };
        let flight = Flight::new(&record, sent_by, ordinal, fate.latency.max(Span(1)));
        self.world.schedule_delivery(Flight { is_given: true, transit, ..flight })
    }

    /// A message of a node to itself does not cross the network, which can neither delay nor lose
    /// it. The node receives it as soon as the running handler is done.
    fn post_to_itself(&mut self, cause: u32, kind: u8) -> u32 {
        let (me, now) = (self.me, self.world.now);
        let record = Record::new(EventKind::Send, now, cause, me, me.0).with_subkind(kind);
        let sent_by = self.recorder.record(self.world, record);
        let slot = self.world.flights.insert(Flight::new(&record, sent_by, 0, Span::ZERO));
        self.world.sent_to_itself.push_back(slot);
        slot
    }

    /// Whether a message has to wait until writes are durable. If so, it is added to the outbox.
    pub(crate) fn sends_wait(&mut self, to: NodeId, kind: u8) -> bool {
        self.waits_behind(DiskQueueItem::Send(to, kind))
    }

    /// The same for an answer.
    pub(crate) fn answer_waits(&mut self, to: RequestId) -> bool {
        self.waits_behind(DiskQueueItem::Answer(to))
    }

    /// Whether a write takes time. If so, it is added to the outbox.
    pub(crate) fn write_waits(&mut self) -> bool {
        let outbox = &mut self.world.runtimes[self.me.index()].outbox;
        let waits = self.world.network.disk(self.me).max > Span::ZERO || !outbox.is_empty();
        if waits {
            outbox.push_back((self.cause, DiskQueueItem::Write));
        }
        waits
    }

    fn waits_behind(&mut self, effect: DiskQueueItem) -> bool {
        let outbox = &mut self.world.runtimes[self.me.index()].outbox;
        let waits = !outbox.is_empty();
        if waits {
            outbox.push_back((self.cause, effect));
        }
        waits
    }

    /// Removes and returns the first entry of the outbox, unless it is a write.
    pub(crate) fn next_released(&mut self) -> Option<(u32, DiskQueueItem)> {
        let outbox = &mut self.world.runtimes[self.me.index()].outbox;
        outbox.pop_front_if(|(_, waiting)| *waiting != DiskQueueItem::Write)
    }

    pub(crate) fn set_timer(&mut self, key: u32, after: Span) {
        let Environment { now, runtimes, queue, .. } = &mut *self.world;
        let runtime = &mut runtimes[self.me.index()];
        runtime.set_timer(queue, self.me, key, *now, after, self.cause);
    }

    pub(crate) fn cancel_timer(&mut self, key: u32) {
        self.world.runtimes[self.me.index()].cancel_timer(key);
    }

    /// Adds a note to the log.
    pub(crate) fn add_note(&mut self, note: Note, importance: Importance) {
        let mark = match importance {
            Importance::Detail | Importance::Plain => None,
            Importance::Disturbance => Some(MarkLevel::Disturbance),
            Importance::Decision => Some(MarkLevel::Decision),
            Importance::Leadership => Some(MarkLevel::Leadership),
        };
        let kind = note.kind;
        if self.world.first_late_note.is_some_and(|first| kind >= first) {
            self.world.late_notes += 1;
            if let Some(log) = &mut self.recorder.log {
                log.announce_late_note();
            }
        }
        let index = self.recorder.note(|| note);
        let record = Record::new(EventKind::Note, self.world.now, self.cause, self.me, index);
        self.recorder.record(
            self.world,
            record.with_subkind(kind).with_mark(mark).halting(self.world.is_halting),
        );
    }

    /// The generator for the next random value of the node.
    pub(crate) fn rng(&mut self, purpose: RngPurpose) -> KeyedRng {
        let local = self.now();
        let ordinal = self.world.runtimes[self.me.index()].node_draws.next(local);
        let SimConfig { seed, rng_version, .. } = *self.world.setup;
        RngKeyPrefix::new(seed, purpose)
            .with(self.me.0.into())
            .with(local.0)
            .nth(ordinal, rng_version)
    }
}

impl Environment {
    /// Queues a message for its arrival, or for the moment halfway at which it is lost. Returns its
    /// slot.
    pub(crate) fn schedule_delivery(&mut self, flight: Flight) -> u32 {
        let slot = self.flights.insert(flight);
        self.queue.push(flight.queue_entry(flight.sent, slot));
        slot
    }
}
