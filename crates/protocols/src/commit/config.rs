//! The knobs, and which node has which role.

use super::protocol_info::property;
use crate::shared::consensus::quorum::majority;
use crate::shared::declare::role_groups::{add_group, nodes};
use alloc::vec::Vec;
use core::ops::Range;
use faultline_kernel::{KnobSet, NodeId, NodeSpec, ProtocolConfig, Span, derived_knobs, require};

/// The first node. After it come the participants, and after them the acceptors of Paxos Commit.
pub(super) const COORDINATOR: NodeId = NodeId(0);

/// The knobs.
#[derive(Clone, Debug, KnobSet)]
#[knobs(check)]
pub struct Config {
    /// The number of participants.
    #[knob(count, 2..=9, default = 3, random = [3, 2, 4], extreme = [2, 6])]
    pub participants: u32,
    /// Whether all learn that everyone has voted yes before anyone commits.
    #[knob(count, id = "phases", 2..=3, default = 2, random = [2, 2, 3])]
    #[computed(phases == 3)]
    pub three_phases: bool,
    /// The number of acceptors that keep the votes; 0 unless the protocol is Paxos Commit.
    #[knob(count, 0..=9, default = 0, random = [0, 3, 5], extreme = [1, 2])]
    pub acceptors: u32,
    /// How long a node waits for answers.
    #[knob(millis, 1..=60_000, default = 100, extreme = [70, 300])]
    pub timeout: Span,
    /// How many transactions a participant can commit: each takes one of its places.
    #[knob(count, 0..=1_000_000, default = 100, random = [100_000, 3], extreme = [0, 1])]
    pub places: u32,
    /// A participant sends its vote before it is on disk.
    #[knob(breaks = property::id::ALL_VOTED_YES)]
    pub vote_unsaved: bool,
    /// A participant that does not learn the outcome aborts.
    #[knob(breaks = property::id::ONE_OUTCOME)]
    pub give_up: bool,
}

impl ProtocolConfig for Config {
    derived_knobs!();

    fn members(&self) -> Vec<NodeSpec> {
        let (coordinator, participants) = (0..1, self.participant_range());
        let acceptors = self.acceptor_range();
        let mut members = Vec::new();
        add_group(&mut members, "coordinator", &coordinator, &[&participants, &acceptors]);
        let others = [&coordinator, &participants, &acceptors];
        add_group(&mut members, "participant", &participants, &others);
        add_group(&mut members, "acceptor", &acceptors, &[&coordinator, &participants]);
        members
    }

    fn needs_synchrony(&self) -> bool {
        self.three_phases
    }

    /// Every node's word rests on its disk. The coordinator also has the number of the last
    /// transaction there, and without it takes the votes on an old one for those on a new one.
    fn needs_disk(&self, node: NodeId) -> &'static [&'static str] {
        if node == COORDINATOR {
            &[property::id::ONE_OUTCOME, property::id::ALL_VOTED_YES]
        } else {
            &[property::id::ONE_OUTCOME]
        }
    }
}

fn check(config: &Config) -> Result<(), &'static str> {
    require(
        !config.three_phases || config.acceptors == 0,
        "phases is 3, but acceptors are only for 2",
    )
}

impl Config {
    fn participant_range(&self) -> Range<u32> {
        1..1 + self.participants
    }

    fn acceptor_range(&self) -> Range<u32> {
        let first = self.participant_range().end;
        first..first + self.acceptors
    }

    pub(super) fn participants(&self) -> impl Iterator<Item = NodeId> + use<> {
        nodes(self.participant_range())
    }

    /// The coordinator and the participants, except this node.
    pub(super) fn others(&self, me: NodeId) -> impl Iterator<Item = NodeId> + use<> {
        nodes(0..1 + self.participants).filter(move |node| *node != me)
    }

    pub(super) fn acceptors(&self) -> impl Iterator<Item = NodeId> + use<> {
        nodes(self.acceptor_range())
    }

    pub(super) fn is_acceptor(&self, node: NodeId) -> bool {
        self.acceptor_range().contains(&node.0)
    }

    /// Whether so many acceptors decide: F + 1 of 2F + 1.
    pub(super) fn is_majority(&self, acceptors: usize) -> bool {
        acceptors >= majority(self.acceptors) as usize
    }
}
