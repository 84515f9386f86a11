//! One step of the world: the next thing that is due, and all that follows from it in the same
//! instant.

use crate::disk_queue::writes_at_front;
use crate::dyn_protocol::{DynProtocol, ErasedValue};
use crate::erased_cx::{ErasedCx, Recorder};
use crate::input::ScheduledInput;
use crate::log::{EventKind, MarkLevel, NO_EVENT, Record, detail_note};
use crate::messages_in_flight::{Flight, FlightStatus};
use crate::node_hardware::{Condition, NodeHardware};
use crate::queue::{EntryKind, QueueEntry};
use crate::world::{Environment, World};
use faultline_kernel::{KeyedRng, NodeId, RngPurpose, Time, Value, Violations};

/// The maximum number of messages that a node may receive from itself after one event. A protocol
/// needs a few of them. If a node answers each of them with another, the run stops at this limit.
pub(crate) const TO_ITSELF_MAX: u32 = 100_000;

impl World {
    /// The time of the next entry in the queue. An intervention may come before it.
    #[must_use]
    pub fn next_due(&self) -> Option<Time> {
        self.state.queue.peek().map(|entry| entry.time)
    }

    /// Takes the next step: an input whose turn it is, or what is due next. `false` if nothing
    /// happens up to `until`.
    pub(crate) fn step(
        &mut self,
        inputs: &[ScheduledInput<ErasedValue>],
        until: Time,
        recorder: &mut Recorder<'_>,
    ) -> bool {
        let before = self.state.events;
        while self.state.events == before {
            if let Some(input) = self.input_due(inputs) {
                if input.at > until {
                    return false;
                }
                if self.state.is_step_by_step && input.at > self.state.now {
                    self.state.postpone_deadlines(input.at.since(self.state.now));
                }
                self.state.pass_time_until(input.at);
                // Only the user's own interventions have a position.
                if self.state.has_stopped_timers && input.after.is_some() {
                    self.state.run_timers();
                }
                self.state.inputs_done += 1;
                if input.after.is_some() || input.input.yielded_steps().is_none() {
                    self.intervene(&input.input, recorder);
                }
                continue;
            }
            match self.state.queue.peek() {
                Some(entry) if entry.time <= until => {}
                _ => return false,
            }
            let entry = self.state.queue.pop().expect("peek found it");
            self.state.pass_time_until(entry.time);
            self.dispatch(entry, recorder);
            if self.state.has_stopped_timers {
                self.clear_stale();
            }
        }
        if self.state.is_step_by_step {
            self.state.set_waiting_entries_aside();
        }
        self.clear_stale();
        true
    }

    /// Passes, up to `until`, what comes due without an event: what reaches a paused node, or a
    /// message while the network holds all of them.
    pub(crate) fn skip_silent(&mut self, inputs: &[ScheduledInput<ErasedValue>], until: Time) {
        let mut recorder = Recorder { log: None };
        while self.input_due(inputs).is_none() {
            let Some(entry) = self.state.queue.peek().copied() else { return };
            if entry.time > until || !self.passes_silently(entry) {
                return;
            }
            self.state.queue.pop();
            self.state.pass_time_until(entry.time);
            self.dispatch(entry, &mut recorder);
            self.clear_stale();
        }
    }

    /// Whether this entry comes due without an event.
    fn passes_silently(&self, entry: QueueEntry) -> bool {
        let paused = self.state.runtimes[entry.node().index()].condition == Condition::Paused;
        match entry.kind() {
            EntryKind::Message => self.state.flights.get(entry.slot).is_some_and(|flight| {
                let cut = flight.is_cut(&self.state.network);
                flight.transit == FlightStatus::OnTime
                    && (self.state.network.holding || (paused && !cut))
            }),
            EntryKind::Disk => paused,
            EntryKind::Boot => !self.state.runtimes[entry.node().index()].is_new(),
            EntryKind::Timer | EntryKind::Request | EntryKind::ClientTimeout => false,
        }
    }

