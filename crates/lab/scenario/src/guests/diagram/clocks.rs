//! The Lamport clock and the vector clock of one process, for diagrams that users draw.
//!
//! Their rules are those of the protocols.

use faultline_kernel::NodeId;
use faultline_protocols::logical_clocks::{Timestamp, VersionVector, advance_lamport_clock};

/// What both clocks show at an event.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub(crate) struct LogicalClocks {
    lamport: Timestamp,
    vector: VersionVector,
}

impl LogicalClocks {
    /// Counts an event of this node, at which it receives messages with these timestamps.
    pub(crate) fn advance(&mut self, node: NodeId, received: &[Self]) {
        let latest = received.iter().map(Self::lamport).max().unwrap_or(0);
        let clock = advance_lamport_clock(&mut self.lamport.clock, latest);
        self.lamport = Timestamp { clock, node };
        received.iter().for_each(|message| self.vector.merge(&message.vector));
        self.vector.add(node, self.counter(node).saturating_add(1));
    }

    /// The Lamport timestamp.
    pub(crate) fn lamport(&self) -> u64 {
        self.lamport.clock
    }

    /// The vector's entry for a node.
    pub(crate) fn counter(&self, node: NodeId) -> u32 {
        self.vector.of(node)
    }

    /// Whether the other event is this one, or happened before it.
    pub(crate) fn covers(&self, other: &Self) -> bool {
        self.vector.covers(&other.vector)
    }
}
