//! Swarms: the same protocols, random draws and faults as in a world, with up to a million nodes.
//!
//! A world ([`crate::World`]) has a log in which every event names its cause, snapshots and
//! branches. A swarm runs the same handlers with the same draws, the same network and the same
//! inputs, and keeps only the state of the nodes and, for each slice of time, counts
//! ([`SliceCounts`]). It checks no properties and writes no notes, single messages cannot be named,
//! and clients send requests only through inputs. [`Swarm::new`] refuses a scenario that needs
//! more.
//!
//! There are two time models ([`TimeModel`]), each with an engine of its own:
//!
//! **Event-driven** (`event_*.rs`): continuous time, as in a world. Whenever no event is left at
//! the present time, every node is in the state it has in a world with the same recipe, and as many
//! messages were sent, delivered and lost. A test holds this for many scenarios. Events of one node
//! at the same time come in the order of a world: writes that end, messages by sender and time of
//! sending, timers, requests. That is all the order that a handler can observe. There are two
//! exceptions. What a paused node received comes by sender and time of arrival when it is resumed.
//! And where writes take a random time that happens to be zero, the write ends after the other
//! events of its instant.
//!
//! As long as there are no faults, messages that their receivers ignore ([`Protocol::ignores`]) are
//! counted and not handled.
//!
//! **Cycles** (`cycle*.rs`): synchronous rounds, as papers about gossip have them. In each cycle,
//! the nodes whose timer fires are visited in order, in blocks of 1,024. After a block, the
//! requests that it sent arrive in the order of sending, and so do requests that these cause.
//! Replies arrive in a phase of their own after all blocks, and replies to replies in the next
//! phase. A timer is rounded down to whole cycles, and fires in the next one at the earliest.
//! Latency, the duration of writes and the rates of clocks have no effect; loss, duplication, cut
//! links, crashes and pauses have. The clock shows the beginning of the cycle. Random keys contain
//! the cycle: with the node and a sequence number for a draw in a visit, with sender, receiver and
//! a sequence number for a message.

mod environment;
mod counts;
mod event_driven;
mod rare_events;
mod event_hot_loops;
mod event_schedule;
mod event_cx;
mod event_sends;
mod receiver_ordinals;
mod same_node_events;
mod several_events_filter;
mod event_timers;
mod timing_wheel;
mod packed_events;
mod chunk_pool;
mod cycles;
mod cycle_hot_loops;
mod cycle_schedule;
mod cycle_cx;
mod node_bits;

pub(crate) use counts::ROLES_MAX;
pub use counts::{KINDS_MAX, SLICES_MAX, SliceCounts};

use crate::client_state::names_clients;
use crate::dyn_protocol::ErasedValue;
use crate::input::Input;
use crate::input::ScheduledInput;
use crate::recipe::Recipe;
use cycles::Cycles;
use environment::SwarmEnvironment;
use event_driven::EventDriven;
use faultline_kernel::{NodeId, Protocol, RequestId, Span, Time};
use serde::{Deserialize, Serialize};

/// How many nodes a swarm can have.
pub const NODES_MAX: u32 = 1_000_000;

/// Written by [`DynSwarm::write_roles`] for a node that is down. No role has this number.
pub const DOWN: u8 = 15;

/// How time passes in a swarm.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum TimeModel {
    /// Synchronous cycles, as papers about gossip have them. Each cycle is a slice of the counts.
    Cycles,
    /// Continuous time from event to event, as in a [`crate::World`].
    #[serde(rename = "timed")]
    EventDriven,
}

/// A run of a protocol with up to a million nodes. See the module.
///
/// ```text
/// let mut swarm = Swarm::<P>::new(recipe, inputs, TimeModel::Cycles, Span::millis(100))?;
/// swarm.advance(until, u64::MAX);
/// swarm.roles(); swarm.sends_by_kind(); swarm.slices();
/// ```
pub struct Swarm<P: Protocol>(Engine<P>);

enum Engine<P: Protocol> {
    Cycles(Box<Cycles<P>>),
    EventDriven(Box<EventDriven<P>>),
}

/// Why [`DynSwarm::advance`] returned.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum StopReason {
    /// The requested time is reached.
    Time,
    /// No event is left, at any time.
    Quiescent,
    /// The budget is used up before that.
    Budget,
    /// The run has [`SLICES_MAX`] slices and cannot go on.
    SliceLimit,
}

