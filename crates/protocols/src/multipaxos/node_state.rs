//! What a server keeps in memory, how it starts, and its timers.

use super::disk::Disk;
use super::log::{Log, Vote};
use super::protocol_info::{note, role};
use super::{MultiPaxos, election, lease};
use crate::shared::consensus::ballot::Ballot;
use crate::shared::consensus::quorum::Acceptors;
use crate::shared::kv::kv_requests;
use crate::shared::kv::kv_store::{Command, Key, KvStore, Outcome};
use alloc::collections::VecDeque;
use alloc::vec::Vec;
use faultline_kernel::{Cx, NodeId, Note, ProtocolAnswer, RequestId, Time, TimerName};

/// The memory of a server, which is proposer, acceptor and learner at once.
///
/// The promise and the log are in memory as well as on disk. The server decides by what is in
/// memory; its messages wait until that is on disk too.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Node {
    /// It accepts nothing in a lower ballot.
    pub promised: Ballot,
    /// The highest ballot that it has heard of.
    pub highest_seen: Ballot,
    /// What it has accepted, and what it knows to be chosen.
    pub log: Log,
    /// The variables after all slots that it knows to be chosen.
    pub store: KvStore,
    /// Its role.
    pub role: Role,
    /// The leader, as far as it knows.
    pub leader: Option<NodeId>,
    /// Up to which slot the leader knew the chosen commands at its last heartbeat.
    pub leader_chosen: u64,
    /// The last lease that it granted.
    pub granted_lease: Option<GrantedLease>,
    /// When the present wait began, by its own clock.
    pub waiting_since: Time,
    /// The reads that it answered from memory.
    pub local_reads: LocalReadRecord,
}

/// The role of a server.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Role {
    /// It accepts the proposals of a leader.
    Follower,
    /// A higher ballot has ended its own. It waits before it starts another one.
    Preempted {
        /// The server that has promised the higher ballot.
        by: NodeId,
    },
    /// Phase 1: it collects promises.
    Candidate(Candidate),
    /// Phase 2: it proposes commands.
    Leader(Leader),
}

/// How far the log is known to be chosen, and which server knows it.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct CatchUpSource {
    /// All slots up to this one are chosen.
    pub upto: u64,
    /// A server that knows the commands.
    pub known_to: NodeId,
}

/// The state of a candidate.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Candidate {
    /// Its ballot.
    pub ballot: Ballot,
    /// The servers that have promised, including itself.
    pub promised: Acceptors,
    /// For each slot the reported vote with the highest ballot, in the order of slots.
    pub reported: Vec<(u64, Vote)>,
    /// The longest chosen prefix that was reported.
    pub chosen: CatchUpSource,
}

/// The state of a leader.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Leader {
    /// Its ballot.
    pub ballot: Ballot,
    /// When it became the leader, by its own clock.
    pub since: Time,
    /// The next slot for which it will propose a command.
    pub next_slot: u64,
    /// The last slot in which a command of an earlier leader may have been chosen.
    pub recovered_upto: u64,
    /// The longest chosen prefix that was reported in phase 1.
    pub chosen: CatchUpSource,
    /// Its proposals in slots that it cannot apply yet, in the order of slots.
    pub proposals: VecDeque<Proposal>,
    /// Clients whose commands wait for a slot; at most `super::request::CLIENTS_MAX`.
    pub queue: VecDeque<(RequestId, Command)>,
    /// For each server when the last heartbeat was sent that it answered with a lease, by the
    /// leader's clock.
    pub last_grant: Vec<Option<Time>>,
}

/// A command that a leader has proposed.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Proposal {
    /// The slot.
    pub slot: u64,
    /// The command.
    pub command: Command,
    /// The servers that have accepted it, including the leader.
    pub accepted: Acceptors,
    /// The client that waits for it; none if it is a no-op or a command of an earlier leader.
    pub client: Option<RequestId>,
    /// Whether a quorum has accepted it.
    pub chosen: bool,
    /// Whether it was already proposed at the last heartbeat.
    pub overdue: bool,
}

/// A promise to the leader: until it ends, the server promises no ballot to any other server.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct GrantedLease {
    /// The leader; not known after a restart.
    pub leader: Option<NodeId>,
    /// When the lease ends, by the server's own clock.
    pub until: Time,
}

/// The reads that a server answered from memory, for the checker.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct LocalReadRecord {
    /// How many there were.
    pub reads: u64,
    /// The variable and the value of the last one.
    pub last: Option<(Key, Option<u32>)>,
}

