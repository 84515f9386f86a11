//! A run with its protocol.

use crate::run::log_index::LogIndex;
use faultline_foreign::TimeScale;
use faultline_kernel::{
    CellState, EarlierOperation, MessageView, NodeId, NodeSpec, NodeView, Span, StripCell, Time,
};
use faultline_picture::Site;
use faultline_scenario::catalogue::decision_notes::DecisionNotes;
use faultline_scenario::scenario::guest::hooks_of;
use faultline_scenario::scenario::node_names::NodeNames;
use faultline_scenario::scenario::protocol_entry::ProtocolEntry;
use faultline_scenario::scenario::sites::Distances;
use faultline_scenario::scenario::start::Start;
use faultline_scenario::{Error, Input, Scenario, Staging, words};
use faultline_sim::{
    Condition, EventKind, FlightStatus, FlightView, MessageId, Network, Run, ScheduledInput,
    TimerView, World,
};
use serde_json::Value;
use std::cell::{OnceCell, Ref, RefCell};
use std::rc::Rc;

/// A run whose inputs are read and written as in scenarios. See [`Run`] for the rest.
pub struct ScenarioRun {
    /// The simulator's run.
    pub run: Run,
    /// Its protocol.
    pub protocol: &'static ProtocolEntry,
    /// The nodes whose disks the scenario describes.
    pub(crate) given_disks: Rc<[NodeId]>,
    /// What these disks say of the data that clients share.
    pub earlier_operations: Rc<[EarlierOperation]>,
    /// The latencies between groups with which it starts.
    pub first_distances: Rc<Distances>,
    /// When it ends by itself.
    pub(crate) own_end: Option<Time>,
    /// Whether its times are seconds, or only give an order.
    pub time_scale: TimeScale,
    /// Which of its notes are decisions.
    pub decision_notes: Rc<DecisionNotes>,
    log_index: RefCell<LogIndex>,
    /// The names that the scenario gives, and all names once a text has needed them.
    names: Rc<(Staging, OnceCell<NodeNames>)>,
}

/// The state of a node at the moment of the view.
pub struct NodeSnapshot {
    /// What its protocol shows of it.
    pub node_view: NodeView,
    pub(crate) tentative_cells: u64,
    pub(crate) group: u32,
    pub(crate) rank: u32,
    /// Whether it is running, paused or down.
    pub condition: Condition,
    pub(crate) rate_ppm: u32,
    /// Whether a write to its disk is under way.
    pub writing: bool,
    pub(crate) timers: Vec<TimerView>,
}

impl ScenarioRun {
    /// A run in which nothing has happened yet.
    pub(crate) fn open(
        protocol: &'static ProtocolEntry,
        scenario: &Scenario,
        check_properties: bool,
    ) -> Result<Self, Error> {
        if scenario.is_swarm() {
            return Err(Error::new("this is a swarm, which has counts and no events"));
        }
        let Start { run, given_disks, earlier_operations } =
            protocol.start(scenario, check_properties)?;
        Ok(Self {
            decision_notes: Rc::new(DecisionNotes::of(protocol.about)),
            run,
            protocol,
            given_disks: given_disks.into(),
            earlier_operations: earlier_operations.into(),
            first_distances: Rc::new(Distances::of(&scenario.network)),
            own_end: scenario.own_end(),
            time_scale: hooks_of(&scenario.protocol)
                .map_or(TimeScale::Seconds, |hooks| (hooks.time_scale)(scenario)),
            log_index: RefCell::default(),
            names: Rc::new((scenario.staging.without_script(), OnceCell::new())),
        })
    }

