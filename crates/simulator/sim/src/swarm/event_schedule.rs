//! What is still to come in an event-driven swarm, and what each node did at this instant so far.
//!
//! Nearly all messages and timers are in the timing wheel. The rest is in maps that are empty in
//! most runs: writes that take time, clocks that run fast or slow, what waits for paused nodes.

use super::environment::SwarmEnvironment;
use super::event_timers::Timers;
use super::receiver_ordinals::ReceiverOrdinals;
use super::timing_wheel::TimingWheel;
use crate::clock::Clock;
use crate::queue::{EntryKind, Queue, QueueEntry};
use faultline_kernel::{KeyedRng, NodeId, Protocol, RequestId, RngPurpose, Time};
use std::collections::{BTreeMap, VecDeque};

/// All events to come, and the bookkeeping of the nodes that they are for.
pub(super) struct EventSchedule<P: Protocol> {
    pub(super) wheel: TimingWheel<P::Message>,
    pub(super) timers: Timers,
    /// Events that are not in the wheel: writes that end, requests, and the timers that
    /// [`Timers`] keeps in its map.
    pub(super) queue: Queue,
    /// Requests that waited for a paused node; the queue has an entry for each.
    pub(super) released_requests: BTreeMap<RequestId, P::Request>,
    /// Of nodes with writes that are not durable yet.
    pub(super) outboxes: BTreeMap<NodeId, SwarmDiskQueue<P>>,
    /// How often each node has crashed.
    epochs: BTreeMap<NodeId, u32>,
    pub(super) clocks: BTreeMap<NodeId, SkewedClock>,
    /// What arrived for nodes that are paused.
    held: BTreeMap<NodeId, Vec<HeldForPausedNode<P>>>,
    pub(super) instant: NodeCounters,
    /// What the running handler has sent so far. All of it leaves when the handler ends, so that
    /// the part of the random keys that depends on the sender is computed once.
    pub(super) outgoing: Vec<(NodeId, P::Message)>,
    /// What the node whose handler runs has sent to itself.
    pub(super) to_itself: VecDeque<P::Message>,
    /// Counters of the nodes on which an input acted at this instant.
    saved_counters: BTreeMap<NodeId, NodeCounters>,
}

/// Something that waits for a paused node.
pub(super) enum HeldForPausedNode<P: Protocol> {
    /// A message and its sender.
    Message(NodeId, P::Message),
    /// The end of a write, with the epoch in which it began.
    Disk(u64),
    Request(RequestId, P::Request),
}

/// What a node wrote and sent since its last durable write, in order: a message may depend on the
/// writes before it, so it waits for them.
pub(super) struct SwarmDiskQueue<P: Protocol> {
    /// How many items at the front the disk is writing now.
    pub(super) writing: usize,
    pub(super) waiting: VecDeque<SwarmDiskQueueItem<P>>,
}

pub(super) enum SwarmDiskQueueItem<P: Protocol> {
    Write(P::Write),
    Message(NodeId, P::Message),
    /// An answer to a client. A swarm has no clients that listen, but the order of writes and
    /// answers decides how many writes the disk takes at a time.
    Answer,
}

/// The clock of a node that runs fast or slow. Such a clock can show the same time at several
/// instants, and the draws at one local time are numbered on.
pub(super) struct SkewedClock {
    pub(super) clock: Clock,
    /// The local time at which the node last ran a handler, and how often it drew at that time.
    drawn_at: Time,
    draws: u64,
}

/// What a node has done at one instant. Random keys contain these numbers, so that equal draws of
/// one instant differ.
#[derive(Clone)]
pub(super) struct NodeCounters {
    node: NodeId,
    at: Time,
    /// The instant by the clock of the node.
    pub(super) local_now: Time,
    pub(super) draws: u64,
    writes: u64,
    pub(super) send_ordinals: ReceiverOrdinals,
}

const NO_NODE: NodeId = NodeId(u32::MAX);

impl<P: Protocol> EventSchedule<P> {
    pub(super) fn new(nodes: u32) -> Self {
        let instant = NodeCounters {
            node: NO_NODE,
            at: Time::ZERO,
            local_now: Time::ZERO,
            draws: 0,
            writes: 0,
            send_ordinals: ReceiverOrdinals::default(),
        };
        Self {
            wheel: TimingWheel::new(),
            timers: Timers::new(nodes),
            queue: Queue::default(),
            released_requests: BTreeMap::new(),
            outboxes: BTreeMap::new(),
            epochs: BTreeMap::new(),
            clocks: BTreeMap::new(),
            held: BTreeMap::new(),
            instant,
            outgoing: Vec::new(),
            to_itself: VecDeque::new(),
            saved_counters: BTreeMap::new(),
        }
    }

    /// Sets the counters to those of a node at this instant: all handlers that a node runs at one
    /// instant share them.
    #[inline(always)]
    pub(super) fn begin_handler(&mut self, node: NodeId, now: Time) {
        let instant = &mut self.instant;
        if instant.node == node && instant.at == now {
            return;
        }
        (instant.node, instant.at, instant.local_now) = (node, now, now);
        (instant.draws, instant.writes) = (0, 0);
        instant.send_ordinals.clear();
        if !self.saved_counters.is_empty() || !self.clocks.is_empty() {
            self.begin_handler_slow(node, now);
        }
    }

