//! Interventions: what the user or a scenario does to a running cluster.

use crate::client_state::{Clients, node_groups};
use crate::dyn_protocol::ErasedValue;
use crate::erased_cx::Recorder;
use crate::input::{Input, MessageId, is_in_crash_share};
use crate::log::{EventKind, LossReason, MarkLevel, NO_EVENT, Record};
use crate::messages_in_flight::{Flight, FlightStatus};
use crate::network::Network;
use crate::node_hardware::{Condition, TimerView};
use crate::queue::QueueEntry;
use crate::world::World;
use faultline_kernel::{KeyedRng, NodeId, RngPurpose, ShortText, Span, SpanRange};

impl World {
    /// The input with which a script or a user makes a node time out. It skips the wait only
    /// where that makes a difference.
    #[must_use]
    pub fn timeout_input<R>(&self, node: NodeId, timer: &str, about: Option<NodeId>) -> Input<R> {
        let key = self.timer_key(node, timer, about);
        let skips_wait = key.is_some_and(|key| self.protocol.depends_on_wait(key));
        Input::Fire { node, timer: timer.to_owned(), about, skips_wait }
    }

    /// Carries out an intervention. It is a step whose first event names the intervention.
    pub(crate) fn intervene(&mut self, input: &Input<ErasedValue>, recorder: &mut Recorder<'_>) {
        self.state.touched = input.node();
        if let Input::Request { node, ref request, client, timeout } = *input {
            return self.request_by_hand(node, request.as_ref(), (client, timeout), recorder);
        }
        let has_effect = self.has_effect(input);
        let kind = if has_effect { EventKind::Input } else { EventKind::NoEffect };
        let number = u32::try_from(self.state.inputs_done - 1).expect("inputs are bounded");
        let node = input.node().unwrap_or(NodeId(NO_EVENT));
        let record = Record::new(kind, self.state.now, NO_EVENT, node, number);
        let mark = (!input.is_preparation()).then_some(MarkLevel::Intervention);
        let event = recorder.record(&mut self.state, record.with_mark(mark).as_step_start());
        if has_effect {
            self.state.end_stable_periods(input);
            self.carry_out(input, event, recorder);
            self.state.update_stable_periods();
        }
    }

    /// Whether the intervention would change anything.
    fn has_effect(&self, input: &Input<ErasedValue>) -> bool {
        let condition = |node: NodeId| self.state.runtimes[node.index()].condition;
        let (network, flights) = (&self.state.network, &self.state.flights);
        match *input {
            Input::Damage { node, ref damage } => self.check_damage(node, damage).is_ok(),
            _ if input.node().is_some_and(|node| network.is_bystander(node)) => false,
            Input::CutLink { from, to, .. } if network.is_bystander(from.max(to)) => false,
            Input::Crash { node } => condition(node) != Condition::Down,
            Input::Restart { node } | Input::LoseDisk { node } => {
                condition(node) == Condition::Down
            }
            Input::Pause { node } => condition(node) == Condition::Up,
            Input::Resume { node } => condition(node) == Condition::Paused,
            Input::Fire { node, ref timer, about, .. } => {
                condition(node) == Condition::Up && self.timer_key(node, timer, about).is_some()
            }
            Input::Members { .. } => self.can_change_members(),
            Input::Cut { ref groups } => {
                let members = self.state.members.len();
                network.clone().partition(&node_groups(groups), members)
                    || Clients::are_separated_by(groups, members)
            }
            Input::Heal => {
                !network.cuts().is_empty()
                    || !network.sides().is_empty()
                    || self.state.clients.is_partitioned()
            }
            Input::CutLink { from, to, both } => {
                let open = |from, to| network.cuts().binary_search(&(from, to)).is_err();
                open(from, to) || (both && open(to, from))
            }
            Input::HealLink { from, to, both } => {
                let cut = |from, to| network.cuts().binary_search(&(from, to)).is_ok();
                cut(from, to) || (both && cut(to, from))
            }
            Input::Override(ref part) => network.accepts(part),
            Input::Load { every: None, .. } => self.state.has_load(),
            Input::Bandwidth { ref scope, limit } => {
                self.accepts_bandwidth(scope.as_ref(), limit.is_some())
            }
            Input::Drop { message } | Input::Delay { message, .. } => {
                flights.find(message).is_some()
            }
            Input::Duplicate { message } => {
                let copy = MessageId { copy: true, ..message };
                flights.find(message).is_some() && flights.find(copy).is_none()
            }
            Input::Deliver { message } => {
                flights.find(message).and_then(|slot| flights.get(slot)).is_some()
                    && condition(message.to) == Condition::Up
                    && !network.is_cut(message.from, message.to)
            }
            Input::Hold { on } => network.holding != on,
            Input::StepByStep => !self.state.is_step_by_step,
            Input::Timers { on } => self.state.has_stopped_timers == on,
            Input::Yield { .. } => false,
            Input::CrashSome { .. }
            | Input::Partner { .. }
            | Input::Ballot { .. }
            | Input::Clock { .. }
            | Input::Request { .. }
            | Input::Loss { .. }
            | Input::Duplication { .. }
            | Input::Latency { .. }
            | Input::Disk { .. }
            | Input::Load { .. } => true,
        }
    }