/// Bytes of memory, by purpose.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct MemoryUse {
    /// The states of nodes, without what they allocate themselves.
    pub nodes: usize,
    /// Their disks, likewise.
    pub disks: usize,
    /// The deadlines of timers.
    pub timers: usize,
    /// Which nodes are up and which are paused, and their roles.
    pub flags: usize,
    /// Messages in flight, and unused capacity.
    pub messages: usize,
    /// The queue of events.
    pub queue: usize,
    /// The counts of all slices.
    pub counts: usize,
}

impl MemoryUse {
    /// What all nodes take while no message is in flight.
    #[must_use]
    pub fn at_rest(&self) -> usize {
        self.nodes + self.disks + self.timers + self.flags
    }

    /// Everything.
    #[must_use]
    pub fn total(&self) -> usize {
        self.at_rest() + self.messages + self.queue + self.counts
    }
}

/// A swarm without its protocol's type.
pub trait DynSwarm {
    /// Runs until the time `until`, or until about `budget` messages and timers are handled.
    fn advance(&mut self, until: Time, budget: u64) -> StopReason;
    /// The present time.
    fn now(&self) -> Time;
    /// How many nodes it has.
    fn count(&self) -> u32;
    /// The counts of all slices so far, with the present one.
    fn slices(&self) -> Vec<SliceCounts>;
    /// The counts of one slice, by its number from 0.
    fn slice(&self, number: usize) -> SliceCounts;
    /// Writes the roles of the nodes from `first` on, or [`DOWN`].
    fn write_roles(&self, first: NodeId, cells: &mut [u8]);
    /// Adds an input, which must not be earlier than [`DynSwarm::now`].
    ///
    /// # Errors
    /// That a swarm cannot apply it.
    fn add_input(&mut self, input: ScheduledInput<ErasedValue>) -> Result<(), &'static str>;
    /// By role: how many nodes that are up have it.
    fn roles(&self) -> [u32; ROLES_MAX];
    /// By kind of message: how many were sent.
    fn sends_by_kind(&self) -> [u64; KINDS_MAX];
    /// How much memory it takes.
    fn heap_bytes(&self) -> MemoryUse;
}

impl<P: Protocol> Swarm<P> {
    /// A swarm in which nothing has happened yet. The inputs are sorted by time, and `slice` is the
    /// length of a cycle, or of the stretch of time for which events are counted together.
    ///
    /// # Errors
    /// That a swarm cannot run this: see the module.
    pub fn new(
        recipe: Recipe<P>,
        inputs: Vec<ScheduledInput<ErasedValue>>,
        time_model: TimeModel,
        slice: Span,
    ) -> Result<Self, &'static str> {
        let info = const { &P::INFO };
        if info.roles.len() > ROLES_MAX || info.messages.len() > KINDS_MAX {
            return Err("the protocol has too many roles or kinds of messages for a swarm");
        }
        let config = recipe.config.clone();
        let clock_rates = recipe.setup.clock_rates.clone();
        Ok(Self(match time_model {
            TimeModel::Cycles => {
                // Cycles are counted by their numbers: each is one unit of time long.
                let state = SwarmEnvironment::new(recipe, inputs, Span(1))?;
                Engine::Cycles(Box::new(Cycles::new(config, state, slice)))
            }
            TimeModel::EventDriven => {
                let state = SwarmEnvironment::new(recipe, inputs, slice)?;
                let mut engine = EventDriven::new(config, state);
                clock_rates.iter().for_each(|(node, rate_ppm)| engine.set_rate(*node, *rate_ppm));
                Engine::EventDriven(Box::new(engine))
            }
        }))
    }

    fn state(&self) -> &SwarmEnvironment<P> {
        match &self.0 {
            Engine::Cycles(engine) => &engine.state,
            Engine::EventDriven(engine) => &engine.state,
        }
    }

    fn state_mut(&mut self) -> &mut SwarmEnvironment<P> {
        match &mut self.0 {
            Engine::Cycles(engine) => &mut engine.state,
            Engine::EventDriven(engine) => &mut engine.state,
        }
    }

    /// The state of a node, if it is up.
    #[must_use]
    pub fn node(&self, id: NodeId) -> Option<&P::Node> {
        let nodes = match &self.0 {
            Engine::Cycles(engine) => &engine.nodes,
            Engine::EventDriven(engine) => &engine.nodes,
        };
        nodes.get(id.index()).filter(|_| self.state().up.has(id))
    }

    /// The disk of a node, up or down.
    #[must_use]
    pub fn disk(&self, id: NodeId) -> &P::Disk {
        &self.state().disks[id.index()]
    }
}

