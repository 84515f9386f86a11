//! What the unit tests of the handlers share: a context, and nodes in certain states.

use super::Paxos;
use super::node_state::{Acceptor, Learner, Node, Phase, Proposer};
use crate::shared::consensus::ballot::{Ballot, Decree, Vote};
use alloc::collections::BTreeMap;
use faultline_kernel::{RequestId, Time};

/// The context of one of six nodes: 0 and 1 are proposers, 2 to 4 acceptors, and 5 is a learner.
pub(super) type RecordingCx = crate::shared::test_helpers::RecordingCx<Paxos>;

impl RecordingCx {
    pub(super) fn new(me: u32) -> Self {
        Self::with(me, crate::shared::test_helpers::default_config())
    }
}

pub(super) fn decree(value: &str) -> Decree {
    Decree::new(value).expect("values of tests are short")
}

pub(super) fn vote(ballot: u64, value: &str) -> Vote {
    Vote { ballot: Ballot(ballot), value: decree(value) }
}

fn node_without_role() -> Node {
    Node { proposer: None, acceptor: None, learner: None, chosen: None }
}

/// A proposer that has started no ballot yet. Its client 0 wants this value.
pub(super) fn proposer(value: &str) -> Node {
    let proposer = Proposer {
        tried: Ballot::NONE,
        highest_seen: Ballot::NONE,
        client_value: Some(decree(value)),
        pending_requests: [(RequestId(0), decree(value))].into(),
        phase: Phase::Idle,
        waiting_since: Time::ZERO,
        last_heartbeats: BTreeMap::new(),
    };
    Node { proposer: Some(proposer), ..node_without_role() }
}

/// An acceptor that has promised this ballot; 0 for none.
pub(super) fn acceptor(promised: u64, accepted: Option<Vote>) -> Node {
    let acceptor = Acceptor { promised: Ballot(promised), accepted };
    Node { acceptor: Some(acceptor), ..node_without_role() }
}

/// A learner that has heard of no vote.
pub(super) fn learner() -> Node {
    let quorum = RecordingCx::new(5).config.phase2_quorum;
    let learner = Learner { heard: BTreeMap::new(), quorum };
    Node { learner: Some(learner), ..node_without_role() }
}