    #[cold]
    fn begin_handler_slow(&mut self, node: NodeId, now: Time) {
        match self.saved_counters.remove(&node) {
            Some(instant) if instant.at == now => self.instant = instant,
            _ => self.saved_counters.retain(|_, instant| instant.at == now),
        }
        if let Some(SkewedClock { clock, drawn_at, draws }) = self.clocks.get(&node) {
            self.instant.local_now = clock.local(now);
            self.instant.draws = if *drawn_at == self.instant.local_now { *draws } else { 0 };
        }
    }

    /// Keeps the counters of the node on which an input just acted: events of this instant may
    /// still follow for it, after handlers of other nodes.
    pub(super) fn save_counters(&mut self, now: Time) {
        if self.instant.node != NO_NODE && self.instant.at == now {
            let instant = NodeCounters {
                send_ordinals: std::mem::take(&mut self.instant.send_ordinals),
                ..self.instant.clone()
            };
            self.saved_counters.insert(instant.node, instant);
            self.instant.node = NO_NODE;
        }
    }

    #[inline(always)]
    pub(super) fn end_handler(&mut self, node: NodeId, state: &mut SwarmEnvironment<P>) {
        if !self.outgoing.is_empty() {
            self.send_outgoing::<false>(node, state);
        }
        if !self.outboxes.is_empty() || !self.clocks.is_empty() {
            self.end_handler_slow(node, state);
        }
    }

    #[cold]
    fn end_handler_slow(&mut self, node: NodeId, state: &mut SwarmEnvironment<P>) {
        self.begin_write(node, state);
        if let Some(skewed) = self.clocks.get_mut(&node) {
            (skewed.drawn_at, skewed.draws) = (self.instant.local_now, self.instant.draws);
        }
    }

    /// Lets an idle disk begin with the writes at the front of the outbox.
    fn begin_write(&mut self, node: NodeId, state: &mut SwarmEnvironment<P>) {
        let Some(outbox) = self.outboxes.get_mut(&node).filter(|outbox| outbox.writing == 0) else {
            return;
        };
        let is_write =
            |waiting: &&SwarmDiskQueueItem<P>| matches!(waiting, SwarmDiskQueueItem::Write(_));
        outbox.writing = outbox.waiting.iter().take_while(is_write).count();
        let circumstances = [u64::from(node.0), state.now.0, self.instant.writes];
        self.instant.writes += 1;
        let mut rng = KeyedRng::new(state.seed, RngPurpose::Disk, &circumstances);
        let done = state.now + rng.span(state.network.disk(node));
        let epoch = u64::from(self.epoch(node));
        self.queue.push(QueueEntry::new(EntryKind::Disk, done, node, 0, epoch));
    }

    pub(super) fn epoch(&self, node: NodeId) -> u32 {
        self.epochs.get(&node).copied().unwrap_or(0)
    }

    pub(super) fn hold(&mut self, node: NodeId, held: HeldForPausedNode<P>) {
        self.held.entry(node).or_default().push(held);
    }

    pub(super) fn crash(&mut self, node: NodeId, now: Time) {
        self.timers.take(node, now);
        self.outboxes.remove(&node);
        *self.epochs.entry(node).or_default() += 1;
        self.release(node, now);
    }

    pub(super) fn resume(&mut self, node: NodeId, now: Time) {
        for (key, deadline) in self.timers.take(node, now) {
            let Self { timers, wheel, queue, .. } = self;
            timers.set(wheel, queue, (node, key), now, deadline.max(now));
        }
        self.release(node, now);
    }

    /// Schedules for now what arrived for a node while it was paused.
    fn release(&mut self, node: NodeId, now: Time) {
        for held in self.held.remove(&node).unwrap_or_default() {
            match held {
                HeldForPausedNode::Message(from, message) => {
                    self.wheel.push_message(now, from, node, message);
                }
                HeldForPausedNode::Disk(epoch) => {
                    self.queue.push(QueueEntry::new(EntryKind::Disk, now, node, 0, epoch))
                }
                HeldForPausedNode::Request(id, request) => {
                    self.released_requests.insert(id, request);
                    self.queue.push(QueueEntry::new(EntryKind::Request, now, node, id.0, 1));
                }
            }
        }
    }

    /// Changes the rate of a node's clock. Timers end when the clock has run for what was left.
    pub(super) fn set_rate(&mut self, node: NodeId, now: Time, rate_ppm: u32) {
        let exact = SkewedClock { clock: Clock::default(), drawn_at: Time(u64::MAX), draws: 0 };
        let skewed = self.clocks.entry(node).or_insert(exact);
        let before = skewed.clock;
        skewed.clock.set_rate(now, rate_ppm);
        let clock = skewed.clock;
        for (key, deadline) in self.timers.take(node, now) {
            let left = before.local(deadline).since(before.local(now));
            let deadline = if deadline > now { now + clock.real(left) } else { deadline.max(now) };
            let Self { timers, wheel, queue, .. } = self;
            timers.set(wheel, queue, (node, key), now, deadline);
        }
    }

    /// Whether the counters of a node are certainly zero when its first handler of an instant runs,
    /// and no write waits: no clock is skewed, no disk is busy, and no input acted at this instant.
    pub(super) fn allows_fast_path(&self) -> bool {
        self.saved_counters.is_empty() && self.clocks.is_empty() && self.outboxes.is_empty()
    }
}
