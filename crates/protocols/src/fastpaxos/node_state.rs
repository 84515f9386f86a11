//! What a node keeps in memory, how it starts, its timer, and what clients can ask.

use super::disk::Disk;
use super::protocol_info::note;
use super::{FastPaxos, coordinator, learn};
use crate::shared::consensus::ballot::{Ballot, Decree, Vote};
use alloc::collections::BTreeMap;
use alloc::vec::Vec;
use faultline_kernel::{
    Cx, NodeId, NodeSpec, Note, ProtocolAnswer, ProtocolRequest, RequestId, Time, TimerName,
};
use serde::{Deserialize, Serialize};

/// The memory of a node.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Node {
    /// Its role, with its state in that role.
    pub role: Role,
    /// The chosen value, once the node has learned it, and a round in which it was chosen.
    pub chosen: Option<Vote>,
}

/// The role of a node.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Role {
    /// It starts rounds, and resolves collisions.
    Coordinator(Coordinator),
    /// It proposes the values of clients.
    Proposer(Proposer),
    /// It accepts values.
    Acceptor(Acceptor),
    /// It learns the chosen value.
    Learner(Learner),
}

/// The state of a coordinator.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Coordinator {
    /// The last round it started.
    pub tried: Ballot,
    /// The highest round that it has heard of.
    pub highest_seen: Ballot,
    /// The first value that a proposer sent.
    pub client_value: Option<Decree>,
    /// The phase of its round.
    pub phase: Phase,
    /// When the present wait began, by its own clock.
    pub waiting_since: Time,
}

/// The phase of a coordinator's round.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub enum Phase {
    /// It has no round, or a value is chosen.
    #[default]
    Idle,
    /// Phase 1: the acceptors that have promised, each with its last vote.
    Preparing(BTreeMap<NodeId, Option<Vote>>),
    /// Phase 2 of a fast round, after an “any” message: the value that each acceptor has accepted.
    FastRoundOpen(BTreeMap<NodeId, Decree>),
    /// Phase 2 with this value, and the acceptors that have accepted it.
    Proposing(Decree, Vec<NodeId>),
    /// This acceptor has promised a higher round. The coordinator waits before it starts another.
    Preempted(NodeId),
}

/// The state of a proposer.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Proposer {
    /// The value it proposes: that of its first client.
    pub client_value: Option<Decree>,
    /// The clients that wait for an answer, each with the value it wants.
    pub pending_requests: Vec<(RequestId, Decree)>,
}

/// The state of an acceptor.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Acceptor {
    /// It accepts nothing in a lower round.
    pub promised: Ballot,
    /// The last value it accepted.
    pub accepted: Option<Vote>,
    /// The last round for which it received an “any” message. Lost in a crash.
    pub open_round: Ballot,
    /// The first value that it received from a proposer.
    pub first_proposed: Option<Decree>,
}

/// The state of a learner.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Learner {
    /// The last vote it has heard of from each acceptor.
    pub heard: BTreeMap<NodeId, Vote>,
}

/// Starts a node with what is on its disk. The first coordinator starts the first round at once.
pub(super) fn start(disk: &Disk, member: &NodeSpec, cx: &mut impl Cx<FastPaxos>) -> Node {
    let role = match member.class {
        "coordinator" => Role::Coordinator(Coordinator {
            tried: disk.tried,
            highest_seen: Ballot::NONE,
            client_value: None,
            phase: Phase::Idle,
            waiting_since: cx.now(),
        }),
        "proposer" => Role::Proposer(Proposer::default()),
        "acceptor" => Role::Acceptor(start_acceptor(disk, cx)),
        _ => Role::Learner(Learner::default()),
    };
    let mut node = Node { role, chosen: None };
    if member.class == "learner" {
        learn::request_catch_up(&node, cx);
    }
    if member.class == "coordinator" && member.rank == 0 && disk.tried == Ballot::NONE {
        coordinator::begin(&mut node, true, cx);
    }
    node
}

