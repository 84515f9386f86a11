//! The run under construction.
//!
//! Without `from` and `at`, its timers are stopped and every message takes the same time, so a
//! script needs inputs only for what its lines say. These times are part of the stored format:
//! random draws depend on them.

use super::ballots::Ballots;
use super::history::LogHistory;
use super::instants::Horizon;
use super::past::Past;
use crate::base::limits::{INPUTS_MAX, WORK_MAX};
use crate::base::report::Remark;
use crate::reading::cast::{Cast, Who};
use faultline_kernel::{NodeId, NodeView, Span, Time, Value as Shown};
use faultline_sim::{
    Condition, EventKind, FlightView, Input, MessageId, Progress, Run, ScheduledInput, World,
};
use serde_json::Value;

/// The latency of every message.
pub(super) const HOP: Span = Span::millis(10);
/// The time between the last event of a line and the next action. Captions lie within it, so they
/// do not change the run.
pub(super) const PAUSE: Span = Span::millis(5);
/// The delay of a late message until a line delivers it. No script lasts as long.
const FOR_EVER: Span = Span::seconds(20_000);

pub(super) struct Stage<'a> {
    pub(super) cast: &'a Cast<'a>,
    pub(super) run: Run,
    pub(super) inputs: Vec<ScheduledInput<Value>>,
    /// The time up to which the run was played.
    pub(super) now: Time,
    pub(super) late: Vec<Late>,
    pub(super) losses: Vec<Loss>,
    /// The values that the script requests or starts with.
    pub(super) labels: Vec<String>,
    /// The texts in its requests and starting states, which nodes can come to hold.
    pub(super) texts: Vec<String>,
    pub(super) ballots: Ballots,
    pub(super) logs: LogHistory,
    pub(super) past: Past,
    /// From this line on, `wait until` takes its condition exactly as `expect` does.
    pub(super) plain_waits_from: usize,
    /// What the checker has remarked on conditions, beside the result of an `expect`.
    pub(super) verdicts: Vec<Remark>,
    /// The properties that have broken, in their order.
    pub(super) violations: Vec<u8>,
    /// The number of events before the last line that has sent messages.
    pub(super) last_traffic: u32,
    /// Whether nodes finish their work without a `wait`.
    pub(super) does_work: bool,
    /// Whether the timers run for good: after `from`, or an action with a time.
    pub(super) runs_freely: bool,
    /// Whether captions are at `now` itself, because no pause follows it.
    pub(super) is_timed: bool,
    pub(super) horizon: Horizon,
    /// When the last input acted, and how many steps of that time it completed.
    pub(super) last_input: (Time, u32),
    work: u64,
    pub(super) work_max: u64,
}

/// A message that waits for `deliver`.
#[derive(Clone, Copy)]
pub(super) struct Late {
    pub(super) flight: FlightView,
    /// The index of the input that delays it, and the number of events before that.
    input: usize,
    events: u32,
}

/// A message that a line has lost.
pub(super) struct Loss {
    pub(super) line: usize,
    pub(super) at: Time,
    pub(super) message: MessageId,
    pub(super) kind: u8,
}

impl<'a> Stage<'a> {
    pub(super) fn new(cast: &'a Cast<'a>, run: Run, labels: Vec<String>, ballot: u64) -> Self {
        let (inputs, late, violations) = (Vec::new(), Vec::new(), Vec::new());
        let (ballots, now) = (Ballots::above(ballot), Time::ZERO);
        Self {
            cast,
            run,
            inputs,
            now,
            late,
            losses: Vec::new(),
            labels,
            texts: Vec::new(),
            ballots,
            logs: LogHistory::default(),
            past: Past::default(),
            plain_waits_from: usize::MAX,
            verdicts: Vec::new(),
            violations,
            last_traffic: 0,
            does_work: cast.has_roles,
            runs_freely: cast.origin.is_some(),
            is_timed: false,
            horizon: Horizon::default(),
            last_input: (now, 0),
            work: 0,
            work_max: WORK_MAX,
        }
    }

    pub(super) fn world(&self) -> &World {
        self.run.head()
    }

    pub(super) fn is_up(&self, node: NodeId) -> bool {
        self.world().condition(node) == Condition::Up
    }

