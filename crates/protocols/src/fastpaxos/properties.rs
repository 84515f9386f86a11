//! The checker of the properties. It remembers the whole run, and each step costs only as much as
//! has changed.
//!
//! An acceptance counts from the moment in which it is on the acceptor's disk: no message has it
//! earlier, and until then a crash can undo it. Which values a coordinator has to take to be
//! possibly chosen is also derived from the disks, not from the coordinator's own state.
//!
//! Progress, and what follows from a lost disk: see `../paxos/properties.rs`.

use super::FastPaxos;
use super::disk::Disk;
use super::node_state::{Node, Phase, Role};
use super::protocol_info::property;
use crate::shared::consensus::ballot::{Ballot, Decree, Vote};
use crate::shared::consensus::ballot_history::BallotHistory;
use crate::shared::declare::progress_deadlines::{ballots_end_within, is_late, stable_period};
use crate::shared::declare::role_groups::nodes;
use alloc::rc::Rc;
use alloc::vec::Vec;
use faultline_kernel::{ClusterState, NodeId, PropertyChecker, Time, Violations};

mod possible_values;

use possible_values::{AcceptorState, find_ambiguity};

/// What the checker remembers.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct CheckerState {
    /// Each node as it was when it was checked last; `None` before the first time.
    observed: Vec<Option<ObservedNode>>,
    /// The highest promise that was ever on the disk of each node.
    promised: Vec<Ballot>,
    history: Rc<BallotHistory<Decree>>,
    /// The highest round for which a coordinator sent an “any” message, and that coordinator.
    opened: Option<(Ballot, NodeId)>,
    /// Since when each node has waited to learn the chosen value.
    waits_since: Vec<Option<Time>>,
}

/// The facts about a node that matter to the checker.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
struct ObservedNode {
    client_value: Option<Decree>,
    /// The coordinator's proposal in phase 2.
    proposal: Option<Vote>,
    /// The round for which the coordinator has sent an “any” message.
    opened: Option<Ballot>,
    promised: Option<Ballot>,
    chosen: Option<Decree>,
    disk_promised: Ballot,
    disk_accepted: Option<Vote>,
}

/// The check of one node after a step.
struct NodeCheck<'a> {
    node: NodeId,
    cluster: &'a ClusterState<'a, FastPaxos>,
    violations: &'a mut Violations,
}

impl PropertyChecker<FastPaxos> for CheckerState {
    const EQUALS: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn check(
        &mut self,
        changed: NodeId,
        cluster: &ClusterState<'_, FastPaxos>,
        violations: &mut Violations,
    ) {
        if self.observed.len() != cluster.storages.len() {
            self.observed.resize(cluster.storages.len(), None);
            self.promised.resize(cluster.storages.len(), Ballot::NONE);
            self.waits_since.resize(cluster.storages.len(), None);
        }
        check_deadline(self, changed, cluster, violations);
        let after = ObservedNode::at(cluster.node(changed), cluster.disk(changed));
        let before = self.observed[changed.index()].replace(after);
        if before == Some(after) {
            return;
        }
        let before = before.unwrap_or(ObservedNode::at(None, &Disk::default()));
        let mut check = NodeCheck { node: changed, cluster, violations };
        check.check_proposer(before, after, self);
        check.check_acceptor(before, after, self);
        if let Some(value) = after.chosen.filter(|_| before.chosen.is_none())
            && !self.history.is_chosen(value)
        {
            check.report(property::LEARNED_IS_CHOSEN, Ballot::NONE, None);
        }
    }
}

/// A proposer with a client has to learn the chosen value in time, and so has a learner that has
/// heard of a vote, once a value is chosen (§3.3).
fn check_deadline(
    state: &mut CheckerState,
    changed: NodeId,
    cluster: &ClusterState<'_, FastPaxos>,
    violations: &mut Violations,
) {
    let waits = cluster.node(changed).is_some_and(|node| match &node.role {
        _ if node.chosen.is_some() => false,
        Role::Proposer(proposer) => proposer.client_value.is_some(),
        Role::Learner(learner) => {
            !learner.heard.is_empty() && state.history.first_chosen().is_some()
        }
        Role::Coordinator(_) | Role::Acceptor(_) => false,
    });
    let since = &mut state.waits_since[changed.index()];
    *since = waits.then(|| since.unwrap_or(cluster.now));
    let Some((since, stable_period)) = since.zip(stable_period(cluster)) else { return };
    let config = cluster.config;
    let contenders = config.roles.coordinators().end;
    let within = ballots_end_within(stable_period, contenders, config.retry, config.backoff);
    if within.is_some_and(|within| is_late(cluster.now, stable_period, since, within)) {
        violations.report(property::SETTLED_IN_TIME, 0, changed, None);
    }
}

impl ObservedNode {
    fn at(node: Option<&Node>, disk: &Disk) -> Self {
        let (mut client_value, mut proposal, mut opened, mut promised) = (None, None, None, None);
        match node.map(|node| &node.role) {
            Some(Role::Coordinator(coordinator)) => match coordinator.phase {
                Phase::Proposing(value, _) => {
                    proposal = Some(Vote { ballot: coordinator.tried, value });
                }
                Phase::FastRoundOpen(_) => opened = Some(coordinator.tried),
                Phase::Idle | Phase::Preparing(_) | Phase::Preempted(_) => {}
            },
            Some(Role::Proposer(proposer)) => client_value = proposer.client_value,
            Some(Role::Acceptor(acceptor)) => promised = Some(acceptor.promised),
            Some(Role::Learner(_)) | None => {}
        }
        Self {
            client_value,
            proposal,
            opened,
            promised,
            chosen: node.and_then(|node| node.chosen).map(|vote| vote.value),
            disk_promised: disk.promised,
            disk_accepted: disk.accepted,
        }
    }
}