    /// Removes stale entries and stopped timers from the front of the queue, so that
    /// [`World::next_due`] is the time of a real event.
    fn clear_stale(&mut self) {
        while let Some(entry) = self.state.queue.peek().copied() {
            if self.state.is_stopped_timer(entry) {
                self.state.queue.pop();
                self.state.runtimes[entry.node().index()].unqueue(entry);
                continue;
            }
            let runtime = &self.state.runtimes[entry.node().index()];
            let stale = match entry.kind() {
                EntryKind::Timer => !runtime.is_due(entry),
                EntryKind::Disk => u64::from(runtime.epoch) != entry.tiebreak(),
                EntryKind::Boot => !runtime.is_new(),
                EntryKind::Message | EntryKind::Request => false,
                EntryKind::ClientTimeout => self.state.is_timeout_stale(entry),
            };
            if !stale {
                return;
            }
            self.state.queue.pop();
            match entry.kind() {
                EntryKind::Timer => {
                    self.state.runtimes[entry.node().index()].requeue(&mut self.state.queue, entry)
                }
                EntryKind::ClientTimeout => self.state.requeue_timeout(entry),
                _ => {}
            }
        }
    }

    /// The next intervention, if no entry of the queue comes before it.
    pub(crate) fn input_due<'i>(
        &self,
        inputs: &'i [ScheduledInput<ErasedValue>],
    ) -> Option<&'i ScheduledInput<ErasedValue>> {
        let input = inputs.get(self.state.inputs_done)?;
        let Some(next) = self.next_due() else {
            return Some(input);
        };
        let is_next = self.position() >= input.after.unwrap_or(0) && next >= input.at;
        let is_too_early =
            input.waits_for_boot() && self.state.runtimes.iter().any(NodeHardware::is_new);
        let yields = || next == input.at && input.input.yielded_steps() > Some(self.steps_at(next));
        (is_next && !is_too_early && !yields()).then_some(input)
    }

    /// How many steps have happened at a time, which is not in the past.
    #[must_use]
    pub fn steps_at(&self, time: Time) -> u32 {
        if time == self.state.now { self.state.steps - self.state.earlier_steps } else { 0 }
    }

    fn dispatch(&mut self, entry: QueueEntry, recorder: &mut Recorder<'_>) {
        let node = entry.node();
        match entry.kind() {
            // An input may have started it before.
            EntryKind::Boot if !self.state.runtimes[node.index()].is_new() => {}
            EntryKind::Boot => self.boot(node, NO_EVENT, recorder),
            EntryKind::Disk => self.disk_done(entry, recorder),
            EntryKind::Message => self.arrive(entry, recorder),
            EntryKind::Timer => self.fire_timer(entry, recorder),
            EntryKind::Request => self.dispatch_request(entry, recorder),
            EntryKind::ClientTimeout => self.time_out_request(recorder),
        }
    }

    /// Runs a handler of `node` because of the event `cause`, and then lets the node receive its
    /// messages to itself. The properties are checked after each handler.
    pub(crate) fn handle(
        &mut self,
        node: NodeId,
        cause: u32,
        recorder: &mut Recorder<'_>,
        handler: impl FnOnce(&mut dyn DynProtocol, &mut ErasedCx<'_, '_>),
    ) {
        self.state.touched = Some(node);
        self.run_handler(node, cause, recorder, handler);
        for _ in 0..TO_ITSELF_MAX {
            let Some(slot) = self.state.sent_to_itself.pop_front() else { break };
            if let Some((Flight { from, .. }, event)) = self.record_delivery(slot, false, recorder)
            {
                self.run_handler(node, event, recorder, |protocol, effects| {
                    protocol.deliver(slot, from, effects)
                });
            }
        }
        if !self.state.sent_to_itself.is_empty() {
            self.stop_endless_step(node);
        }
        if std::mem::take(&mut self.state.is_halting) {
            self.crash(node, cause, recorder);
        }
        self.state.begin_write(node);
    }

    /// Ends the step of a node that is still answering itself, and with it the run. Its remaining
    /// messages to itself are discarded, or the next node of this step would receive them.
    #[cold]
    fn stop_endless_step(&mut self, node: NodeId) {
        for slot in std::mem::take(&mut self.state.sent_to_itself) {
            self.state.flights.remove(slot);
            self.protocol.forget_message(slot);
        }
        self.state.looping_node = Some(node);
    }

    fn run_handler(
        &mut self,
        node: NodeId,
        cause: u32,
        recorder: &mut Recorder<'_>,
        handler: impl FnOnce(&mut dyn DynProtocol, &mut ErasedCx<'_, '_>),
    ) {
        let mut effects = ErasedCx { me: node, cause, world: &mut self.state, recorder };
        handler(&mut *self.protocol, &mut effects);
        self.check_properties(node, cause, recorder);
    }

    /// Starts a node from its disk.
    pub(crate) fn boot(&mut self, node: NodeId, cause: u32, recorder: &mut Recorder<'_>) {
        let record = Record::new(EventKind::Boot, self.state.now, cause, node, NO_EVENT);
        let record = if cause == NO_EVENT { record.as_step_start() } else { record };
        let event = recorder.record(&mut self.state, record);
        self.state.runtimes[node.index()].condition = Condition::Up;
        self.handle(node, event, recorder, |protocol, effects| protocol.boot(effects));
    }

    fn fire_timer(&mut self, entry: QueueEntry, recorder: &mut Recorder<'_>) {
        let node = entry.node();
        let runtime = &mut self.state.runtimes[node.index()];
        if !runtime.is_due(entry) {
            return runtime.requeue(&mut self.state.queue, entry);
        }
        let set_by = runtime.expire(entry);
        let (kind, about) = self.protocol.timer(entry.about());
        let about = about.map_or(NO_EVENT, |peer| peer.0);
        let record = Record::new(EventKind::Timer, self.state.now, set_by, node, about);
        self.state.owes_step_start = self.state.has_silent_timers;
        let event = match self.state.has_silent_timers {
            true => set_by,
            false => recorder.record(&mut self.state, record.with_subkind(kind).as_step_start()),
        };
        self.handle(node, event, recorder, |protocol, effects| {
            protocol.fire_timer(entry.about(), effects)
        });
    }

    /// Writes are durable. The messages and answers that waited for them are sent.
    fn disk_done(&mut self, entry: QueueEntry, recorder: &mut Recorder<'_>) {
        let node = entry.node();
        let runtime = &mut self.state.runtimes[node.index()];
        if u64::from(runtime.epoch) != entry.tiebreak() {
            return;
        }
        if runtime.condition == Condition::Paused {
            return runtime.backlog.push(entry);
        }
        let writes = std::mem::take(&mut runtime.writing);
        let cause = runtime.outbox.front().map_or(NO_EVENT, |(cause, _)| *cause);
        runtime.outbox.drain(..writes);
        let record = Record::new(EventKind::Saved, self.state.now, cause, node, NO_EVENT);
        let event = recorder.record(&mut self.state, record.as_step_start());
        self.handle(node, event, recorder, |protocol, effects| {
            protocol.complete_writes(writes, effects)
        });
    }

    /// Checks the properties after a handler of `changed` ran.
    pub(crate) fn check_properties(
        &mut self,
        changed: NodeId,
        cause: u32,
        recorder: &mut Recorder<'_>,
    ) {
        if !self.state.setup.check_properties {
            return;
        }
        let mut violations = Violations::default();
        self.protocol.check_properties(changed, &self.state, &mut violations);
        for violation in violations.take() {
            let bit = 1 << violation.property.min(63);
            if self.state.broken & bit != 0 {
                continue;
            }
            self.state.broken |= bit;
            let [one, other] = violation.witnesses;
            let note =
                recorder.note(|| detail_note(&[Value::Number(violation.place), other.into()]));
            let node = one.unwrap_or(changed);
            let record = Record::new(EventKind::Broken, self.state.now, cause, node, note);
            let event = recorder.record(
                &mut self.state,
                record.with_subkind(violation.property).with_mark(Some(MarkLevel::Broken)),
            );
            recorder.attach(event, self.protocol.explain(violation.property));
        }
    }
}

impl Environment {
    /// Starts the next writes of a node, if there are any and its disk is idle.
    fn begin_write(&mut self, node: NodeId) {
        let runtime = &mut self.runtimes[node.index()];
        if runtime.writing > 0 || runtime.outbox.is_empty() {
            return;
        }
        runtime.writing = writes_at_front(&runtime.outbox);
        let ordinal = runtime.disk_draws.next(self.now);
        let key = [u64::from(node.0), self.now.0, ordinal];
        let mut rng = KeyedRng::new(self.setup.seed, RngPurpose::Disk, &key);
        let done = self.now + rng.span(self.network.disk(node));
        let epoch = u64::from(runtime.epoch);
        self.queue.push(QueueEntry::new(EntryKind::Disk, done, node, 0, epoch));
    }
}
