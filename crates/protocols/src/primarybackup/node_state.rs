//! What a node keeps in memory. The disk and the timers are those of all replicated servers, in
//! `replica_group.rs`.

use super::{Replica, SentBefore};
use alloc::collections::BTreeMap;
use faultline_kernel::NodeId;

/// Memory.
pub type Node = crate::shared::replication::view_service::Node<Server>;

/// The memory of a server.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Server {
    /// Its copy of the data.
    pub replica: Replica,
    /// What it knows of its backups, if it is the primary of its view.
    pub primary: Option<Primary>,
}

/// What a primary knows of its backups.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Primary {
    /// Up to which update each of them has confirmed; `None` before it has the copy with which the
    /// view begins.
    pub confirmed: BTreeMap<NodeId, Option<u64>>,
    /// What had been sent when the last ping was due; `None` if there was none in this view.
    pub sent_before: Option<SentBefore>,
}
