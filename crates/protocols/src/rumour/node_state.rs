//! What a site keeps in memory and on disk, its timer, and what clients may ask.

use faultline_kernel::{ProtocolAnswer, ProtocolRequest, Time, TimerName};
use serde::{Deserialize, Serialize};

/// The state of a site (Demers §1.4, in the terms of epidemiology).
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum State {
    /// It does not know the rumour.
    Susceptible,
    /// It knows the rumour and spreads it.
    Infective,
    /// It knows the rumour and has lost interest in it.
    Removed,
}

/// What happened to a site at one instant. Other events at the same instant depend on it, because
/// in synchronous cycles everything in a cycle happens at once.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum SameInstantEvent {
    /// None of the following.
    Nothing,
    /// It heard the rumour. To all sites that send it the rumour at the same instant it was new,
    /// and it does not spread the rumour itself before a later one.
    Learned,
    /// It made an unnecessary contact.
    Unnecessary,
    /// It made a useful contact, so unnecessary ones at the same instant do not count.
    Useful,
}

/// Memory, packed into four bytes because a swarm has up to a million sites.
///
/// From the lowest bit: the state (2 bits), the last event (2), whether a client told it the rumour
/// (1), the count of unnecessary contacts in a row (5), and the time of the event (22). Only the
/// lowest bits of that time are kept. They are enough: the event is cleared in the next round, and
/// within two rounds no two times have the same lowest bits.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct Node(u32);

const STATE_MASK: u32 = 0b11;
const MARK_SHIFT: u32 = 2;
const MARK_MASK: u32 = 0b11 << MARK_SHIFT;
const ORIGIN_BIT: u32 = 1 << 4;
const COUNT_SHIFT: u32 = 5;
const COUNT_MASK: u32 = 0b1_1111 << COUNT_SHIFT;
const MOMENT_SHIFT: u32 = 10;

/// The highest count of unnecessary contacts.
pub(super) const UNNECESSARY_CONTACTS_MAX: u32 = COUNT_MASK >> COUNT_SHIFT;

impl Node {
    /// A site in this state, without any event.
    #[must_use]
    pub fn new(state: State) -> Self {
        Self(state as u32)
    }

    /// Its state.
    #[inline]
    #[must_use]
    pub fn state(self) -> State {
        match self.0 & STATE_MASK {
            0 => State::Susceptible,
            1 => State::Infective,
            _ => State::Removed,
        }
    }

    /// Its state as an index into the roles, without a branch.
    #[inline]
    #[must_use]
    pub(super) fn role(self) -> u8 {
        (self.0 & STATE_MASK) as u8
    }

    /// Whether it spreads the rumour.
    #[inline]
    #[must_use]
    pub fn is_infective(self) -> bool {
        self.0 & STATE_MASK == State::Infective as u32
    }

    /// How many contacts in a row were unnecessary; in a blind epidemic, for how many rounds it has
    /// spread the rumour.
    #[inline]
    #[must_use]
    pub fn unnecessary_contacts(self) -> u32 {
        (self.0 & COUNT_MASK) >> COUNT_SHIFT
    }

    /// Whether a client told it the rumour.
    #[inline]
    #[must_use]
    pub fn is_origin(self) -> bool {
        self.0 & ORIGIN_BIT != 0
    }

    /// What happened to it at this instant.
    #[inline]
    #[must_use]
    pub fn event_at(self, now: Time) -> SameInstantEvent {
        match (self.0 & MARK_MASK) >> MARK_SHIFT {
            _ if self.0 >> MOMENT_SHIFT != moment_bits(now) >> MOMENT_SHIFT => {
                SameInstantEvent::Nothing
            }
            0 => SameInstantEvent::Nothing,
            1 => SameInstantEvent::Learned,
            2 => SameInstantEvent::Unnecessary,
            _ => SameInstantEvent::Useful,
        }
    }

    /// Whether exactly this happened to it at this instant.
    #[inline]
    #[must_use]
    pub(super) fn is_marked(self, mark: SameInstantEvent, now: Time) -> bool {
        self.0 & !(STATE_MASK | ORIGIN_BIT | COUNT_MASK)
            == (mark as u32) << MARK_SHIFT | moment_bits(now)
    }

