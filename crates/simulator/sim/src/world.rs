//! The state of a simulation at one moment. A clone of it is a snapshot.

use crate::bandwidth::LimitedLinks;
use crate::client_state::Clients;
use crate::clock::TRUE_RATE;
use crate::disk_queue::DiskQueueItem;
use crate::dyn_protocol::DynProtocol;
use crate::given_choices::GivenChoices;
use crate::messages_in_flight::{FlightView, Flights};
use crate::network::Network;
use crate::node_hardware::{Condition, NodeHardware, TimerView};
use crate::pace::Pace;
use crate::position::Counting;
use crate::protocol_instance::ProtocolInstance;
use crate::queue::{EntryKind, Queue, QueueEntry};
use crate::recipe::{Recipe, SimConfig};
use crate::requests::PendingRequest;
use crate::stable_period::StablePeriods;
use crate::watched_delivery::Sighting;
use faultline_kernel::illustration::{Illustration, Past};
use faultline_kernel::{
    MessageView, NodeId, NodeSpec, NodeStorage, NodeView, Protocol, ProtocolConfig, ProtocolInfo,
    StripCell, Time,
};
use std::collections::VecDeque;
use std::rc::Rc;

/// The maximum number of messages, timers and requests in the queue.
const IN_FLIGHT_MAX: usize = 200_000;

/// The maximum number of effects that wait for the disk of one node, or for a paused node.
const WAITING_MAX: usize = 20_000;

/// The part of a world that does not depend on the protocol.
#[derive(Clone)]
pub(crate) struct Environment {
    pub(crate) setup: Rc<SimConfig>,
    pub(crate) members: Rc<[NodeSpec]>,
    pub(crate) now: Time,
    /// The number of events so far.
    pub(crate) events: u32,
    /// The number of steps so far.
    pub(crate) steps: u32,
    /// How many of them were at earlier times than `now`.
    pub(crate) earlier_steps: u32,
    /// How many of the events were late notes.
    pub(crate) late_notes: u32,
    /// The first kind of note that is late, if the protocol has such kinds.
    pub(crate) first_late_note: Option<u8>,
    /// What the positions of interventions count.
    pub(crate) counting: Counting,
    /// The number of interventions so far.
    pub(crate) inputs_done: usize,
    /// The number of requests so far.
    pub(crate) requests: u32,
    pub(crate) queue: Queue,
    pub(crate) runtimes: Vec<NodeHardware>,
    pub(crate) flights: Flights,
    /// Messages of the running node to itself. It receives them before anything else happens.
    pub(crate) sent_to_itself: VecDeque<u32>,
    /// See [`World::looping_node`].
    pub(crate) looping_node: Option<NodeId>,
    pub(crate) pending: VecDeque<PendingRequest>,
    pub(crate) network: Network,
    /// `None` while no link has a capacity, and then a message costs one comparison.
    pub(crate) limited_links: Option<Box<LimitedLinks>>,
    /// Since when the faults have been the same, for properties that demand progress.
    pub(crate) stable_periods: StablePeriods,
    /// When the last message or write that started under older settings is complete.
    pub(crate) settled_at: Time,
    pub(crate) clients: Clients,
    /// The violated properties, as a set of bits.
    pub(crate) broken: u64,
    /// The node of the last step; `None` if it was not at one node.
    pub(crate) touched: Option<NodeId>,
    /// Whether the node whose handler runs has asked to crash.
    pub(crate) is_halting: bool,
    /// Whether a timer that runs out is no event: see [`World::with_silent_timers`].
    pub(crate) has_silent_timers: bool,
    /// Whether the next event begins a step, in the place of such a timer.
    pub(crate) owes_step_start: bool,
    /// Whether messages and timers wait for interventions.
    pub(crate) is_step_by_step: bool,
    /// The next request of the load, while it waits for the same reason.
    pub(crate) waiting_load: Option<QueueEntry>,
    /// Whether only timers wait for interventions.
    pub(crate) has_stopped_timers: bool,
    pub(crate) given: GivenChoices,
    /// See [`faultline_kernel::Cx::listed_members`].
    pub(crate) listed_members: Option<u32>,
    /// The delivery around whose handler the nodes are copied to `sightings`.
    pub(crate) watched: Option<u32>,
    pub(crate) sightings: Vec<Sighting>,
}

/// A cluster and its network at one moment.
#[derive(Clone)]
pub struct World {
    pub(crate) state: Environment,
    pub(crate) protocol: Box<dyn DynProtocol>,
    pub(crate) pace: Option<Rc<dyn Pace>>,
}

impl World {
    /// The world at its start, before the nodes have started.
    #[must_use]
    pub fn new<P: Protocol>(recipe: Recipe<P>) -> Self {
        let Recipe { setup, config, disks } = recipe;
        let members = config.members();
        let protocol = ProtocolInstance::<P>::new(config, disks, members.len());
        Self::of(setup, members, Box::new(protocol))
    }

