//! The knobs.

use super::protocol_info::property;
use crate::shared::replication::replica_group::GroupConfig;
use alloc::vec::Vec;
use faultline_kernel::{KnobSet, NodeId, NodeSpec, ProtocolConfig, derived_knobs};

/// The knobs.
#[derive(Clone, Debug, KnobSet)]
#[knobs(random(servers = [2, 3, 4, 5]))]
pub struct Config {
    /// The servers and the view service.
    #[knob(flatten)]
    pub group: GroupConfig,
    /// Whether every server answers reads, and not only the tail.
    #[knob(switch, random = [false, true])]
    pub read_anywhere: bool,
    /// The rules that are broken on purpose.
    #[knob(flatten)]
    pub sabotage: Sabotage,
}

/// Rules that can be broken on purpose, to show why they are needed.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, KnobSet)]
pub struct Sabotage {
    /// The head answers clients before their updates have reached the tail.
    #[knob(breaks = property::id::FRESH_READS)]
    pub answer_early: bool,
    /// A server answers reads with the newest value that it has, without asking the tail.
    #[knob(breaks = property::id::FRESH_READS)]
    pub dirty_reads: bool,
    /// A server sends nothing again when the one behind it has crashed.
    #[knob(breaks = property::id::ALL_AGREE)]
    pub no_resend: bool,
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
        self.sabotage == Sabotage::default()
    }

    /// A server that is silent has to be one that has crashed.
    fn needs_synchrony(&self) -> bool {
        true
    }
}
