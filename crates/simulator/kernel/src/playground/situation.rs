//! What a protocol gets to see when it is asked what is going on.

use crate::illustration::{Illustrated, Noted, PastRequest};
use crate::{NodeId, Protocol, Time};
use alloc::vec::Vec;
use core::ops::Deref;

/// A moment of a run. It has all that a picture sees, and the faults too.
pub struct Situation<'a, P: Protocol> {
    moment: Illustrated<'a, P>,
    /// What is the same for every protocol.
    pub around: &'a Circumstances<'a>,
}

/// The faults at a moment, and what the reader has done.
#[derive(Default)]
pub struct Circumstances<'a> {
    /// The nodes that are down.
    pub down: Vec<NodeId>,
    /// The nodes that are paused.
    pub paused: Vec<NodeId>,
    /// The nodes whose disks are writing. What they have sent since then has yet to leave.
    pub writing: Vec<NodeId>,
    /// Whether the link from one node to another is cut: see [`Self::is_cut`].
    pub cuts: Option<&'a dyn Fn(NodeId, NodeId) -> bool>,
    /// Whether no single link is cut, so that only a partition can separate nodes.
    pub has_clean_sides: bool,
    /// Whether some link loses messages by chance.
    pub loses_messages: bool,
    /// Whether messages wait until the reader delivers them.
    pub holds_messages: bool,
    /// Whether all that was sent or written before the last fault has arrived or is lost. Until
    /// then, a node may still hear from one that it no longer reaches.
    pub is_settled: bool,
    /// The latest faults and repairs, the oldest first.
    pub faults: Vec<(Time, Fault)>,
    /// The latest request of a client, unless it did not reach its node.
    pub last_request: Option<PastRequest>,
    /// The times and nodes of the latest requests that the reader made, the oldest first.
    pub readers_requests: Vec<(Time, NodeId)>,
    /// The violations so far, the oldest first. Each property is violated at most once.
    pub violations: Vec<PastViolation>,
    /// The node that the reader has selected.
    pub selected: Option<NodeId>,
    /// The latest requests that have reached their nodes and whose clients still wait, the oldest
    /// first. Those of a steady load are left out.
    pub waiting_requests: Vec<PastRequest>,
}

/// A fault, or its repair.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Fault {
    /// The node crashed.
    Crash(NodeId),
    /// It restarted.
    Restart(NodeId),
    /// It was paused.
    Pause(NodeId),
    /// It resumed.
    Resume(NodeId),
    /// It lost its disk.
    LostDisk(NodeId),
    /// Its clock changed its rate.
    Clock(NodeId),
    /// The network was split, or a link was cut.
    Cut,
    /// The network or a link healed.
    Heal,
    /// Any other change to the network or to a message.
    Other,
    /// The state of the node was damaged.
    Damage(NodeId),
}

/// A property that was violated.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct PastViolation {
    /// When it was.
    pub time: Time,
    /// An index into [`crate::ProtocolInfo::properties`].
    pub property: u8,
    /// The one or two nodes whose states showed it.
    pub witnesses: Vec<NodeId>,
    /// See [`crate::Violation::place`].
    pub place: u64,
}

impl Circumstances<'_> {
    /// Whether a node is neither down nor paused.
    #[must_use]
    pub fn is_running(&self, node: NodeId) -> bool {
        !self.down.contains(&node) && !self.paused.contains(&node)
    }

    /// Whether the link from one node to another is cut, alone or by a partition.
    #[must_use]
    pub fn is_cut(&self, from: NodeId, to: NodeId) -> bool {
        from != to && self.cuts.is_some_and(|is_cut| is_cut(from, to))
    }

    /// Whether both nodes run, and the link between them is open in both directions.
    #[must_use]
    pub fn connected(&self, one: NodeId, other: NodeId) -> bool {
        let is_open = !self.is_cut(one, other) && !self.is_cut(other, one);
        is_open && self.is_running(one) && self.is_running(other)
    }

    /// Those of these nodes that are connected to a node, which may be among them, and the others.
    #[must_use]
    pub fn split_by_reach(&self, node: NodeId, among: &[NodeId]) -> (Vec<NodeId>, Vec<NodeId>) {
        among.iter().partition(|other| self.connected(node, **other))
    }

    /// The time of the last fault or repair; zero if there was none.
    #[must_use]
    pub fn last_fault_at(&self) -> Time {
        self.faults.last().map_or(Time::ZERO, |(time, _)| *time)
    }

    /// When a node first lost its disk or was damaged. From then on, what other nodes know of its
    /// state may be wrong.
    #[must_use]
    pub fn first_loss_of_state(&self) -> Option<Time> {
        let mut faults = self.faults.iter();
        let loss = faults.find(|(_, fault)| matches!(fault, Fault::LostDisk(_) | Fault::Damage(_)));
        loss.map(|(time, _)| *time)
    }

    /// The violation of this property, if there was one.
    #[must_use]
    pub fn violation_of(&self, property: u8) -> Option<&PastViolation> {
        self.violations.iter().find(|violation| violation.property == property)
    }

    /// The node at which a button acts: the selected one if it is a candidate, or else the first
    /// candidate that runs, or else the first.
    #[must_use]
    pub fn target_among(&self, candidates: &[NodeId]) -> NodeId {
        let selected = self.selected.filter(|node| candidates.contains(node));
        let running = candidates.iter().find(|node| self.is_running(**node));
        selected.or(running.or(candidates.first()).copied()).unwrap_or(NodeId(0))
    }
}

impl<'a, P: Protocol> Situation<'a, P> {
    /// A situation with these parts.
    #[must_use]
    pub fn new(moment: Illustrated<'a, P>, around: &'a Circumstances<'a>) -> Self {
        Self { moment, around }
    }

    /// The latest note of one of these kinds.
    #[must_use]
    pub fn last_note(&self, kinds: &[u8]) -> Option<Noted> {
        self.notes(kinds).pop()
    }

    /// The same, unless a fault or a repair came after it.
    #[must_use]
    pub fn note_since_fault(&self, kinds: &[u8]) -> Option<Noted> {
        self.last_note(kinds).filter(|noted| noted.time >= self.around.last_fault_at())
    }
}

impl<'a, P: Protocol> Deref for Situation<'a, P> {
    type Target = Illustrated<'a, P>;

    fn deref(&self) -> &Self::Target {
        &self.moment
    }
}
