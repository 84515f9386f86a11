//! The checker: what must hold at every moment, over the whole run.
//!
//! After each event it compares a few numbers of the server that was involved with those from
//! before. Most events change none of them, so the work is in proportion to what has changed. What
//! it remembers of the logs relies on log matching: index and term identify an entry and all before
//! it.
//!
//! Three properties are about disks. They look at writes that are durable. Memory may be ahead of
//! the disk, and a crash may take that back, because no other server has learned of it.
//! A server that loses its disk violates these properties, since Raft depends on stable storage.
//!
//! A violation names the server that was involved, and another one if its log, entry or answer
//! contradicts the first.

mod committed;
mod find_connected_majority;
mod log_properties;
mod reference_state_machine;
mod liveness;
mod reads;

use super::protocol_info::property;
use super::{Configuration, Disk, EntryId, Node, Raft, Role};
use alloc::collections::{BTreeMap, VecDeque};
use alloc::rc::Rc;
use alloc::vec::Vec;
use committed::CommittedEntry;
use faultline_kernel::{ClusterState, CowVec, NodeId, PropertyChecker, RequestId, Violations};
use liveness::LivenessState;
use log_properties::SeenEntry;
use reference_state_machine::ReferenceStateMachine;

/// What the checker remembers.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct CheckerState {
    /// Each server as it was after its last event.
    observed: Vec<ObservedNode>,
    /// The leaders, with their terms, in the order in which they were elected.
    leaders: CowVec<(u32, NodeId)>,
    /// The committed entries, by index.
    committed: CowVec<CommittedEntry>,
    /// What the state machines must hold after these entries.
    reference_model: Rc<ReferenceStateMachine>,
    /// The configuration of the server that was the first to commit the last of them.
    configuration: Configuration,
    /// The reads that wait at each server, with the number of entries that were committed when each
    /// read came.
    waiting_reads: Vec<VecDeque<(RequestId, u64)>>,
    /// The first entry that any log had at each index, and the server with that log.
    seen: CowVec<(SeenEntry, NodeId)>,
    /// The entries of other terms that logs had at an index; there are few.
    seen_in_other_terms: Rc<BTreeMap<(u64, u32), (SeenEntry, NodeId)>>,
    /// When there was progress last.
    progress: LivenessState,
}

/// The numbers by which a change of a server is noticed.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
struct ObservedNode {
    up: bool,
    leads: bool,
    term: u32,
    log_end: EntryId,
    commit_index: u64,
    last_applied: u64,
    snapshot_index: u64,
    changes: u64,
    reads_asked: u64,
    reads_served: u64,
    /// Whether it has applied a different entry than the others. Then its state machine is not
    /// compared with theirs any more.
    diverged: bool,
    disk_term: u32,
    disk_vote: Option<NodeId>,
    disk_end: EntryId,
}

/// The server that was involved in an event, before and after.
struct NodeCheck<'a> {
    server: NodeId,
    before: ObservedNode,
    after: ObservedNode,
    cluster: &'a ClusterState<'a, Raft>,
    violations: &'a mut Violations,
}

impl PropertyChecker<Raft> for CheckerState {
    const EQUALS: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn check(
        &mut self,
        changed: NodeId,
        cluster: &ClusterState<'_, Raft>,
        violations: &mut Violations,
    ) {
        if self.observed.len() != cluster.storages.len() {
            self.waiting_reads.resize(cluster.storages.len(), VecDeque::new());
            self.observed.resize(cluster.storages.len(), ObservedNode::default());
        }
        check_changes(self, changed, cluster, violations);
        liveness::check(self, changed, cluster, violations);
    }
}

fn check_changes(
    checker_state: &mut CheckerState,
    changed: NodeId,
    cluster: &ClusterState<'_, Raft>,
    violations: &mut Violations,
) {
    let before = checker_state.observed[changed.index()];
    let node = cluster.node(changed);
    let after = ObservedNode::at(node, cluster.disk(changed), before);
    if before == after {
        return;
    }
    checker_state.observed[changed.index()] = after;
    let mut node_check = NodeCheck { server: changed, before, after, cluster, violations };
    node_check.check_disk(checker_state);
    if let Some(node) = node {
        node_check.check_node(node, checker_state);
    }
}