    fn of(setup: SimConfig, members: Vec<NodeSpec>, protocol: Box<dyn DynProtocol>) -> Self {
        let mut queue = Queue::default();
        for member in &members {
            queue.push(QueueEntry::new(EntryKind::Boot, Time::ZERO, member.id, 0, 0));
        }
        if let Some(workload) = setup.workload.filter(|workload| workload.count > 0) {
            queue.push(QueueEntry::new(EntryKind::Request, workload.from, NodeId(0), 0, 0));
        }
        let mut state = Environment {
            now: Time::ZERO,
            events: 0,
            steps: 0,
            earlier_steps: 0,
            late_notes: 0,
            first_late_note: None,
            counting: Counting::Events,
            inputs_done: 0,
            requests: 0,
            queue,
            runtimes: vec![NodeHardware::default(); members.len()],
            flights: Flights::default(),
            sent_to_itself: VecDeque::new(),
            looping_node: None,
            pending: VecDeque::new(),
            network: Network::new(setup.network, &setup.overrides),
            limited_links: None,
            stable_periods: StablePeriods::default(),
            settled_at: Time::ZERO,
            clients: Clients::default(),
            broken: 0,
            touched: None,
            is_halting: false,
            has_silent_timers: false,
            owes_step_start: false,
            is_step_by_step: false,
            waiting_load: None,
            has_stopped_timers: false,
            given: GivenChoices::default(),
            listed_members: None,
            watched: None,
            sightings: Vec::new(),
            setup: Rc::new(setup),
            members: members.into(),
        };
        for (node, rate_ppm) in &state.setup.clock_rates {
            state.runtimes[node.index()].clock.set_rate(Time::ZERO, *rate_ppm);
        }
        state.update_stable_periods();
        Self { state, protocol, pace: None }
    }

    /// The same world at its start, in which no fault touches the members from `first` on: they do
    /// not crash or pause, their clocks are true, and no partition or cut link keeps them from
    /// anyone. Their messages are still delayed, lost and duplicated like all others.
    #[must_use]
    pub fn with_bystanders(mut self, first: NodeId) -> Self {
        self.state.network.first_bystander = Some(first);
        for runtime in self.state.runtimes.iter_mut().skip(first.index()) {
            runtime.clock.set_rate(Time::ZERO, TRUE_RATE);
        }
        self.state.update_stable_periods();
        self
    }

    /// The same world, in which a timer that runs out is no event. What its handler does has the
    /// event that set the timer as its cause, and it must do something.
    #[must_use]
    pub fn with_silent_timers(mut self) -> Self {
        self.state.has_silent_timers = true;
        self
    }

    /// The same world, whose handlers take long.
    #[must_use]
    pub fn with_pace(self, pace: Rc<dyn Pace>) -> Self {
        Self { pace: Some(pace), ..self }
    }

    /// The same world at its start, in which the positions of interventions count in this way.
    /// The protocol's notes are late from the kind `first_late_note` on.
    #[must_use]
    pub fn with_counting(mut self, counting: Counting, first_late_note: Option<u8>) -> Self {
        let kinds = self.about().notes.len();
        self.state.first_late_note = first_late_note.filter(|first| usize::from(*first) < kinds);
        self.state.counting = counting;
        self
    }

    /// What the positions of interventions count.
    #[must_use]
    pub fn counting(&self) -> Counting {
        self.state.counting
    }

    /// The position of this moment, as [`crate::ScheduledInput::after`] counts.
    #[must_use]
    pub fn position(&self) -> u32 {
        match self.state.counting {
            Counting::Events => self.state.events - self.state.late_notes,
            Counting::Steps => self.state.steps,
        }
    }

    /// The time of the last step.
    #[must_use]
    pub fn now(&self) -> Time {
        self.state.now
    }

    /// The number of events so far.
    #[must_use]
    pub fn events(&self) -> u32 {
        self.state.events
    }

    /// The number of interventions so far.
    #[must_use]
    pub fn inputs_done(&self) -> usize {
        self.state.inputs_done
    }

    /// The members of the cluster.
    #[must_use]
    pub fn members(&self) -> &[NodeSpec] {
        &self.state.members
    }

