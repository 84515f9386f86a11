//! The knobs, and which nodes keep copies.

use super::protocol_info::property;
use crate::shared::consensus::quorum::Quorum;
use crate::shared::declare::role_groups::nodes;
use alloc::vec::Vec;
use faultline_kernel::{
    KnobSet, LINEARIZABLE, NodeId, NodeSpec, ProtocolConfig, Span, derived_knobs, require,
};

/// The knobs.
#[derive(Clone, Debug, KnobSet)]
// Random quorums that could miss each other are refused, and the others are kept.
#[knobs(check)]
pub struct Config {
    /// R: how many replicas have to answer a read.
    #[knob(
        count, id = "replicas", 1..=REPLICAS_MAX, default = 3, random = [3, 4, 5],
        extreme = [1, 2, 3, 7],
    )]
    #[knob(count, 0..=REPLICAS_MAX, default = 0, random = [0, 1, 2, 3])]
    #[computed(Quorum::of_knob(read_quorum, replicas).ok_or("read_quorum is above replicas")?)]
    pub read_quorum: Quorum,
    /// W: how many replicas have to store a write.
    #[knob(count, 0..=REPLICAS_MAX, default = 0, random = [0, 2, 3], extreme = [1, 3])]
    #[computed(Quorum::of_knob(write_quorum, replicas).ok_or("write_quorum is above replicas")?)]
    pub write_quorum: Quorum,
    /// How long a node waits for a quorum, and for a replica that has not confirmed a write.
    #[knob(millis, 1..=60_000, default = 200, extreme = [70, 600])]
    pub timeout: Span,
    /// Whether versions are vector clocks, so that writes that did not know of each other are all
    /// kept.
    #[knob(switch, random = [false, false, true], extreme = [false, true])]
    pub siblings: bool,
    /// The promises that are given up.
    #[knob(flatten)]
    pub relaxations: Relaxations,
    /// Whether a write asks for no versions, and replaces only what the last read at the same node
    /// has returned: its context (DeCandia and others 2007 §4.4).
    #[knob(switch, extreme = [true])]
    pub read_context: bool,
}

/// What a system may give up in order to answer sooner, or in more situations.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, KnobSet)]
pub struct Relaxations {
    /// R + W need not be more than N.
    #[knob(breaks = property::id::FRESH_READS)]
    pub quorums_may_miss: bool,
    /// A read is answered before W replicas have what it returns.
    #[knob(breaks = property::id::READS_GO_FORWARD)]
    pub early_reads: bool,
    /// A version is the time on the clock of the writing node. So it need not ask for older ones.
    #[knob(breaks = property::id::FRESH_READS)]
    pub clock_versions: bool,
    /// One more node stands in for a replica that does not answer: a sloppy quorum.
    #[knob(breaks = property::id::FRESH_READS)]
    pub sloppy: bool,
}

const REPLICAS_MAX: u64 = 9;

impl ProtocolConfig for Config {
    derived_knobs!();

    fn members(&self) -> Vec<NodeSpec> {
        let replicas = self.replicas().map(|node| NodeSpec::peer(node.0, "replica"));
        let stand_in = self.stand_in().map(|node| NodeSpec::peer(node.0, "stand-in"));
        replicas.chain(stand_in).collect()
    }

    /// A read quorum may meet a write quorum in this replica alone.
    fn needs_disk(&self, _node: NodeId) -> &'static [&'static str] {
        &[property::id::FRESH_READS, property::id::READS_GO_FORWARD, LINEARIZABLE]
    }

    fn is_linearizable(&self) -> bool {
        !self.siblings && self.relaxations == Relaxations::default()
    }
}

fn check(config: &Config) -> Result<(), &'static str> {
    let Config { siblings, relaxations, .. } = *config;
    require(!(siblings && relaxations.clock_versions), "siblings and clock_versions are both on")?;
    require(siblings || !config.read_context, "read_context is on and siblings is off")?;
    let meet = config.read_quorum.intersects(config.write_quorum);
    require(
        meet || relaxations.quorums_may_miss,
        "read_quorum and write_quorum together are not above replicas",
    )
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