    #[inline]
    pub(super) fn mark(&mut self, mark: SameInstantEvent, now: Time) {
        self.0 = self.0 & (STATE_MASK | ORIGIN_BIT | COUNT_MASK)
            | (mark as u32) << MARK_SHIFT
            | moment_bits(now);
    }

    #[inline]
    pub(super) fn set_state(&mut self, state: State) {
        self.0 = self.0 & !STATE_MASK | state as u32;
    }

    /// Counts up to [`UNNECESSARY_CONTACTS_MAX`].
    #[inline]
    pub(super) fn set_unnecessary_contacts(&mut self, count: u32) {
        self.0 = self.0 & !COUNT_MASK | count.min(UNNECESSARY_CONTACTS_MAX) << COUNT_SHIFT;
    }

    /// Counts one more, up to [`UNNECESSARY_CONTACTS_MAX`].
    #[inline]
    pub(super) fn add_unnecessary_contact(&mut self) {
        self.0 += u32::from(self.0 & COUNT_MASK != COUNT_MASK) << COUNT_SHIFT;
    }

    pub(super) fn set_origin(&mut self) {
        self.0 |= ORIGIN_BIT;
    }
}

/// The lowest 22 bits of a time, shifted to where they are stored.
#[inline]
fn moment_bits(now: Time) -> u32 {
    // The cast cuts off the higher bits on purpose.
    (now.0 as u32) << MOMENT_SHIFT
}

/// What survives a crash.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Disk {
    /// Whether the site knows the rumour.
    pub knows: bool,
}

/// The only change to the disk: the rumour is written.
#[derive(Clone, Copy, Debug)]
pub struct DiskWrite;

/// The only timer.
#[derive(Clone, Copy, PartialEq, Eq, Debug, TimerName)]
pub enum Timer {
    /// The next round begins.
    #[timer(shown)]
    Round,
}

/// What a client asks for: it tells the site the rumour.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize, ProtocolRequest)]
#[serde(deny_unknown_fields)]
#[request(id = "tell")]
pub struct Request {}

/// The answer to a client. The numbers are the indices in `super::protocol_info::INFO`.
#[derive(Clone, Copy, PartialEq, Eq, Debug, ProtocolAnswer)]
#[repr(u8)]
pub enum ClientAnswer {
    /// The rumour was new to the site, which will spread it.
    #[answer(done)]
    Spreading = 0,
    /// The site knew the rumour already.
    #[answer(done)]
    Known = 1,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_site_takes_four_bytes_and_its_disk_one() {
        assert_eq!([size_of::<Node>(), size_of::<Disk>()], [4, 1]);
        assert_eq!(size_of::<super::super::Message>(), 1);
    }

    #[test]
    fn the_packed_parts_of_a_site_do_not_overlap() {
        let mut node = Node::new(State::Infective);
        let now = Time(0xffff_ffff_ffff);
        node.set_unnecessary_contacts(UNNECESSARY_CONTACTS_MAX + 1);
        node.mark(SameInstantEvent::Useful, now);
        assert_eq!(
            (node.state(), node.unnecessary_contacts()),
            (State::Infective, UNNECESSARY_CONTACTS_MAX)
        );
        assert!(!node.is_origin());
        node.set_origin();
        node.set_state(State::Removed);
        node.set_unnecessary_contacts(3);
        assert_eq!((node.state(), node.unnecessary_contacts()), (State::Removed, 3));
        assert_eq!(node.event_at(now), SameInstantEvent::Useful);
        assert!(node.is_origin());
        assert_eq!(node.event_at(Time(now.0 + 1)), SameInstantEvent::Nothing);
        node.mark(SameInstantEvent::Learned, Time(1));
        assert_eq!(
            (node.event_at(Time(1)), node.event_at(now)),
            (SameInstantEvent::Learned, SameInstantEvent::Nothing)
        );
        assert!(node.is_origin());
    }
}
