//! The engine of swarms in synchronous cycles. It plays one cycle after the other.
//!
//! A cycle consists of the stages in [`Stage`]. With a million nodes it is played in steps, and the
//! caller's budget is checked between them.

use super::cycle_cx::CycleCx;
use super::cycle_schedule::{CycleSchedule, HeldForPausedNode, Trigger};
use super::environment::{Condition, NODES_PER_STEP, SwarmEnvironment, apply_input};
use super::{Envelope, InputHandler, MemoryUse, SliceCounts, StopReason, cycle_hot_loops};
use faultline_kernel::{NodeId, Protocol, RequestId, Span, SpanRange, Time, TimerName};
use std::collections::VecDeque;

/// How many phases of replies a cycle has. Replies that are left then arrive in the next cycle.
const PHASES_MAX: u64 = 32;
/// How often a request may cause another one. After that, requests wait for the next phase of
/// replies.
const HOPS_MAX: u32 = 32;
/// The size of a block, in words of 64 nodes. The requests that a block sends arrive after its
/// visits: few enough for the processor's cache, and enough to prefetch many receivers at once.
const WORDS_PER_BLOCK: usize = 16;

pub(super) struct Cycles<P: Protocol> {
    pub(super) nodes: Vec<P::Node>,
    config: P::Config,
    pub(super) state: SwarmEnvironment<P>,
    schedule: CycleSchedule<P>,
    /// The messages that are being delivered; kept so that its memory is used again.
    batch: Vec<Envelope<P::Message>>,
    /// Timers that fire in this cycle and are not their node's first, sorted by node, the last one
    /// first.
    other_timers: Vec<(NodeId, u32)>,
    /// How many messages and timers were handled in the whole run.
    handled: u64,
    stage: Stage,
    /// Replies of this phase that are not delivered yet.
    pending: VecDeque<Envelope<P::Message>>,
    /// Timers of this cycle that were set earlier than in the last one, and are not sorted into
    /// `armed` and `other_timers` yet.
    far_timers: Vec<(NodeId, u32)>,
    /// A byte that depends on every prefetched node, so that the compiler keeps the prefetches.
    prefetch_sink: u8,
}

/// What is to be done next in this cycle, in this order.
#[derive(Clone, Copy)]
enum Stage {
    /// The cycle is over.
    Idle,
    /// Apply the inputs since the last cycle.
    Inputs,
    /// In the first cycle: start the nodes, in order.
    Boot,
    /// Deliver the replies for which the last cycle had no phase left.
    LateReplies,
    /// Find the nodes to be visited because of a timer that was set earlier than in the last cycle.
    FarTimers,
    /// Visit the nodes whose timers fire, from this word of 64 nodes on.
    Visits(usize),
    /// Deliver the replies, phase by phase.
    Replies,
}

impl<P: Protocol> Cycles<P> {
    pub(super) fn new(config: P::Config, state: SwarmEnvironment<P>, length: Span) -> Self {
        let mut cycles = Self {
            nodes: Vec::with_capacity(state.count as usize),
            config,
            schedule: CycleSchedule::new(state.count, Span(length.0.max(1))),
            state,
            batch: Vec::new(),
            other_timers: Vec::new(),
            handled: 0,
            stage: Stage::Idle,
            pending: VecDeque::new(),
            far_timers: Vec::new(),
            prefetch_sink: 0,
        };
        cycles.begin(0);
        cycles
    }

    pub(super) fn advance(&mut self, until: Time, budget: u64) -> StopReason {
        let end = self.handled.saturating_add(budget);
        while self.handled < end {
            if !matches!(self.stage, Stage::Idle) {
                let before = self.handled_this_cycle();
                self.step();
                self.handled += self.handled_this_cycle() - before;
                continue;
            }
            let Some(cycle) = self.next() else { return StopReason::Quiescent };
            if cycle.saturating_mul(self.schedule.length.0) > until.0 {
                self.state.now = self.state.now.max(until);
                return StopReason::Time;
            }
            // The number of a cycle is the number of its slice.
            if !self.state.counts.advance_to(Time(cycle.saturating_add(1))) {
                return StopReason::SliceLimit;
            }
            self.begin(cycle);
        }
        StopReason::Budget
    }

    fn handled_this_cycle(&self) -> u64 {
        let SliceCounts { timers, deliveries, .. } = self.state.counts.current;
        u64::from(timers) + u64::from(deliveries)
    }

    /// The next cycle with an event or an input.
    fn next(&self) -> Option<u64> {
        let next = self.schedule.cycle + 1;
        if !self.schedule.replies.is_empty() || !self.schedule.armed_next.is_empty() {
            return Some(next);
        }
        let far_timers = self.schedule.far_timers.keys().next().copied();
        let input = self.state.next_input_time().map(|at| at.0.div_ceil(self.schedule.length.0));
        far_timers.into_iter().chain(input).min().map(|cycle| cycle.max(next))
    }

