//! The knobs, and which nodes keep copies.

use crate::shared::consensus::quorum::Quorum;
use crate::shared::declare::knob_values::KnobValues;
use crate::shared::declare::role_groups::nodes;
use alloc::vec::Vec;
use faultline_kernel::{Knob, NodeId, NodeSpec, ProtocolConfig, Span};

/// The knobs.
#[derive(Clone, Debug)]
pub struct Config {
    /// R: how many replicas have to answer a read.
    pub read_quorum: Quorum,
    /// W: how many replicas have to store a write.
    pub write_quorum: Quorum,
    /// How long a node waits for a quorum, and for a replica that has not confirmed a write.
    pub timeout: Span,
    /// Whether versions are vector clocks, so that writes that did not know of each other are all
    /// kept.
    pub siblings: bool,
    /// Whether a write asks for no versions, and replaces only what the last read at the same node
    /// has returned: its context (DeCandia and others 2007 §4.4).
    pub read_context: bool,
    /// The promises that are given up.
    pub relaxations: Relaxations,
}

/// What a system may give up in order to answer sooner, or in more situations.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Relaxations {
    /// R + W need not be more than N.
    pub quorums_may_miss: bool,
    /// A read is answered before W replicas have what it returns.
    pub early_reads: bool,
    /// A version is the time on the clock of the writing node. So it need not ask for older ones.
    pub clock_versions: bool,
    /// One more node stands in for a replica that does not answer: a sloppy quorum.
    pub sloppy: bool,
}

const REPLICAS_MAX: u64 = 9;

impl ProtocolConfig for Config {
    const KNOBS: &'static [Knob] = &[
        Knob::count("replicas", 1, 3, REPLICAS_MAX),
        Knob::count("read_quorum", 0, 0, REPLICAS_MAX),
        Knob::count("write_quorum", 0, 0, REPLICAS_MAX),
        Knob::millis("timeout_ms", 1, 200, 60_000),
        Knob::switch("siblings"),
        Knob::sabotage("quorums_may_miss", "fresh-reads"),
        Knob::sabotage("early_reads", "reads-go-forward"),
        Knob::sabotage("clock_versions", "fresh-reads"),
        Knob::sabotage("sloppy", "fresh-reads"),
        Knob::switch("read_context"),
    ];

    // Quorums that could miss each other are refused, and the others are kept.
    const RANDOMIZED: &'static [(&'static str, &'static [u64])] = &[
        ("replicas", &[3, 4, 5]),
        ("read_quorum", &[0, 1, 2, 3]),
        ("write_quorum", &[0, 2, 3]),
        ("siblings", &[0, 0, 1]),
    ];

    const EXTREMES: &'static [(&'static str, &'static [u64])] = &[
        ("replicas", &[1, 2, 3, 7]),
        ("write_quorum", &[1, 3]),
        ("timeout_ms", &[70, 600]),
        ("siblings", &[0, 1]),
        ("read_context", &[1]),
    ];

    fn from_values(values: &[u64]) -> Result<Self, &'static str> {
        let knobs = KnobValues::of::<Self>(values);
        let quorum = |id| knobs.quorum(id, knobs.count("replicas"));
        let config = Self {
            read_quorum: quorum("read_quorum").ok_or("read_quorum is above replicas")?,
            write_quorum: quorum("write_quorum").ok_or("write_quorum is above replicas")?,
            timeout: knobs.millis("timeout_ms"),
            siblings: knobs.is_on("siblings"),
            read_context: knobs.is_on("read_context"),
            relaxations: Relaxations {
                quorums_may_miss: knobs.is_on("quorums_may_miss"),
                early_reads: knobs.is_on("early_reads"),
                clock_versions: knobs.is_on("clock_versions"),
                sloppy: knobs.is_on("sloppy"),
            },
        };
        if config.siblings && config.relaxations.clock_versions {
            return Err("siblings and clock_versions are both on");
        }
        if config.read_context && !config.siblings {
            return Err("read_context is on and siblings is off");
        }
        match config.read_quorum.intersects(config.write_quorum)
            || config.relaxations.quorums_may_miss
        {
            true => Ok(config),
            false => Err("read_quorum and write_quorum together are not above replicas"),
        }
    }

    fn members(&self) -> Vec<NodeSpec> {
        let replicas = self.replicas().map(|node| NodeSpec::peer(node.0, "replica"));
        let stand_in = self.stand_in().map(|node| NodeSpec::peer(node.0, "stand-in"));
        replicas.chain(stand_in).collect()
    }

    /// A read quorum may meet a write quorum in this replica alone.
    fn needs_disk(&self, _node: NodeId) -> &'static [&'static str] {
        &["fresh-reads", "reads-go-forward", "linearizable"]
    }

    fn is_linearizable(&self) -> bool {
        !self.siblings && self.relaxations == Relaxations::default()
    }
}

impl Config {
    /// N.
    pub(super) fn replica_count(&self) -> u32 {
        self.read_quorum.of
    }

    pub(super) fn replicas(&self) -> impl Iterator<Item = NodeId> + use<> {
        nodes(0..self.replica_count())
    }

    pub(super) fn is_replica(&self, node: NodeId) -> bool {
        node.0 < self.replica_count()
    }

    /// The node that stands in for a replica.
    pub(super) fn stand_in(&self) -> Option<NodeId> {
        self.relaxations.sloppy.then_some(NodeId(self.replica_count()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::shared::test_helpers::config_with;

    #[test]
    fn quorums_that_may_miss_each_other_have_to_be_allowed() {
        let sizes = |read, write, allowed| {
            let knobs =
                [("read_quorum", read), ("write_quorum", write), ("quorums_may_miss", allowed)];
            config_with::<Config>(&knobs).is_ok()
        };
        assert!(sizes(0, 0, 0) && sizes(1, 3, 0) && sizes(3, 1, 0));
        assert!(!sizes(1, 2, 0) && !sizes(1, 1, 0) && sizes(1, 1, 1));
        assert!(!sizes(4, 1, 1), "there are only three replicas");
    }
}
