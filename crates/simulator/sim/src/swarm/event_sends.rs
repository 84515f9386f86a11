//! Sending: the network decides the fate of each message that a handler left in its schedule.

use super::counts::SwarmCounts;
use super::environment::SwarmEnvironment;
use super::event_schedule::EventSchedule;
use super::receiver_ordinals;
use crate::network::{FateDrawsV2, FateKeys};
use faultline_kernel::{
    KeyedRng, NodeId, Protocol, ProtocolMessage, RngKeyPrefix, RngPurpose, RngVersion, Span, Time,
};

/// The random draws for the messages that one node sends at one instant.
pub(super) trait FateDraws {
    /// The draws for one message, by purpose.
    fn draws(&self, to: NodeId, ordinal: u16) -> impl Fn(RngPurpose) -> KeyedRng;
}

impl FateDraws for FateDrawsV2 {
    #[inline(always)]
    fn draws(&self, to: NodeId, ordinal: u16) -> impl Fn(RngPurpose) -> KeyedRng {
        FateDrawsV2::draws(*self, to, ordinal)
    }
}

/// The draws of the first version, where every purpose has a draw of its own.
struct FateDrawsV1 {
    fate_keys: FateKeys,
    from: NodeId,
    now: Time,
    loss: RngKeyPrefix,
    latency: RngKeyPrefix,
}

impl FateDrawsV1 {
    fn new(fate_keys: FateKeys, from: NodeId, now: Time) -> Self {
        let key = |purpose| fate_keys.key(purpose).with(from.0.into());
        Self {
            fate_keys,
            from,
            now,
            loss: key(RngPurpose::Loss),
            latency: key(RngPurpose::Latency),
        }
    }
}

impl FateDraws for FateDrawsV1 {
    #[inline(always)]
    fn draws(&self, to: NodeId, ordinal: u16) -> impl Fn(RngPurpose) -> KeyedRng {
        move |purpose| {
            let key = match purpose {
                RngPurpose::Loss => self.loss,
                RngPurpose::Latency => self.latency,
                _ => rare_key(self.fate_keys, self.from, purpose),
            };
            key.with(to.0.into()).with(self.now.0).with(ordinal.into()).rng()
        }
    }
}

/// The key of a purpose that few networks need, computed only if it is drawn for.
#[cold]
#[inline(never)]
fn rare_key(fate_keys: FateKeys, from: NodeId, purpose: RngPurpose) -> RngKeyPrefix {
    fate_keys.key(purpose).with(from.0.into())
}

impl<P: Protocol> EventSchedule<P> {
    /// Puts the outgoing messages in the wheel, or counts them as lost. On the fast path the node
    /// sends nothing else at this instant, and no link is cut.
    #[inline(always)]
    pub(super) fn send_outgoing<const FAST: bool>(
        &mut self,
        from: NodeId,
        state: &mut SwarmEnvironment<P>,
    ) {
        match state.rng_version {
            RngVersion::V1 => {
                self.send_each::<FAST, _>(
                    from,
                    state,
                    FateDrawsV1::new(state.fate_keys, from, state.now),
                );
            }
            RngVersion::V2 => {
                self.send_each::<FAST, _>(
                    from,
                    state,
                    FateDrawsV2::new(state.fate_key, from, state.now),
                );
            }
        }
    }

    #[inline(never)]
    fn send_each<const FAST: bool, F: FateDraws>(
        &mut self,
        from: NodeId,
        state: &mut SwarmEnvironment<P>,
        sender_draws: F,
    ) {
        let (now, network, loss) = (state.now, state.network.config, state.loss);
        let is_uniform = FAST || !state.network.has_overrides();
        let mut outgoing = std::mem::take(&mut self.outgoing);
        let all_differ = FAST && receiver_ordinals::all_differ(&outgoing);
        if FAST && !all_differ {
            self.instant.send_ordinals.clear();
        }
        for (to, message) in outgoing.drain(..) {
            state.counts.sends_by_kind[usize::from(message.kind())] += 1;
            let ordinal = if all_differ { 0 } else { self.instant.send_ordinals.next(to) };
            let fate = if is_uniform {
                network.fate(loss, sender_draws.draws(to, ordinal))
            } else {
                let (config, loss) = state.config_for(from, to);
                config.fate(loss, sender_draws.draws(to, ordinal))
            };
            if fate.lost || (!FAST && !state.fully_connected && state.network.is_cut(from, to)) {
                count_loss(&mut state.counts, now, fate.latency, fate.copy);
                continue;
            }
            if let Some(after) = fate.copy {
                state.counts.current.copies += 1;
                let copy = message.clone();
                self.wheel.push_message(now + fate.latency, from, to, message);
                self.wheel.push_message(now + after, from, to, copy);
            } else {
                self.wheel.push_message(now + fate.latency, from, to, message);
            }
        }
        self.outgoing = outgoing;
    }
}

/// Counts a message, and its copy if it has one, as lost when half of its latency has passed.
#[cold]
fn count_loss(counts: &mut SwarmCounts, now: Time, latency: Span, copy: Option<Span>) {
    counts.current.copies += u32::from(copy.is_some());
    for latency in [Some(latency), copy].into_iter().flatten() {
        counts.count_loss_at(now + Span(latency.0 / 2));
    }
}