    fn begin(&mut self, cycle: u64) {
        self.state.now = Time(cycle.saturating_mul(self.schedule.length.0));
        self.schedule.begin(cycle, self.state.seed);
        std::mem::swap(&mut self.schedule.armed, &mut self.schedule.armed_next);
        self.take_replies();
        // Messages have no latency, so none is drawn.
        self.state.network.config.latency = SpanRange::default();
        self.stage = Stage::Inputs;
    }

    /// Plays another part of the cycle.
    fn step(&mut self) {
        match self.stage {
            Stage::Idle => {}
            Stage::Inputs => match self.state.next_due_input(self.state.now) {
                Some(due_input) => {
                    apply_input(self, &due_input);
                    self.state.network.config.latency = SpanRange::default();
                    self.deliver_requests();
                    self.handled += due_input.cost();
                }
                None => self.stage = Stage::Boot,
            },
            Stage::Boot => self.boot_some(),
            Stage::LateReplies if !self.pending.is_empty() => self.deliver_pending(),
            Stage::LateReplies => {
                self.deliver_requests();
                self.far_timers =
                    self.schedule.far_timers.remove(&self.schedule.cycle).unwrap_or_default();
                self.stage = Stage::FarTimers;
            }
            Stage::FarTimers => self.arm_far_timers(),
            Stage::Visits(word) => self.visit_words(word),
            Stage::Replies => self.deliver_replies(),
        }
    }

    fn boot_some(&mut self) {
        let started = u32::try_from(self.nodes.len()).expect("there are at most a million nodes");
        let end = started.saturating_add(NODES_PER_STEP).min(self.state.count);
        (started..end).map(NodeId).for_each(|node| self.boot(node));
        self.handled += u64::from(end - started);
        if end == self.state.count {
            let is_first_cycle = !std::mem::replace(&mut self.state.booted, true);
            self.stage = if is_first_cycle { Stage::Inputs } else { Stage::LateReplies };
        }
    }

    fn arm_far_timers(&mut self) {
        let rest = self.far_timers.len().saturating_sub(NODES_PER_STEP as usize);
        for timer in self.far_timers.drain(rest..) {
            self.handled += 1;
            let (node, key) = timer;
            match self.schedule.take_if_due(timer) {
                true if key == 0 => self.schedule.armed.insert(node),
                true => self.other_timers.push(timer),
                false => {}
            }
        }
        if rest == 0 {
            self.other_timers.sort_unstable_by(|one, other| other.cmp(one));
            self.stage = Stage::Visits(0);
        }
    }

    /// Delivers more replies of this phase, or begins the next one.
    fn deliver_replies(&mut self) {
        if self.pending.is_empty() {
            self.deliver_requests();
            if self.schedule.replies.is_empty() || self.schedule.phase >= PHASES_MAX {
                self.stage = Stage::Idle;
                return;
            }
            self.schedule.phase += 1;
            self.take_replies();
        }
        self.deliver_pending();
    }

    /// Makes the replies that wait for the next phase those of the present one.
    fn take_replies(&mut self) {
        let empty = Vec::from(std::mem::take(&mut self.pending));
        self.pending = std::mem::replace(&mut self.schedule.replies, empty).into();
    }

    fn deliver_pending(&mut self) {
        let count = self.pending.len().min(NODES_PER_STEP as usize);
        let mut batch = std::mem::take(&mut self.batch);
        batch.extend(self.pending.drain(..count));
        self.batch = self.deliver_all(batch);
    }

    /// Visits the nodes of one block whose timers fire, in order, and delivers the requests they
    /// send.
    fn visit_words(&mut self, first: usize) {
        let words = self.schedule.armed.0.len();
        let end = (first + WORDS_PER_BLOCK).min(words);
        for word in first..end {
            let armed = std::mem::take(&mut self.schedule.armed.0[word]);
            self.visit_word(word, armed);
        }
        // Skipping a block takes time too.
        self.handled += 1;
        self.stage = Stage::Visits(end);
        if end == words {
            self.fire_other_timers(NodeId(u32::MAX));
            self.stage = Stage::Replies;
        }
        self.deliver_requests();
    }

    /// Visits those of 64 nodes whose bits are set.
    fn visit_word(&mut self, word: usize, armed: u64) {
        let first = u32::try_from(word * 64).expect("there are at most a million nodes");
        let Self { nodes, config, state, schedule, .. } = self;
        if armed == 0 {
            return;
        }
        let nodes = &mut nodes[word * 64..];
        if !self.other_timers.is_empty() {
            return self.visit_one_by_one(word, armed);
        }
        if state.is_fault_free() {
            cycle_hot_loops::fire_timers::<P, true>(nodes, config, state, schedule, first, armed);
        } else {
            cycle_hot_loops::fire_timers::<P, false>(nodes, config, state, schedule, first, armed);
        }
    }

    /// The same if other timers fire too: those of a node come before its visit.
    fn visit_one_by_one(&mut self, word: usize, mut armed: u64) {
        let first = u32::try_from(word * 64).expect("there are at most a million nodes");
        while armed != 0 {
            let bit = armed.isolate_lowest_one();
            armed ^= bit;
            self.fire_other_timers(NodeId(first + bit.trailing_zeros()));
            let Self { nodes, config, state, schedule, .. } = self;
            let nodes = &mut nodes[word * 64..];
            cycle_hot_loops::fire_timers::<P, false>(nodes, config, state, schedule, first, bit);
        }
    }

