//! The loops in which an event-driven swarm spends nearly all its time.
//!
//! Their arguments are separate references instead of one struct: so the compiler knows that they
//! do not overlap, and keeps knobs and counts in registers from one node to the next. `FAST` is the
//! fast path of an instant (see `EventDriven::allows_fast_path`).
//!
//! Rare work is in functions of its own: Chromium's compiler keeps on the stack every value that a
//! call anywhere in the loop might need. These bring nothing: running a handler on a copy of its
//! node, making the draws of many nodes in advance, checking the role when a message is sent,
//! branch hints, and other options of `wasm-opt`. Unswitching the loops by knobs doubles their code
//! for 3 %.

use super::chunk_pool::ChunkList;
use super::environment::{Condition, SwarmEnvironment};
use super::event_cx::EventCx;
use super::event_schedule::{EventSchedule, HeldForPausedNode};
use super::packed_events::{PackedMessage, PackedTimer};
use super::same_node_events::{SameNodeEvents, to_u32};
use super::several_events_filter::SeveralEventsFilter;
use super::timing_wheel::Bucket;
use faultline_kernel::{NodeId, Protocol, TimerName};

/// Counts in the filter how many of these events each node has.
#[inline(never)]
pub(super) fn find_simultaneous<P: Protocol>(
    schedule: &EventSchedule<P>,
    filter: &mut SeveralEventsFilter,
    bucket: Bucket,
) {
    for chunk in schedule.wheel.messages.chunks(bucket.messages) {
        chunk.iter().flatten().for_each(|packed| filter.add(packed.to()));
    }
    for chunk in schedule.wheel.timers.chunks(bucket.timers) {
        chunk.iter().for_each(|timer| filter.add(timer.node()));
    }
}

/// Moves the messages of the first chunk that their receivers do not ignore to `relevant`. The
/// others are only counted as delivered.
#[inline(never)]
pub(super) fn skip_ignored<P: Protocol>(
    config: &P::Config,
    state: &mut SwarmEnvironment<P>,
    schedule: &mut EventSchedule<P>,
    messages: &mut ChunkList,
    relevant: &mut ChunkList,
    chunk: &mut Vec<Option<PackedMessage<P::Message>>>,
) {
    let before = messages.count;
    schedule.wheel.messages.take_chunk_where(messages, chunk, |packed| {
        let ignores = |to, message| P::ignores(config, state.role(to), message);
        packed.as_ref().is_some_and(|packed| !ignores(packed.to(), &packed.message))
    });
    state.counts.current.deliveries += before - messages.count - to_u32(chunk.len());
    for packed in chunk.drain(..) {
        schedule.wheel.messages.push(relevant, packed);
    }
}

/// Reads a byte of each node whose timer is in the chunk, so that the processor loads all of them
/// at once. The caller keeps the result, or the compiler would drop the reads.
#[inline]
pub(super) fn prefetch_nodes<P: Protocol>(
    nodes: &[P::Node],
    schedule: &EventSchedule<P>,
    chunk: &[PackedTimer],
) -> u8 {
    let touch =
        |node: NodeId| P::role(&nodes[node.index()]) ^ u8::from(schedule.timers.is_set(node));
    chunk.iter().fold(0, |sink, timer| sink ^ touch(timer.node()))
}

/// Delivers the messages of a chunk to nodes without another event at this instant. The others are
/// left to `simultaneous`.
#[inline(never)]
pub(super) fn deliver<P: Protocol, const FAST: bool>(
    nodes: &mut [P::Node],
    config: &P::Config,
    state: &mut SwarmEnvironment<P>,
    schedule: &mut EventSchedule<P>,
    simultaneous: &mut SameNodeEvents<P::Message>,
    chunk: &mut Vec<Option<PackedMessage<P::Message>>>,
) {
    for packed in chunk.drain(..) {
        let Some(packed) = packed else { continue };
        match simultaneous.filter.has_several_events(packed.to()) {
            true => simultaneous.add_message(packed),
            false => handle_message::<P, FAST>(nodes, config, state, schedule, packed),
        }
    }
}

/// Fires the timers of a chunk, likewise.
#[inline(never)]
pub(super) fn fire_timers<P: Protocol, const FAST: bool>(
    nodes: &mut [P::Node],
    config: &P::Config,
    state: &mut SwarmEnvironment<P>,
    schedule: &mut EventSchedule<P>,
    simultaneous: &mut SameNodeEvents<P::Message>,
    chunk: &mut Vec<PackedTimer>,
) {
    for timer in chunk.drain(..) {
        let node = timer.node();
        match simultaneous.filter.has_several_events(node) {
            true => simultaneous.add_timer(node),
            false => fire_timer::<P, FAST>(nodes, config, state, schedule, node),
        }
    }
}

/// Delivers a message, unless a cut link or a node that is down stops it.
#[inline(always)]
pub(super) fn handle_message<P: Protocol, const FAST: bool>(
    nodes: &mut [P::Node],
    config: &P::Config,
    state: &mut SwarmEnvironment<P>,
    schedule: &mut EventSchedule<P>,
    packed: PackedMessage<P::Message>,
) {
    let (from, to, message) = (packed.from(), packed.to(), packed.message);
    if !FAST {
        if !state.fully_connected && state.network.is_cut(from, to) {
            state.counts.current.losses += 1;
            return;
        }
        match state.condition(to) {
            Condition::Up => {}
            Condition::Paused => {
                return schedule.hold(to, HeldForPausedNode::Message(from, message));
            }
            Condition::Down => {
                state.counts.current.losses += 1;
                return;
            }
        }
    }
    state.counts.current.deliveries += 1;
    let node = &mut nodes[to.index()];
    let before = P::role(node);
    let mut cx = EventCx::<P, FAST>::begin(to, config, &mut *state, schedule);
    P::on_message(node, from, message, &mut cx);
    cx.end(node);
    state.record_role_change(to, before, P::role(node));
}

/// Fires the first timer of a node, if it is still set for this instant.
#[inline(always)]
pub(super) fn fire_timer<P: Protocol, const FAST: bool>(
    nodes: &mut [P::Node],
    config: &P::Config,
    state: &mut SwarmEnvironment<P>,
    schedule: &mut EventSchedule<P>,
    me: NodeId,
) {
    let now = state.now;
    if !FAST {
        match state.condition(me) {
            Condition::Up => {}
            Condition::Paused => return schedule.timers.keep_overdue(me, now),
            Condition::Down => return,
        }
    }
    if !schedule.timers.take_if_due(me, now) {
        return;
    }
    state.counts.current.timers += 1;
    let node = &mut nodes[me.index()];
    let before = P::role(node);
    let mut cx = EventCx::<P, FAST>::begin(me, config, &mut *state, schedule);
    P::on_timer(node, P::Timer::from_key(0), &mut cx);
    cx.end(node);
    state.record_role_change(me, before, P::role(node));
}
