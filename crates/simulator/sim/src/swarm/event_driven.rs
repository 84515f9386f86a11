//! The engine of event-driven swarms. It plays one instant after the other.
//!
//! The events of an instant pass through these stages ([`Stage`]):
//! 1. On the fast path, messages that their receivers ignore are counted and dropped.
//! 2. A filter finds the nodes that have more than one event at this instant.
//! 3. The events of all other nodes are handled in the order in which the wheel has them, which no
//!    node can observe.
//! 4. The rest is sorted, and handled in the order of a world.
//!
//! A million nodes can have events at one instant, so each stage works in steps, and the caller's
//! budget is checked between them.

use super::chunk_pool::{ChunkList, EMPTY_LIST};
use super::environment::{NODES_PER_STEP, SwarmEnvironment, apply_input};
use super::event_schedule::EventSchedule;
use super::packed_events::{PackedMessage, PackedTimer};
use super::same_node_events::SameNodeEvents;
use super::timing_wheel::{Bucket, EMPTY_BUCKET};
use super::{MemoryUse, StopReason, event_hot_loops};
use crate::network::NetworkConfig;
use crate::queue::QueueEntry;
use faultline_kernel::{NodeId, Protocol, Span, Time};
use std::collections::BTreeSet;

/// How many chunks of messages or timers are handled before the budget is checked.
const CHUNKS_PER_STEP: u32 = 32;
/// Up to so many events, the filter takes all of them in one step.
const SCANNED_MAX: u64 = 128 * CHUNKS_PER_STEP as u64;
/// How many events the filter takes in the time in which one message is handled.
const SCANNED_PER_MESSAGE: u64 = 8;

/// A swarm in continuous time.
pub(super) struct EventDriven<P: Protocol> {
    pub(super) nodes: Vec<P::Node>,
    pub(super) config: P::Config,
    pub(super) state: SwarmEnvironment<P>,
    pub(super) schedule: EventSchedule<P>,
    stage: Stage,
    /// The messages and first timers of this instant.
    bucket: Bucket,
    /// The other events of this instant.
    pub(super) queued: Vec<QueueEntry>,
    /// The events of nodes that have several at this instant.
    pub(super) simultaneous: SameNodeEvents<P::Message>,
    /// Whether this instant takes the fast path.
    fast_path: bool,
    /// Chunks that are being handled; kept so that their memory is used again.
    messages: Vec<Option<PackedMessage<P::Message>>>,
    timers: Vec<PackedTimer>,
    /// The nodes on which an input acts at the instant at which they start.
    pub(super) with_input_at_boot: BTreeSet<NodeId>,
    /// A byte that depends on every prefetched node, so that the compiler keeps the prefetches.
    prefetch_sink: u8,
}

/// What is to be done next at this instant. Lists hold the events that are still to be looked at.
#[derive(Clone, Copy)]
enum Stage {
    /// The instant is over.
    Idle,
    /// Apply the inputs of this time.
    Inputs,
    /// At the first instant: start the nodes, in order.
    Boot,
    /// On the fast path: drop the messages that are ignored.
    SkipIgnored(ChunkList),
    /// Find the nodes with more than one event.
    FindSimultaneous(Bucket),
    /// Handle the events of all other nodes.
    Singles(Bucket),
    /// Handle the events of the nodes with several.
    Simultaneous,
}

impl<P: Protocol> EventDriven<P> {
    pub(super) fn new(config: P::Config, state: SwarmEnvironment<P>) -> Self {
        Self {
            nodes: Vec::with_capacity(state.count as usize),
            config,
            schedule: EventSchedule::new(state.count),
            state,
            // Inputs at time zero are applied before the nodes start.
            stage: Stage::Inputs,
            bucket: EMPTY_BUCKET,
            queued: Vec::new(),
            simultaneous: SameNodeEvents::default(),
            fast_path: false,
            messages: Vec::new(),
            timers: Vec::new(),
            with_input_at_boot: BTreeSet::new(),
            prefetch_sink: 0,
        }
    }

    pub(super) fn advance(&mut self, until: Time, budget: u64) -> StopReason {
        let mut left = budget;
        while left > 0 {
            if matches!(self.stage, Stage::Idle)
                && let Some(reason) = self.next_instant(until)
            {
                return reason;
            }
            left = left.saturating_sub(self.step());
        }
        StopReason::Budget
    }

