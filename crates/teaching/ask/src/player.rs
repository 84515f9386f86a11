//! Plays a plan in the real simulator, and records it as a story.
//!
//! Every message takes the same time, and no timer runs out by itself. So the messages move in
//! hops, and the story needs inputs only for timeouts, requests and faults.

use faultline_kernel::{NodeId, Span, Time, Unit, Value};
use faultline_scenario::{Input, Scenario, Step};
use faultline_session::HeadlessRun;
use faultline_sim::{FlightStatus, FlightView, MessageId, ScheduledInput, World};

/// The latency of every message.
const HOP: Span = Span::millis(20);
/// The time before an input while the network is quiet.
const PAUSE: Span = Span::millis(10);
/// The same while messages are in flight. Many such inputs must fit into one hop.
const SHORT_PAUSE: Span = Span(100);
/// After so many hops, nodes that still talk are taken to go on for ever.
const HOPS_MAX: usize = 200;

/// A run under construction. Its methods return `None` if the simulator refuses.
pub(crate) struct Player {
    run: HeadlessRun,
    story: Scenario,
    /// What each step points at.
    pointers: Vec<Vec<NodeId>>,
    /// The nodes outside the group that was last connected.
    cut_off: Vec<NodeId>,
    /// The nodes that are down or cut off from the start, and stay so.
    away: Vec<NodeId>,
    now: Time,
}

impl Player {
    /// Starts the nodes of a scenario that has no story, and no inputs but its first faults.
    pub(crate) fn new(start: &Scenario) -> Option<Self> {
        let mut story = start.clone();
        story.network.latency_us = [HOP.0; 2];
        for knob in start.protocol_knobs().ok()? {
            if knob.unit == Unit::Millis && knob.default > 0 {
                story.config.insert(knob.id.to_owned(), knob.max);
            }
        }
        let (mut run, now) = (HeadlessRun::begin(&story, false).ok()?, Time::ZERO + PAUSE);
        run.play_until(now);
        let away = start.inputs.iter().flat_map(|scheduled| scheduled.input.nodes()).collect();
        Some(Self { run, story, pointers: Vec::new(), cut_off: Vec::new(), away, now })
    }

    pub(crate) fn world(&self) -> &World {
        self.run.world()
    }

    /// A field of a node, as its details list it.
    pub(crate) fn field(&self, node: NodeId, id: &str) -> Option<Value> {
        let fields = self.world().node_view(node).fields;
        fields.iter().find(|field| field.id == id).map(|field| field.value)
    }

    pub(crate) fn act(&mut self, input: Input) -> Option<()> {
        self.now += if self.is_quiet() { PAUSE } else { SHORT_PAUSE };
        self.act_now(input)?;
        self.run.play_until(self.now).then_some(())
    }

    fn act_now(&mut self, input: Input) -> Option<()> {
        self.run.play_until(self.now - Span(1));
        self.run.intervene(self.now, &input).ok()?;
        self.story.inputs.push(ScheduledInput { at: self.now, after: None, input });
        Some(())
    }

    pub(crate) fn fire(&mut self, node: NodeId, timer: &str) -> Option<()> {
        self.act(Input::Fire { node, timer: timer.to_owned(), about: None, skips_wait: false })
    }

    pub(crate) fn restart(&mut self, node: NodeId) -> Option<()> {
        self.act(Input::Crash { node })?;
        self.act(Input::Restart { node })
    }

    /// Separates these nodes from the others, or heals the network if there are no others.
    pub(crate) fn connect(&mut self, group: &[NodeId]) -> Option<()> {
        let all = self.world().members().iter().map(|member| member.id);
        let (group, others): (Vec<NodeId>, Vec<NodeId>) =
            all.filter(|node| !self.away.contains(node)).partition(|node| group.contains(node));
        if others == self.cut_off {
            return Some(());
        }
        self.cut_off = others;
        let is_whole = self.cut_off.is_empty() && self.away.is_empty();
        self.act(if is_whole { Input::Heal } else { Input::cut(&[group]) })
    }

    /// Every message in flight arrives, or is lost halfway. `arrives` gets the id of its kind.
    pub(crate) fn hop(
        &mut self,
        mut arrives: impl FnMut(&World, MessageId, &str) -> bool,
    ) -> Option<()> {
        let flights: Vec<FlightView> = self.world().flights().collect();
        let arrivals = || flights.iter().map(|flight| flight.arrives);
        let Some((first, last)) = arrivals().min().zip(arrivals().max()) else { return Some(()) };
        self.now += Span(first.since(self.now).0 / 2);
        for flight in flights.iter().filter(|flight| flight.transit == FlightStatus::OnTime) {
            let kind = self.run.about().messages[usize::from(flight.kind)].id;
            if !arrives(self.world(), flight.name, kind) {
                self.act_now(Input::Drop { message: flight.name })?;
            }
        }
        self.now = last;
        self.run.play_until(last).then_some(())
    }

    /// Hops until no message is in flight.
    pub(crate) fn settle(
        &mut self,
        mut arrives: impl FnMut(&World, MessageId, &str) -> bool,
    ) -> Option<()> {
        for _ in 0..HOPS_MAX {
            if self.is_quiet() {
                return Some(());
            }
            self.hop(&mut arrives)?;
        }
        None
    }

    fn is_quiet(&self) -> bool {
        self.world().flights().next().is_none()
    }

    /// Stops the story here, with a text that is about these nodes.
    pub(crate) fn tell(&mut self, text: String, on: &[NodeId]) {
        // A story may stop between the events of one instant, so the step comes a little later.
        self.now += SHORT_PAUSE;
        self.story.steps.push(Step::new(self.now, text));
        self.pointers.push(on.to_vec());
    }

    pub(crate) fn finish(mut self) -> Option<Scenario> {
        self.story.point_at_nodes(&self.pointers);
        self.story.checked().ok()
    }
}

/// A start at which messages and timers wait for the reader, with a text that says what to try.
pub(crate) fn task(start: &Scenario, text: String) -> Option<Scenario> {
    let mut inputs = vec![ScheduledInput { at: Time::ZERO, after: None, input: Input::StepByStep }];
    inputs.extend(start.inputs.iter().cloned());
    Scenario { inputs, summary: text, ..start.clone() }.checked().ok()
}
