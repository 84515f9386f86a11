//! Reads from a run the recent past that lanes and boxes show.

use super::run_reader::RunReader;
use crate::run::scene_clients::request_number;
use crate::run::space_time;
use crate::run::view_subject::{self, EVENTS_READ_MAX};
use faultline_kernel::{NodeId, Time, Value};
use faultline_picture::{
    Arrow, ClientEvent, ClientEventKind, Exchange, History, Incident, IncidentKind, Sending,
    SpaceTime,
};
use faultline_sim::{
    ErasedValue, EventKind, FlightView, Input, LossReason, MessageId, RequestFate, ScheduledInput,
};

/// How many events are read: the latest.
const LOOKBACK: u32 = 3_000;
/// How many milestones, and how many faults, are incidents: the latest.
const INCIDENTS_MAX: usize = 2;
/// How many losses are read: the latest.
const LOSSES_READ: usize = 256;

impl RunReader<'_> {
    /// Whether the event of an input is a fault or its repair.
    fn is_fault(&self, event: u32) -> bool {
        let inputs = self.play.run.inputs();
        let input = self.log().get(event).and_then(|record| inputs.get(record.other as usize));
        input.is_some_and(|it| match it.input {
            Input::Fire { .. } | Input::Request { .. } => false,
            Input::Crash { .. }
            | Input::CrashSome { .. }
            | Input::Restart { .. }
            | Input::Pause { .. }
            | Input::Resume { .. }
            | Input::LoseDisk { .. }
            | Input::Damage { .. }
            | Input::Clock { .. }
            | Input::Members { .. }
            | Input::Cut { .. }
            | Input::Heal
            | Input::CutLink { .. }
            | Input::HealLink { .. }
            | Input::Loss { .. }
            | Input::Duplication { .. }
            | Input::Latency { .. }
            | Input::Disk { .. }
            | Input::Load { .. }
            | Input::Override(_)
            | Input::Bandwidth { .. }
            | Input::Drop { .. }
            | Input::Duplicate { .. }
            | Input::Deliver { .. }
            | Input::Delay { .. }
            | Input::Hold { .. }
            | Input::StepByStep => true,
            Input::Timers { .. }
            | Input::Yield { .. }
            | Input::Partner { .. }
            | Input::Ballot { .. } => false,
        })
    }

    /// The events of the latest faults and repairs, the latest first.
    fn faults(&self) -> Vec<u32> {
        let index = self.play.log_index();
        let inputs = index.events(EventKind::Input, 0, self.scene.moment.events);
        let latest = inputs.iter().copied().rev().take(EVENTS_READ_MAX);
        latest.filter(|event| self.is_fault(*event)).take(INCIDENTS_MAX).collect()
    }
}

impl History for RunReader<'_> {
    fn horizon(&self) -> Time {
        let first = self.scene.moment.events.checked_sub(LOOKBACK);
        let first = first.and_then(|event| self.log().get(event));
        first.map_or(Time::ZERO, |record| record.time).max(self.shown_since())
    }

    fn end_of_setup(&self) -> Time {
        self.shown_since()
    }

    fn since(&self, from: Time) -> SpaceTime {
        space_time::since(self.about(), self.play, self.scene, from)
    }

    fn handled_at(&self, arrow: &Arrow) -> Time {
        let handler = self.log().get(arrow.event).and_then(|it| self.log().get(it.caused_by()?));
        handler.map_or(arrow.sent, |record| record.time)
    }

    fn waited_since(&self, arrow: &Arrow) -> Option<Time> {
        let early = self.log().early_deliveries(self.scene.moment.events);
        let mut later =
            early.take_while(|it| *it > arrow.event).filter_map(|it| self.log().get(it));
        later.find(|record| record.cause == arrow.event).map(|record| record.time)
    }

    fn flights(&self) -> Vec<FlightView> {
        self.play.messages()
    }

    fn sent_with(&self, event: u32) -> Vec<MessageId> {
        let log = self.log();
        let handler = |flight: &FlightView| log.get(flight.sent_by)?.caused_by();
        let sent = self.play.messages().into_iter().filter(|flight| {
            handler(flight).is_some_and(|it| (it..log.step_end(it)).contains(&event))
        });
        sent.map(|flight| flight.name).collect()
    }

    fn inputs_until(&self, time: Time) -> &[ScheduledInput<ErasedValue>] {
        let inputs = self.play.run.inputs();
        &inputs[..inputs.partition_point(|input| input.at <= time)]
    }

    fn exchanges(&self, clients: usize, count_max: usize) -> Vec<Exchange> {
        if clients == 0 {
            return Vec::new();
        }
        let log = self.log();
        // Each with the number of its request.
        let mut all: Vec<(Value, Exchange)> = Vec::new();
        for (event, record) in self.events_from(self.scene.moment.events.saturating_sub(LOOKBACK)) {
            let Some(client) = log.client(record).filter(|it| it.index() < clients) else {
                continue;
            };
            let kind = match record.kind() {
                EventKind::Request if record.request_fate() == RequestFate::Late => continue,
                EventKind::Request => ClientEventKind::Request(record.request_fate()),
                EventKind::Answer => ClientEventKind::Answer(record.answer_fate()),
                _ => ClientEventKind::Timeout,
            };
            let event = ClientEvent { event, time: record.time, node: NodeId(record.node), kind };
            let number = request_number(log, record);
            match all.iter_mut().rev().take(count_max).find(|(known, _)| *known == number) {
                Some((_, exchange)) => exchange.events.push(event),
                None if record.kind() == EventKind::Request => {
                    all.push((number, Exchange { client, events: vec![event] }));
                }
                None => {}
            }
        }
        let is_over_in_setup = |last: &ClientEvent| {
            last.time < self.shown_since() && !matches!(last.kind, ClientEventKind::Request(_))
        };
        all.retain(|(_, exchange)| !exchange.events.last().is_some_and(is_over_in_setup));
        let earlier = all.len().saturating_sub(count_max);
        all.into_iter().skip(earlier).map(|(_, exchange)| exchange).collect()
    }

    fn incidents(&self) -> Vec<Incident> {
        let (log, index, end) = (self.log(), self.play.log_index(), self.scene.moment.events);
        let incident = |kind: IncidentKind, event: u32| {
            let causes = view_subject::with_causes(self.play, event);
            let (time, caused_since) = (log.get(event)?.time, log.get(*causes.last()?)?.time);
            Some(Incident { kind, time, caused_since, causes })
        };
        let violation = index.events(EventKind::Broken, 0, end).last();
        let milestones = index.milestones(end).iter().rev().take(INCIDENTS_MAX);
        let faults = self.faults().into_iter();
        let mut all =
            Vec::from_iter(violation.and_then(|it| incident(IncidentKind::Violation, *it)));
        all.extend(milestones.filter_map(|event| incident(IncidentKind::Milestone, *event)));
        all.extend(faults.filter_map(|event| incident(IncidentKind::Fault, event)));
        all
    }

    fn stopped_messages(&self) -> Vec<Sending> {
        let Some(&fault) = self.faults().first() else { return Vec::new() };
        let index = self.play.log_index();
        let losses = index.losses(self.scene.moment.events);
        let latest = &losses[losses.len().saturating_sub(LOSSES_READ)..];
        let stopped = |event: &u32| {
            let loss = self.log().get(*event).filter(|_| *event > fault)?;
            match loss.loss_reason() {
                LossReason::Random | LossReason::Overflow | LossReason::DroppedByInput => None,
                _ => self.sending(loss.cause),
            }
        };
        latest.iter().filter_map(stopped).collect()
    }
}