    /// Goes to the next time at which there is an event or an input, if it is not after `until`.
    fn next_instant(&mut self, until: Time) -> Option<StopReason> {
        let others =
            [self.schedule.queue.peek().map(|entry| entry.time), self.state.next_input_time()];
        let other = others.into_iter().flatten().min();
        let bound = other.map_or(until, |other| other.min(until));
        let next = self.schedule.wheel.next(bound).into_iter().chain(other).min();
        let Some(next) = next else { return Some(StopReason::Quiescent) };
        if next > until {
            self.advance_clock(until);
            return Some(StopReason::Time);
        }
        if !self.advance_clock(next) {
            return Some(StopReason::SliceLimit);
        }
        self.stage = Stage::Inputs;
        None
    }

    /// `false` if the run cannot have another slice.
    fn advance_clock(&mut self, now: Time) -> bool {
        self.state.now = self.state.now.max(now);
        self.state.counts.advance_to(self.state.now)
    }

    /// Plays another part of the instant. Returns its cost in messages handled. A stage with little
    /// to do goes on to the next one at once, so most instants take a single step.
    fn step(&mut self) -> u64 {
        match self.stage {
            Stage::Idle => 0,
            Stage::Inputs => match self.state.next_due_input(self.state.now) {
                Some(due_input) => {
                    apply_input(self, &due_input);
                    self.schedule.save_counters(self.state.now);
                    due_input.cost()
                }
                None => self.take_due(),
            },
            Stage::Boot => self.boot_some(),
            Stage::SkipIgnored(messages) => self.skip_ignored(messages),
            Stage::FindSimultaneous(bucket) => self.find_simultaneous(bucket),
            Stage::Singles(bucket) => self.handle_singles(bucket),
            Stage::Simultaneous => self.handle_simultaneous(),
        }
    }

    fn boot_some(&mut self) -> u64 {
        let started = u32::try_from(self.nodes.len()).expect("there are at most a million nodes");
        if started == 0 {
            self.with_input_at_boot = self.state.nodes_with_input_at_boot();
        }
        let end = started.saturating_add(NODES_PER_STEP).min(self.state.count);
        (started..end).map(NodeId).for_each(|node| self.boot(node));
        if end == self.state.count {
            self.state.booted = true;
            self.stage = Stage::Idle;
        }
        u64::from(end - started)
    }

    /// Takes the events of this instant out of the schedule.
    fn take_due(&mut self) -> u64 {
        if self.nodes.len() < self.state.count as usize {
            self.stage = Stage::Boot;
            return 0;
        }
        let now = self.state.now;
        self.bucket = self.schedule.wheel.take(now);
        while self.schedule.queue.peek().is_some_and(|entry| entry.time <= now) {
            self.queued.extend(self.schedule.queue.pop());
        }
        let Bucket { messages, timers } = self.bucket;
        let due = messages.count as usize + timers.count as usize + self.queued.len();
        self.simultaneous.begin_instant(due);
        self.fast_path = self.allows_fast_path();
        match (due > 1, self.fast_path) {
            (true, true) => {
                let messages = std::mem::replace(&mut self.bucket.messages, EMPTY_LIST);
                self.skip_ignored(messages)
            }
            (true, false) => self.find_simultaneous(self.bucket),
            (false, _) => self.handle_singles(self.bucket),
        }
    }

    /// Whether a handler of this instant needs to look at nothing but its node: all nodes are
    /// running, no link is cut or has settings of its own, writes take no time, no message arrives
    /// at the instant at which it is sent, and no node has done anything at this instant yet.
    fn allows_fast_path(&self) -> bool {
        let NetworkConfig { disk, latency, .. } = self.state.network.config;
        disk.max == Span::ZERO
            && latency.min > Span::ZERO
            && !self.state.network.has_overrides()
            && self.state.fully_connected
            && self.state.all_running()
            && self.schedule.allows_fast_path()
    }

