//! The two loops in which a swarm in cycles spends nearly all its time.
//!
//! Their arguments are separate references instead of one struct: so the compiler knows that they
//! do not overlap, and keeps knobs and counts in registers from one node to the next. `FAULT_FREE`
//! is [`SwarmEnvironment::is_fault_free`]: then no message needs to look at the network or its
//! receiver's state.

use super::Envelope;
use super::cycle_cx::CycleCx;
use super::cycle_schedule::{CycleSchedule, Trigger};
use super::environment::{Condition, SwarmEnvironment};
use super::same_node_events::to_u32;
use faultline_kernel::{NodeId, Protocol, TimerName};

/// How many receivers are prefetched at once, so that the processor need not wait for each in turn.
const PREFETCHED: usize = 64;

/// Visits those of 64 nodes whose bits are set: their first timers fire. Node `first` is
/// `nodes[0]`.
#[inline(never)]
pub(super) fn fire_timers<P: Protocol, const FAULT_FREE: bool>(
    nodes: &mut [P::Node],
    config: &P::Config,
    state: &mut SwarmEnvironment<P>,
    schedule: &mut CycleSchedule<P>,
    first: u32,
    mut armed: u64,
) {
    let (mut visited, mut rearmed) = (armed.count_ones(), 0);
    let choices = schedule.choices;
    while armed != 0 {
        let offset = armed.trailing_zeros();
        armed &= armed - 1;
        let me = NodeId(first + offset);
        if !FAULT_FREE && state.condition(me) != Condition::Up {
            visited -= 1;
            rearmed |= u64::from(state.condition(me) == Condition::Paused) << offset;
            continue;
        }
        let node = &mut nodes[offset as usize];
        let before = P::role(node);
        // In a visit the trigger is not used.
        let cause = (me, Trigger::Boot);
        let mut cx = CycleCx::<P, true, FAULT_FREE>::new(
            cause,
            choices,
            config,
            &mut *state,
            &mut *schedule,
        );
        P::on_timer(node, P::Timer::from_key(0), &mut cx);
        rearmed |= u64::from(cx.rearmed) << offset;
        state.record_role_change(me, before, P::role(node));
    }
    state.counts.current.timers += visited;
    schedule.armed_next.0[first as usize / 64] |= rearmed;
}

/// Delivers messages in order. Returns a byte that depends on every receiver: the caller keeps it,
/// or the compiler would drop the prefetches.
#[inline(never)]
pub(super) fn deliver<P: Protocol, const FAULT_FREE: bool>(
    nodes: &mut [P::Node],
    config: &P::Config,
    state: &mut SwarmEnvironment<P>,
    schedule: &mut CycleSchedule<P>,
    messages: &[Envelope<P::Message>],
) -> u8 {
    let (mut delivered, mut prefetch_sink) = (0, 0);
    for group in messages.chunks(PREFETCHED) {
        // Bits instead of a branch: the processor would mispredict half of the branches.
        let mut relevant = 0_u64;
        for Envelope { to, message, .. } in group.iter().rev() {
            let is_relevant = !FAULT_FREE || !P::ignores(config, state.role(*to), message);
            relevant = relevant << 1 | u64::from(is_relevant);
        }
        delivered += to_u32(group.len());
        for index in set_bits(relevant) {
            prefetch_sink ^= P::role(&nodes[group[index].to.index()]);
        }
        for index in set_bits(relevant) {
            let envelope = &group[index];
            if !FAULT_FREE && state.condition(envelope.to) != Condition::Up {
                schedule.hold_or_lose(state, envelope.clone());
                delivered -= 1;
                continue;
            }
            let node = &mut nodes[envelope.to.index()];
            if !P::ignores(config, P::role(node), &envelope.message) {
                handle_message::<P, FAULT_FREE>(node, config, state, schedule, envelope);
            }
        }
    }
    state.counts.current.deliveries += delivered;
    prefetch_sink
}

/// The positions of the bits that are set, from the lowest.
#[inline(always)]
fn set_bits(mut bits: u64) -> impl Iterator<Item = usize> {
    std::iter::from_fn(move || {
        let position = (bits != 0).then(|| bits.trailing_zeros() as usize);
        bits &= bits.wrapping_sub(1);
        position
    })
}

/// Delivers a message that is not ignored.
#[inline(never)]
fn handle_message<P: Protocol, const FAULT_FREE: bool>(
    node: &mut P::Node,
    config: &P::Config,
    state: &mut SwarmEnvironment<P>,
    schedule: &mut CycleSchedule<P>,
    envelope: &Envelope<P::Message>,
) {
    let before = P::role(node);
    let cause = (envelope.to, Trigger::Message { phase: schedule.phase, envelope });
    let mut cx = CycleCx::<P, false, FAULT_FREE>::new(
        cause,
        schedule.choices,
        config,
        &mut *state,
        schedule,
    );
    P::on_message(node, envelope.from, envelope.message.clone(), &mut cx);
    state.record_role_change(envelope.to, before, P::role(node));
}