    fn carry_out(&mut self, input: &Input<ErasedValue>, event: u32, recorder: &mut Recorder<'_>) {
        let members = self.state.members.len();
        let network = &mut self.state.network;
        match *input {
            Input::Crash { node } => self.crash(node, event, recorder),
            Input::CrashSome { ppm } => self.crash_some(ppm, event, recorder),
            Input::Restart { node } => self.boot(node, event, recorder),
            Input::Pause { node } => {
                self.state.runtimes[node.index()].condition = Condition::Paused;
            }
            Input::Resume { node } => self.resume(node),
            Input::LoseDisk { node } => {
                self.protocol.lose_disk(node);
                self.check_properties(node, event, recorder);
            }
            Input::Damage { node, ref damage } => self.damage(node, damage, event, recorder),
            Input::Clock { node, rate_ppm } => {
                let runtime = &mut self.state.runtimes[node.index()];
                runtime.set_rate(&mut self.state.queue, node, self.state.now, rate_ppm);
            }
            Input::Fire { node, ref timer, about, skips_wait } => {
                self.fire(node, self.timer_key(node, timer, about), skips_wait, event, recorder);
            }
            Input::Request { .. } | Input::Yield { .. } => {}
            Input::Load { every, node } => self.change_load(every, node),
            Input::Members { last } => self.change_members(last.0 + 1, event, recorder),
            Input::Cut { ref groups } => {
                network.apply_input(input, members);
                self.state.clients.partition(groups, members);
            }
            Input::Heal => {
                network.apply_input(input, members);
                self.state.clients.heal();
            }
            Input::CutLink { .. }
            | Input::HealLink { .. }
            | Input::Loss { .. }
            | Input::Duplication { .. }
            | Input::Latency { .. }
            | Input::Disk { .. }
            | Input::Override(_) => network.apply_input(input, members),
            Input::Bandwidth { ref scope, limit } => {
                self.state.set_bandwidth(scope.as_ref(), limit)
            }
            Input::Drop { message } => self.drop_in_flight(message, recorder),
            Input::Duplicate { message } => self.duplicate_message(message, event, recorder),
            Input::Deliver { message } => self.deliver_now(message, recorder),
            Input::Delay { message, by_us } => self.delay(message, Span(by_us)),
            Input::Hold { on } => {
                network.holding = on;
                if !on {
                    self.state.end_step_by_step();
                    self.release_held();
                }
            }
            Input::StepByStep => self.state.begin_step_by_step(),
            Input::Timers { on: true } => self.state.run_timers(),
            Input::Timers { on: false } => self.state.stop_timers(),
            Input::Partner { node, partner } => {
                self.state.given.partners.push((node, partner));
            }
            Input::Ballot { node, ref number } => {
                self.state.given.ballots.push((node, ShortText::new(number)));
            }
        }
    }

