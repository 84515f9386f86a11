//! What a member keeps in memory and on disk, its timers, and what clients may ask.

use super::opinion::{Opinion, State, Update};
use alloc::rc::Rc;
use alloc::vec::Vec;
use faultline_kernel::{NodeId, ProtocolAnswer, ProtocolRequest, Time, TimerName};
use serde::{Deserialize, Serialize};

/// The limit on updates that are piggybacked on one message.
pub const PIGGYBACK_MAX: usize = 8;
/// The limit on members in one packet of a member list.
pub const MEMBER_LIST_PACKET_MAX: usize = 32;
/// The limit on probes of other members for which a member may owe a nack (Lifeguard).
pub(super) const RELAYS_MAX: usize = 64;

/// Memory. No list in it has more than one entry for a member.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Node {
    /// Its opinion on every member, by index; on itself, what it tells others.
    opinions: Rc<Vec<Opinion>>,
    /// How many other members the group has, as far as it knows.
    other_members: u32,
    /// The highest opinion on itself that it has received.
    pub heard_about_self: Opinion,
    /// The other members that it knows, in the order in which it probes them.
    pub probe_order: Rc<Vec<NodeId>>,
    /// The index of the next one to probe.
    pub probe_position: u32,
    /// The number of its last probe.
    pub probe_number: u32,
    /// The probe of this period, until an ack comes.
    pub probe: Option<Probe>,
    /// The members that it suspects.
    pub suspicions: Vec<Suspicion>,
    /// The updates that it still passes on, those sent least often first.
    pub updates: Vec<QueuedUpdate>,
    /// The members that it owes an ack or a nack (Lifeguard).
    pub relays: Vec<RelayedProbe>,
    /// The local health multiplier (Lifeguard): 0 if the member seems healthy itself.
    pub health_multiplier: u32,
    /// When the protocol period began, by its own clock.
    pub period_started_at: Time,
    /// How many whole protocol periods have passed since it started.
    pub periods: u32,
}

/// A probe that has not been answered yet.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Probe {
    /// The member that is probed.
    pub target: NodeId,
    /// The members that were asked to ping the target; none before the ping timeout.
    pub asked: Option<Vec<NodeId>>,
    /// Those of them that sent a nack (Lifeguard).
    pub nacked: Vec<NodeId>,
}

/// The suspicion of a member.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Suspicion {
    /// The member.
    pub about: NodeId,
    /// When it began, by the own clock.
    pub since: Time,
    /// The members that came to suspect it independently; only one is kept without Lifeguard.
    pub accusers: Vec<NodeId>,
}

/// An update and how often it was sent.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct QueuedUpdate {
    /// The update.
    pub update: Update,
    /// On how many messages it was piggybacked.
    pub transmissions: u32,
}

/// A probe on behalf of another member.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct RelayedProbe {
    /// That member.
    pub origin: NodeId,
    /// The number of its probe.
    pub probe_number: u32,
}

impl Node {
    /// A process that knows no other member.
    pub(super) fn new(members: u32, me: NodeId, own: Opinion) -> Self {
        let mut opinions = alloc::vec![Opinion::UNKNOWN; members as usize];
        opinions[me.index()] = own;
        Self {
            opinions: Rc::new(opinions),
            other_members: 0,
            heard_about_self: Opinion::UNKNOWN,
            probe_order: Rc::default(),
            probe_position: 0,
            // Acks for probes of an earlier generation must not count.
            probe_number: own.generation << 16,
            probe: None,
            suspicions: Vec::new(),
            updates: Vec::new(),
            relays: Vec::new(),
            health_multiplier: 0,
            period_started_at: Time::ZERO,
            periods: 0,
        }
    }

    /// Its opinion on a member.
    pub(super) fn opinion(&self, about: NodeId) -> Opinion {
        self.opinions[about.index()]
    }

    /// Its opinions on all members.
    pub(super) fn opinions(&self) -> &Rc<Vec<Opinion>> {
        &self.opinions
    }

