//! Links with a capacity. Such a link transmits one message at a time, in the order of sending, and
//! a message's latency begins when its last bit has left. A full queue drops new messages.
//!
//! The end of a transmission is no event. It is computed when the message is sent, and again if the
//! capacity changes or a message ahead of it is taken out.

use crate::log::LossReason;
use crate::messages_in_flight::{Flight, FlightStatus};
use crate::network_overrides::{MessageScope, ScopedValues};
use crate::world::{Environment, World};
use faultline_kernel::{NodeId, Span, Time};
use std::collections::{BTreeMap, VecDeque};
use std::rc::Rc;

/// The highest capacity of a link, in kbit/s.
pub const LINK_KBPS_MAX: u32 = 100_000_000;
/// The longest queue of a link, in messages.
pub const LINK_QUEUE_MAX: u32 = 1_000;

/// The limits of a link. Each direction has them for itself.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Bandwidth {
    /// Its capacity in kbit/s, at least 1.
    pub kbps: u32,
    /// How many messages can wait behind the one that is being transmitted.
    pub queue: u32,
}

/// One direction of a link with a capacity, at one moment.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct LinkLoad {
    /// The sender.
    pub from: NodeId,
    /// The receiver.
    pub to: NodeId,
    /// Its limits.
    pub limit: Bandwidth,
    /// How many messages wait behind the one that is being transmitted.
    pub waiting: usize,
    /// How many messages it has dropped since it was last idle.
    pub dropped: u32,
    /// How long the transmission of its latest message takes.
    pub transmission: Span,
}

/// All limits, and the links to which they have applied so far.
#[derive(Clone, Default)]
pub(crate) struct LimitedLinks {
    whole: Option<Bandwidth>,
    parts: Rc<ScopedValues<Bandwidth>>,
    links: BTreeMap<(NodeId, NodeId), Link>,
}

#[derive(Clone)]
struct Link {
    limit: Bandwidth,
    /// In the order of sending. Those that have ended stay until the link is next changed.
    transmissions: VecDeque<Transmission>,
    dropped: u32,
    latest_millibits: u64,
}

#[derive(Clone, Copy)]
struct Transmission {
    slot: u32,
    /// What is left to transmit. In a microsecond, a link of 1 kbit/s carries one of these.
    millibits: u64,
    ends: Time,
}

/// For the slots of some messages, the old and the new end of their transmission.
type Moves = BTreeMap<u32, (Time, Time)>;

impl Bandwidth {
    /// The length of a queue for which none is given.
    pub const DEFAULT_QUEUE: u32 = 8;

    /// Limits with these values.
    #[must_use]
    pub const fn new(kbps: u32, queue: u32) -> Self {
        Self { kbps, queue }
    }

    fn time_for(self, millibits: u64) -> Span {
        Span(millibits.div_ceil(self.kbps.max(1).into()))
    }
}

impl World {
    /// The limits that were set for exactly this part of the network, or with `None` for all of it.
    #[must_use]
    pub fn bandwidth(&self, scope: Option<&MessageScope>) -> Option<Bandwidth> {
        let limited = self.state.limited_links.as_ref()?;
        scope.map_or(limited.whole, |scope| limited.parts.set_for(scope))
    }

    /// The links with a capacity that have carried a message, at a time before the next step.
    #[must_use]
    pub fn link_loads(&self, now: Time) -> Vec<LinkLoad> {
        let Some(limited) = &self.state.limited_links else { return Vec::new() };
        let now = if self.state.is_step_by_step { self.state.now } else { now };
        let load = |(&(from, to), link): (&(NodeId, NodeId), &Link)| {
            let unfinished = link.transmissions.len() - link.ended_by(now);
            LinkLoad {
                from,
                to,
                limit: link.limit,
                waiting: unfinished.saturating_sub(1),
                dropped: if unfinished > 0 { link.dropped } else { 0 },
                transmission: link.limit.time_for(link.latest_millibits),
            }
        };
        limited.links.iter().map(load).collect()
    }

    /// Whether these limits can be set, or there are any to remove.
    pub(crate) fn accepts_bandwidth(&self, scope: Option<&MessageScope>, is_set: bool) -> bool {
        match (&self.state.limited_links, scope) {
            (None, _) => is_set,
            (Some(limited), None) => is_set || limited.whole.is_some(),
            (Some(limited), Some(scope)) => limited.parts.accept(scope, is_set),
        }
    }
}

impl Environment {
    /// Puts a message of this size on its link, and returns its slot.
    #[inline]
    pub(crate) fn transmit(&mut self, flight: Flight, bytes: u32) -> u32 {
        if self.limited_links.is_some() {
            return self.transmit_within_limits(flight, bytes);
        }
        self.schedule_delivery(flight)
    }