/// Starts a server with what is on its disk. It applies the chosen commands again.
pub(super) fn start(disk: &Disk, cx: &mut impl Cx<MultiPaxos>) -> Node {
    let forgets = cx.config().sabotage.forget_promise && disk.promised != Ballot::NONE;
    let mut node = Node {
        promised: if forgets { Ballot::NONE } else { disk.promised },
        highest_seen: disk.promised,
        log: disk.log.clone(),
        store: KvStore::clone(&disk.store),
        role: Role::Follower,
        leader: None,
        leader_chosen: 0,
        granted_lease: lease::possible_lease_before_crash(disk, cx),
        waiting_since: cx.now(),
        local_reads: LocalReadRecord::default(),
    };
    for vote in &*disk.log.votes(disk.log.collected() + 1, usize::MAX) {
        node.store.apply(vote.command, !cx.config().sabotage.apply_twice);
    }
    if disk.promised != Ballot::NONE {
        let kind = if forgets { note::FORGETS_PROMISE } else { note::HAS_PROMISED };
        cx.note(|| Note::new(kind, &[disk.promised.into(), disk.log.chosen().into()]));
    }
    election::reset_election_timer(&mut node, cx);
    node
}

impl Node {
    /// Its state, if it is the leader.
    #[must_use]
    pub fn leading(&self) -> Option<&Leader> {
        match &self.role {
            Role::Leader(leader) => Some(leader),
            Role::Follower | Role::Preempted { .. } | Role::Candidate(_) => None,
        }
    }

    pub(super) fn leading_mut(&mut self) -> Option<&mut Leader> {
        match &mut self.role {
            Role::Leader(leader) => Some(leader),
            Role::Follower | Role::Preempted { .. } | Role::Candidate(_) => None,
        }
    }

    /// Its own ballot, if it is a candidate or the leader.
    #[must_use]
    pub fn ballot(&self) -> Option<Ballot> {
        match &self.role {
            Role::Candidate(candidate) => Some(candidate.ballot),
            Role::Leader(leader) => Some(leader.ballot),
            Role::Follower | Role::Preempted { .. } => None,
        }
    }
}

impl CatchUpSource {
    /// The longer of the two; this one if they are equally long.
    #[must_use]
    pub fn longer(self, other: Self) -> Self {
        if other.upto > self.upto { other } else { self }
    }
}

impl Role {
    /// Its row in [`super::protocol_info::INFO`].
    pub(super) fn kind(&self) -> u8 {
        match self {
            Self::Follower => role::FOLLOWER,
            Self::Preempted { .. } => role::PREEMPTED,
            Self::Candidate(_) => role::CANDIDATE,
            Self::Leader(_) => role::LEADER,
        }
    }
}

/// The timers.
#[derive(Clone, Copy, PartialEq, Eq, Debug, TimerName)]
pub enum Timer {
    /// The server has not heard from a leader, or has not finished phase 1, in time.
    #[timer(shown)]
    Election,
    /// The next heartbeat of a leader is due, or a candidate repeats its Prepare.
    Heartbeat,
}

/// The answer to a client.
#[derive(Clone, PartialEq, Eq, Debug, ProtocolAnswer)]
#[answer(outcome)]
pub enum ClientAnswer {
    /// The command was applied, with this outcome.
    #[answer(done, id = "done", when = (Outcome::Done))]
    #[answer(done, id = "read", when = (Outcome::Read(_)))]
    #[answer(done, id = "swapped", when = (Outcome::Swapped))]
    #[answer(done, id = "differs", when = (Outcome::Mismatch(_)))]
    Applied(Outcome),
    /// The server is not the leader.
    #[answer(redirect = hint)]
    NotLeader {
        /// The leader, as far as the server knows.
        hint: Option<NodeId>,
    },
    /// Too many clients are waiting for this leader.
    Busy,
}

fn outcome(answer: &ClientAnswer) -> faultline_kernel::Outcome {
    match answer {
        ClientAnswer::Applied(outcome) => kv_requests::outcome(*outcome),
        // It was not proposed: a former leader gives no answer to clients whose command has a
        // slot.
        ClientAnswer::NotLeader { .. } | ClientAnswer::Busy => faultline_kernel::Outcome::Refused,
    }
}

#[cfg(test)]
mod tests {
    use super::super::test_helpers::{RecordingCx, vote};
    use super::*;

    #[test]
    fn a_server_starts_with_its_disk_and_applies_the_chosen_commands() {
        let mut disk = Disk { promised: Ballot(4), ..Disk::default() };
        disk.log.append_chosen(1, &[vote(1, 7)]);
        let mut cx = RecordingCx::new(0);
        let node = start(&disk, &mut cx);
        assert_eq!((node.promised, node.store.label().as_str()), (Ballot(4), "x=7"));
        assert_eq!(cx.noted, [note::HAS_PROMISED]);
        cx.config.sabotage.forget_promise = true;
        let node = start(&disk, &mut cx);
        assert_eq!((node.promised, node.highest_seen), (Ballot::NONE, Ballot(4)));
    }
}
