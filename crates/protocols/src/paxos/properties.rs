//! The checker of the properties. It remembers the whole run, and each step costs only as much as
//! has changed.
//!
//! An acceptance counts from the moment in which it is on the acceptor's disk: no message has it
//! earlier, and until then a crash can undo it. So a value is chosen as soon as it is on the disks
//! of a quorum, usually long before any node knows.
//!
//! Progress is demanded only after the last fault, and only with settings under which proposers
//! cannot preempt one another forever; see `shared/declare/progress_deadlines.rs`.
//!
//! The disks with which a run begins are taken to be right. If a disk is lost during the run these
//! properties can break, because Paxos itself depends on stable storage.

use super::disk::Disk;
use super::node_state::Node;
use super::protocol_info::property;
use super::{Config, Paxos};
use crate::shared::consensus::ballot::{Ballot, Decree, Vote};
use crate::shared::consensus::ballot_history::BallotHistory;
use crate::shared::declare::progress_deadlines::{ballots_end_within, is_late, stable_period};
use crate::shared::declare::role_groups::nodes;
use alloc::rc::Rc;
use alloc::vec::Vec;
use faultline_kernel::{
    ClusterState, NodeId, PropertyChecker, Span, StablePeriod, Time, Violations,
};

/// What the checker remembers.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct CheckerState {
    /// Each node as it was when it was checked last; `None` before the first time.
    observed: Vec<Option<ObservedNode>>,
    /// The highest promise that was ever on the disk of each node.
    promised: Vec<Ballot>,
    history: Rc<BallotHistory<Decree>>,
    /// Since when each node has waited to learn the chosen value.
    waits_since: Vec<Option<Time>>,
}

/// The facts about a node that matter to the checker.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
struct ObservedNode {
    client_value: Option<Decree>,
    proposal: Option<Vote>,
    promised: Option<Ballot>,
    chosen: Option<Decree>,
    disk_promised: Ballot,
    disk_accepted: Option<Vote>,
}

/// The check of one node after a step.
struct NodeCheck<'a> {
    node: NodeId,
    cluster: &'a ClusterState<'a, Paxos>,
    violations: &'a mut Violations,
}