    #[cold]
    fn transmit_within_limits(&mut self, mut flight: Flight, bytes: u32) -> u32 {
        let (now, ends_of_link) = (self.now, (flight.from, flight.to));
        let link = self.limited_links.as_mut().and_then(|limited| limited.link(ends_of_link));
        let (Some(link), false) = (link, flight.is_cut(&self.network)) else {
            return self.schedule_delivery(flight);
        };
        link.forget_ended(now);
        if link.transmissions.len() > link.limit.queue as usize {
            link.dropped = link.dropped.saturating_add(1);
            let transit = FlightStatus::WillDrop(LossReason::Overflow);
            let dropped = Flight { arrives: now, transit, ..flight };
            return self.schedule_delivery(dropped);
        }
        let millibits = u64::from(bytes) * 8_000;
        let starts = link.transmissions.back().map_or(now, |ahead| ahead.ends);
        let ends = starts + link.limit.time_for(millibits);
        flight.arrives = ends + flight.arrives.since(now);
        let slot = self.flights.insert(flight);
        link.transmissions.push_back(Transmission { slot, millibits, ends });
        link.latest_millibits = millibits;
        self.queue.push(flight.queue_entry(ends, slot));
        slot
    }

    /// Sets or removes limits. They also apply to what is left of the messages in the queues, but a
    /// shorter queue drops none of those.
    pub(crate) fn set_bandwidth(&mut self, scope: Option<&MessageScope>, limit: Option<Bandwidth>) {
        let LimitedLinks { whole, parts, links } =
            &mut **self.limited_links.get_or_insert_default();
        match scope {
            Some(scope) => Rc::make_mut(parts).set(scope, limit),
            None => *whole = limit,
        }
        let (now, mut moves) = (self.now, Moves::new());
        links.retain(|&(from, to), link| {
            let limit = parts.get(from, to).or(*whole);
            if limit != Some(link.limit) {
                link.reschedule(now, now, limit, &mut moves);
            }
            limit.is_some()
        });
        if whole.is_none() && parts.values().next().is_none() {
            self.limited_links = None;
        }
        self.move_arrivals(&moves);
    }

    /// A message is delivered or dropped before its transmission has ended: the others move up.
    pub(crate) fn leave_link(&mut self, slot: u32) {
        let Some(limited) = &mut self.limited_links else { return };
        let Some(flight) = self.flights.get(slot) else { return };
        let Some(link) = limited.links.get_mut(&(flight.from, flight.to)) else { return };
        link.forget_ended(self.now);
        if let Some(index) = link.transmissions.iter().position(|it| it.slot == slot) {
            let mut moves = Moves::new();
            link.transmissions.remove(index);
            link.reschedule(self.now, self.now, Some(link.limit), &mut moves);
            self.move_arrivals(&moves);
        }
    }

    /// No link transmits anything while this much time passes.
    pub(crate) fn postpone_transmissions(&mut self, by: Span) {
        let Some(limited) = &mut self.limited_links else { return };
        let mut moves = Moves::new();
        for link in limited.links.values_mut() {
            link.reschedule(self.now, self.now + by, Some(link.limit), &mut moves);
        }
        self.move_arrivals(&moves);
    }

    fn move_arrivals(&mut self, moves: &Moves) {
        self.queue.remove_messages(&|slot| moves.contains_key(&slot));
        for (&slot, &(old_end, new_end)) in moves {
            let flight = self.flights.get_mut(slot).expect("a message leaves its link first");
            flight.arrives = new_end + flight.arrives.since(old_end);
            if flight.transit != FlightStatus::Held {
                self.queue.push(flight.queue_entry(new_end, slot));
            }
        }
    }
}

impl LimitedLinks {
    pub(crate) fn limit(&self, from: NodeId, to: NodeId) -> Option<Bandwidth> {
        self.parts.get(from, to).or(self.whole)
    }

    pub(crate) fn heap_bytes(&self) -> usize {
        let queued: usize = self.links.values().map(|link| link.transmissions.len()).sum();
        self.links.len() * size_of::<Link>() + queued * size_of::<Transmission>()
    }

    fn link(&mut self, (from, to): (NodeId, NodeId)) -> Option<&mut Link> {
        let limit = self.limit(from, to)?;
        let idle = Link { limit, transmissions: VecDeque::new(), dropped: 0, latest_millibits: 0 };
        Some(self.links.entry((from, to)).or_insert(idle))
    }
}

impl Link {
    fn ended_by(&self, now: Time) -> usize {
        self.transmissions.partition_point(|transmission| transmission.ends <= now)
    }

    fn forget_ended(&mut self, now: Time) {
        self.transmissions.drain(..self.ended_by(now));
        if self.transmissions.is_empty() {
            self.dropped = 0;
        }
    }

    /// Transmits what is left `now` from `start` on, within a new limit or all at once.
    fn reschedule(&mut self, now: Time, start: Time, limit: Option<Bandwidth>, moves: &mut Moves) {
        self.forget_ended(now);
        let mut ends = start;
        for transmission in &mut self.transmissions {
            let left = transmission.ends.since(now).0.saturating_mul(self.limit.kbps.into());
            transmission.millibits = transmission.millibits.min(left);
            ends = limit.map_or(start, |limit| ends + limit.time_for(transmission.millibits));
            moves.insert(transmission.slot, (transmission.ends, ends));
            transmission.ends = ends;
        }
        self.limit = limit.unwrap_or(self.limit);
    }
}
