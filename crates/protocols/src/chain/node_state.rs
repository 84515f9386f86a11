//! What a node keeps in memory. The disk and the timers are those of all replicated servers, in
//! `replica_group.rs`.

use super::{Replica, SentBefore, ServerStatus};
use faultline_kernel::NodeId;

/// Memory.
pub type Node = crate::shared::replication::view_service::Node<Server>;

/// The memory of a server.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Server {
    /// Its number among the nodes.
    pub id: NodeId,
    /// Its copy of the data.
    pub replica: Replica,
    /// The updates up to this number have reached the tail, as far as it knows.
    pub acknowledged: u64,
    /// Whether the server behind it has the data.
    pub next_has_data: bool,
    /// What had been sent when the last ping was due; `None` if there was none in this view.
    pub sent_before: Option<SentBefore>,
}

impl Server {
    /// The server in front of this one, and the one behind it.
    pub(super) fn neighbours(&self) -> [Option<NodeId>; 2] {
        self.replica.durable.view.neighbours(self.id)
    }

    /// Whether the server has the data and a place in the chain.
    pub(super) fn is_ready(&self) -> bool {
        self.replica.status == ServerStatus::UpToDate
    }

    /// Whether it is in the chain, perhaps still without the data.
    pub(super) fn is_in_chain(&self) -> bool {
        let view = &self.replica.durable.view;
        self.replica.status != ServerStatus::Restarted
            && view.servers().any(|server| server == self.id)
    }

    pub(super) fn is_tail(&self) -> bool {
        self.is_in_chain() && self.replica.durable.view.last() == Some(self.id)
    }
}
