//! What the unit tests of the handlers share: a context, and servers in certain states.

use super::disk::Disk;
use super::log::Vote;
use super::node_state::{self, CatchUpSource, Leader, Node, Role};
use super::{Config, MultiPaxos};
use crate::shared::consensus::ballot::Ballot;
use crate::shared::kv::kv_store::{Command, Key, Operation};
use alloc::collections::VecDeque;
use faultline_kernel::{NodeId, Time};

/// The context of one of three servers.
pub(super) type RecordingCx = crate::shared::test_helpers::RecordingCx<MultiPaxos>;

impl RecordingCx {
    pub(super) fn new(me: u32) -> Self {
        let config: Config = crate::shared::test_helpers::default_config();
        let quorum = crate::shared::consensus::quorum::Quorum { enough: 2, of: 3 };
        Self::with(
            me,
            Config { servers: 3, phase1_quorum: quorum, phase2_quorum: quorum, ..config },
        )
    }
}

/// A command that sets x.
pub(super) fn put(value: u32) -> Command {
    Command { operation: Operation::Put { key: Key::sample(0), value }, command_id: None }
}

/// A command that reads x.
pub(super) fn get() -> Command {
    Command { operation: Operation::Get { key: Key::sample(0) }, command_id: None }
}

pub(super) fn vote(ballot: u64, value: u32) -> Vote {
    Vote { ballot: Ballot(ballot), command: put(value) }
}

/// A follower that has promised this ballot, and has accepted a command in each slot from 1 on: in
/// these ballots, or none where the ballot is 0.
pub(super) fn follower(promised: u64, votes: &[u64]) -> Node {
    let mut node = node_state::start(&Disk::default(), &mut RecordingCx::new(0));
    node.promised = Ballot(promised);
    node.highest_seen = Ballot(promised);
    for (slot, ballot) in (1..).zip(votes).filter(|(_, ballot)| **ballot > 0) {
        node.log.accept(slot, vote(*ballot, u32::try_from(slot).unwrap_or(0)));
    }
    node
}

/// The first server, as the leader of ballot 4, with nothing in its log.
pub(super) fn leader() -> Node {
    let mut node = follower(4, &[]);
    node.leader = Some(NodeId(0));
    node.role = Role::Leader(Leader {
        ballot: Ballot(4),
        since: Time::ZERO,
        next_slot: 1,
        recovered_upto: 0,
        chosen: CatchUpSource { upto: 0, known_to: NodeId(0) },
        proposals: VecDeque::new(),
        queue: VecDeque::new(),
        last_grant: alloc::vec![None; 3],
    });
    node
}