    /// Changes an opinion. Only this function writes the table, so the group is always counted.
    pub(super) fn set_opinion(&mut self, me: NodeId, about: NodeId, opinion: Opinion) {
        if about != me {
            let was_member = u32::from(self.opinion(about).is_member());
            self.other_members = self.other_members + u32::from(opinion.is_member()) - was_member;
        }
        Rc::make_mut(&mut self.opinions)[about.index()] = opinion;
    }

    /// How many members the group has, itself included, as far as it knows.
    pub(super) fn group_size(&self) -> u32 {
        self.other_members + 1
    }

    /// Whether it knows no other member of the group.
    pub(super) fn is_alone(&self) -> bool {
        self.other_members == 0
    }

    /// Whether it belongs to the group itself.
    pub(super) fn is_member(&self, me: NodeId) -> bool {
        self.opinion(me).is_member()
    }

    /// The members that are in this state, as far as it knows, by index.
    pub(super) fn members_with(&self, state: State) -> impl Iterator<Item = NodeId> + '_ {
        let is_in_state = move |(_, opinion): &(NodeId, &Opinion)| opinion.state() == state;
        (0..).map(NodeId).zip(self.opinions.iter()).filter(is_in_state).map(|(about, _)| about)
    }
}

/// What survives a crash. A process that starts again is a new one, so it needs a new generation.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct Disk {
    /// The last generation; 0 if it has never been in the group.
    #[serde(rename = "life")]
    pub generation: u16,
}

/// A change to the disk.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct DiskWrite {
    /// The new value of [`Disk::generation`].
    pub generation: u32,
}

/// The timers.
#[derive(Clone, Copy, PartialEq, Eq, Debug, TimerName)]
pub enum Timer {
    /// The end of the protocol period.
    Period,
    /// The ping timeout: no ack has come, so other members are asked to ping.
    Ping,
    /// The suspicion timeout: this member has not refuted the suspicion.
    #[timer(shown)]
    Suspicion(NodeId),
    /// No ack has come for the probe on behalf of this member, so it gets a nack (Lifeguard).
    Nack(NodeId),
}

/// What a client may ask of a process.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize, ProtocolRequest)]
#[serde(rename_all = "kebab-case")]
#[request(sample, examples = || alloc::vec![Self::Leave, Self::Join])]
pub enum Request {
    /// Join the group.
    Join,
    /// Leave it.
    Leave,
    /// Leave the group if it is a member, otherwise join it.
    #[serde(rename = "change")]
    #[request(id = "change")]
    Toggle,
}

fn sample(count: u32) -> Request {
    // Members leave now and then and soon join again, so that most of the group stays.
    if count.is_multiple_of(4) { Request::Toggle } else { Request::Join }
}

/// The answer to a client.
#[derive(Clone, Copy, PartialEq, Eq, Debug, ProtocolAnswer)]
pub enum ClientAnswer {
    /// The process begins to join.
    #[answer(done)]
    Joins,
    /// The process has left.
    #[answer(done)]
    Left,
    /// It was a member already, or none already.
    #[answer(done, id = "already")]
    NothingToDo,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_key_stands_for_one_timer() {
        let (first, last) = (NodeId(0), NodeId(999));
        for timer in [Timer::Period, Timer::Ping, Timer::Suspicion(first), Timer::Nack(last)] {
            assert_eq!(Timer::from_key(timer.key()), timer);
        }
    }

    #[test]
    fn the_size_of_the_group_follows_the_opinions() {
        let (me, other) = (NodeId(0), NodeId(2));
        let alive = Opinion::alive(1, 0);
        let mut node = Node::new(3, me, alive);
        node.set_opinion(me, other, alive);
        node.set_opinion(me, other, alive.suspected());
        assert_eq!(node.group_size(), 2, "a suspected member still counts");
        node.set_opinion(me, other, alive.faulty());
        assert!(node.is_alone() && node.is_member(me));
        node.set_opinion(me, me, alive.left());
        assert!(node.is_alone() && !node.is_member(me));
    }
}