impl ObservedNode {
    /// A server that is down keeps term and log of before: if it restarts with the same ones, they
    /// need not be checked again.
    fn at(node: Option<&Node>, disk: &Disk, before: Self) -> Self {
        let (term, log_end) = match node {
            Some(node) => (node.current_term, node.log.last()),
            None => (before.term, before.log_end),
        };
        let reads = node.and_then(Node::leader_state).map(|leader| &leader.reads);
        Self {
            up: node.is_some(),
            leads: node.is_some_and(|node| matches!(node.role, Role::Leader(_))),
            term,
            log_end,
            commit_index: node.map_or(0, |node| node.commit_index),
            last_applied: node.map_or(0, |node| node.last_applied),
            snapshot_index: node.map_or(0, |node| node.log.before().index),
            changes: node.map_or(0, |node| node.machine.changes),
            reads_asked: reads.map_or(0, |reads| reads.received_count),
            reads_served: reads.map_or(0, |reads| reads.served_count),
            diverged: before.diverged && node.is_some(),
            disk_term: disk.current_term,
            disk_vote: disk.voted_for,
            disk_end: disk.log.last(),
        }
    }
}

impl NodeCheck<'_> {
    /// Reports a violation that concerns this server alone.
    fn broken(&mut self, property: u8, place: u64) {
        self.violations.report(property, place, self.server, None);
    }

    /// Reports a violation together with another server, if there is one.
    fn broken_with(&mut self, property: u8, place: u64, other: Option<NodeId>) {
        let other = other.filter(|other| *other != self.server);
        self.violations.report(property, place, self.server, other);
    }

    /// Checks that a crash has taken nothing back.
    fn check_disk(&mut self, checker_state: &CheckerState) {
        let (before, after) = (self.before, self.after);
        if after.disk_term < before.disk_term {
            self.broken(property::TERM_MONOTONE, before.disk_term.into());
        }
        let same_term = after.disk_term == before.disk_term;
        if same_term && before.disk_vote.is_some() && after.disk_vote != before.disk_vote {
            // The second server is the one that has the vote now.
            self.broken_with(property::VOTE_ONCE, after.disk_term.into(), after.disk_vote);
        }
        let grew = before.disk_end == after.disk_end
            || self.cluster.disk(self.server).log.has(before.disk_end);
        if !grew {
            self.check_durable(checker_state);
        }
    }

    fn check_node(&mut self, node: &Node, checker_state: &mut CheckerState) {
        let (before, after) = (self.before, self.after);
        if before.up && after.term < before.term {
            self.broken(property::TERM_MONOTONE, before.term.into());
        }
        let fell = after.commit_index < before.commit_index
            || after.last_applied < before.last_applied
            || after.last_applied > after.commit_index;
        if before.up && fell {
            self.broken(property::COMMIT_MONOTONE, before.commit_index);
        }
        let reads =
            |node: ObservedNode| (node.leads, node.term, node.reads_asked, node.reads_served);
        if reads(before) != reads(after) {
            self.check_reads(node, checker_state);
        }
        let mut unchecked = before.commit_index + 1;
        if before.log_end != after.log_end {
            let first = self.check_log(node, checker_state);
            unchecked = unchecked.min(first);
        }
        let still_leads = before.leads && before.term == after.term;
        if after.leads && !still_leads {
            self.check_leader(node, checker_state);
        }
        if unchecked <= after.commit_index {
            self.check_committed(node, unchecked, checker_state);
        }
        if before.log_end != after.log_end {
            self.check_one_change(node, checker_state);
        }
        if (before.last_applied, before.changes) != (after.last_applied, after.changes) {
            self.check_applied(node, checker_state);
        }
        if before.snapshot_index != after.snapshot_index {
            self.check_snapshot(node, checker_state);
        }
    }
}

#[cfg(test)]
mod tests;