    /// The description of the protocol.
    #[must_use]
    pub fn about(&self) -> &'static ProtocolInfo {
        self.protocol.about()
    }

    /// The memory and the disk of a node; `None` if `P` is not the protocol of this world.
    #[must_use]
    pub fn storage<P: Protocol>(&self, node: NodeId) -> Option<&NodeStorage<P>> {
        let instance = self.protocol.any().downcast_ref::<ProtocolInstance<P>>()?;
        instance.storages.get(node.index())
    }

    /// The configuration; `None` if `P` is not the protocol of this world.
    #[must_use]
    pub fn config<P: Protocol>(&self) -> Option<&P::Config> {
        Some(&self.protocol.any().downcast_ref::<ProtocolInstance<P>>()?.config)
    }

    /// What the checker remembers; `None` if `P` is not the protocol of this world.
    #[must_use]
    pub fn checker<P: Protocol>(&self) -> Option<&P::CheckerState> {
        Some(&self.protocol.any().downcast_ref::<ProtocolInstance<P>>()?.checker)
    }

    /// How a node is shown.
    #[must_use]
    pub fn node_view(&self, node: NodeId) -> NodeView {
        self.protocol.node_view(&self.state.members[node.index()])
    }

    /// What the protocol shows in the picture of this moment.
    #[must_use]
    pub fn illustrate(&self, now: Time, past: &dyn Past, view: &str) -> Illustration {
        let now = now.max(self.state.now);
        let clocks = self.clocks_at(now);
        let flights: Vec<FlightView> = self.flights().collect();
        let around = (&self.state.members[..], now, &clocks[..], past, view);
        self.protocol.illustrate(around, &flights)
    }

    /// See [`Protocol::absent_nodes`].
    #[must_use]
    pub fn absent_nodes(&self, past: &dyn Past) -> Vec<NodeId> {
        let now = self.state.now;
        self.protocol.absent_nodes((&self.state.members, now, &self.clocks_at(now), past, ""))
    }

    /// What the clock of each node shows at a time.
    #[must_use]
    pub fn clocks_at(&self, now: Time) -> Vec<Time> {
        self.state.runtimes.iter().map(|it| it.clock.local(now)).collect()
    }

    /// All cells of a node's strip, if [`NodeView::strip`] has only the last of them.
    #[must_use]
    pub fn full_strip(&self, node: NodeId) -> Vec<StripCell> {
        self.protocol.full_strip(node)
    }

    /// The condition of a node.
    #[must_use]
    pub fn condition(&self, node: NodeId) -> Condition {
        self.state.runtimes[node.index()].condition
    }

    /// The rate of a node's clock in millionths.
    #[must_use]
    pub fn rate_ppm(&self, node: NodeId) -> u32 {
        self.state.runtimes[node.index()].clock.rate_ppm()
    }

    /// The timers of a node that are set.
    pub fn armed_timers(&self, node: NodeId) -> impl Iterator<Item = TimerView> + '_ {
        let protocol = &*self.protocol;
        self.state.runtimes[node.index()].armed_timers().map(|(key, set_at, deadline)| {
            let (kind, about) = protocol.timer(key);
            TimerView { key, kind, about, set_at, deadline }
        })
    }

    /// Whether the disk of a node is writing.
    #[must_use]
    pub fn writing(&self, node: NodeId) -> bool {
        !self.state.runtimes[node.index()].outbox.is_empty()
    }

    /// The messages in flight.
    pub fn flights(&self) -> impl Iterator<Item = FlightView> + '_ {
        self.state.flights.iter().map(|(slot, flight)| flight.view(slot))
    }

    /// The contents of a message in flight.
    #[must_use]
    pub fn message(&self, flight: &FlightView) -> MessageView {
        self.protocol.message(flight.slot)
    }

    /// The network.
    #[must_use]
    pub fn network(&self) -> &Network {
        &self.state.network
    }

    /// The node of the last step; `None` if it was not at one node.
    #[must_use]
    pub fn touched(&self) -> Option<NodeId> {
        self.state.touched
    }

    /// The node that has answered its own messages without end, so that the run must stop.
    #[must_use]
    pub fn looping_node(&self) -> Option<NodeId> {
        self.state.looping_node
    }

    /// Whether so many messages, timers or writes are waiting that the run must stop.
    pub(crate) fn is_overloaded(&self) -> bool {
        let on_the_way = self.state.flights.len() + self.state.queue.len();
        // Only the node of the last step can have more waiting than before.
        let at_touched = self.state.touched.map_or(0, |node| {
            let runtime = &self.state.runtimes[node.index()];
            runtime.outbox.len() + runtime.backlog.len()
        });
        on_the_way > IN_FLIGHT_MAX || at_touched > WAITING_MAX
    }

    /// The approximate memory that a snapshot of this world takes, in bytes, without what it shares
    /// with others.
    #[must_use]
    pub fn heap_bytes(&self) -> usize {
        let state = &self.state;
        let runtimes: usize = state.runtimes.iter().map(NodeHardware::heap_bytes).sum();
        let waiting: usize = state.runtimes.iter().map(|runtime| runtime.outbox.len()).sum();
        let outboxes = waiting * size_of::<(u32, DiskQueueItem)>();
        let pending =
            state.pending.len() * size_of::<PendingRequest>() + state.clients.heap_bytes();
        let queues = state.queue.heap_bytes() + state.flights.heap_bytes();
        let links = state.limited_links.as_deref().map_or(0, LimitedLinks::heap_bytes);
        self.protocol.heap_bytes() + runtimes + outboxes + pending + queues + links
    }
}