impl PropertyChecker<Paxos> for CheckerState {
    const EQUALS: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn check(
        &mut self,
        changed: NodeId,
        cluster: &ClusterState<'_, Paxos>,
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
        let mut check = NodeCheck { node: changed, cluster, violations };
        let Some(before) = before else {
            self.promised[changed.index()] = after.disk_promised;
            if let Some(vote) = after.disk_accepted {
                Rc::make_mut(&mut self.history).mark_wanted(vote.value);
                check.record_acceptance(vote, self);
            }
            return;
        };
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
/// heard of a vote, once a value is chosen.
fn check_deadline(
    state: &mut CheckerState,
    changed: NodeId,
    cluster: &ClusterState<'_, Paxos>,
    violations: &mut Violations,
) {
    let is_chosen = state.history.first_chosen().is_some();
    let waits = cluster.node(changed).is_some_and(|node| {
        let wants = node.proposer.as_ref().is_some_and(|proposer| proposer.client_value.is_some());
        let heard = node.learner.as_ref().is_some_and(|learner| !learner.heard.is_empty());
        node.chosen.is_none() && (wants || (heard && is_chosen))
    });
    let since = &mut state.waits_since[changed.index()];
    *since = waits.then(|| since.unwrap_or(cluster.now));
    let Some((since, stable_period)) = since.zip(stable_period(cluster)) else { return };
    let within = deadline(cluster.config, stable_period);
    if within.is_some_and(|within| is_late(cluster.now, stable_period, since, within)) {
        violations.report(property::SETTLED_IN_TIME, 0, changed, None);
    }
}

/// With a leader only one proposer starts ballots, as soon as all others have received its
/// heartbeat; but their values have to be forwarded first.
fn deadline(config: &Config, stable_period: StablePeriod) -> Option<Span> {
    let Config { retry, backoff, leader_timeout, .. } = *config;
    match leader_timeout.filter(|timeout| timeout.0 / 2 > stable_period.max_delay.0) {
        Some(timeout) => {
            let alone = ballots_end_within(stable_period, 1, retry, backoff)?;
            Some(alone + timeout + retry + backoff)
        }
        None => ballots_end_within(stable_period, config.roles.proposers().end, retry, backoff),
    }
}

impl ObservedNode {
    fn at(node: Option<&Node>, disk: &Disk) -> Self {
        let proposer = node.and_then(|node| node.proposer.as_ref());
        let acceptor = node.and_then(|node| node.acceptor.as_ref());
        Self {
            client_value: proposer.and_then(|proposer| proposer.client_value),
            proposal: node.and_then(Node::proposal),
            promised: acceptor.map(|acceptor| acceptor.promised),
            chosen: node.and_then(|node| node.chosen).map(|vote| vote.value),
            disk_promised: disk.promised,
            disk_accepted: disk.accepted,
        }
    }
}

impl NodeCheck<'_> {
    fn report(&mut self, property: u8, ballot: Ballot, other: Option<NodeId>) {
        self.violations.report(property, ballot.0, self.node, other);
    }

    fn check_proposer(
        &mut self,
        before: ObservedNode,
        after: ObservedNode,
        state: &mut CheckerState,
    ) {
        if let Some(value) = after.client_value.filter(|_| before.client_value.is_none()) {
            Rc::make_mut(&mut state.history).mark_wanted(value);
        }
        if let Some(vote) = after.proposal.filter(|_| before.proposal != after.proposal) {
            self.check_proposal(vote, state);
        }
    }

    /// There is one value in each ballot, and after a value is chosen it is that one.
    fn check_proposal(&mut self, vote: Vote, state: &mut CheckerState) {
        let Vote { ballot, value } = vote;
        let history = Rc::make_mut(&mut state.history);
        if let Some(other) = history.propose(ballot, value, self.node) {
            self.report(property::ONE_VALUE_PER_BALLOT, ballot, Some(other));
        }
        if let Some(other) = history.earlier_chooser(ballot, Some(value)) {
            self.report(property::LATER_BALLOTS_AGREE, ballot, Some(other));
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
        if before.disk_accepted == after.disk_accepted {
            return;
        }
        if let Some(vote) = after.disk_accepted {
            if is_below(vote.ballot) {
                self.report(property::PROMISE_KEPT, vote.ballot, None);
            }
            self.check_safe(vote, state);
            self.record_acceptance(vote, state);
        }
    }

    /// P2c: no other value has been chosen in a lower ballot, or can still be chosen there.
    fn check_safe(&mut self, vote: Vote, state: &CheckerState) {
        let config = self.cluster.config;
        let acceptors = nodes(config.roles.acceptors());
        let promises: Vec<_> = acceptors.map(|id| (id, state.promised[id.index()])).collect();
        let conflict = state.history.possible_conflict(
            (vote.ballot, vote.value),
            self.node,
            |_| config.phase2_quorum,
            promises.into_iter(),
        );
        if let Some(other) = conflict {
            self.report(property::VOTES_ARE_SAFE, vote.ballot, other);
        }
    }

    /// An acceptance is on disk. A value may be chosen with it.
    fn record_acceptance(&mut self, vote: Vote, state: &mut CheckerState) {
        let Vote { ballot, value } = vote;
        let quorum = self.cluster.config.phase2_quorum;
        let history = Rc::make_mut(&mut state.history);
        let Some(chosen) = history.accept(ballot, value, self.node, quorum) else { return };
        if let Some(acceptors) = chosen.other_choosers {
            let other = acceptors.iter().find(|acceptor| *acceptor != self.node);
            self.report(property::ONE_VALUE_CHOSEN, ballot, other);
        }
        if !chosen.was_proposed {
            self.report(property::CHOSEN_WAS_PROPOSED, ballot, None);
        }
        for proposer in chosen.conflicting_proposers {
            self.report(property::LATER_BALLOTS_AGREE, ballot, Some(proposer));
        }
    }
}

#[cfg(test)]
mod tests;
