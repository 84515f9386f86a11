//! The knobs.

use super::protocol_info::property;
use crate::shared::replication::replica_group::GroupConfig;
use alloc::vec::Vec;
use faultline_kernel::{KnobSet, NodeId, NodeSpec, ProtocolConfig, derived_knobs};

/// The knobs.
#[derive(Clone, Debug, KnobSet)]
#[knobs(random(servers = [2, 3, 3, 4]))]
pub struct Config {
    /// The servers and the view service.
    #[knob(flatten)]
    pub group: GroupConfig,
    /// The promises that are given up.
    #[knob(flatten)]
    pub relaxations: Relaxations,
}

/// What a system may give up in order to answer sooner, and a rule that may be left out.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, KnobSet)]
pub struct Relaxations {
    /// The primary answers a client before its backups have the update.
    #[knob(breaks = property::id::WRITES_SURVIVE)]
    pub asynchronous: bool,
    /// Every server answers reads from its own copy, and asks no other.
    #[knob(breaks = property::id::FRESH_READS)]
    pub local_reads: bool,
    /// Backups obey the primary of an old view as well.
    #[knob(breaks = property::id::ONE_PRIMARY)]
    pub obey_old_views: bool,
}

impl ProtocolConfig for Config {
    derived_knobs!();

    fn members(&self) -> Vec<NodeSpec> {
        self.group.members()
    }

    fn needs_disk(&self, node: NodeId) -> &'static [&'static str] {
        self.group.needs_disk(node)
    }

    fn is_linearizable(&self) -> bool {
        self.relaxations == Relaxations::default()
    }
}
