//! The checker of the properties. It remembers the whole run, and each step costs only as much as
//! has changed.
//!
//! An acceptance counts from the moment in which it is on the server's disk: no message has it
//! earlier, and until then a crash can undo it. So a command is chosen as soon as it is on the
//! disks of a quorum, usually before any server knows.
//!
//! The checker follows the commands that each server applies. From these it derives what the
//! server's variables have to be (`properties/applied.rs`), and what its clients are answered
//! (`properties/clients.rs`). Progress is checked in `properties/liveness.rs`.
//!
//! The disks with which a run begins are taken to be right unless they contradict each other. If a
//! disk is lost these properties can break, because Paxos itself depends on stable storage.

use super::log::Vote;
use super::node_state::{Node, Role};
use super::protocol_info::property;
use super::{Disk, MultiPaxos};
use crate::shared::consensus::ballot::Ballot;
use crate::shared::kv::fresh_reads::FreshReads;
use crate::shared::kv::kv_store::Command;
use alloc::rc::Rc;
use alloc::vec::Vec;
use faultline_kernel::{ClusterState, CowVec, NodeId, PropertyChecker, Violations};

mod reference_state_machine;
mod liveness;
mod connected_quorum;
mod slot_histories;
mod applied;
mod clients;

use clients::Clients;
use liveness::LivenessState;
use reference_state_machine::ReferenceStateMachine;
use slot_histories::Slots;

/// What the checker remembers.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct CheckerState {
    /// Each server as it was when it was checked last; `None` before the first time.
    observed: Vec<Option<ObservedNode>>,
    /// The highest promise that was ever on the disk of each server.
    promised: Vec<Ballot>,
    /// What happened in each slot.
    slots: Slots,
    /// What the variables of each server have to be, by the commands that it has applied.
    models: Vec<Rc<ReferenceStateMachine>>,
    /// For each slot a checksum of the variables after it, at the first server that applied it.
    checksums: CowVec<u64>,
    /// Whether two servers have ever applied different commands in one slot.
    logs_differ: bool,
    /// The clients of each server.
    clients: Vec<Clients>,
    /// The writes that have taken effect, and which of them were confirmed.
    writes: FreshReads<Command>,
    /// For the properties that demand progress.
    progress: LivenessState,
}

/// The facts about a server that matter to the checker.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
struct ObservedNode {
    /// The ballot and the next slot of a leader.
    leads: Option<(Ballot, u64)>,
    /// How many clients wait for a slot.
    queued: usize,
    promised: Option<Ballot>,
    /// Up to which slot it applied the log.
    applied: u64,
    reads: u64,
    disk_promised: Ballot,
    disk_chosen: u64,
    disk_collected: u64,
    /// Its votes in open slots, each with its slot.
    disk_accepted: Vec<(u64, Vote)>,
}

/// The check of one server after a step.
struct NodeCheck<'a> {
    node: NodeId,
    cluster: &'a ClusterState<'a, MultiPaxos>,
    violations: &'a mut Violations,
}

impl PropertyChecker<MultiPaxos> for CheckerState {
    const EQUALS: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn check(
        &mut self,
        changed: NodeId,
        cluster: &ClusterState<'_, MultiPaxos>,
        violations: &mut Violations,
    ) {
        if self.observed.len() != cluster.storages.len() {
            self.observed.resize(cluster.storages.len(), None);
            self.promised.resize(cluster.storages.len(), Ballot::NONE);
            self.models.resize(cluster.storages.len(), Rc::default());
            self.clients.resize(cluster.storages.len(), Clients::default());
        }
        self.progress.check(changed, cluster, violations);
        let (node, disk) = (cluster.node(changed), cluster.disk(changed));
        if self.observed[changed.index()]
            .as_ref()
            .is_some_and(|before| before.is_unchanged(node, disk))
        {
            return;
        }
        let after = ObservedNode::at(node, disk);
        let before = self.observed[changed.index()].replace(after.clone());
        let mut check = NodeCheck { node: changed, cluster, violations };
        let Some(before) = before else {
            self.promised[changed.index()] = after.disk_promised;
            for (slot, vote) in after.disk_accepted {
                self.slots.at(slot).mark_wanted(vote.command);
                check.check_starting_vote(slot, vote);
                check.record_acceptance(slot, vote, self);
            }
            return;
        };
        check.check_leader(&before, &after, self);
        check.check_acceptor(&before, &after, self);
        check.note_requests(&before, &after, self);
        check.check_applied(&before, &after, self);
        check.check_answers(&before, &after, self);
        if before.disk_chosen != after.disk_chosen {
            let observed = self.observed.iter();
            let all = observed.map(|node| node.as_ref().map_or(0, |node| node.disk_chosen)).min();
            self.slots.settle(all.unwrap_or(0));
        }
    }
}

impl ObservedNode {
    fn at(node: Option<&Node>, disk: &Disk) -> Self {
        Self {
            leads: leads(node),
            queued: queued(node),
            promised: node.map(|node| node.promised),
            applied: node.map_or(0, |node| node.log.chosen()),
            reads: node.map_or(0, |node| node.local_reads.reads),
            disk_promised: disk.promised,
            disk_chosen: disk.log.chosen(),
            disk_collected: disk.log.collected(),
            disk_accepted: disk.log.accepted().collect(),
        }
    }

    /// Whether none of these facts has changed, as after most steps.
    fn is_unchanged(&self, node: Option<&Node>, disk: &Disk) -> bool {
        self.leads == leads(node)
            && self.queued == queued(node)
            && self.promised == node.map(|node| node.promised)
            && self.applied == node.map_or(0, |node| node.log.chosen())
            && self.reads == node.map_or(0, |node| node.local_reads.reads)
            && self.disk_promised == disk.promised
            && self.disk_chosen == disk.log.chosen()
            && self.disk_collected == disk.log.collected()
            && disk.log.accepted().eq(self.disk_accepted.iter().copied())
    }
}