    /// The index of the whole log.
    pub fn log_index(&self) -> Ref<'_, LogIndex> {
        // While it is being read, the log cannot have changed.
        if let Ok(mut index) = self.log_index.try_borrow_mut() {
            index.catch_up(self.run.log());
        }
        self.log_index.borrow()
    }

    /// What the nodes are called.
    pub fn names(&self) -> &NodeNames {
        let (staging, names) = &*self.names;
        names.get_or_init(|| NodeNames::new(self.protocol.about.id, self.run.head(), staging))
    }

    /// The short name of a node: its id, unless the run has no use for those of the lab.
    pub fn short_name(&self, node: NodeId) -> String {
        if self.protocol.guest.is_some() { self.names().of(node) } else { node.to_string() }
    }

    /// What a picture calls a node where the protocol's name for it is too long.
    pub fn drawn_short_name(&self, node: NodeId) -> String {
        self.names().given(node).map_or_else(|| self.short_name(node), str::to_owned)
    }

    /// The text of a cell, with the scenario's names in place of ids.
    pub fn cell_text(&self, cell: &StripCell) -> String {
        self.names().in_text(self.protocol.about.id, cell.text.as_str())
    }

    /// The few words by which the message of an event is called, if it has its own.
    pub fn brief(&self, event: u32) -> Option<String> {
        Some(self.run.log().detail(event)?.brief())
    }

    /// How many nodes there are.
    pub fn members(&self) -> usize {
        self.run.head().members().len()
    }

    /// Whether the scenario describes the disk with which the node starts.
    pub fn has_given_disk(&self, node: NodeId) -> bool {
        self.given_disks.contains(&node)
    }

    /// The time up to which it was played.
    pub fn head_time(&self) -> Time {
        self.run.head().now()
    }

    /// How many events were played.
    pub fn head_events(&self) -> u32 {
        self.run.head().events()
    }

    /// Its inputs, as a scenario writes them.
    pub fn inputs(&self) -> Vec<ScheduledInput<Value>> {
        let encode = |scheduled: &ScheduledInput<_>| ScheduledInput {
            at: scheduled.at,
            after: scheduled.after,
            input: self.protocol.encode_input(&scheduled.input),
        };
        self.run.inputs().iter().map(encode).collect()
    }

    /// The input with this number, as a scenario writes it.
    pub fn input(&self, number: u32) -> Option<Input> {
        let scheduled = self.run.inputs().get(number as usize)?;
        Some(self.protocol.encode_input(&scheduled.input))
    }

    /// Whether the input in this event has made a node start again.
    pub(crate) fn has_restarted_node(&self, event: u32) -> bool {
        let log = self.run.log();
        let mut step = (event..log.step_end(event)).filter_map(|later| log.get(later));
        step.any(|record| record.kind() == EventKind::Boot)
    }

    /// The node that was damaged last before an event.
    pub fn damaged_before(&self, event: u32) -> Option<NodeId> {
        let (log, inputs) = (self.run.log(), self.run.inputs());
        // Most runs have no damage, and so need no index of their log.
        inputs.iter().find_map(|scheduled| scheduled.input.damaged_node())?;
        let damaged =
            |event: &u32| inputs.get(log.get(*event)?.other as usize)?.input.damaged_node();
        self.log_index().events(EventKind::Input, 0, event).iter().rev().find_map(damaged)
    }

    /// How many inputs have been applied after this many events.
    pub fn inputs_done_at(&self, events: u32) -> usize {
        let done = self.run.with_world_at(events, u32::MAX, World::inputs_done);
        done.expect("the budget is larger than any run")
    }

    /// Applies an input at the newest moment.
    pub fn act(&mut self, time: Time, input: &Input) -> Result<(), Error> {
        let input = self.protocol.decode_input(input, self.members())?;
        if self.run.is_full() {
            let reason = self.failure().unwrap_or_else(|| words::plain("lab-run-is-full"));
            return Err(Error::new(reason));
        }
        self.run.intervene(time, input);
        Ok(())
    }

    pub(crate) fn rewind(
        &mut self,
        events: u32,
        inputs: &[ScheduledInput<Value>],
    ) -> Result<(), Error> {
        self.run.rewind(events, self.protocol.decode_inputs(inputs, self.members())?);
        Ok(())
    }

    pub(crate) fn branch(
        &self,
        events: u32,
        inputs: &[ScheduledInput<Value>],
    ) -> Result<Self, Error> {
        let inputs = self.protocol.decode_inputs(inputs, self.members())?;
        Ok(self.with_run(self.run.branch(events, inputs)))
    }

    /// A run that is where this one is, and goes on as it would.
    pub fn copy(&self) -> Self {
        self.copy_at(self.head_events())
    }

    /// A run that is where this one was after so many events, and has the same inputs.
    pub fn copy_at(&self, events: u32) -> Self {
        self.with_run(self.run.branch(events, self.run.inputs().to_vec()))
    }

    fn with_run(&self, run: Run) -> Self {
        Self {
            decision_notes: Rc::clone(&self.decision_notes),
            run,
            protocol: self.protocol,
            own_end: self.own_end,
            time_scale: self.time_scale,
            log_index: RefCell::default(),
            names: Rc::clone(&self.names),
            first_distances: Rc::clone(&self.first_distances),
            given_disks: Rc::clone(&self.given_disks),
            earlier_operations: Rc::clone(&self.earlier_operations),
        }
    }

    /// A node at the moment that is shown.
    pub fn facts(&self, node: NodeId) -> NodeSnapshot {
        let world = self.run.view();
        let node_view = world.node_view(node);
        NodeSnapshot {
            tentative_cells: self.tentative_cells(node, &node_view),
            node_view,
            group: world.members()[node.index()].group,
            rank: world.members()[node.index()].rank,
            condition: world.condition(node),
            rate_ppm: world.rate_ppm(node),
            writing: world.writing(node),
            timers: world.armed_timers(node).collect(),
        }
    }

    /// A node after this many events, if replaying at most `budget` events gets there.
    pub fn node_view_at(&self, events: u32, node: NodeId, budget: u32) -> Option<NodeView> {
        self.run.with_world_at(events, budget, |world| world.node_view(node))
    }

    /// The views of these nodes after so many events, however long the replay takes.
    pub(crate) fn node_views_at(&self, events: u32, nodes: &[NodeSpec]) -> Vec<NodeView> {
        let views = self.run.with_world_at(events, u32::MAX, |world| {
            nodes.iter().map(|node| world.node_view(node.id)).collect()
        });
        views.expect("no run is longer than this budget")
    }

    /// Whether the protocol shows only the end of each node's strip, because it is a log.
    pub fn has_full_strip(&self, node: NodeId) -> bool {
        !self.run.view().full_strip(node).is_empty()
    }

    /// How many cells of a node's strip can still change, with those that are not shown. The cells
    /// that are final come first.
    fn tentative_cells(&self, node: NodeId, node_view: &NodeView) -> u64 {
        let count = |strip: &[StripCell]| {
            strip.iter().filter(|cell| cell.state == CellState::Tentative).count() as u64
        };
        let shown = count(&node_view.strip);
        match node_view.strip_before > 0 && shown == node_view.strip.len() as u64 {
            true => count(&self.run.view().full_strip(node)).max(shown),
            false => shown,
        }
    }

    /// All cells of a node's strip, and the index of the first.
    pub fn indexed_strip(&self, node: NodeId) -> (u64, Vec<StripCell>) {
        indexed_strip(self.run.view(), node)
    }

    /// The messages in flight at the moment that is shown.
    pub fn messages(&self) -> Vec<FlightView> {
        self.run.view().flights().collect()
    }

    /// One of the messages in flight, with what it says.
    pub fn message(&self, name: &MessageId) -> Option<(FlightView, MessageView)> {
        let world = self.run.view();
        let flight = world.flights().find(|flight| flight.name == *name)?;
        let message = world.message(&flight);
        Some((flight, message))
    }

    /// The network at the moment that is shown.
    pub fn network(&self) -> &Network {
        self.run.view().network()
    }

    /// The latencies between groups at the moment of the view.
    pub fn distances(&self) -> Distances {
        let mut distances = Distances::clone(&self.first_distances);
        for scheduled in &self.run.inputs()[..self.run.view().inputs_done()] {
            distances.apply(&scheduled.input);
        }
        distances
    }

    /// The data centres at that moment, without absent nodes. There are none, or at least two.
    pub fn shown_sites(&self) -> Vec<Site> {
        let mut sites = self.distances().sites(self.members());
        let absent = if sites.is_empty() { Vec::new() } else { self.absent_nodes() };
        sites.iter_mut().for_each(|site| site.nodes.retain(|node| !absent.contains(node)));
        sites.retain(|site| !site.nodes.is_empty());
        if sites.len() < 2 { Vec::new() } else { sites }
    }

    /// Why the run cannot grow: it has failed, or it has reached its maximum length.
    pub fn why_full(&self) -> Error {
        self.failure().map_or_else(too_long, Error::new)
    }

    /// What has stopped the run, other than its size: a node that loops, or its engine.
    pub(crate) fn failure(&self) -> Option<String> {
        let head = self.run.head();
        match head.looping_node() {
            Some(node) => Some(words::say("lab-node-loops", &[("node", self.names().node(node))])),
            None => head.engine_failure().map(str::to_owned),
        }
    }
}

/// The error of a run that cannot be played as far as was asked.
pub fn too_long() -> Error {
    Error::new("the run has reached its maximum length")
}

/// Whether a message waits at `now` for the user to deliver it. The view is at the last event, so a
/// message that has arrived since then is not yet marked as held.
pub(crate) fn is_held(flight: &FlightView, network: &Network, now: Time) -> bool {
    match flight.transit {
        FlightStatus::Held => true,
        FlightStatus::OnTime => network.holding() && flight.arrives <= now,
        FlightStatus::WillDrop(_) => false,
    }
}

/// The average latency of messages.
pub fn mean_latency(network: &Network) -> Span {
    Span((network.config.latency.min.0 + network.config.latency.max.0) / 2)
}

/// All cells of a node's strip, and the index of the first. A log that begins with a snapshot does
/// not begin at index 1.
pub(crate) fn indexed_strip(world: &World, node: NodeId) -> (u64, Vec<StripCell>) {
    let NodeView { strip, strip_before, .. } = world.node_view(node);
    let last_index = strip_before + strip.len() as u64;
    let full = world.full_strip(node);
    let cells = if full.is_empty() { strip } else { full };
    (last_index + 1 - cells.len() as u64, cells)
}
