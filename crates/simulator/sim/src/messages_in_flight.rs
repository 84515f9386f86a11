//! Messages in flight.

use crate::input::MessageId;
use crate::log::{LossReason, Record};
use crate::network::Network;
use crate::queue::QueueEntry;
use faultline_kernel::{NodeId, Span, Time};

/// What will become of a message in flight.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum FlightStatus {
    /// It will arrive, unless the receiver crashes or the link is cut before.
    OnTime,
    /// It will be lost halfway.
    WillDrop(LossReason),
    /// It is held until the network is released.
    Held,
}

/// A message in flight. Its contents are with the protocol, under the same slot.
#[derive(Clone, Copy)]
pub(crate) struct Flight {
    pub(crate) from: NodeId,
    pub(crate) to: NodeId,
    pub(crate) sent: Time,
    /// When it arrives, or would arrive if it is going to be lost.
    pub(crate) arrives: Time,
    pub(crate) ordinal: u16,
    pub(crate) copy: bool,
    /// Whether its fate was given, so that no cut stops it.
    pub(crate) is_given: bool,
    pub(crate) kind: u8,
    pub(crate) transit: FlightStatus,
    /// The event in which it was sent.
    pub(crate) sent_by: u32,
}

/// A message in flight, as the caller sees it.
#[derive(Clone, Copy, Debug)]
pub struct FlightView {
    /// Its identity.
    pub name: MessageId,
    /// When it arrives, or would arrive if it is going to be lost.
    pub arrives: Time,
    /// Its kind.
    pub kind: u8,
    /// What will become of it.
    pub transit: FlightStatus,
    /// The event in which it was sent.
    pub sent_by: u32,
    /// Where its contents are stored: see [`crate::World::message`].
    pub slot: u32,
}

impl Flight {
    /// A message that is on time, and is no copy.
    #[inline]
    pub(crate) fn new(sending: &Record, sent_by: u32, ordinal: u16, latency: Span) -> Self {
        Self {
            from: NodeId(sending.node),
            to: NodeId(sending.other),
            sent: sending.time,
            arrives: sending.time + latency,
            ordinal,
            copy: false,
            is_given: false,
            kind: sending.subkind(),
            transit: FlightStatus::OnTime,
            sent_by,
        }
    }

    /// The entry for its arrival, or for the moment halfway at which it is lost, if it leaves its
    /// sender at this time.
    #[inline]
    pub(crate) fn queue_entry(&self, leaves: Time, slot: u32) -> QueueEntry {
        let due = match self.transit {
            FlightStatus::WillDrop(_) => leaves + Span(self.arrives.since(leaves).0 / 2),
            FlightStatus::OnTime | FlightStatus::Held => self.arrives,
        };
        QueueEntry::message(due, self.to, self.from, self.tiebreak(), slot)
    }

    /// Whether a partition or a cut link is in its way.
    pub(crate) fn is_cut(&self, network: &Network) -> bool {
        !self.is_given && network.is_cut(self.from, self.to)
    }

    pub(crate) fn name(&self) -> MessageId {
        MessageId {
            from: self.from,
            to: self.to,
            sent_us: self.sent,
            ordinal: self.ordinal,
            copy: self.copy,
        }
    }

    /// The order among messages of one sender that arrive at one instant.
    pub(crate) fn tiebreak(&self) -> u64 {
        self.sent.0 << 16 | u64::from(self.ordinal.min(0x7fff)) << 1 | u64::from(self.copy)
    }

    /// The part of its way that it has covered, in 255ths.
    pub(crate) fn progress(&self, now: Time) -> u8 {
        let whole = self.arrives.since(self.sent).0.max(1);
        let gone = now.since(self.sent).0.min(whole);
        u8::try_from(gone * 255 / whole).expect("at most 255")
    }

    pub(crate) fn view(&self, slot: u32) -> FlightView {
        FlightView {
            name: self.name(),
            arrives: self.arrives,
            kind: self.kind,
            transit: self.transit,
            sent_by: self.sent_by,
            slot,
        }
    }
}

/// Flights in numbered slots, which are reused.
#[derive(Clone, Default)]
pub(crate) struct Flights {
    slots: Vec<Option<Flight>>,
    free: Vec<u32>,
}

impl Flights {
    pub(crate) fn insert(&mut self, flight: Flight) -> u32 {
        if let Some(slot) = self.free.pop() {
            self.slots[slot as usize] = Some(flight);
            return slot;
        }
        self.slots.push(Some(flight));
        u32::try_from(self.slots.len() - 1).expect("the number of flights is bounded")
    }

    pub(crate) fn len(&self) -> usize {
        self.slots.len() - self.free.len()
    }

    pub(crate) fn remove(&mut self, slot: u32) -> Option<Flight> {
        let flight = self.slots.get_mut(slot as usize)?.take()?;
        self.free.push(slot);
        Some(flight)
    }

    pub(crate) fn get(&self, slot: u32) -> Option<&Flight> {
        self.slots.get(slot as usize)?.as_ref()
    }

    pub(crate) fn get_mut(&mut self, slot: u32) -> Option<&mut Flight> {
        self.slots.get_mut(slot as usize)?.as_mut()
    }

    /// The slot of this message.
    pub(crate) fn find(&self, name: MessageId) -> Option<u32> {
        let place = self
            .slots
            .iter()
            .position(|slot| slot.as_ref().is_some_and(|flight| flight.name() == name))?;
        u32::try_from(place).ok()
    }

    pub(crate) fn iter(&self) -> impl Iterator<Item = (u32, &Flight)> + '_ {
        (0..).zip(&self.slots).filter_map(|(slot, flight)| Some((slot, flight.as_ref()?)))
    }

    pub(crate) fn heap_bytes(&self) -> usize {
        self.slots.capacity() * size_of::<Option<Flight>>() + self.free.capacity() * 4
    }
}
