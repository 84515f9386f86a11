//! The knobs, and which node has which role.

use crate::shared::consensus::quorum::majority;
use crate::shared::declare::knob_values::KnobValues;
use crate::shared::declare::role_groups::{add_group, nodes};
use alloc::vec::Vec;
use core::ops::Range;
use faultline_kernel::{Knob, NodeId, NodeSpec, ProtocolConfig, Span};

/// The first node. After it come the participants, and after them the acceptors of Paxos Commit.
pub(super) const COORDINATOR: NodeId = NodeId(0);

/// The knobs.
#[derive(Clone, Debug)]
pub struct Config {
    /// The number of participants.
    pub participants: u32,
    /// Whether all learn that everyone has voted yes before anyone commits.
    pub three_phases: bool,
    /// The number of acceptors that keep the votes; 0 unless the protocol is Paxos Commit.
    pub acceptors: u32,
    /// How long a node waits for answers.
    pub timeout: Span,
    /// How many transactions a participant can commit: each takes one of its places.
    pub places: u32,
    /// A participant sends its vote before it is on disk.
    pub vote_unsaved: bool,
    /// A participant that does not learn the outcome aborts.
    pub give_up: bool,
}

impl ProtocolConfig for Config {
    const KNOBS: &'static [Knob] = &[
        Knob::count("participants", 2, 3, 9),
        Knob::count("phases", 2, 2, 3),
        Knob::count("acceptors", 0, 0, 9),
        Knob::millis("timeout_ms", 1, 100, 60_000),
        Knob::count("places", 0, 100, 1_000_000),
        Knob::sabotage("vote_unsaved", "all-voted-yes"),
        Knob::sabotage("give_up", "one-outcome"),
    ];

    const RANDOMIZED: &'static [(&'static str, &'static [u64])] = &[
        ("participants", &[3, 2, 4]),
        ("phases", &[2, 2, 3]),
        ("acceptors", &[0, 3, 5]),
        ("places", &[100_000, 3]),
    ];

    const EXTREMES: &'static [(&'static str, &'static [u64])] = &[
        ("participants", &[2, 6]),
        ("acceptors", &[1, 2]),
        ("timeout_ms", &[70, 300]),
        ("places", &[0, 1]),
    ];

    fn from_values(values: &[u64]) -> Result<Self, &'static str> {
        let knobs = KnobValues::of::<Self>(values);
        let config = Self {
            participants: knobs.count("participants"),
            three_phases: knobs.number("phases") == 3,
            acceptors: knobs.count("acceptors"),
            timeout: knobs.millis("timeout_ms"),
            places: knobs.count("places"),
            vote_unsaved: knobs.is_on("vote_unsaved"),
            give_up: knobs.is_on("give_up"),
        };
        match config.three_phases && config.acceptors > 0 {
            true => Err("phases is 3, but acceptors are only for 2"),
            false => Ok(config),
        }
    }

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
        if node == COORDINATOR { &["one-outcome", "all-voted-yes"] } else { &["one-outcome"] }
    }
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
