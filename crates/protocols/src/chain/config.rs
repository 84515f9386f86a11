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
    /// Whether every server answers reads, and not only the tail.
    pub read_anywhere: bool,
    /// The rules that are broken on purpose.
    pub sabotage: Sabotage,
}

/// Rules that can be broken on purpose, to show why they are needed.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Sabotage {
    /// The head answers clients before their updates have reached the tail.
    pub answer_early: bool,
    /// A server answers reads with the newest value that it has, without asking the tail.
    pub dirty_reads: bool,
    /// A server sends nothing again when the one behind it has crashed.
    pub no_resend: bool,
}

impl ProtocolConfig for Config {
    const KNOBS: &'static [Knob] = &[
        SERVERS,
        PING,
        TIMEOUT,
        Knob::switch("read_anywhere"),
        Knob::sabotage("answer_early", "fresh-reads"),
        Knob::sabotage("dirty_reads", "fresh-reads"),
        Knob::sabotage("no_resend", "all-agree"),
    ];

    const RANDOMIZED: &'static [(&'static str, &'static [u64])] =
        &[("servers", &[2, 3, 4, 5]), ("ping_ms", &[100, 30]), ("read_anywhere", &[0, 1])];

    const EXTREMES: &'static [(&'static str, &'static [u64])] =
        &[("servers", &[1, 2, 5]), ("ping_ms", &[250]), ("timeout_ms", &[350, 700])];

    fn from_values(values: &[u64]) -> Result<Self, &'static str> {
        let knobs = KnobValues::of::<Self>(values);
        let sabotage = Sabotage {
            answer_early: knobs.is_on("answer_early"),
            dirty_reads: knobs.is_on("dirty_reads"),
            no_resend: knobs.is_on("no_resend"),
        };
        let read_anywhere = knobs.is_on("read_anywhere");
        Ok(Self { group: GroupConfig::from_knobs(knobs)?, read_anywhere, sabotage })
    }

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