fn leads(node: Option<&Node>) -> Option<(Ballot, u64)> {
    match &node?.role {
        Role::Leader(leader) => Some((leader.ballot, leader.next_slot)),
        Role::Candidate(_) | Role::Follower | Role::Preempted { .. } => None,
    }
}

fn queued(node: Option<&Node>) -> usize {
    node.and_then(Node::leading).map_or(0, |leader| leader.queue.len())
}

impl NodeCheck<'_> {
    fn report(&mut self, property: u8, slot: u64, other: Option<NodeId>) {
        self.violations.report(property, slot, self.node, other);
    }

    /// A vote with which the run begins was proposed earlier, under the same rules.
    fn check_starting_vote(&mut self, slot: u64, own: Vote) {
        let storages = (0..).map(NodeId).zip(self.cluster.storages);
        let votes = storages.filter_map(|(id, storage)| Some((id, storage.disk.log.vote(slot)?)));
        let quorum = self.cluster.config.phase2_quorum.enough as usize;
        for (other, vote) in votes.clone().filter(|(_, vote)| vote.command != own.command) {
            let is_chosen = votes.clone().filter(|(_, same)| *same == vote).count() >= quorum;
            if vote.ballot == own.ballot {
                self.report(property::ONE_VALUE_PER_BALLOT, slot, Some(other));
            } else if vote.ballot < own.ballot && is_chosen {
                self.report(property::LATER_BALLOTS_AGREE, slot, Some(other));
            }
        }
    }

    /// A leader proposes one command for each slot of its ballot. If one is already chosen there,
    /// it proposes that one.
    fn check_leader(
        &mut self,
        before: &ObservedNode,
        after: &ObservedNode,
        state: &mut CheckerState,
    ) {
        let Some(leader) = self.cluster.node(self.node).and_then(Node::leading) else { return };
        let known = before.leads.filter(|(ballot, _)| *ballot == leader.ballot);
        let from = known.map_or(0, |(_, next)| next);
        if before.leads == after.leads {
            return;
        }
        for proposal in leader.proposals.iter().filter(|proposal| proposal.slot >= from) {
            let vote = Vote { ballot: leader.ballot, command: proposal.command };
            self.check_proposal(proposal.slot, vote, proposal.client.is_some(), state);
        }
    }

    fn check_proposal(
        &mut self,
        slot: u64,
        vote: Vote,
        has_client: bool,
        state: &mut CheckerState,
    ) {
        let Vote { ballot, command } = vote;
        let history = state.slots.at(slot);
        if has_client || command == Command::NO_OP {
            history.mark_wanted(command);
        }
        if let Some(other) = history.propose(ballot, command, self.node) {
            self.report(property::ONE_VALUE_PER_BALLOT, slot, Some(other));
        }
        if let Some(other) = history.earlier_chooser(ballot, Some(command)) {
            self.report(property::LATER_BALLOTS_AGREE, slot, Some(other));
        }
    }

    /// A promise only increases, also over a crash, and nothing is accepted below it.
    fn check_acceptor(
        &mut self,
        before: &ObservedNode,
        after: &ObservedNode,
        state: &mut CheckerState,
    ) {
        let promised = state.promised[self.node.index()];
        let is_below = |now: Ballot| now < promised;
        let is_behind = |in_memory: Ballot| in_memory < promised.max(after.disk_promised);
        if is_below(after.disk_promised) || after.promised.is_some_and(is_behind) {
            self.report(property::PROMISE_ONLY_RISES, promised.0, None);
        }
        state.promised[self.node.index()] = promised.max(after.disk_promised);
        for (slot, vote) in &after.disk_accepted {
            if before.disk_accepted.contains(&(*slot, *vote)) {
                continue;
            }
            if is_below(vote.ballot) {
                self.report(property::PROMISE_KEPT, *slot, None);
            }
            self.check_safe(*slot, *vote, state);
            self.record_acceptance(*slot, *vote, state);
        }
    }

    /// P2c: no other command has been chosen in a lower ballot, or can still be chosen there.
    fn check_safe(&mut self, slot: u64, vote: Vote, state: &mut CheckerState) {
        let quorum = self.cluster.config.phase2_quorum;
        let promises = (0..).map(NodeId).zip(state.promised.iter().copied());
        let history = state.slots.at(slot);
        let conflict =
            history.possible_conflict((vote.ballot, vote.command), self.node, |_| quorum, promises);
        if let Some(other) = conflict {
            self.report(property::VOTES_ARE_SAFE, slot, other);
        }
    }

    /// An acceptance is on disk. A command may be chosen with it.
    fn record_acceptance(&mut self, slot: u64, vote: Vote, state: &mut CheckerState) {
        let quorum = self.cluster.config.phase2_quorum;
        let history = state.slots.at(slot);
        let Some(chosen) = history.accept(vote.ballot, vote.command, self.node, quorum) else {
            return;
        };
        if let Some(acceptors) = chosen.other_choosers {
            let other = acceptors.iter().find(|acceptor| *acceptor != self.node);
            self.report(property::ONE_VALUE_CHOSEN, slot, other);
        }
        if !chosen.was_proposed {
            self.report(property::CHOSEN_WAS_PROPOSED, slot, None);
        }
        for leader in chosen.conflicting_proposers {
            self.report(property::LATER_BALLOTS_AGREE, slot, Some(leader));
        }
    }
}

#[cfg(test)]
mod tests;
