//! The knobs.

use crate::shared::declare::knob_values::KnobValues;
use crate::shared::replication::replica_group::{GroupConfig, PING, SERVERS, TIMEOUT};
use alloc::vec::Vec;
use faultline_kernel::{Knob, NodeId, NodeSpec, ProtocolConfig};

/// The knobs.
#[derive(Clone, Debug)]
pub struct Config {
    /// The servers and the view service.
    pub group: GroupConfig,
    /// The promises that are given up.
    pub relaxations: Relaxations,
}

/// What a system may give up in order to answer sooner, and a rule that may be left out.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Relaxations {
    /// The primary answers a client before its backups have the update.
    pub asynchronous: bool,
    /// Every server answers reads from its own copy, and asks no other.
    pub local_reads: bool,
    /// Backups obey the primary of an old view as well.
    pub obey_old_views: bool,
}

impl ProtocolConfig for Config {
    const KNOBS: &'static [Knob] = &[
        SERVERS,
        PING,
        TIMEOUT,
        Knob::sabotage("asynchronous", "writes-survive"),
        Knob::sabotage("local_reads", "fresh-reads"),
        Knob::sabotage("obey_old_views", "one-primary"),
    ];

    const RANDOMIZED: &'static [(&'static str, &'static [u64])] =
        &[("servers", &[2, 3, 3, 4]), ("ping_ms", &[100, 30])];

    const EXTREMES: &'static [(&'static str, &'static [u64])] =
        &[("servers", &[1, 2, 5]), ("ping_ms", &[250]), ("timeout_ms", &[350, 700])];

    fn from_values(values: &[u64]) -> Result<Self, &'static str> {
        let knobs = KnobValues::of::<Self>(values);
        let relaxations = Relaxations {
            asynchronous: knobs.is_on("asynchronous"),
            local_reads: knobs.is_on("local_reads"),
            obey_old_views: knobs.is_on("obey_old_views"),
        };
        Ok(Self { group: GroupConfig::from_knobs(knobs)?, relaxations })
    }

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