    fn drop_in_flight(&mut self, message: MessageId, recorder: &mut Recorder<'_>) {
        if let Some(slot) = self.take_in_flight(message) {
            self.drop_message(slot, LossReason::DroppedByInput, false, recorder);
        }
    }

    fn deliver_now(&mut self, message: MessageId, recorder: &mut Recorder<'_>) {
        if let Some(slot) = self.take_in_flight(message) {
            self.state.leave_link(slot);
            self.deliver(slot, false, recorder);
        }
    }

    /// A node loses its memory, its timers and its unfinished writes.
    pub(crate) fn crash(&mut self, node: NodeId, event: u32, recorder: &mut Recorder<'_>) {
        self.protocol.crash(node, event, recorder);
        let backlog = self.state.runtimes[node.index()].crash();
        for entry in backlog {
            self.state.queue.push(entry.at(self.state.now));
        }
        self.check_properties(node, event, recorder);
    }

    fn crash_some(&mut self, ppm: u32, event: u32, recorder: &mut Recorder<'_>) {
        let (seed, now) = (self.state.setup.seed, self.state.now);
        for place in 0..self.state.runtimes.len() {
            let node = self.state.members[place].id;
            let runs = self.state.runtimes[place].condition != Condition::Down;
            if runs
                && !self.state.network.is_bystander(node)
                && is_in_crash_share(seed, now, node, ppm)
            {
                self.crash(node, event, recorder);
            }
        }
    }

    /// A paused node goes on: what reached it meanwhile comes due now.
    fn resume(&mut self, node: NodeId) {
        let now = self.state.now;
        let runtime = &mut self.state.runtimes[node.index()];
        runtime.condition = Condition::Up;
        let backlog = std::mem::take(&mut runtime.backlog);
        runtime.rearm(&mut self.state.queue, node, now);
        for entry in backlog {
            self.state.queue.push(entry.at(now));
        }
    }

    fn fire(
        &mut self,
        node: NodeId,
        key: Option<u32>,
        skips_wait: bool,
        event: u32,
        recorder: &mut Recorder<'_>,
    ) {
        let Some(key) = key else { return };
        if skips_wait {
            self.protocol.skip_wait(node, key);
        }
        let runtime = &mut self.state.runtimes[node.index()];
        let set_by = runtime.fire(&mut self.state.queue, node, key, self.state.now, event);
        if let (Some(log), Some(set_by)) = (&mut recorder.log, set_by) {
            log.measured.record_fired(event, set_by);
        }
    }

    /// The key of the timer with this id, if it is set.
    fn timer_key(&self, node: NodeId, timer: &str, about: Option<NodeId>) -> Option<u32> {
        let kinds = self.about().timers;
        let is_meant = |countdown: &TimerView| {
            let same_peer = about.is_none() || countdown.about == about;
            kinds[usize::from(countdown.kind)].id == timer && same_peer
        };
        self.armed_timers(node).find(is_meant).map(|countdown| countdown.key)
    }

    /// Takes a message out of the queue, or out of the backlog of a paused node.
    fn take_in_flight(&mut self, name: MessageId) -> Option<u32> {
        let slot = self.state.flights.find(name)?;
        self.state.queue.remove_messages(&|other| other == slot);
        for runtime in &mut self.state.runtimes {
            runtime.backlog.retain(|entry| !entry.is_message(slot));
        }
        Some(slot)
    }