impl<P: Protocol> DynSwarm for Swarm<P> {
    fn advance(&mut self, until: Time, budget: u64) -> StopReason {
        match &mut self.0 {
            Engine::Cycles(engine) => engine.advance(until, budget),
            Engine::EventDriven(engine) => engine.advance(until, budget),
        }
    }

    fn now(&self) -> Time {
        self.state().now
    }

    fn count(&self) -> u32 {
        self.state().count
    }

    fn slices(&self) -> Vec<SliceCounts> {
        self.state().counts.slices()
    }

    fn slice(&self, number: usize) -> SliceCounts {
        self.state().counts.slice(number)
    }

    fn write_roles(&self, first: NodeId, cells: &mut [u8]) {
        for (node, cell) in (first.0..).map(NodeId).zip(cells) {
            *cell = self.node(node).map_or(DOWN, P::role);
        }
    }

    fn add_input(&mut self, input: ScheduledInput<ErasedValue>) -> Result<(), &'static str> {
        check_inputs(std::slice::from_ref(&input))?;
        self.state_mut().add_input(input);
        Ok(())
    }

    fn roles(&self) -> [u32; ROLES_MAX] {
        self.state().counts.current.roles
    }

    fn sends_by_kind(&self) -> [u64; KINDS_MAX] {
        self.state().counts.sends_by_kind
    }

    fn heap_bytes(&self) -> MemoryUse {
        match &self.0 {
            Engine::Cycles(engine) => engine.heap_bytes(),
            Engine::EventDriven(engine) => engine.heap_bytes(),
        }
    }
}

/// What an input does that depends on the time model.
trait InputHandler<P: Protocol> {
    fn state(&mut self) -> &mut SwarmEnvironment<P>;
    /// Crashes a node: it keeps only what is on its disk.
    fn crash(&mut self, node: NodeId);
    /// Starts a node that is down.
    fn restart(&mut self, node: NodeId);
    /// Resumes a node after a pause: it receives what arrived in between.
    fn resume(&mut self, node: NodeId);
    /// Changes the rate of a node's clock.
    fn set_rate(&mut self, node: NodeId, rate_ppm: u32);
    /// Hands a client's request to a node.
    fn handle_request(&mut self, node: NodeId, id: RequestId, request: P::Request);
}

/// A message in flight within a cycle.
#[derive(Clone)]
struct Envelope<M> {
    from: NodeId,
    to: NodeId,
    /// Its sequence number among those that the handler sent.
    ordinal: u16,
    message: M,
}

/// Checks that a swarm can apply these inputs.
///
/// # Errors
/// Why it cannot apply one of them.
pub fn check_inputs<R>(inputs: &[ScheduledInput<R>]) -> Result<(), &'static str> {
    for ScheduledInput { after, input, .. } in inputs {
        if after.is_some() {
            return Err("a swarm numbers no events: an input needs a time");
        }
        match *input {
            Input::Bandwidth { .. } => {
                return Err("the links of a swarm have no bandwidth limit");
            }
            Input::Damage { .. }
            | Input::Load { .. }
            | Input::Members { .. }
            | Input::Timers { .. }
            | Input::Yield { .. }
            | Input::Partner { .. }
            | Input::Ballot { .. }
            | Input::StepByStep => return Err("a swarm does not support this input"),
            Input::Drop { .. }
            | Input::Duplicate { .. }
            | Input::Deliver { .. }
            | Input::Delay { .. }
            | Input::Hold { .. } => {
                return Err("a swarm cannot name single messages");
            }
            Input::Fire { .. } => return Err("a swarm cannot fire single timers"),
            Input::Request { client, timeout, .. } if client.is_some() || timeout.is_some() => {
                return Err("in a swarm clients have neither names nor time-outs");
            }
            Input::Cut { ref groups } if names_clients(groups) => {
                return Err("in a swarm a partition is between nodes: clients have no names");
            }
            Input::Crash { .. }
            | Input::CrashSome { .. }
            | Input::Restart { .. }
            | Input::Pause { .. }
            | Input::Resume { .. }
            | Input::LoseDisk { .. }
            | Input::Clock { .. }
            | Input::Request { .. }
            | Input::Cut { .. }
            | Input::Heal
            | Input::CutLink { .. }
            | Input::HealLink { .. }
            | Input::Loss { .. }
            | Input::Duplication { .. }
            | Input::Latency { .. }
            | Input::Disk { .. }
            | Input::Override(_) => {}
        }
    }
    Ok(())
}