    pub(super) fn role(&self, view: &NodeView) -> &'static str {
        self.cast.about().roles[usize::from(view.role)].id
    }

    /// A value as a script writes it.
    pub(super) fn written(&self, value: Shown) -> String {
        match value {
            Shown::Nothing => "none".to_owned(),
            Shown::Number(number) => number.to_string(),
            Shown::Node(node) => self.cast.names.get(node.index()).cloned().unwrap_or_default(),
            Shown::Span(Span(us)) if us % 1_000 == 0 => format!("{}ms", us / 1_000),
            Shown::Span(Span(us)) => format!("{us}us"),
            Shown::Word(word) => word.to_owned(),
            Shown::Label(label) => label.as_str().to_owned(),
        }
    }

    /// Counts work, so that every script ends soon.
    pub(super) fn spend(&mut self, work: usize) -> Result<(), String> {
        self.work += work as u64;
        match self.work <= self.work_max {
            true => Ok(()),
            false => {
                Err("the run is too long for a script; use fewer nodes or shorter waits".into())
            }
        }
    }

    /// The nodes that are meant now, each once.
    pub(super) fn nodes(&mut self, all: &[Who]) -> Result<Vec<NodeId>, String> {
        let (mut nodes, mut is_known) = (Vec::new(), vec![false; self.cast.names.len()]);
        for who in all {
            let meant = match who {
                Who::Node(node) => vec![*node],
                Who::All => self.cast.nodes().collect(),
                Who::Leader => {
                    self.spend(self.cast.names.len())?;
                    let advice =
                        if self.runs_freely { "; try “wait until a leader”" } else { "" };
                    let error = || ["there is no leader at this point", advice].concat();
                    vec![self.leader().ok_or_else(error)?]
                }
            };
            let is_new = |node: &NodeId| !std::mem::replace(&mut is_known[node.index()], true);
            nodes.extend(meant.into_iter().filter(is_new));
        }
        self.spend(all.len().max(nodes.len()))?;
        Ok(nodes)
    }

    /// Adds an input, whose time is later than all that was played.
    pub(super) fn plan(&mut self, at: Time, input: Input<Value>) -> Result<(), String> {
        self.insert(self.inputs.partition_point(|known| known.at <= at), at, input)
    }

    /// Adds an input among those that have not acted yet.
    pub(super) fn insert(
        &mut self,
        index: usize,
        at: Time,
        input: Input<Value>,
    ) -> Result<(), String> {
        if self.inputs.len() >= INPUTS_MAX {
            return Err(format!("a script may lose, delay or do at most {INPUTS_MAX} things"));
        }
        let cast = self.cast;
        self.run.plan_at_index(
            index,
            at,
            cast.lab.decode(cast.about().id, &input, cast.names.len())?,
        );
        self.inputs.insert(index, ScheduledInput { at, after: None, input });
        for late in self.late.iter_mut().rev().take_while(|late| late.input >= index) {
            late.input += 1;
        }
        Ok(())
    }

    /// When the next thing happens by itself; `None` if the nodes are at rest.
    pub(super) fn next_due(&self) -> Option<Time> {
        self.run.next_due().filter(|time| time.0 < FOR_EVER.0)
    }

    /// Whether disks are still writing, although no message is under way or waits for them. A line
    /// ends then, so that the next one can crash a node that has answered before saving.
    pub(super) fn only_disks_work(&self) -> bool {
        let world = self.world();
        let travels = |flight: FlightView| (self.now.0 + 1..FOR_EVER.0).contains(&flight.arrives.0);
        self.cast.nodes().any(|node| world.writing(node))
            && !self.cast.nodes().any(|node| self.is_up(node) && world.waits_for_disk(node))
            && !world.flights().any(travels)
            && self.run.inputs_done() == self.inputs.len()
    }

    /// The longest time that a write can take.
    pub(super) fn slowest_disk(&self) -> Span {
        let network = self.world().network();
        self.cast.nodes().map(|node| network.disk(node).max).fold(Span::ZERO, Span::max)
    }

    /// Plays all that happens up to a time, or up to an action of that time.
    pub(super) fn play_until(&mut self, time: Time) -> Result<(), String> {
        if let Some(instant) = self.horizon.action.filter(|instant| instant.time <= time) {
            return self.approach(instant);
        }
        while self.step(time)? {}
        self.now = time;
        Ok(())
    }

    /// Plays a step, and returns whether there was one up to this time.
    pub(super) fn step(&mut self, until: Time) -> Result<bool, String> {
        let (before, inputs) = (self.run.log().len(), self.run.inputs_done());
        let progress = self.run.step(until);
        if let Some(node) = self.world().looping_node() {
            let node = self.cast.name(node);
            return Err(format!("{node} keeps answering its own messages, so no time can pass"));
        }
        let events = self.run.log().len() - before;
        self.spend(if progress == Progress::Full { usize::MAX / 2 } else { events as usize })?;
        if progress == Progress::Done {
            self.note_violations(before);
            return Ok(false);
        }
        if self.run.inputs()[inputs..self.run.inputs_done()]
            .iter()
            .any(|it| it.input.yielded_steps().is_none())
        {
            let now = self.world().now();
            self.last_input = (now, self.world().steps_at(now));
        }
        self.observe(before);
        Ok(true)
    }

    /// The time of a step of the story, so long into the pause after the last line.
    pub(super) fn in_pause(&self, span: Span) -> Time {
        let time = if self.is_timed { self.now } else { self.now + span };
        // At its own time, an action would be in the picture already.
        let before = |next: Time| Time(next.0.saturating_sub(1)).max(self.now);
        self.horizon.next.map_or(time, |next| time.min(before(next)))
    }

    fn note_violations(&mut self, first_event: u32) {
        let broken =
            self.run.log().iter_from(first_event).filter(|it| it.kind() == EventKind::Broken);
        self.violations.extend(broken.map(|record| record.subkind()));
    }

    /// Notes what conditions may ask later about the step that began with this event.
    pub(super) fn observe(&mut self, first_event: u32) {
        self.note_violations(first_event);
        self.work += self.past.observe(&self.run, first_event) as u64;
        self.ballots.observe(self.cast, self.run.head());
        if self.cast.vocabulary.has_logs {
            self.logs.observe(self.cast, self.run.head());
        }
        // A sample request has texts that no line names.
        let request =
            self.run.log().iter_from(first_event).find(|it| it.kind() == EventKind::Request);
        let arguments =
            request.and_then(|record| self.run.log().note(record)).map(|note| note.args);
        for argument in arguments.into_iter().flatten() {
            if let Shown::Label(text) = argument {
                self.note_texts(&text.as_str().into());
            }
        }
    }

    /// Notes the texts in a request or a starting state.
    pub(super) fn note_texts(&mut self, value: &Value) {
        match value {
            Value::String(text) if !self.texts.contains(text) => self.texts.push(text.clone()),
            Value::Object(table) => table.values().for_each(|inner| self.note_texts(inner)),
            _ => {}
        }
    }

    /// Holds back a message that has just been sent.
    pub(super) fn hold(&mut self, flight: FlightView) -> Result<(), String> {
        let at = self.now + Span(1);
        let input = self.inputs.partition_point(|known| known.at <= at);
        self.insert(input, at, Input::Delay { message: flight.name, by_us: FOR_EVER.0 })?;
        self.late.push(Late { flight, input, events: self.run.log().len() });
        Ok(())
    }

    /// Lets late messages arrive, each after its time from now. Those with the same time arrive in
    /// the order in which they were sent.
    ///
    /// Their delays are shortened and the run is played again from there, so the scenario shows
    /// them travelling all the time.
    pub(super) fn release(&mut self, messages: &[(Late, Span)]) -> Result<(), String> {
        let Some(first) = messages.iter().map(|(late, _)| late.events).min() else { return Ok(()) };
        let (cast, mut inputs) = (self.cast, self.run.inputs().to_vec());
        for (order, (late, span)) in (0..).zip(messages) {
            self.set_arrival(late, self.now + *span + Span(order));
            let input = &self.inputs[late.input].input;
            inputs[late.input].input = cast.lab.decode(cast.about().id, input, cast.names.len())?;
        }
        self.late.retain(|late| messages.iter().all(|(released, _)| released.input != late.input));
        self.spend(self.run.log().len() as usize + inputs.len())?;
        // An `at` line may be in the middle of its instant.
        let events = if self.runs_freely { self.run.log().len() - first } else { u32::MAX };
        self.run.rewind(first, inputs);
        self.run.advance(self.now, events);
        Ok(())
    }

    fn set_arrival(&mut self, late: &Late, time: Time) {
        let (message, by_us) = (late.flight.name, time.since(late.flight.arrives).0);
        self.inputs[late.input].input = Input::Delay { message, by_us };
    }

    /// The inputs of the scenario, and the end of the script. After that, timers run as usual, and
    /// the messages that are still late arrive; until then they get halfway.
    pub(super) fn finish(&mut self) -> (Vec<ScheduledInput<Value>>, Time) {
        let at = self.now + PAUSE;
        for late in std::mem::take(&mut self.late) {
            self.set_arrival(&late, at + at.since(late.flight.name.sent_us));
        }
        if self.runs_freely {
            return (std::mem::take(&mut self.inputs), self.now);
        }
        self.inputs.push(ScheduledInput { at, after: None, input: timers(true) });
        (std::mem::take(&mut self.inputs), at - Span(1))
    }
}

/// The input that lets the timers run, or stops them.
pub(super) fn timers(on: bool) -> Input<Value> {
    Input::Timers { on }
}

/// The value of the first field with this id.
pub(super) fn field(view: &NodeView, id: &str) -> Shown {
    view.fields.iter().find(|field| field.id == id).map_or(Shown::Nothing, |field| field.value)
}
