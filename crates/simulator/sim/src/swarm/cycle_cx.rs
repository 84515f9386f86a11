//! What a handler of a swarm in cycles can do.

use super::Envelope;
use super::cycle_schedule::{COPY_FLAG, CycleSchedule, Trigger};
use super::environment::SwarmEnvironment;
use faultline_kernel::{
    Cx, KeyedRng, NodeId, NodeSpec, Note, Protocol, ProtocolMessage, RequestId, RngKeyPrefix, Span,
    SpanRange, Time, TimerName,
};

/// How many random words belong to one visit, as a power of two.
const VISIT_WORDS_LOG2: u32 = 16;

/// The context of a handler. `VISIT` is true in a visit: the node's first timer fires in the loop
/// over all nodes. Then its random words are a range of one sequence for the whole cycle; otherwise
/// the trigger is part of the key. `FAULT_FREE` is [`SwarmEnvironment::is_fault_free`].
pub(super) struct CycleCx<'a, P: Protocol, const VISIT: bool, const FAULT_FREE: bool> {
    me: NodeId,
    trigger: Trigger<'a, P::Message>,
    /// The key for [`Cx::choose`] in this cycle, passed in so that it stays in a register.
    choices: RngKeyPrefix,
    /// How often the handler has drawn.
    draws: u64,
    /// How many messages it has sent.
    sends: u16,
    /// Whether the visit has set the first timer for the next cycle.
    pub(super) rearmed: bool,
    /// Whether the visit has set the first timer for a later cycle.
    set_for_later: bool,
    config: &'a P::Config,
    state: &'a mut SwarmEnvironment<P>,
    schedule: &'a mut CycleSchedule<P>,
}

impl<'a, P: Protocol, const VISIT: bool, const FAULT_FREE: bool> CycleCx<'a, P, VISIT, FAULT_FREE> {
    #[inline(always)]
    pub(super) fn new(
        (me, trigger): (NodeId, Trigger<'a, P::Message>),
        choices: RngKeyPrefix,
        config: &'a P::Config,
        state: &'a mut SwarmEnvironment<P>,
        schedule: &'a mut CycleSchedule<P>,
    ) -> Self {
        let (draws, sends, rearmed, set_for_later) = (0, 0, false, false);
        Self { me, trigger, choices, draws, sends, rearmed, set_for_later, config, state, schedule }
    }

    #[inline(always)]
    fn rng(&mut self, key: RngKeyPrefix) -> KeyedRng {
        let ordinal = self.draws;
        self.draws += 1;
        if VISIT {
            return key.rng().skip(first_word(self.me) + ordinal);
        }
        key.with(self.me.0.into()).with(self.trigger.trigger_key()).rng().skip(ordinal)
    }
}

/// A second draw of a visit. It is rare and not inlined, so that it takes no registers from the
/// loop over all visits.
#[inline(never)]
fn choose_again(key: RngKeyPrefix, me: NodeId, ordinal: u64, n: u32) -> u32 {
    key.rng().skip(first_word(me) + ordinal).below_u32(n)
}

/// A span that a visit draws, likewise.
#[inline(never)]
fn pick_span(key: RngKeyPrefix, me: NodeId, ordinal: u64, range: SpanRange) -> Span {
    key.rng().skip(first_word(me) + ordinal).span(range)
}

/// Where the random words of a node's visit begin in the sequence of the cycle.
#[inline]
pub(super) fn first_word(node: NodeId) -> u64 {
    u64::from(node.0) << VISIT_WORDS_LOG2
}

impl<P: Protocol, const VISIT: bool, const FAULT_FREE: bool> Cx<P>
    for CycleCx<'_, P, VISIT, FAULT_FREE>
{
    #[inline]
    fn me(&self) -> NodeId {
        self.me
    }

    #[inline]
    fn now(&self) -> Time {
        self.state.now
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
        let kind = message.kind();
        self.state.count_send(kind);
        let (from, ordinal) = (self.me, self.sends);
        self.sends = (self.sends + 1) % COPY_FLAG;
        if VISIT && FAULT_FREE && ordinal > 0 {
            self.schedule.enqueue_more(kind, from, to, ordinal, message);
        } else if FAULT_FREE || self.state.perfect {
            self.schedule.enqueue(kind, Envelope { from, to, ordinal, message });
        } else {
            let trigger = if VISIT { 0 } else { self.trigger.trigger_key() };
            self.schedule
                .enqueue_unreliable::<VISIT>(self.state, trigger, from, to, ordinal, message);
        }
    }

    #[inline(always)]
    fn set_timer(&mut self, timer: P::Timer, after: Span) {
        let key = timer.key();
        if VISIT && key == 0 {
            // The timer has just fired, so it is set nowhere else, unless this visit has set it
            // before.
            self.rearmed = !self.set_for_later && self.schedule.cycles_until(after) == 1;
            if self.rearmed {
                return;
            }
            self.set_for_later = true;
        }
        self.schedule.set_timer(self.me, key, after);
    }

    fn cancel_timer(&mut self, timer: P::Timer) {
        if VISIT && timer.key() == 0 {
            self.rearmed = false;
        }
        self.schedule.cancel_timer(self.me, timer.key());
    }

    #[inline]
    fn save(&mut self, write: P::Write) {
        P::write(&mut self.state.disks[self.me.index()], write);
    }

    #[inline]
    fn answer(&mut self, _to: RequestId, _answer: P::Answer) {}

    #[inline]
    fn note(&mut self, _note: impl FnOnce() -> Note) {}

    #[inline(always)]
    fn choose(&mut self, n: u32) -> u32 {
        if VISIT && self.draws > 0 {
            self.draws += 1;
            return choose_again(self.choices, self.me, self.draws - 1, n);
        }
        self.rng(self.choices).below_u32(n)
    }

    #[inline(always)]
    fn span(&mut self, range: SpanRange) -> Span {
        if VISIT {
            self.draws += 1;
            return pick_span(self.schedule.spans, self.me, self.draws - 1, range);
        }
        self.rng(self.schedule.spans).span(range)
    }
}