    /// Leaves in the bucket only the messages that are not ignored.
    fn skip_ignored(&mut self, mut messages: ChunkList) -> u64 {
        let Self { config, state, schedule, bucket, messages: chunk, .. } = self;
        let before = messages.count;
        for _ in 0..CHUNKS_PER_STEP {
            event_hot_loops::skip_ignored::<P>(
                config,
                state,
                schedule,
                &mut messages,
                &mut bucket.messages,
                chunk,
            );
        }
        let cost = u64::from(before - messages.count) / SCANNED_PER_MESSAGE;
        if messages.count > 0 {
            self.stage = Stage::SkipIgnored(messages);
            return cost;
        }
        cost + self.find_simultaneous(self.bucket)
    }

    /// Adds events to the filter that finds the nodes with more than one.
    fn find_simultaneous(&mut self, bucket: Bucket) -> u64 {
        let Self { schedule, simultaneous, queued, .. } = self;
        let [part, rest] = match bucket.count() {
            ..=SCANNED_MAX => [bucket, EMPTY_BUCKET],
            _ => schedule.wheel.split(bucket, CHUNKS_PER_STEP),
        };
        event_hot_loops::find_simultaneous(schedule, &mut simultaneous.filter, part);
        if rest.count() > 0 {
            self.stage = Stage::FindSimultaneous(rest);
            return part.count() / SCANNED_PER_MESSAGE;
        }
        for entry in queued {
            // Twice: an event from the queue is always handled in the last stage, and other events
            // of its node must wait for that.
            simultaneous.filter.add(entry.node());
            simultaneous.filter.add(entry.node());
        }
        part.count() / SCANNED_PER_MESSAGE + self.handle_singles(self.bucket)
    }

    /// Handles events of nodes that have no other event at this instant.
    fn handle_singles(&mut self, bucket: Bucket) -> u64 {
        match self.fast_path {
            true => self.handle_singles_as::<true>(bucket),
            false => self.handle_singles_as::<false>(bucket),
        }
    }

    fn handle_singles_as<const FAST: bool>(&mut self, mut bucket: Bucket) -> u64 {
        let Self { nodes, config, state, schedule, simultaneous, messages, timers, .. } = self;
        let before = bucket.count();
        for _ in 0..CHUNKS_PER_STEP {
            if schedule.wheel.messages.take_chunk(&mut bucket.messages, messages) {
                event_hot_loops::deliver::<P, FAST>(
                    nodes,
                    config,
                    state,
                    schedule,
                    simultaneous,
                    messages,
                );
            } else if schedule.wheel.timers.take_chunk(&mut bucket.timers, timers) {
                self.prefetch_sink ^= event_hot_loops::prefetch_nodes::<P>(nodes, schedule, timers);
                event_hot_loops::fire_timers::<P, FAST>(
                    nodes,
                    config,
                    state,
                    schedule,
                    simultaneous,
                    timers,
                );
            } else {
                break;
            }
        }
        let handled = before - bucket.count();
        if handled < before {
            self.stage = Stage::Singles(bucket);
            return handled;
        }
        for (index, entry) in (0..).zip(&self.queued) {
            self.simultaneous.add_entry(entry, index);
        }
        if self.simultaneous.is_empty() {
            self.stage = Stage::Idle;
            return handled;
        }
        self.simultaneous.group_by_node();
        self.stage = Stage::Simultaneous;
        handled + self.handle_simultaneous()
    }

    /// Handles events of nodes that have several at this instant, in the order of a world.
    fn handle_simultaneous(&mut self) -> u64 {
        let mut handled = 0;
        while handled < NODES_PER_STEP as usize {
            let Some(group) = self.simultaneous.next_group() else {
                self.queued.clear();
                self.stage = Stage::Idle;
                break;
            };
            handled += group.len();
            for index in group {
                self.handle_event(self.simultaneous.grouped[index]);
            }
        }
        handled as u64
    }

    pub(super) fn heap_bytes(&self) -> MemoryUse {
        let [messages, timers, wheel] = self.schedule.wheel.heap_bytes();
        let instant = self.messages.capacity() * size_of::<Option<PackedMessage<P::Message>>>()
            + self.timers.capacity() * size_of::<PackedTimer>()
            + self.queued.capacity() * size_of::<QueueEntry>()
            + self.simultaneous.heap_bytes();
        MemoryUse {
            nodes: self.nodes.capacity() * size_of::<P::Node>(),
            timers: self.schedule.timers.heap_bytes(),
            messages,
            queue: timers + wheel + instant + self.schedule.queue.heap_bytes(),
            ..self.state.heap_bytes()
        }
    }
}
