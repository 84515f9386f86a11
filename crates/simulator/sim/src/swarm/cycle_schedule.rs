//! What is still to come in a swarm in cycles: timers, requests and replies.

use super::Envelope;
use super::cycle_cx::first_word;
use super::environment::{Condition, SwarmEnvironment};
use super::node_bits::BitSet;
use crate::network::FateKeys;
use faultline_kernel::{
    ExchangeRole, NodeId, Protocol, ProtocolMessage, RequestId, RngKeyPrefix, RngPurpose, Span,
};
use std::collections::BTreeMap;

/// All timers and messages to come.
///
/// The *first timer* of a node is the one with the key 0. Most protocols for swarms have no other,
/// and set it for the next cycle: that takes one bit.
pub(super) struct CycleSchedule<P: Protocol> {
    pub(super) cycle: u64,
    pub(super) length: Span,
    /// Twice the length: a shorter timer fires in the next cycle.
    two_cycles: Span,
    /// How many phases of replies there were in this cycle.
    pub(super) phase: u64,
    /// The nodes that are still to be visited in this cycle, because their first timer fires.
    pub(super) armed: BitSet,
    /// Those whose first timer fires in the next cycle.
    pub(super) armed_next: BitSet,
    /// The cycles in which all other timers fire, by node and key.
    timer_cycles: BTreeMap<(NodeId, u32), u64>,
    /// The same timers by cycle. An entry is stale if `timer_cycles` has another cycle for its
    /// timer.
    pub(super) far_timers: BTreeMap<u64, Vec<(NodeId, u32)>>,
    /// Requests in flight. They arrive before the next block of nodes is visited.
    pub(super) requests: Vec<Envelope<P::Message>>,
    /// Replies in flight. They arrive in the next phase.
    pub(super) replies: Vec<Envelope<P::Message>>,
    /// What arrived for nodes that are paused.
    held: BTreeMap<NodeId, Vec<HeldForPausedNode<P>>>,
    /// The random keys of this cycle: for the fates of messages, for choices and for spans.
    fate_keys: FateKeys,
    pub(super) choices: RngKeyPrefix,
    pub(super) spans: RngKeyPrefix,
}

/// Something that waits for a paused node.
pub(super) enum HeldForPausedNode<P: Protocol> {
    Envelope(Envelope<P::Message>),
    Request(RequestId, P::Request),
}

/// Why a handler runs, if it does not run in a visit.
pub(super) enum Trigger<'a, M> {
    Message { phase: u64, envelope: &'a Envelope<M> },
    Request(RequestId),
    Timer(u32),
    Boot,
}

impl<M> Trigger<'_, M> {
    /// A number that no other trigger of the same node has in this cycle.
    #[inline]
    pub(super) fn trigger_key(&self) -> u64 {
        match *self {
            Self::Message { phase, envelope } => {
                phase << 48 | u64::from(envelope.from.0) << 16 | u64::from(envelope.ordinal)
            }
            Self::Request(id) => 1 << 60 | u64::from(id.0),
            Self::Timer(key) => 2 << 60 | u64::from(key),
            Self::Boot => 3 << 60,
        }
    }
}

/// Marks the sequence number of a duplicate that the network made.
pub(super) const COPY_FLAG: u16 = 1 << 15;

impl<P: Protocol> CycleSchedule<P> {
    pub(super) fn new(nodes: u32, length: Span) -> Self {
        let key = RngKeyPrefix::new(0, RngPurpose::Choose);
        Self {
            cycle: 0,
            length,
            two_cycles: Span(length.0.saturating_mul(2)),
            phase: 0,
            armed: BitSet::new(nodes),
            armed_next: BitSet::new(nodes),
            timer_cycles: BTreeMap::new(),
            far_timers: BTreeMap::new(),
            requests: Vec::new(),
            replies: Vec::new(),
            held: BTreeMap::new(),
            fate_keys: FateKeys::new(0),
            choices: key,
            spans: key,
        }
    }

    pub(super) fn begin(&mut self, cycle: u64, seed: u64) {
        (self.cycle, self.phase) = (cycle, 0);
        self.fate_keys = FateKeys::new(seed).with(cycle);
        self.choices = RngKeyPrefix::new(seed, RngPurpose::Choose).with(cycle);
        self.spans = RngKeyPrefix::new(seed, RngPurpose::Span).with(cycle);
    }

    /// Whether a timer from `far_timers` is still set for this cycle. It no longer is afterwards.
    pub(super) fn take_if_due(&mut self, timer: (NodeId, u32)) -> bool {
        let is_due = self.timer_cycles.get(&timer) == Some(&self.cycle);
        if is_due {
            self.timer_cycles.remove(&timer);
        }
        is_due
    }

    #[cold]
    pub(super) fn set_far_timer(&mut self, node: NodeId, key: u32, cycle: u64) {
        if self.timer_cycles.insert((node, key), cycle) != Some(cycle) {
            self.far_timers.entry(cycle).or_default().push((node, key));
        }
    }

