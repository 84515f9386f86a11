//! What a handler of an event-driven swarm can do.

use super::environment::SwarmEnvironment;
use super::event_schedule::{EventSchedule, NodeCounters, SwarmDiskQueue, SwarmDiskQueueItem};
use crate::step::TO_ITSELF_MAX;
use faultline_kernel::{
    Cx, KeyedRng, NodeId, NodeSpec, Note, Protocol, ProtocolMessage, RequestId, RngKeyPrefix, Span,
    SpanRange, Time, TimerName,
};
use std::collections::VecDeque;

/// The context of a handler. It is `FAST` if the node has no other event at this instant and
/// [`EventSchedule::allows_fast_path`] holds: then its counters begin at zero and need not be kept.
pub(super) struct EventCx<'a, P: Protocol, const FAST: bool> {
    me: NodeId,
    local_now: Time,
    /// How often the node has drawn at this instant.
    draws: u64,
    /// The key for [`Cx::choose`], computed when it is first needed.
    choices: Option<RngKeyPrefix>,
    config: &'a P::Config,
    state: &'a mut SwarmEnvironment<P>,
    schedule: &'a mut EventSchedule<P>,
}

impl<'a, P: Protocol, const FAST: bool> EventCx<'a, P, FAST> {
    #[inline(always)]
    pub(super) fn begin(
        me: NodeId,
        config: &'a P::Config,
        state: &'a mut SwarmEnvironment<P>,
        schedule: &'a mut EventSchedule<P>,
    ) -> Self {
        let now = state.now;
        if FAST {
            return Self { me, local_now: now, draws: 0, choices: None, config, state, schedule };
        }
        schedule.begin_handler(me, now);
        let NodeCounters { local_now, draws, .. } = schedule.instant;
        Self { me, local_now, draws, choices: None, config, state, schedule }
    }

    /// Ends the handler: the node receives what it has sent to itself, and the other messages
    /// leave.
    #[inline(always)]
    pub(super) fn end(mut self, node: &mut P::Node) {
        if !self.schedule.to_itself.is_empty() {
            self.receive_from_itself(node);
        }
        let Self { me, draws, state, schedule, .. } = self;
        if !FAST {
            schedule.instant.draws = draws;
            schedule.end_handler(me, state);
        } else if !schedule.outgoing.is_empty() {
            schedule.send_outgoing::<true>(me, state);
        }
    }
}

impl<P: Protocol, const FAST: bool> EventCx<'_, P, FAST> {
    #[cold]
    fn receive_from_itself(&mut self, node: &mut P::Node) {
        for received in 0.. {
            let Some(message) = self.schedule.to_itself.pop_front() else { return };
            assert!(
                received < TO_ITSELF_MAX,
                "{}: a node sends itself messages without end",
                P::INFO.id
            );
            self.state.count_send(message.kind());
            self.state.counts.current.deliveries += 1;
            P::on_message(node, self.me, message, self);
        }
    }

    #[inline(always)]
    fn post(&mut self, to: NodeId, message: P::Message) {
        if to == self.me {
            self.schedule.to_itself.push_back(message);
        } else {
            self.schedule.outgoing.push((to, message));
        }
    }

    /// Makes the writes durable with which the disk was busy. The messages behind them leave, up to
    /// the next write.
    pub(super) fn complete_writes(&mut self) {
        let Some(mut outbox) = self.schedule.outboxes.remove(&self.me) else { return };
        for waiting in outbox.waiting.drain(..outbox.writing) {
            if let SwarmDiskQueueItem::Write(write) = waiting {
                P::write(&mut self.state.disks[self.me.index()], write);
            }
        }
        outbox.writing = 0;
        while let Some(next) = outbox.waiting.pop_front() {
            match next {
                SwarmDiskQueueItem::Message(to, message) => self.post(to, message),
                SwarmDiskQueueItem::Answer => {}
                SwarmDiskQueueItem::Write(_) => {
                    outbox.waiting.push_front(next);
                    self.schedule.outboxes.insert(self.me, outbox);
                    return;
                }
            }
        }
    }

    fn defer(&mut self, item: SwarmDiskQueueItem<P>) {
        let empty = || SwarmDiskQueue { writing: 0, waiting: VecDeque::new() };
        let outbox = self.schedule.outboxes.entry(self.me).or_insert_with(empty);
        outbox.waiting.push_back(item);
    }

    /// Whether writes of this node are not durable yet, so that what it does now must wait for
    /// them.
    #[inline]
    fn must_defer(&self) -> bool {
        !FAST && !self.schedule.outboxes.is_empty() && self.schedule.outboxes.contains_key(&self.me)
    }

    #[inline(always)]
    fn rng(&mut self, key: RngKeyPrefix) -> KeyedRng {
        let ordinal = self.draws;
        self.draws += 1;
        key.nth(ordinal, self.state.rng_version)
    }

    #[inline(always)]
    fn key(&self, purpose: RngKeyPrefix) -> RngKeyPrefix {
        purpose.with(self.me.0.into()).with(self.local_now.0)
    }
}

impl<P: Protocol, const FAST: bool> Cx<P> for EventCx<'_, P, FAST> {
    #[inline]
    fn me(&self) -> NodeId {
        self.me
    }

    #[inline]
    fn now(&self) -> Time {
        self.local_now
    }

    #[inline]
    fn config(&self) -> &P::Config {
        self.config
    }

    fn members(&self) -> &[NodeSpec] {
        self.state.member_list()
    }

    #[inline(always)]
    fn send(&mut self, to: NodeId, message: P::Message) {
        if self.must_defer() {
            return self.defer(SwarmDiskQueueItem::Message(to, message));
        }
        self.post(to, message);
    }

    #[inline(always)]
    fn set_timer(&mut self, timer: P::Timer, after: Span) {
        let now = self.state.now;
        let after = match self.schedule.clocks.get(&self.me) {
            Some(skewed) if !FAST => skewed.clock.real(after),
            _ => Span(after.0.max(1)),
        };
        let EventSchedule { timers, wheel, queue, .. } = &mut *self.schedule;
        timers.set(wheel, queue, (self.me, timer.key()), now, now + after);
    }

    fn cancel_timer(&mut self, timer: P::Timer) {
        self.schedule.timers.cancel(self.me, timer.key());
    }

    #[inline]
    fn save(&mut self, write: P::Write) {
        if !FAST && (self.state.network.disk(self.me).max > Span::ZERO || self.must_defer()) {
            self.defer(SwarmDiskQueueItem::Write(write));
        } else {
            P::write(&mut self.state.disks[self.me.index()], write);
        }
    }

    fn answer(&mut self, _to: RequestId, _answer: P::Answer) {
        if self.must_defer() {
            self.defer(SwarmDiskQueueItem::Answer);
        }
    }

    fn send_without_waiting(&mut self, to: NodeId, message: P::Message) {
        self.post(to, message);
    }

    fn answer_without_waiting(&mut self, _to: RequestId, _answer: P::Answer) {}

    #[inline]
    fn note(&mut self, _note: impl FnOnce() -> Note) {}

    #[inline(always)]
    fn choose(&mut self, n: u32) -> u32 {
        let key = match self.choices {
            Some(key) => key,
            None => self.key(self.state.choices),
        };
        self.choices = Some(key);
        self.rng(key).below_u32(n)
    }

    #[inline]
    fn span(&mut self, range: SpanRange) -> Span {
        let key = self.key(self.state.spans);
        self.rng(key).span(range)
    }
}