    /// Fires the other timers of the nodes before `end`.
    fn fire_other_timers(&mut self, end: NodeId) {
        while let Some((me, key)) = self.other_timers.pop_if(|(node, _)| *node < end) {
            match self.state.condition(me) {
                Condition::Up => {
                    self.state.counts.current.timers += 1;
                    let (timer, trigger) = (P::Timer::from_key(key), Trigger::Timer(key));
                    self.handle(me, trigger, |node, cx| P::on_timer(node, timer, cx));
                }
                Condition::Paused => self.schedule.set_far_timer(me, key, self.schedule.cycle + 1),
                Condition::Down => {}
            }
        }
    }

    /// Delivers the requests in flight, and those that they cause.
    fn deliver_requests(&mut self) {
        for _ in 0..HOPS_MAX {
            if self.schedule.requests.is_empty() {
                return;
            }
            let empty = std::mem::take(&mut self.batch);
            let batch = std::mem::replace(&mut self.schedule.requests, empty);
            self.batch = self.deliver_all(batch);
        }
        let CycleSchedule { requests, replies, .. } = &mut self.schedule;
        replies.append(requests);
    }

    /// Delivers messages in order, and returns the empty vector.
    fn deliver_all(&mut self, mut batch: Vec<Envelope<P::Message>>) -> Vec<Envelope<P::Message>> {
        let Self { nodes, config, state, schedule, .. } = self;
        self.prefetch_sink ^= if state.is_fault_free() {
            cycle_hot_loops::deliver::<P, true>(nodes, config, state, schedule, &batch)
        } else {
            cycle_hot_loops::deliver::<P, false>(nodes, config, state, schedule, &batch)
        };
        batch.clear();
        batch
    }

    /// Runs a handler outside the hot loops, for a node that is up.
    fn handle(
        &mut self,
        me: NodeId,
        trigger: Trigger<'_, P::Message>,
        handler: impl FnOnce(&mut P::Node, &mut CycleCx<'_, P, false, false>),
    ) {
        let Self { nodes, config, state, schedule, .. } = self;
        let node = &mut nodes[me.index()];
        let before = P::role(node);
        handler(
            node,
            &mut CycleCx::new((me, trigger), schedule.choices, config, &mut *state, schedule),
        );
        state.record_role_change(me, before, P::role(node));
    }

    fn boot(&mut self, me: NodeId) {
        let Self { nodes, config, state, schedule, .. } = self;
        let (disk, member) = (state.disks[me.index()].clone(), state.member(me));
        let cause = (me, Trigger::Boot);
        let choices = schedule.choices;
        let mut cx = CycleCx::<P, false, false>::new(cause, choices, config, &mut *state, schedule);
        let node = P::boot(&disk, &member, &mut cx);
        state.mark_up(me, P::role(&node));
        match nodes.get_mut(me.index()) {
            Some(previous) => *previous = node,
            None => nodes.push(node),
        }
    }

    pub(super) fn heap_bytes(&self) -> MemoryUse {
        let messages = size_of::<Envelope<P::Message>>();
        let replies = self.schedule.replies.capacity() + self.pending.capacity();
        let requests = self.schedule.requests.capacity() + self.batch.capacity();
        MemoryUse {
            nodes: self.nodes.capacity() * size_of::<P::Node>(),
            timers: self.schedule.timer_heap_bytes(),
            messages: (replies + requests) * messages,
            ..self.state.heap_bytes()
        }
    }
}

impl<P: Protocol> InputHandler<P> for Cycles<P> {
    fn state(&mut self) -> &mut SwarmEnvironment<P> {
        &mut self.state
    }

    fn crash(&mut self, node: NodeId) {
        self.state.mark_down(node);
        self.schedule.cancel_all_timers(node);
        for held in self.schedule.release(node) {
            self.state.counts.current.losses +=
                u32::from(matches!(held, HeldForPausedNode::Envelope(_)));
        }
    }

    fn restart(&mut self, node: NodeId) {
        // A node that has not started yet will start in this cycle anyway.
        if node.index() < self.nodes.len() {
            self.boot(node);
        }
    }

    fn resume(&mut self, node: NodeId) {
        for held in self.schedule.release(node) {
            match held {
                HeldForPausedNode::Envelope(envelope) => {
                    self.deliver_all(vec![envelope]);
                }
                HeldForPausedNode::Request(id, request) => self.handle_request(node, id, request),
            }
        }
    }

    fn set_rate(&mut self, _node: NodeId, _rate_ppm: u32) {}

    fn handle_request(&mut self, node: NodeId, id: RequestId, request: P::Request) {
        match self.state.condition(node) {
            Condition::Up => {
                self.handle(node, Trigger::Request(id), |node, cx| {
                    P::on_request(node, id, request, cx);
                });
            }
            Condition::Paused => self.schedule.hold(node, HeldForPausedNode::Request(id, request)),
            Condition::Down => {}
        }
    }
}