impl NodeCheck<'_> {
    fn report(&mut self, property: u8, round: Ballot, other: Option<NodeId>) {
        self.violations.report(property, round.0, self.node, other);
    }

    /// Coordinators propose one value in a round. After a value is chosen they propose that one,
    /// and send no “any” message.
    fn check_proposer(
        &mut self,
        before: ObservedNode,
        after: ObservedNode,
        state: &mut CheckerState,
    ) {
        if let Some(value) = after.client_value.filter(|value| !state.history.is_wanted(*value)) {
            Rc::make_mut(&mut state.history).mark_wanted(value);
        }
        if let Some(round) = after.opened.filter(|_| before.opened != after.opened) {
            self.check_quorum_requirement(round, state);
            if let Some(other) = state.history.earlier_chooser(round, None) {
                self.report(property::LATER_ROUNDS_AGREE, round, Some(other));
            }
            state.opened = state.opened.max(Some((round, self.node)));
        }
        let Some(vote) = after.proposal.filter(|_| before.proposal != after.proposal) else {
            return;
        };
        self.check_quorum_requirement(vote.ballot, state);
        let history = Rc::make_mut(&mut state.history);
        if let Some(other) = history.propose(vote.ballot, vote.value, self.node) {
            self.report(property::ONE_VALUE_PER_ROUND, vote.ballot, Some(other));
        }
        if let Some(other) = history.earlier_chooser(vote.ballot, Some(vote.value)) {
            self.report(property::LATER_ROUNDS_AGREE, vote.ballot, Some(other));
        }
    }

    /// When a coordinator starts phase 2, at most one value may have been chosen in lower rounds.
    fn check_quorum_requirement(&mut self, round: Ballot, state: &CheckerState) {
        let config = self.cluster.config;
        let acceptors = nodes(config.roles.acceptors()).map(|id| AcceptorState {
            id,
            promised: state.promised[id.index()],
            accepted: self.cluster.disk(id).accepted,
        });
        if let Some(voter) = find_ambiguity(round, acceptors, config) {
            self.report(property::FAST_QUORUMS_MEET, round, Some(voter));
        }
    }

    /// A promise only increases, also over a crash, and nothing is accepted below it.
    fn check_acceptor(
        &mut self,
        before: ObservedNode,
        after: ObservedNode,
        state: &mut CheckerState,
    ) {
        let promised = state.promised[self.node.index()];
        let is_below = |now: Ballot| now < promised;
        let is_behind = |in_memory: Ballot| in_memory < promised.max(after.disk_promised);
        if is_below(after.disk_promised) || after.promised.is_some_and(is_behind) {
            self.report(property::PROMISE_ONLY_RISES, promised, None);
        }
        state.promised[self.node.index()] = promised.max(after.disk_promised);
        let Some(vote) =
            after.disk_accepted.filter(|_| before.disk_accepted != after.disk_accepted)
        else {
            return;
        };
        if is_below(vote.ballot) {
            self.report(property::PROMISE_KEPT, vote.ballot, None);
        }
        self.check_safe(vote, state);
        self.record_acceptance(vote, state);
    }

    /// CP: if an acceptor votes for v in a round, then in any lower round "no value other than v
    /// has been or might yet be chosen" (§2.2.2).
    fn check_safe(&mut self, vote: Vote, state: &CheckerState) {
        let config = self.cluster.config;
        let acceptors = nodes(config.roles.acceptors());
        let promises: Vec<_> = acceptors.map(|id| (id, state.promised[id.index()])).collect();
        let conflict = state.history.possible_conflict(
            (vote.ballot, vote.value),
            self.node,
            |round| config.quorum(round),
            promises.into_iter(),
        );
        if let Some(other) = conflict {
            self.report(property::VOTES_ARE_SAFE, vote.ballot, other);
        }
    }

    /// An acceptance is on disk. A value may be chosen with it.
    fn record_acceptance(&mut self, vote: Vote, state: &mut CheckerState) {
        let Vote { ballot, value } = vote;
        let quorum = self.cluster.config.quorum(ballot);
        let history = Rc::make_mut(&mut state.history);
        let Some(chosen) = history.accept(ballot, value, self.node, quorum) else { return };
        if let Some(acceptors) = chosen.other_choosers {
            let other = acceptors.iter().find(|acceptor| *acceptor != self.node);
            self.report(property::ONE_VALUE_CHOSEN, ballot, other);
        }
        if !chosen.was_proposed {
            self.report(property::CHOSEN_WAS_PROPOSED, ballot, None);
        }
        let opened = state.opened.iter().filter(|(round, _)| *round > ballot);
        let openers = opened.map(|(_, coordinator)| *coordinator);
        for other in openers.chain(chosen.conflicting_proposers) {
            self.report(property::LATER_ROUNDS_AGREE, ballot, Some(other));
        }
    }
}

#[cfg(test)]
mod tests;