    fn duplicate_message(&mut self, name: MessageId, event: u32, recorder: &mut Recorder<'_>) {
        let Some(slot) = self.state.flights.find(name) else { return };
        let Some(flight) = self.state.flights.get(slot).copied() else { return };
        let now = self.state.now;
        let circumstances =
            [u64::from(name.from.0), u64::from(name.to.0), now.0, u64::from(name.ordinal)];
        let mut rng = KeyedRng::new(self.state.setup.seed, RngPurpose::Duplicate, &circumstances);
        let latency = self.state.network.config_for(name.from, name.to).latency;
        let arrives = now + rng.span(latency);
        let Flight { from, to, kind, .. } = flight;
        let record = Record::new(EventKind::Duplicate, now, event, from, to.0).with_subkind(kind);
        let sent_by = recorder.record(&mut self.state, record);
        let detail = recorder.log.as_ref().and_then(|log| log.detail(flight.sent_by).cloned());
        recorder.attach(sent_by, detail);
        let copy = Flight { copy: true, arrives, transit: FlightStatus::OnTime, sent_by, ..flight };
        let copy = self.state.schedule_delivery(copy);
        self.protocol.copy_message(slot, copy);
    }

    fn delay(&mut self, name: MessageId, by: Span) {
        let Some(slot) = self.take_in_flight(name) else {
            return;
        };
        let now = self.state.now;
        let Some(flight) = self.state.flights.get_mut(slot) else {
            return;
        };
        flight.arrives = flight.arrives.max(now) + by;
        if matches!(flight.transit, FlightStatus::Held) {
            flight.transit = FlightStatus::OnTime;
        }
        let (to, from, tiebreak) = (flight.to, flight.from, flight.tiebreak());
        self.state.queue.push(QueueEntry::message(flight.arrives, to, from, tiebreak, slot));
    }

    /// The messages that the network held arrive now, or when their latency is over.
    fn release_held(&mut self) {
        let flights = &self.state.flights;
        let held: Vec<_> = flights
            .iter()
            .filter(|(_, flight)| flight.transit == FlightStatus::Held)
            .map(|(slot, _)| slot)
            .collect();
        for slot in held {
            let Some(flight) = self.state.flights.get_mut(slot) else {
                continue;
            };
            flight.transit = FlightStatus::OnTime;
            let (to, from, tiebreak) = (flight.to, flight.from, flight.tiebreak());
            let arrives = flight.arrives.max(self.state.now);
            self.state.queue.push(QueueEntry::message(arrives, to, from, tiebreak, slot));
        }
    }
}

impl Network {
    /// Applies an input to the network of so many members. Inputs about other things change
    /// nothing.
    pub(crate) fn apply_input(&mut self, input: &Input<ErasedValue>, members: usize) {
        match *input {
            Input::Cut { ref groups } => {
                self.partition(&node_groups(groups), members);
            }
            Input::Heal => {
                self.heal();
            }
            Input::CutLink { from, to, both } => {
                self.cut_link(from, to);
                if both {
                    self.cut_link(to, from);
                }
            }
            Input::HealLink { from, to, both } => {
                self.heal_link(from, to);
                if both {
                    self.heal_link(to, from);
                }
            }
            Input::Loss { ppm } => self.config.loss_ppm = ppm,
            Input::Duplication { ppm } => self.config.duplicate_ppm = ppm,
            Input::Latency { min_us, max_us } => {
                self.config.latency = SpanRange::new(Span(min_us), Span(max_us))
            }
            Input::Disk { min_us, max_us } => {
                self.config.disk = SpanRange::new(Span(min_us), Span(max_us))
            }
            Input::Override(ref part) => self.apply_override(part),
            Input::Crash { .. }
            | Input::CrashSome { .. }
            | Input::Restart { .. }
            | Input::Pause { .. }
            | Input::Resume { .. }
            | Input::LoseDisk { .. }
            | Input::Damage { .. }
            | Input::Clock { .. }
            | Input::Fire { .. }
            | Input::Request { .. }
            | Input::Members { .. }
            | Input::Bandwidth { .. }
            | Input::Drop { .. }
            | Input::Duplicate { .. }
            | Input::Deliver { .. }
            | Input::Delay { .. }
            | Input::Hold { .. }
            | Input::Timers { .. }
            | Input::Yield { .. }
            | Input::Partner { .. }
            | Input::Ballot { .. }
            | Input::Load { .. }
            | Input::StepByStep => {}
        }
    }
}