/// The promise and the last vote of an acceptor are on stable storage (§2.1, end).
fn start_acceptor(disk: &Disk, cx: &mut impl Cx<FastPaxos>) -> Acceptor {
    let Disk { mut promised, accepted, .. } = *disk;
    if cx.config().sabotage.forget_promise && promised != Ballot::NONE {
        cx.note(|| Note::new(note::FORGETS_PROMISE, &[promised.into()]));
        promised = Ballot::NONE;
    }
    Acceptor { promised, accepted, ..Acceptor::default() }
}

impl Node {
    /// Its state, if it is a coordinator.
    pub(super) fn coordinator(&mut self) -> Option<&mut Coordinator> {
        match &mut self.role {
            Role::Coordinator(coordinator) => Some(coordinator),
            Role::Proposer(_) | Role::Acceptor(_) | Role::Learner(_) => None,
        }
    }

    /// Its state, if it is an acceptor.
    pub(super) fn acceptor(&mut self) -> Option<&mut Acceptor> {
        match &mut self.role {
            Role::Acceptor(acceptor) => Some(acceptor),
            Role::Coordinator(_) | Role::Proposer(_) | Role::Learner(_) => None,
        }
    }
}

/// The timers.
#[derive(Clone, Copy, PartialEq, Eq, Debug, TimerName)]
pub enum Timer {
    /// A coordinator, proposer or learner has waited long enough and tries again.
    #[timer(shown)]
    Retry,
}

/// A client asks a proposer to get a value chosen.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize, ProtocolRequest)]
#[serde(deny_unknown_fields)]
#[request(id = "propose", fields(value = propose))]
#[request(sample = |count| Self { propose: Decree::sample(count) })]
pub struct Request {
    /// The value.
    pub propose: Decree,
}

/// The answer to a client.
#[derive(Clone, PartialEq, Eq, Debug, ProtocolAnswer)]
pub enum ClientAnswer {
    /// The client's value is chosen.
    #[answer(done, outcome = Found((*_0).into()))]
    Chosen(Decree),
    /// Another value is chosen: this one.
    #[answer(id = "other", outcome = Found((*_0).into()))]
    OtherChosen(Decree),
    /// This node is not a proposer.
    #[answer(redirect = hint, outcome = Refused)]
    NotProposer {
        /// A proposer.
        hint: NodeId,
    },
    /// Too many clients are waiting for this proposer.
    #[answer(outcome = Refused)]
    Busy,
}

impl ClientAnswer {
    /// The answer to a client that wanted `value`, now that `chosen` is chosen.
    pub(super) fn after_choice(value: Decree, chosen: Decree) -> Self {
        if value == chosen { Self::Chosen(chosen) } else { Self::OtherChosen(chosen) }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fastpaxos::test_helpers::{RecordingCx, vote};

    #[test]
    fn an_acceptor_remembers_its_promise_unless_that_rule_is_broken() {
        let mut cx = RecordingCx::new(3);
        let accepted = Some(vote(1, "red"));
        let disk = Disk { promised: Ballot(4), accepted, ..Disk::default() };
        let acceptor = |promised| Acceptor { promised, accepted, ..Acceptor::default() };
        assert_eq!(start_acceptor(&disk, &mut cx), acceptor(Ballot(4)));
        cx.config.sabotage.forget_promise = true;
        assert_eq!(start_acceptor(&disk, &mut cx), acceptor(Ballot::NONE));
    }

    #[test]
    fn only_the_first_coordinator_starts_a_round_at_once_and_not_after_a_restart() {
        let starts_round = |me, tried| {
            let mut cx = RecordingCx::new(me);
            cx.config.roles.coordinators = 2;
            let disk = Disk { tried: Ballot(tried), ..Disk::default() };
            let member = cx.config.roles.members().swap_remove(me as usize);
            start(&disk, &member, &mut cx);
            !cx.sent.is_empty()
        };
        assert!(starts_round(0, 0) && !starts_round(1, 0) && !starts_round(0, 1));
    }
}