    /// In how many cycles a timer fires.
    #[inline(always)]
    pub(super) fn cycles_until(&self, after: Span) -> u64 {
        // Most timers are shorter than two cycles, and a division would take longer than a random
        // draw.
        if after < self.two_cycles { 1 } else { after.0 / self.length.0 }
    }

    #[inline(never)]
    pub(super) fn set_timer(&mut self, node: NodeId, key: u32, after: Span) {
        let cycles_until = self.cycles_until(after);
        if key == 0 {
            self.armed.remove(node);
            if !self.timer_cycles.is_empty() {
                self.timer_cycles.remove(&(node, 0));
            }
            if cycles_until == 1 {
                self.armed_next.insert(node);
                return;
            }
            self.armed_next.remove(node);
        }
        self.set_far_timer(node, key, self.cycle.saturating_add(cycles_until));
    }

    pub(super) fn cancel_timer(&mut self, node: NodeId, key: u32) {
        if key == 0 {
            self.armed.remove(node);
            self.armed_next.remove(node);
        }
        self.timer_cycles.remove(&(node, key));
    }

    pub(super) fn cancel_all_timers(&mut self, node: NodeId) {
        self.cancel_timer(node, 0);
        let keys = self.timer_cycles.range((node, 0)..=(node, u32::MAX)).map(|(timer, _)| *timer);
        for timer in keys.collect::<Vec<_>>() {
            self.timer_cycles.remove(&timer);
        }
    }

    /// Keeps a message for a paused node, or counts it as lost if the node is down.
    #[cold]
    pub(super) fn hold_or_lose(
        &mut self,
        state: &mut SwarmEnvironment<P>,
        envelope: Envelope<P::Message>,
    ) {
        if state.condition(envelope.to) == Condition::Paused {
            self.hold(envelope.to, HeldForPausedNode::Envelope(envelope));
        } else {
            state.counts.current.losses += 1;
        }
    }

    pub(super) fn hold(&mut self, node: NodeId, held: HeldForPausedNode<P>) {
        self.held.entry(node).or_default().push(held);
    }

    /// Takes out what arrived for a node while it was paused.
    pub(super) fn release(&mut self, node: NodeId) -> Vec<HeldForPausedNode<P>> {
        self.held.remove(&node).unwrap_or_default()
    }

    pub(super) fn timer_heap_bytes(&self) -> usize {
        let other = size_of::<((NodeId, u32), u64)>() + size_of::<(NodeId, u32)>();
        self.armed.heap_bytes() + self.armed_next.heap_bytes() + self.timer_cycles.len() * other
    }
}

impl<P: Protocol> CycleSchedule<P> {
    #[inline(always)]
    pub(super) fn enqueue(&mut self, kind: u8, envelope: Envelope<P::Message>) {
        match const { &P::INFO }.messages[usize::from(kind)].exchange_role {
            ExchangeRole::Request => self.requests.push(envelope),
            ExchangeRole::Reply | ExchangeRole::Refusal => self.replies.push(envelope),
        }
    }

    /// Like [`CycleSchedule::enqueue`], and not inlined: for the second message of a handler and
    /// later ones, which are rare in the loop over all visits.
    #[inline(never)]
    pub(super) fn enqueue_more(
        &mut self,
        kind: u8,
        from: NodeId,
        to: NodeId,
        ordinal: u16,
        message: P::Message,
    ) {
        self.enqueue(kind, Envelope { from, to, ordinal, message });
    }

    /// Like [`CycleSchedule::enqueue`], where a message may be lost or duplicated. Its arguments
    /// are not an [`Envelope`], because the caller would have to write that to memory even where it
    /// calls another of these functions.
    #[inline(never)]
    pub(super) fn enqueue_unreliable<const VISIT: bool>(
        &mut self,
        state: &mut SwarmEnvironment<P>,
        trigger_key: u64,
        from: NodeId,
        to: NodeId,
        ordinal: u16,
        message: P::Message,
    ) {
        if from == to {
            return self.enqueue_more(message.kind(), from, to, ordinal, message);
        }
        let fate_keys = &self.fate_keys;
        let (config, loss) = state.config_for(from, to);
        let fate = config.fate(loss, |purpose| {
            let (key, ordinal) = (fate_keys.key(purpose), u64::from(ordinal));
            if VISIT {
                return key.rng().skip(first_word(from) + ordinal);
            }
            key.with(from.0.into()).with(trigger_key).rng().skip(ordinal)
        });
        let lost = fate.lost || state.network.is_cut(from, to);
        let copies = u32::from(fate.copy.is_some());
        state.counts.current.copies += copies;
        if lost {
            state.counts.current.losses += 1 + copies;
            return;
        }
        let kind = message.kind();
        if fate.copy.is_some() {
            let (ordinal, message) = (ordinal | COPY_FLAG, message.clone());
            self.enqueue(kind, Envelope { from, to, ordinal, message });
        }
        self.enqueue(kind, Envelope { from, to, ordinal, message });
    }
}
