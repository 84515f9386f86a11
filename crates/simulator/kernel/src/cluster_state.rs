//! What the checker of a protocol may look at: every node, and the faults there are.

use crate::{NodeId, NodeSpec, NodeStorage, Protocol, Span, Time};

/// A cluster at one moment, as [`crate::PropertyChecker::check`] sees it.
pub struct ClusterState<'a, P: Protocol> {
    /// The configuration.
    pub config: &'a P::Config,
    /// Every node.
    pub members: &'a [NodeSpec],
    /// Their memories and disks, in the order of members.
    pub storages: &'a [NodeStorage<P>],
    /// The present moment.
    pub now: Time,
    /// The time without any fault; `None` while there is one. Nodes that are down do not count as a
    /// fault here: look at [`ClusterState::node`].
    pub stable_period: Option<StablePeriod>,
    /// The faults there are, for properties that demand progress in spite of some.
    pub faults: Connectivity<'a>,
}

/// A stretch of time, up to now, in which messages arrive by the same rules: what the literature
/// calls the time after GST, with its bound Δ (Dwork, Lynch and Stockmeyer, 1988).
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct StablePeriod {
    /// When it began: whatever was on its way under older rules has arrived by then.
    pub since: Time,
    /// The longest that a message takes, including what its sender writes to disk before it.
    pub max_delay: Span,
}

/// The faults at one moment.
#[derive(Clone, Copy)]
pub struct Connectivity<'a> {
    /// The time in which the faults have not changed. `None` while chance decides whether messages
    /// arrive, while all messages are held, while a link has a capacity, or while the clock of a
    /// node is fast or slow: then no deadline can be set.
    pub unchanged: Option<StablePeriod>,
    /// Whether a message from the first node would reach the second now: [`ClusterState::reaches`].
    pub reaches: &'a dyn Fn(NodeId, NodeId) -> bool,
}

impl Connectivity<'static> {
    /// No faults, and no time in which that has been so.
    pub const NONE: Self = Self { unchanged: None, reaches: &|_, _| true };
}

impl<P: Protocol> ClusterState<'_, P> {
    /// The memory of a node that is up.
    #[must_use]
    pub fn node(&self, id: NodeId) -> Option<&P::Node> {
        self.storages[id.index()].node.as_ref()
    }

    /// The disk of a node, up or down.
    #[must_use]
    pub fn disk(&self, id: NodeId) -> &P::Disk {
        &self.storages[id.index()].disk
    }

    /// Whether both nodes run, and every message that `from` sends to `to` now arrives.
    #[must_use]
    pub fn reaches(&self, from: NodeId, to: NodeId) -> bool {
        (self.faults.reaches)(from, to)
    }

    /// Whether the two nodes reach each other.
    #[must_use]
    pub fn connected(&self, one: NodeId, other: NodeId) -> bool {
        self.reaches(one, other) && self.reaches(other, one)
    }
}
