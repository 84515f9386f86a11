//! Reads the faults of a moment from its run, and asks the protocol for its playground.

use faultline_kernel::illustration::{Past, ViewSubject};
use faultline_kernel::playground::{Circumstances, Fault, PastViolation, Playground, Sentence};
use faultline_kernel::{NodeId, Time, Value};
use faultline_picture::Moment;
use faultline_scenario::catalogue::protocol_catalogue;
use faultline_session::run::past_of_run::PastOfRun;
use faultline_session::run::scenario_run::ScenarioRun;
use faultline_session::run::view_subject::witnesses;
use faultline_sim::{Condition, EventKind, Input, Narrator, Record, World};

/// How many of the latest inputs are read.
pub(super) const INPUTS_READ_MAX: usize = 256;

/// A run, and its world at a moment.
#[derive(Clone, Copy)]
pub(super) struct RunAt<'a> {
    pub(super) play: &'a ScenarioRun,
    pub(super) world: &'a World,
    pub(super) moment: Moment,
    pub(super) selected: Option<NodeId>,
}

impl<'a> RunAt<'a> {
    /// What the protocol says; `None` if it has no playground, or that is not loaded.
    pub(super) fn playground(self) -> Option<Playground> {
        let Self { world, moment, .. } = self;
        self.ask(|narrator, past, around| narrator.playground(world, moment.time, past, around))
    }

    /// The protocol's lines for the journal, if it has its own.
    pub(super) fn outcomes(self) -> Option<Vec<Sentence>> {
        self.ask(|narrator, past, around| narrator.outcomes(self.world, past, around))
    }

    /// The same if the requests that the scenario plans count like those of the reader.
    pub(super) fn outcomes_of_all_requests(self) -> Option<Vec<Sentence>> {
        let done = self.play.run.inputs()[..self.world.inputs_done()].iter();
        let requests = done.filter_map(|scheduled| match scheduled.input {
            Input::Request { node, .. } => Some((scheduled.at, node)),
            _ => None,
        });
        self.ask(|narrator, past, around| {
            around.readers_requests = requests.collect();
            narrator.outcomes(self.world, past, around)
        })
    }

    fn ask<T>(
        self,
        question: impl FnOnce(Narrator, &dyn Past, &mut Circumstances<'_>) -> Option<T>,
    ) -> Option<T> {
        let narrator = protocol_catalogue::entry(self.play.protocol.about.id)?.bundle()?.narrator?;
        let world = self.world;
        let subject = &ViewSubject::default();
        let past = PastOfRun { play: self.play, events: self.moment.events, subject };
        let nodes = || world.members().iter().map(|member| member.id);
        let is_cut = |from, to| world.network().is_cut(from, to);
        let faults = self.faults();
        let writing: Vec<_> = nodes().filter(|node| world.writing(*node)).collect();
        let is_settled = faults.last().is_none_or(|(fault, ..)| {
            world.flights().all(|flight| flight.sent_by > *fault) && writing.is_empty()
        });
        let mut around = Circumstances {
            down: nodes().filter(|node| world.condition(*node) == Condition::Down).collect(),
            paused: nodes().filter(|node| world.condition(*node) == Condition::Paused).collect(),
            writing,
            cuts: Some(&is_cut),
            loses_messages: world.network().loses_messages(),
            holds_messages: world.network().holding(),
            is_settled,
            faults: faults.iter().map(|(_, time, fault)| (*time, *fault)).collect(),
            last_request: past.requests().pop().filter(|_| !self.has_last_request_failed()),
            violations: self.violations().into_iter().map(|(_, violation)| violation).collect(),
            selected: self.selected,
            has_clean_sides: world.network().cuts().is_empty(),
            readers_requests: self.readers_requests(),
            waiting_requests: self.waiting_requests().into_iter().map(|it| it.1).collect(),
        };
        question(narrator, &past, &mut around)
    }

    /// The latest events of a kind with their records, the oldest first.
    pub(super) fn latest(self, kind: EventKind, count: usize) -> Vec<(u32, &'a Record)> {
        let (log, index) = (self.play.run.log(), self.play.log_index());
        let events = index.events(kind, 0, self.moment.events);
        let latest = events[events.len().saturating_sub(count)..].iter();
        latest.filter_map(|event| Some((*event, log.get(*event)?))).collect()
    }

    /// The latest faults and repairs with their events, the oldest first.
    pub(super) fn faults(self) -> Vec<(u32, Time, Fault)> {
        let fault = |(event, record): (u32, &Record)| {
            let scheduled = self.play.run.inputs().get(record.other as usize)?;
            Some((event, record.time, fault_of(&scheduled.input)?))
        };
        self.latest(EventKind::Input, INPUTS_READ_MAX).into_iter().filter_map(fault).collect()
    }

    /// The violations with their events, the oldest first.
    pub(super) fn violations(self) -> Vec<(u32, PastViolation)> {
        let violation = |(event, record): (u32, &Record)| {
            let mut violation = PastViolation {
                time: record.time,
                property: record.subkind(),
                witnesses: witnesses(self.play, record),
                ..PastViolation::default()
            };
            let arguments = self.play.run.log().note(record).map(|note| note.args);
            if let Some([Value::Number(place), ..]) = arguments {
                violation.place = place;
            }
            (event, violation)
        };
        self.latest(EventKind::Broken, usize::MAX).into_iter().map(violation).collect()
    }
}

/// An input is no fault if it only makes happen what could have happened anyway.
fn fault_of<R>(input: &Input<R>) -> Option<Fault> {
    Some(match *input {
        Input::Fire { .. }
        | Input::Request { .. }
        | Input::Members { .. }
        | Input::Deliver { .. } => return None,
        Input::Crash { node } => Fault::Crash(node),
        Input::Restart { node } => Fault::Restart(node),
        Input::Pause { node } => Fault::Pause(node),
        Input::Resume { node } => Fault::Resume(node),
        Input::LoseDisk { node } => Fault::LostDisk(node),
        Input::Damage { node, .. } => Fault::Damage(node),
        Input::Clock { node, .. } => Fault::Clock(node),
        Input::Cut { .. } | Input::CutLink { .. } => Fault::Cut,
        Input::Heal | Input::HealLink { .. } => Fault::Heal,
        Input::CrashSome { .. }
        | Input::Loss { .. }
        | Input::Duplication { .. }
        | Input::Latency { .. }
        | Input::Disk { .. }
        | Input::Load { .. }
        | Input::Override(_)
        | Input::Bandwidth { .. }
        | Input::Drop { .. }
        | Input::Duplicate { .. }
        | Input::Delay { .. }
        | Input::Hold { .. }
        | Input::StepByStep => Fault::Other,
        Input::Timers { .. }
        | Input::Yield { .. }
        | Input::Partner { .. }
        | Input::Ballot { .. } => {
            return None;
        }
    })
}
